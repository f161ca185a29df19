import ClusterView
import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation
import TerminalUI

/// Chooses the keys that the main screen offers in the cluster's current state: in the footer, and as buttons on a touch screen.
enum MainKeyHints {
  private static let occasionalCountMax: Int = 4
  /// How many of the latest requests are searched for one that is lost or waiting.
  private static let recentRequestCount: Int = 8

  /// They keep their places, whatever happens in the run.
  private static let main: [KeyHintSpec] = [
    KeyHintSpec(.nextWave, label: "next"), KeyHintSpec(.previousWave, label: "back"), KeyHintSpec(.playPause, label: "play"),
    KeyHintSpec(.propose, label: "propose"), KeyHintSpec(.killLeader, label: "crash leader"), KeyHintSpec(.nextPane, label: "messages"),
    KeyHintSpec(.partition, label: "partition"), KeyHintSpec(.forward, label: "step"), KeyHintSpec(.why, label: "why"),
  ]

  /// Returns the focused pane's keys, followed by the main ones.
  static func footer(after own: [KeyHintSpec], in pane: Pane) -> [KeyHintSpec] {
    let first = pane == .cluster ? own : own + [KeyHintSpec(.nextPane, label: "pane")]
    var offered = first.flatMap { $0.actions }
    // One key for going back is enough.
    if offered.contains(.back) { offered.append(.previousWave) }
    return first + main.filter { !offered.contains($0.actions[0]) }
  }

  /// "stop" is as long as "play", so no hint moves.
  static func offeringStop(_ hints: [KeyHintSpec], _ context: RenderContext) -> [KeyHintSpec] {
    guard context.ui.isPlaying else { return hints }
    return hints.map { $0.actions == [.playPause] ? KeyHintSpec(.playPause, label: "stop") : $0 }
  }

  /// The footer while a message is selected on the board.
  static var besideMessageCard: [KeyHintSpec] {
    main.flatMap { (hint: KeyHintSpec) -> [KeyHintSpec] in
      guard hint.actions == [.killLeader] else { return hint.actions == [.nextPane] ? [] : [hint] }
      return [KeyHintSpec(.nextPane, label: "pane"), KeyHintSpec(fixed: "Esc", label: "deselect"), hint]
    }
  }

  /// The keys that undo the cluster's faults.
  static func repairs(_ context: RenderContext) -> [KeyHintSpec] {
    guard let run = context.source.run else { return [] }
    let view = context.cluster
    var hints: [KeyHintSpec] = []
    if view.network != NetworkView() { hints.append(KeyHintSpec(.heal, label: "heal")) }
    if view.nodes.contains(where: { $0.role == .crashed }) { hints.append(KeyHintSpec(.restart, label: "restart")) }
    // A second candidate would only disturb an election that is under way.
    let isElecting = run.messagesInFlight.contains { [.preVote, .preVoteResponse, .vote, .voteResponse].contains($0.message.kind) }
    if view.leader == nil && !isElecting { hints.append(KeyHintSpec(.campaign, label: "elect")) }
    return hints
  }

  /// The keys that apply only now, most urgent first.
  static func occasional(_ context: RenderContext) -> [KeyHintSpec] {
    guard let run = context.source.run else { return [] }
    let view = context.cluster
    var hints = repairs(context)
    let hasRivals = !context.ui.isInExercise && StagedRivalry(in: run) != nil
    if hasRivals { hints.insert(KeyHintSpec(.campaignWith, label: "choose who hears first"), at: 0) }
    let lacksAnswer = run.cluster.requestHistory.records.suffix(recentRequestCount).contains { $0.answer == nil }
    let isStuck = (lacksAnswer || view.leader == nil) && !run.cluster.hasMovingMessages
    if isStuck && !context.ui.isPlaying { hints.append(KeyHintSpec(.whyNot, label: "why not")) }
    if run.branches.count > 1 { hints.append(KeyHintSpec(.branches, label: "branches")) }
    // Once there is a result, the next question is how classic Raft would have done.
    let canRace = view.fastTrack != .unsupported && !run.settings.isRecorded
    if canRace && run.hasCommittedRequest { hints.append(KeyHintSpec(.race, label: "vs classic Raft")) }
    if view.requestCount > 0 { hints.append(KeyHintSpec(.follow, label: "follow")) }
    if view.requestCount > 1 && !run.settings.isRecorded { hints.append(KeyHintSpec(.actions, label: "actions")) }
    hints.append(KeyHintSpec(.inspect, label: "inspect"))
    return Array(hints.prefix(occasionalCountMax))
  }

  /// The footer under a view: its own keys, among those that move through time.
  static func footer(around own: [KeyHintSpec], _ context: RenderContext) -> [KeyHintSpec] {
    let play = KeyHintSpec(.playPause, label: context.ui.isPlaying ? "pause" : "play")
    let steps = [KeyHintSpec(.forward, label: "step"), KeyHintSpec(.back, label: "back")]
    guard context.source.traits.isSimulated else { return own + steps + [play] }
    let hints = footer(after: [KeyHintSpec(.nextWave, label: "next"), play] + own + steps, in: .cluster)
    // The focus may be past the messages.
    let usesTab = own.contains { $0.actions.contains(.nextPane) }
    return usesTab ? hints : hints.filter { $0.actions != [.nextPane] }
  }

  /// The buttons that move through time.
  static func time(isPlaying: Bool) -> [KeyHintSpec] {
    [
      KeyHintSpec(.back, label: "back"), KeyHintSpec(.forward, label: "step"), KeyHintSpec(.nextWave, label: "next delay"),
      KeyHintSpec(.playPause, label: isPlaying ? "pause" : "play"),
      KeyHintSpec(.why, label: "why"),
    ]
  }

  /// The buttons that act on the cluster.
  static func interventions(in session: Session) -> [KeyHintSpec] {
    let hasLeader = session.run?.leaderID != nil
    let selected = nodeName(session.selection.node)
    return [
      KeyHintSpec(.propose, label: "propose"), KeyHintSpec(.restart, label: "restart"),
      hasLeader ? KeyHintSpec(.killLeader, label: "crash leader") : KeyHintSpec(.campaign, label: "elect"),
      KeyHintSpec(.crash, label: "crash \(selected)"), KeyHintSpec(.partition, label: "partition"), KeyHintSpec(.heal, label: "heal"),
    ]
  }
}
