import TerminalUI

/// A component of any type, with value semantics. It stands in for `any Component`, which Embedded Swift lacks.
struct AnyComponent: Sendable {
  private var box: ComponentBox

  init(_ component: some Component) { box = TypedComponentBox(component) }

  /// The component, if it has the given type.
  func unwrapped<Wrapped: Component>(as type: Wrapped.Type = Wrapped.self) -> Wrapped? { (box as? TypedComponentBox<Wrapped>)?.component }

  var kind: ComponentKind { box.kind }
  var keyHints: [KeyHintSpec] { box.keyHints }
  var isTyping: Bool { box.isTyping }
  var takesCounts: Bool { box.takesCounts }
  var backdrop: Backdrop { box.backdrop }
  var wakeAfterMilliseconds: Int? { box.wakeAfterMilliseconds }

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? { uniqueBox().handle(press, context) }
  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] { uniqueBox().click(target, context) }
  mutating func elapse(milliseconds: Int) -> Bool { uniqueBox().elapse(milliseconds: milliseconds) }
  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) { uniqueBox().draw(in: rect, on: &canvas, context) }

  private mutating func uniqueBox() -> ComponentBox {
    if !isKnownUniquelyReferenced(&box) { box = box.copy() }
    return box
  }
}

/// The abstract base of ``TypedComponentBox``. A box is mutated only while it is uniquely referenced, which makes it safe to send.
private class ComponentBox: @unchecked Sendable {
  var kind: ComponentKind { fatalError("abstract") }
  var keyHints: [KeyHintSpec] { fatalError("abstract") }
  var isTyping: Bool { fatalError("abstract") }
  var takesCounts: Bool { fatalError("abstract") }
  var backdrop: Backdrop { fatalError("abstract") }
  var wakeAfterMilliseconds: Int? { fatalError("abstract") }
  func copy() -> ComponentBox { fatalError("abstract") }
  func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? { fatalError("abstract") }
  func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] { fatalError("abstract") }
  func elapse(milliseconds: Int) -> Bool { fatalError("abstract") }
  func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) { fatalError("abstract") }
}

private final class TypedComponentBox<Wrapped: Component>: ComponentBox, @unchecked Sendable {
  var component: Wrapped

  init(_ component: Wrapped) { self.component = component }

  override var kind: ComponentKind { Wrapped.kind }
  override var keyHints: [KeyHintSpec] { component.keyHints }
  override var isTyping: Bool { component.isTyping }
  override var takesCounts: Bool { component.takesCounts }
  override var backdrop: Backdrop { component.backdrop }
  override var wakeAfterMilliseconds: Int? { component.wakeAfterMilliseconds }
  override func copy() -> ComponentBox { TypedComponentBox(component) }
  override func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? { component.handle(press, context) }
  override func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] { component.click(target, context) }
  override func elapse(milliseconds: Int) -> Bool { component.elapse(milliseconds: milliseconds) }
  override func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) { component.draw(in: rect, on: &canvas, context) }
}
