/// What a component takes: actions whose keys it answers, and what they do there. Hints, help and clicks are made from it.
struct KeyOffer: Sendable {
  /// Where it is told.
  enum Place: Hashable, Sendable {
    /// On the frame of the component and in the bar of keys.
    case everywhere
    /// On the component only.
    case frame
    /// In the bar of keys.
    case bar
    /// In the help only.
    case help
  }

  /// The actions, one key of each of which is shown.
  var actions: [Action]
  /// What they do, in a word or two. When that changes, what the help said is no longer true.
  var label: String {
    didSet { help = label }
  }
  /// The same for the help, in a sentence; the label where that says it all.
  var help: String
  /// The keys as they are shown that nobody can change, such as `1-9`.
  var fixedKeys: String
  /// Where it is told.
  var place: Place
  /// Whether its keys do what the table of keys says of them, so that the help of the main screen need not tell them again.
  private(set) var isAsInTable = false

  init(_ actions: Action..., label: String, help: String? = nil, place: Place = .everywhere) {
    self.actions = actions
    self.label = label
    self.help = help ?? label
    self.place = place
    fixedKeys = ""
  }

  /// Keys that are what they are, whatever a person has bound.
  init(fixed keys: String, label: String, place: Place = .everywhere) {
    actions = []
    fixedKeys = keys
    self.label = label
    help = label
    self.place = place
  }

  /// The same offer, by a pane that gives the keys no meaning of its own.
  var asInTable: KeyOffer {
    var offer = self
    offer.isAsInTable = true
    return offer
  }
}
