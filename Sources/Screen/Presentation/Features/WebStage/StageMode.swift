import ClusterView
import ClusterViewBuilder
import Explanations
import Narration
import Raft
import Runs
import Simulation
import TerminalUI

/// Free play in the web page, with buttons and clicks. It has no state of its own.
struct StageMode: ScreenMode {
  private static let loadCommand: String = "load 50"

  /// The panes that can have the focus. A key that needs another brings up all of them.
  static let panes: [Pane] = [.cluster, .results]

  func traits(in session: Session, _ context: ModeContext) -> ModeTraits? {
    guard session.preferences.prefersStage, context.rules.hasPlayStage, Self.panes.contains(context.focus.pane) else { return nil }
    return ModeTraits(hasPlayButtons: true, playsOn: true)
  }

  func layOut(_ input: FrameInput) -> AnyModeFrame? { StageFrame(input).map { AnyModeFrame($0) } }

  func handle(_ input: ModeInput, in session: inout Session, _ context: RenderContext) -> [ScreenAction]? {
    guard case .wheel(let action, let pane, let focused) = input else { return nil }
    let focusing: [ScreenAction] = pane.map { [.focus($0)] } ?? []
    // The picture of the cluster shows no selection to move.
    return (pane ?? focused) == .cluster ? focusing : focusing + [.main(action)]
  }

  func timelineEvents(in session: Session, _ context: ModeContext) -> ClosedRange<Int>? {
    context.focus.showsWelcome ? nil : 0...session.source.eventCount
  }

  /// A button closes the open dialog. A view stays.
  static func press(_ button: PlayAction, in session: Session) -> [ScreenAction] {
    guard let run = session.run else { return [] }
    return [.interrupt] + actions(for: button, in: run, selected: session.selection.node)
  }

  /// The rest of a button's work, which depends on the outcome of ``press(_:in:)``.
  static func finish(_ button: PlayAction, in session: Session, hasDialog: Bool) -> [ScreenAction] {
    guard let run = session.run else { return [] }
    return switch button {
    case .stageRecovery, .forecast:
      [.pause, .open(ForecastOverlay(of: run.cluster, candidate: session.selection.node, followed: nil))]
    // The dialog's default puts the leader into a minority.
    case .partition where hasDialog: [.key(.enter)]
    // A race that has no result to show yet begins at once.
    case .compare where !run.hasCommittedRequest: [.inCover(.playPause)]
    default: []
    }
  }

  private static func actions(for button: PlayAction, in run: Run, selected: NodeID) -> [ScreenAction] {
    switch button {
    case .next: [.main(.nextWave)]
    case .back: [.main(.previousWave)]
    case .play: [.main(.playPause)]
    case .propose: StageClient(of: run).proposal(preferring: selected)
    case .collide: StageClient(of: run).collision(preferring: selected)
    case .crashLeader: [.main(.killLeader)]
    case .restart: run.firstCrashedNode.map { [.apply(.restart($0))] } ?? []
    case .elect: [.atNodes(.campaign, [candidate(in: run, selected: selected)])]
    case .partition: [.main(.partition)]
    case .heal: [.main(.heal)]
    case .load: [.lines([loadCommand])]
    case .compare: [.main(.race)]
    case .follow: [.main(.follow)]
    case .why: [.pause, .main(.why)]
    case .stageRecovery: crashWithValueUnderWay(in: run, selected: selected)
    case .useFastTrack: run.cluster.fastProposalsOn ? [] : [.main(.fastSwitch)]
    case .useClassicTrack: run.cluster.fastProposalsOn ? [.main(.fastSwitch)] : []
    case .begin, .forecast, .network, .sweep, .nextChart, .leaveRace, .undo, .startOver, .leaveTalk: []
    }
  }

  private static func candidate(in run: Run, selected: NodeID) -> NodeID {
    run.runningFollowers.contains(selected) ? selected : run.runningFollowers.first ?? selected
  }

  private static func crashWithValueUnderWay(in run: Run, selected: NodeID) -> [ScreenAction] {
    let latest = run.results(run.requestCount - 1..<run.requestCount).first
    if latest?.outcome == .waiting { return [.pause, .main(.killLeader)] }
    return [.pause] + StageClient(of: run).proposal(preferring: selected) + [.main(.nextWave), .main(.killLeader)]
  }
}
