/// Replaces the panes with a screen of its own, such as a lesson or a race. Like a ``Dialog``, it is a value that never sees the screen:
/// it changes itself and the session, and returns its requests as actions.
///
/// Only ``traits(in:_:)`` and ``layOut(_:)`` have no default.
protocol ScreenMode: HostedMode, Sendable {
  // These are for the mode that fills the screen.

  /// Nil while the mode waits behind the panes.
  func traits(in session: Session, _ context: ModeContext) -> ModeTraits?
  func keys(in session: Session) -> ModeKeys
  /// Returns nil if the input is left to the screen.
  mutating func handle(_ input: ModeInput, in session: inout Session, _ context: RenderContext) -> [ScreenAction]?
  /// Fits the mode's scroll positions to the screen. Returns nil if the screen is too small for it.
  mutating func layOut(_ input: FrameInput) -> AnyModeFrame?

  // These are for every open mode.

  func adjust(_ rules: inout ModeRules, in session: Session)
  /// Takes an event before the screen does. Returns nil to pass it on.
  mutating func intercept(_ event: ModeEvent, in session: inout Session, _ context: ModeContext) -> [ScreenAction]?
  mutating func follow(_ step: ModeStep, in session: inout Session, _ context: ModeContext) -> [ScreenAction]
  /// Adds what the pictures hide and point at.
  func describe(in context: inout RenderContext, of session: Session, isInFront: Bool)
  /// Draws what no dialog dims or covers.
  func drawOnTop(on canvas: inout Canvas, _ modeContext: ModeContext, _ context: RenderContext)
  /// The mode as it waits while a new cluster is open over its run. Nil if it ends with its run.
  func suspended() -> Self?

  // These are for a mode that hides the user's run behind clusters of its own. It gets every key, and the clock.

  var cover: ModeCover? { get }
  func wakeAfterMilliseconds(in session: Session) -> Int?
  /// Returns whether the screen needs to be redrawn.
  mutating func elapse(milliseconds: Int, in session: inout Session) -> Bool
}

extension ScreenMode {
  func keys(in session: Session) -> ModeKeys { ModeKeys() }
  func handle(_ input: ModeInput, in session: inout Session, _ context: RenderContext) -> [ScreenAction]? { nil }
  func adjust(_ rules: inout ModeRules, in session: Session) {}
  func intercept(_ event: ModeEvent, in session: inout Session, _ context: ModeContext) -> [ScreenAction]? { nil }
  func follow(_ step: ModeStep, in session: inout Session, _ context: ModeContext) -> [ScreenAction] { [] }
  func describe(in context: inout RenderContext, of session: Session, isInFront: Bool) {}
  func drawOnTop(on canvas: inout Canvas, _ modeContext: ModeContext, _ context: RenderContext) {}
  func suspended() -> Self? { nil }
  var cover: ModeCover? { nil }
  func wakeAfterMilliseconds(in session: Session) -> Int? { nil }
  func elapse(milliseconds: Int, in session: inout Session) -> Bool { false }
}
