/// A mode of any type, with value semantics. It stands in for `any ScreenMode`, which Embedded Swift lacks.
struct AnyMode: Sendable {
  private var box: ModeBox

  init(_ mode: some ScreenMode) { box = TypedModeBox(mode) }

  /// The mode, if it has the given type.
  func unwrapped<Wrapped: ScreenMode>(as type: Wrapped.Type) -> Wrapped? { (box as? TypedModeBox<Wrapped>)?.mode }

  var cover: ModeCover? { box.cover }
  func suspended() -> AnyMode? { box.suspended() }
  func traits(in session: Session, _ context: ModeContext) -> ModeTraits? { box.traits(in: session, context) }
  func keys(in session: Session) -> ModeKeys { box.keys(in: session) }
  mutating func handle(_ input: ModeInput, in session: inout Session, _ context: RenderContext) -> [ScreenAction]? {
    uniqueBox().handle(input, in: &session, context)
  }
  mutating func layOut(_ input: FrameInput) -> AnyModeFrame? { uniqueBox().layOut(input) }
  func adjust(_ rules: inout ModeRules, in session: Session) { box.adjust(&rules, in: session) }
  mutating func intercept(_ event: ModeEvent, in session: inout Session, _ context: ModeContext) -> [ScreenAction]? {
    uniqueBox().intercept(event, in: &session, context)
  }
  mutating func follow(_ step: ModeStep, in session: inout Session, _ context: ModeContext) -> [ScreenAction] {
    uniqueBox().follow(step, in: &session, context)
  }
  func describe(in context: inout RenderContext, of session: Session, isInFront: Bool) {
    box.describe(in: &context, of: session, isInFront: isInFront)
  }
  func drawOnTop(on canvas: inout Canvas, _ modeContext: ModeContext, _ context: RenderContext) {
    box.drawOnTop(on: &canvas, modeContext, context)
  }
  func wakeAfterMilliseconds(in session: Session) -> Int? { box.wakeAfterMilliseconds(in: session) }
  mutating func elapse(milliseconds: Int, in session: inout Session) -> Bool {
    uniqueBox().elapse(milliseconds: milliseconds, in: &session)
  }
  func controls(_ maker: ControlMaker, in session: Session, _ context: ModeContext) -> [Control]? {
    box.controls(maker, in: session, context)
  }
  func card(in session: Session, _ context: RenderContext) -> LessonCard? { box.card(in: session, context) }
  func timelineEvents(in session: Session, _ context: ModeContext) -> ClosedRange<Int>? { box.timelineEvents(in: session, context) }
  func actions(for button: PlayAction) -> [ScreenAction]? { box.actions(for: button) }
  func link(in session: Session) -> String? { box.link(in: session) }
  func speech(in session: Session, _ context: ModeContext) -> ModeSpeech? { box.speech(in: session, context) }

  private mutating func uniqueBox() -> ModeBox {
    if !isKnownUniquelyReferenced(&box) { box = box.copy() }
    return box
  }
}

