import TerminalUI

/// A dialog of any type, with value semantics. It stands in for `any Dialog`, which Embedded Swift lacks.
struct AnyDialog: Sendable {
  private var box: DialogBox

  init(_ dialog: some Dialog) { box = TypedDialogBox(dialog) }

  /// The dialog, if it has the given type.
  func unwrapped<Wrapped: Dialog>(as type: Wrapped.Type = Wrapped.self) -> Wrapped? { (box as? TypedDialogBox<Wrapped>)?.dialog }

  var kind: ComponentKind { box.kind }
  var keyHints: [KeyHintSpec] { box.keyHints }
  var isTyping: Bool { box.isTyping }
  var isTextField: Bool { box.isTextField }
  var holdsWork: Bool { box.holdsWork }
  var takesCounts: Bool { box.takesCounts }
  var runsActions: Bool { box.runsActions }
  var backdrop: Backdrop { box.backdrop }
  var shape: DialogShape { box.shape }
  var result: [ScreenAction]? { box.result }
  var wakeAfterMilliseconds: Int? { box.wakeAfterMilliseconds }

  mutating func inherit(from replaced: AnyDialog) { uniqueBox().inherit(from: replaced) }
  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? { uniqueBox().handle(press, context) }
  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] { uniqueBox().click(target, context) }
  mutating func elapse(milliseconds: Int) -> Bool { uniqueBox().elapse(milliseconds: milliseconds) }
  mutating func layOut(in area: Rect, for canvas: Canvas, over screen: () -> CellBuffer, _ context: RenderContext) -> DialogPicture {
    uniqueBox().layOut(in: area, for: canvas, over: screen, context)
  }

  private mutating func uniqueBox() -> DialogBox {
    if !isKnownUniquelyReferenced(&box) { box = box.copy() }
    return box
  }
}

/// The abstract base of ``TypedDialogBox``. A box is mutated only while it is uniquely referenced, which makes it safe to send.
private class DialogBox: @unchecked Sendable {
  var kind: ComponentKind { fatalError("abstract") }
  var keyHints: [KeyHintSpec] { fatalError("abstract") }
  var isTyping: Bool { fatalError("abstract") }
  var isTextField: Bool { fatalError("abstract") }
  var holdsWork: Bool { fatalError("abstract") }
  var takesCounts: Bool { fatalError("abstract") }
  var runsActions: Bool { fatalError("abstract") }
  var backdrop: Backdrop { fatalError("abstract") }
  var shape: DialogShape { fatalError("abstract") }
  var result: [ScreenAction]? { fatalError("abstract") }
  var wakeAfterMilliseconds: Int? { fatalError("abstract") }
  func inherit(from replaced: AnyDialog) { fatalError("abstract") }
  func copy() -> DialogBox { fatalError("abstract") }
  func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? { fatalError("abstract") }
  func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] { fatalError("abstract") }
  func elapse(milliseconds: Int) -> Bool { fatalError("abstract") }
  func layOut(in area: Rect, for canvas: Canvas, over screen: () -> CellBuffer, _ context: RenderContext) -> DialogPicture {
    fatalError("abstract")
  }
}

private final class TypedDialogBox<Wrapped: Dialog>: DialogBox, @unchecked Sendable {
  var dialog: Wrapped

  init(_ dialog: Wrapped) { self.dialog = dialog }

  override var kind: ComponentKind { Wrapped.kind }
  override var keyHints: [KeyHintSpec] { dialog.keyHints }
  override var isTyping: Bool { dialog.isTyping }
  override var isTextField: Bool { dialog.isTextField }
  override var holdsWork: Bool { dialog.holdsWork }
  override var takesCounts: Bool { dialog.takesCounts }
  override var runsActions: Bool { dialog.runsActions }
  override var backdrop: Backdrop { dialog.backdrop }
  override var shape: DialogShape { dialog.shape }
  override var result: [ScreenAction]? { dialog.result }
  override var wakeAfterMilliseconds: Int? { dialog.wakeAfterMilliseconds }
  override func inherit(from replaced: AnyDialog) {
    if let same = replaced.unwrapped(as: Wrapped.self) { dialog.inherit(from: same) }
  }

  override func copy() -> DialogBox { TypedDialogBox(dialog) }
  override func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? { dialog.handle(press, context) }
  override func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] { dialog.click(target, context) }
  override func elapse(milliseconds: Int) -> Bool { dialog.elapse(milliseconds: milliseconds) }
  override func layOut(in area: Rect, for canvas: Canvas, over screen: () -> CellBuffer, _ context: RenderContext) -> DialogPicture {
    dialog.layOut(in: area, for: canvas, over: screen, context)
  }
}
