/// A group of related actions and their description, from which key hints, help entries and click targets are generated.
struct KeyHintSpec: Sendable {
  /// Where the hint is shown.
  enum Place: Hashable, Sendable {
    /// The hint is shown on the component's border and in the footer.
    case everywhere
    /// The hint is shown only on the component's border.
    case frame
    /// The hint is shown only in the footer.
    case bar
    /// The hint is shown only in the help dialog.
    case help
  }

  /// The actions that the hint describes. It shows one key for each action.
  var actions: [Action]
  /// A short description of the actions. Setting it also removes the help, which would otherwise still describe the previous label.
  var label: String {
    didSet { helpText = nil }
  }
  var helpText: HelpText?
  var help: String { helpText?.text ?? label }
  /// The display text for keys that can't be rebound, such as `1-9`.
  var fixedKeys: String
  var place: Place
  /// Whether the main screen's table of key bindings already describes these keys. If so, the help omits this hint to avoid a duplicate.
  private(set) var isInKeyTable = false
  /// Whether a dialog leaves these keys to the screen under it, and stays open.
  private(set) var passesThrough: Bool = false

  init(_ actions: Action..., label: String, help: HelpText? = nil, place: Place = .everywhere) {
    self.actions = actions
    self.label = label
    helpText = help
    self.place = place
    fixedKeys = ""
  }

  /// Creates a hint for keys that can't be rebound.
  init(fixed keys: String, label: String, place: Place = .everywhere) {
    actions = []
    fixedKeys = keys
    self.label = label
    self.place = place
  }

  func passingThrough() -> KeyHintSpec {
    var spec = self
    spec.passesThrough = true
    return spec
  }

  /// A copy of this hint with `isInKeyTable` set. Use it for keys that have the same meaning in a pane as on the main screen, so that the
  /// help does not list those keys twice.
  var listedInKeyTable: KeyHintSpec {
    var spec = self
    spec.isInKeyTable = true
    return spec
  }
}