/// The abstract base of ``TypedModeBox``. A box is mutated only while it is uniquely referenced, which makes it safe to send.
private class ModeBox: @unchecked Sendable {
  var cover: ModeCover? { fatalError("abstract") }
  func copy() -> ModeBox { fatalError("abstract") }
  func suspended() -> AnyMode? { fatalError("abstract") }
  func traits(in session: Session, _ context: ModeContext) -> ModeTraits? { fatalError("abstract") }
  func keys(in session: Session) -> ModeKeys { fatalError("abstract") }
  func handle(_ input: ModeInput, in session: inout Session, _ context: RenderContext) -> [ScreenAction]? { fatalError("abstract") }
  func layOut(_ input: FrameInput) -> AnyModeFrame? { fatalError("abstract") }
  func adjust(_ rules: inout ModeRules, in session: Session) { fatalError("abstract") }
  func intercept(_ event: ModeEvent, in session: inout Session, _ context: ModeContext) -> [ScreenAction]? { fatalError("abstract") }
  func follow(_ step: ModeStep, in session: inout Session, _ context: ModeContext) -> [ScreenAction] { fatalError("abstract") }
  func describe(in context: inout RenderContext, of session: Session, isInFront: Bool) { fatalError("abstract") }
  func drawOnTop(on canvas: inout Canvas, _ modeContext: ModeContext, _ context: RenderContext) { fatalError("abstract") }
  func wakeAfterMilliseconds(in session: Session) -> Int? { fatalError("abstract") }
  func elapse(milliseconds: Int, in session: inout Session) -> Bool { fatalError("abstract") }
  func controls(_ maker: ControlMaker, in session: Session, _ context: ModeContext) -> [Control]? { fatalError("abstract") }
  func card(in session: Session, _ context: RenderContext) -> LessonCard? { fatalError("abstract") }
  func timelineEvents(in session: Session, _ context: ModeContext) -> ClosedRange<Int>? { fatalError("abstract") }
  func actions(for button: PlayAction) -> [ScreenAction]? { fatalError("abstract") }
  func link(in session: Session) -> String? { fatalError("abstract") }
  func speech(in session: Session, _ context: ModeContext) -> ModeSpeech? { fatalError("abstract") }
}

private final class TypedModeBox<Wrapped: ScreenMode>: ModeBox, @unchecked Sendable {
  var mode: Wrapped

  init(_ mode: Wrapped) { self.mode = mode }

  override var cover: ModeCover? { mode.cover }
  override func copy() -> ModeBox { TypedModeBox(mode) }
  override func suspended() -> AnyMode? { mode.suspended().map { AnyMode($0) } }
  override func traits(in session: Session, _ context: ModeContext) -> ModeTraits? { mode.traits(in: session, context) }
  override func keys(in session: Session) -> ModeKeys { mode.keys(in: session) }
  override func handle(_ input: ModeInput, in session: inout Session, _ context: RenderContext) -> [ScreenAction]? {
    mode.handle(input, in: &session, context)
  }
  override func layOut(_ input: FrameInput) -> AnyModeFrame? { mode.layOut(input) }
  override func adjust(_ rules: inout ModeRules, in session: Session) { mode.adjust(&rules, in: session) }
  override func intercept(_ event: ModeEvent, in session: inout Session, _ context: ModeContext) -> [ScreenAction]? {
    mode.intercept(event, in: &session, context)
  }
  override func follow(_ step: ModeStep, in session: inout Session, _ context: ModeContext) -> [ScreenAction] {
    mode.follow(step, in: &session, context)
  }
  override func describe(in context: inout RenderContext, of session: Session, isInFront: Bool) {
    mode.describe(in: &context, of: session, isInFront: isInFront)
  }
  override func drawOnTop(on canvas: inout Canvas, _ modeContext: ModeContext, _ context: RenderContext) {
    mode.drawOnTop(on: &canvas, modeContext, context)
  }
  override func wakeAfterMilliseconds(in session: Session) -> Int? { mode.wakeAfterMilliseconds(in: session) }
  override func elapse(milliseconds: Int, in session: inout Session) -> Bool { mode.elapse(milliseconds: milliseconds, in: &session) }
  override func controls(_ maker: ControlMaker, in session: Session, _ context: ModeContext) -> [Control]? {
    mode.controls(maker, in: session, context)
  }
  override func card(in session: Session, _ context: RenderContext) -> LessonCard? { mode.card(in: session, context) }
  override func timelineEvents(in session: Session, _ context: ModeContext) -> ClosedRange<Int>? {
    mode.timelineEvents(in: session, context)
  }
  override func actions(for button: PlayAction) -> [ScreenAction]? { mode.actions(for: button) }
  override func link(in session: Session) -> String? { mode.link(in: session) }
  override func speech(in session: Session, _ context: ModeContext) -> ModeSpeech? { mode.speech(in: session, context) }
}
