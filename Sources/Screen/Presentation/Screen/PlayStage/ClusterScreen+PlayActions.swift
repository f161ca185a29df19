import ClusterView
import ClusterViewBuilder
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

// What the buttons of the stage do.
extension ClusterScreen {
  private static let loadCommand: String = "load 50"

  mutating func press(_ action: PlayAction) {
    if action == .begin { focus.showsWelcome = false }
    guard isOnPlayStage else { return }
    playback.motion = nil
    notice = nil
    supervising { screen in
      if screen.openRace == nil { screen.play(action) } else { screen.playInRace(action) }
    }
  }

  private mutating func play(_ action: PlayAction) {
    if action == .next { return step(.nextWave) }
    if action == .back { return step(.previousWave) }
    interrupt()
    switch action {
    case .propose: proposeAtFollower()
    case .collide: perform(Action.contend)
    case .crashLeader: perform(Action.killLeader)
    case .restart: if let node = simulatedRun?.firstCrashedNode { apply(.restart(node)) }
    case .elect: perform(Action.campaign)
    case .partition: partitionLeaderIntoMinority()
    case .heal: perform(Action.heal)
    case .load: performCommand(Self.loadCommand)
    case .compare: startRace()
    case .why: perform(Action.why)
    case .stageRecovery: stageRecovery()
    case .forecast: openForecast()
    case .useFastTrack: if simulatedRun?.cluster.fastProposalsOn == false { perform(Action.fastSwitch) }
    case .useClassicTrack: if simulatedRun?.cluster.fastProposalsOn == true { perform(Action.fastSwitch) }
    case .play: perform(Action.playPause)
    case .begin, .back, .next, .network, .sweep, .nextChart, .otherSettings, .leaveRace: break
    }
  }

  /// An explanation or the inspector stays open, and follows the step.
  private mutating func step(_ action: Action) {
    let isExplaining = stack.last?.unwrapped(as: WhyOverlay.self) != nil
    let isInspecting = stack.last?.unwrapped(as: InspectorOverlay.self) != nil
    let followsValues = action == .nextWave && stack.last?.unwrapped(as: RecoveryOverlay.self) != nil
    if !isInspecting && !followsValues { interrupt() }
    // The explanation is of the step's news, which is told when the step ends.
    supervising { $0.perform(action) }
    if isExplaining && stack.isEmpty { perform(Action.why) }
  }

  /// Only a follower's proposal shows what the fast track changes.
  private mutating func proposeAtFollower() {
    guard let followers = simulatedRun?.runningFollowers, let value = simulatedRun?.suggestedValue else { return }
    let node = followers.contains(focus.node) ? focus.node : followers.first ?? simulatedRun?.leaderID
    guard let node else { return problem("Every node is down. Click one to restart it.") }
    apply(.propose(node: node, value: value))
  }

  /// Crashes the leader while a value is on its way, and leaves the choice of voters to the user.
  private mutating func stageRecovery() {
    playback.pause()
    let latestResult = simulatedRun.flatMap { $0.results($0.requestCount - 1..<$0.requestCount).first }
    if latestResult?.outcome != .waiting {
      proposeAtFollower()
      perform(Action.nextWave)
    }
    perform(Action.killLeader)
    openForecast()
  }

  private mutating func openForecast() {
    playback.pause()
    if let cluster = simulatedRun?.cluster { open(ForecastOverlay(of: cluster, candidate: focus.node)) }
  }

  private mutating func partitionLeaderIntoMinority() {
    perform(Action.partition)
    if !stack.isEmpty { handleInOverlay(.enter) }
  }

  /// A race that has no result to show yet begins at once.
  private mutating func startRace() {
    perform(Action.race)
    if openRace != nil && simulatedRun?.hasCommittedRequest == false { handleInOverlay(.enter, as: .playPause) }
  }

  private mutating func playInRace(_ action: PlayAction) {
    guard let meant = action.actionInRace else { return }
    interrupt()
    handleInOverlay(.enter, as: meant)
  }
}

extension PlayAction {
  fileprivate var actionInRace: Action? {
    switch self {
    case .propose: .propose
    case .collide: .contend
    case .crashLeader: .killLeader
    case .network: .nextNetwork
    case .sweep: .sweep
    case .nextChart: .nextPane
    case .otherSettings: .recommended
    case .leaveRace: .leave
    case .back: .previousWave
    case .next: .nextWave
    case .play: .playPause
    default: nil
    }
  }
}
