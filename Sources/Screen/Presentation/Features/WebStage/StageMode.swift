import ClusterView
import ClusterViewBuilder
import Explanations
import Narration
import Raft
import Runs
import Simulation
import TerminalUI

/// Free play in the web page, with buttons and clicks. It has no state of its own.
enum StageMode {
  private static let loadCommand: String = "load 50"

  /// The panes that can have the focus. A key that needs another brings up all of them.
  static let panes: [Pane] = [.cluster, .results]

  static func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    guard let run = context.source.run else { return [] }
    return switch target {
    case .node(let node): [.select(node), .openNodeMenu]
    case .cell(let node, let index): ScreenAction.following(entryAt: index, of: node, context)
    case .message(let number): [.pause, ActionMenus(run: run, context: context).link(of: number)]
    default: []
    }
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
    case .stageRecovery, .forecast: [.pause, .open(ForecastOverlay(of: run.cluster, candidate: session.selection.node))]
    // The dialog's default puts the leader into a minority.
    case .partition where hasDialog: [.key(.enter)]
    // A race that has no result to show yet begins at once.
    case .compare where !run.hasCommittedRequest: [.inRace(.playPause)]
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
    case .begin, .forecast, .network, .sweep, .nextChart, .otherSettings, .leaveRace, .undo, .startOver, .leaveTalk: []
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
