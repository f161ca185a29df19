import TerminalUI

/// Opens over the screen. It changes only itself, and returns its content and its requests as values.
///
/// Adopt it through a controller, which handles the usual keys: ``TextDialog``, ``ListDialog``,
/// ``FormDialog`` or ``PromptDialog``.
protocol Dialog: Sendable {
  /// Its name as shown to the user, such as `the link matrix`.
  static var place: String { get }
  /// The key bindings that only this dialog uses.
  static var bindings: [KeyBinding] { get }
  /// Every action that it can handle, in any state. Their keys must not conflict.
  static var allKeyHints: [KeyHintSpec] { get }

  /// The actions that are available now, most useful first.
  var keyHints: [KeyHintSpec] { get }
  var isTyping: Bool { get }
  /// Whether it takes any character as text. Everywhere else, the keys that start a line of text do so.
  var isTextField: Bool { get }
  /// Whether closing it would lose typed text, choices or work, so that only Esc or a button may.
  var holdsWork: Bool { get }
  /// Whether digits before a key are a repeat count.
  var takesCounts: Bool { get }
  /// Whether Enter acts on the main screen, and so dismisses the welcome.
  var runsActions: Bool { get }
  /// Nil if it has no work to do between frames.
  var wakeAfterMilliseconds: Int? { get }
  /// What to do once that work is over. The dialog then closes.
  var result: [ScreenAction]? { get }
  var backdrop: Backdrop { get }
  var shape: DialogShape { get }
  /// The selected row, and the first visible line of the body.
  var cursor: ListCursor { get set }

  /// - Parameter room: The most that can be shown without scrolling.
  func content(in room: Size, _ context: RenderContext) -> DialogContent
  /// What the dialog's keys ask of the screen. Only the actions in `keyHints` are looked up.
  func outcomes(_ context: RenderContext) -> [Action: [ScreenAction]]
  /// Takes over what should outlast the view that this one replaces.
  mutating func inherit(from replaced: Self)
  /// Catches up with the run. Called before each key and each layout.
  mutating func follow(_ context: RenderContext)
  /// Updates any state that depends on the room, or on the screen under the dialog. Asking for that screen draws it.
  mutating func fit(to room: Size, over screen: () -> CellBuffer, _ context: RenderContext)
  /// Handles a key that no controller knows. Returns nil for any other key.
  mutating func handleOwnKey(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]?
  /// The controller's key handler. Returns nil for a key that it does not know.
  mutating func control(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]?
  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction]
  /// Does some of its work, and returns whether it needs to be redrawn.
  mutating func elapse(milliseconds: Int) -> Bool
}

/// What is known about a type of dialog or mode without an instance of it.
struct ComponentKind: Sendable {
  let place: String
  let bindings: [KeyBinding]
  let allKeyHints: [KeyHintSpec]
}

extension Dialog {
  static var kind: ComponentKind { ComponentKind(place: place, bindings: bindings, allKeyHints: allKeyHints) }
  static var bindings: [KeyBinding] { [] }
  var keyHints: [KeyHintSpec] { Self.allKeyHints }
  var isTyping: Bool { false }
  var isTextField: Bool { isTyping }
  var holdsWork: Bool { isTyping || wakeAfterMilliseconds != nil }
  var takesCounts: Bool { false }
  var runsActions: Bool { false }
  var wakeAfterMilliseconds: Int? { nil }
  var result: [ScreenAction]? { nil }
  var backdrop: Backdrop { shape.backdrop }

  func outcomes(_ context: RenderContext) -> [Action: [ScreenAction]] { [:] }
  func inherit(from replaced: Self) {}
  func follow(_ context: RenderContext) {}
  func fit(to room: Size, over screen: () -> CellBuffer, _ context: RenderContext) {}
  func handleOwnKey(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? { nil }
  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] { [] }
  mutating func elapse(milliseconds: Int) -> Bool { false }

  /// A declared key with no other meaning closes the dialog. Help is left to the screen.
  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    follow(context)
    if let action = press.action {
      let passesThrough = keyHints.contains { $0.passesThrough && $0.actions.contains(action) }
      if passesThrough { return [.main(action)] }
      if let outcome = outcomes(context)[action] { return outcome }
    }
    if let actions = handleOwnKey(press, context) { return actions }
    if let actions = control(press, context) { return actions }
    return press.action == nil || press.action == .help ? nil : [.close]
  }

  /// Lays the dialog out, and keeps its scroll position in range.
  ///
  /// - Parameter canvas: Only its settings are read, because nothing has been drawn yet.
  mutating func layOut(in area: Rect, for canvas: Canvas, over screen: () -> CellBuffer, _ context: RenderContext) -> DialogPicture {
    follow(context)
    if let page = PageRenderer(shape, backdrop, on: canvas) { return .page(page, content(in: PageRenderer.room, context), keyHints) }
    let placement = DialogPlacement(shape, in: area, context)
    fit(to: placement.room, over: screen, context)
    let layout = DialogLayout(content(in: placement.room, context), keyHints, cursor, placement, for: canvas)
    cursor = layout.cursor
    return .cells(layout)
  }
}
