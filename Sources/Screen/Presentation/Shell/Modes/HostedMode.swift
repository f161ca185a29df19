import Simulation

/// What only the web page asks of a mode. A mode that returns nil has nothing of its own.
protocol HostedMode {
  /// The page's buttons, apart from those on a card.
  func controls(_ maker: ControlMaker, in session: Session, _ context: ModeContext) -> [Control]?
  func card(in session: Session, _ context: RenderContext) -> LessonCard?
  /// The events on the page's own timeline.
  func timelineEvents(in session: Session, _ context: ModeContext) -> ClosedRange<Int>?
  /// What a button of the stage does.
  func actions(for button: PlayAction) -> [ScreenAction]?
  /// A link to the user's place in the mode.
  func link(in session: Session) -> String?
  func speech(in session: Session, _ context: ModeContext) -> ModeSpeech?
}

/// What a mode adds to the text for screen readers.
struct ModeSpeech {
  var caption: [String] = []
  /// Whether the user has acted on the cluster since the card was read to them.
  var hasActed: Bool = false
  var selectedMessage: MessageNumber?
}

extension HostedMode {
  func controls(_ maker: ControlMaker, in session: Session, _ context: ModeContext) -> [Control]? { nil }
  func card(in session: Session, _ context: RenderContext) -> LessonCard? { nil }
  func timelineEvents(in session: Session, _ context: ModeContext) -> ClosedRange<Int>? { nil }
  func actions(for button: PlayAction) -> [ScreenAction]? { nil }
  func link(in session: Session) -> String? { nil }
  func speech(in session: Session, _ context: ModeContext) -> ModeSpeech? { nil }
}
