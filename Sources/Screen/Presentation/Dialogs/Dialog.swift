import TerminalUI

/// A component that opens over the screen. It does not draw: it returns its content as a value.
///
/// Adopt it through a controller, which handles the usual keys: ``TextDialog``, ``ListDialog``,
/// ``FormDialog`` or ``PromptDialog``.
protocol Dialog: Component {
  var shape: DialogShape { get }
  /// The selected row, and the first visible line of the body.
  var cursor: ListCursor { get set }

  /// - Parameter room: The most that can be shown without scrolling.
  func content(in room: Size, _ context: RenderContext) -> DialogContent
  /// What the dialog's keys ask of the screen. Only the actions in `keyHints` are looked up.
  func outcomes(_ context: RenderContext) -> [Action: [ScreenAction]]
  /// Catches up with the run. Called before each key and each layout.
  mutating func follow(_ context: RenderContext)
  /// Updates any state that depends on the room, or on the screen under the dialog.
  mutating func fit(to room: Size, over screen: CellBuffer, _ context: RenderContext)
  /// Handles a key that no controller knows. Returns nil for any other key.
  mutating func handleOwnKey(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]?
  /// The controller's key handler. Returns nil for a key that it does not know.
  mutating func control(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]?
}

extension Dialog {
  var backdrop: Backdrop { shape.backdrop }

  func outcomes(_ context: RenderContext) -> [Action: [ScreenAction]] { [:] }
  func follow(_ context: RenderContext) {}
  func fit(to room: Size, over screen: CellBuffer, _ context: RenderContext) {}
  func handleOwnKey(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? { nil }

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

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    let placement = DialogPlacement(shape, in: rect, context)
    canvas.drawBackdrop(backdrop, hasDock: placement.dock != nil)
    follow(context)
    if let page = PageRenderer(shape, backdrop, on: canvas) {
      return page.render(content(in: PageRenderer.room, context), keyHints, on: &canvas)
    }
    fit(to: placement.room, over: canvas.buffer, context)
    let layout = DialogLayout(content(in: placement.room, context), keyHints, cursor, placement, over: canvas)
    cursor = layout.cursor
    CellRenderer(layout: layout).render(on: &canvas, context)
  }
}
