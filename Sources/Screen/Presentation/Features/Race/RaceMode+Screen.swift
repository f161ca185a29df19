import Explanations
import Races

// How a race takes its place on the screen.
extension RaceMode: ScreenMode {
  var cover: ModeCover? { ModeCover(place: Self.kind.place, keyHints: keyHints) }

  func traits(in session: Session, _ context: ModeContext) -> ModeTraits? {
    ModeTraits(hasPlayButtons: session.preferences.prefersStage && context.rules.hasPlayStage)
  }

  func adjust(_ rules: inout ModeRules, in session: Session) {
    rules.hasPlayStage = session.preferences.isHosted && (rules.hasSlides || !session.presenter.isOn)
  }

  func keys(in session: Session) -> ModeKeys {
    ModeKeys(numberScope: TypedNumber.Scope(nodes: race.fast.nodeIDs, hasReads: false, repeatsAtNodes: false))
  }

  mutating func handle(_ input: ModeInput, in session: inout Session, _ context: RenderContext) -> [ScreenAction]? {
    switch input {
    case .press(let press) where press.action == .propose && !context.isButton: return valuePrompt(for: press, in: session)
    case .press(let press): return handle(press, in: &session)
    case .wheel(let action, _, _): return sweeps == nil ? [.inCover(action)] : []
    case .click(let hit):
      guard case .node(let node) = hit.target else { return [] }
      return [.select(node)]
    }
  }

  func layOut(_ input: FrameInput) -> AnyModeFrame? { AnyModeFrame(RaceFrame(self, input, prefersStage: input.hasPlayButtons)) }
}

extension RaceMode: HostedMode {
  /// What the buttons of the web page's stage do in a race.
  private static let buttonActions: [PlayAction: Action] = [
    .propose: .propose, .collide: .contend, .crashLeader: .killLeader, .network: .nextNetwork, .sweep: .sweep, .nextChart: .nextPane,
    .leaveRace: .leave, .back: .previousWave, .next: .nextWave, .play: .playPause,
  ]

  func actions(for button: PlayAction) -> [ScreenAction]? { Self.buttonActions[button].map { [.interrupt, .inCover($0)] } ?? [] }

  func controls(_ maker: ControlMaker, in session: Session, _ context: ModeContext) -> [Control]? {
    var maker = maker
    maker.primary = .nextWave
    return buttonHints(isPlaying: session.playback.isRunning).map { maker.controls(for: $0) }
  }

  /// The keys that get a button in the web page. Nil in the charts, which have few enough keys.
  private func buttonHints(isPlaying: Bool) -> [KeyHintSpec]? {
    guard sweeps == nil else { return nil }
    return [
      KeyHintSpec(.previousWave, label: "back"), KeyHintSpec(.nextWave, label: "next delay"),
      KeyHintSpec(.playPause, label: isPlaying ? "pause" : "play"), KeyHintSpec(.start, label: "again"),
      KeyHintSpec(.propose, label: "propose"), KeyHintSpec(.contend, label: "collide"), KeyHintSpec(.killLeader, label: "crash leader"),
      KeyHintSpec(.enlarge, label: "view"), KeyHintSpec(.sweep, label: "when it wins"), KeyHintSpec(.leave, label: "leave"),
    ]
  }
}
