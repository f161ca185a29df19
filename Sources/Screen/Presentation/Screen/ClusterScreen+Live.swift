import Raft
import RaftRecording
import RaftSession
import RaftSimulation

extension ClusterScreen {
  /// Appends new events from a live cluster.
  ///
  /// - Returns: Whether the screen needs to be redrawn.
  public mutating func follow(_ steps: [RecordedStep], _ state: LiveState) -> Bool {
    let textBefore = liveText
    let start = bookmark
    let hasDialog = stack.contains { $0.unwrapped(as: PromptOverlay.self) == nil }
    let references = LiveCluster.References(hasDialog: hasDialog, hasMarks: !marks.isEmpty)
    var cluster = live.take() ?? LiveCluster(retention: state.retention)
    let actions = content.simulation?.lend { cluster.follow(steps, state, in: &$0.run, references) } ?? []
    live = cluster
    perform(actions)
    if bookmark != start, let run = simulatedRun { playback.news.follow(from: start, in: run) }
    let hasChanged = !steps.isEmpty || !actions.isEmpty
    if hasChanged { revalidateSelection() }
    return hasChanged || liveText != textBefore
  }

  /// Appends the next batch of events while long recordings are being loaded. The user can browse the events loaded so far.
  public mutating func readMore(_ steps: [RecordedStep], isAtEnd: Bool) {
    inSimulation { simulation in
      for step in steps { simulation.run.follow(step) }
      guard isAtEnd else { return [] }
      simulation.run.stopFollowing()
      return [.inform("Loaded all \(simulation.run.branches[0].eventCount) recorded events.")]
    }
    revalidateSelection()
  }

  /// Records that the real nodes have accepted a command.
  public mutating func faultApplied(_ fault: FaultCommand) {
    guard let state = live?.state else { return }
    live?.faults.note(fault)
    _ = follow([RecordedStep(node: fault.nodes.first ?? focus.node, time: 0, event: fault.event)], state)
    perform([.echo(":\(fault.shownText)   applied to the live cluster")])
  }

  /// Whether more events may arrive from outside.
  var isLive: Bool { content.simulation?.run.isLive == true || trace?.isLive == true }

  /// The status line's text while events arrive from outside.
  var liveText: String? {
    if let live, let run = simulatedRun { return live.status(of: run) }
    guard isLive else { return nil }
    return isReadOnly ? "live" : "reading"
  }

  /// Sends faults to a live cluster that accepts them, and returns whether it did. If so, the caller must not simulate them.
  mutating func sendFaults(_ faults: (Run) throws(CommandFailure) -> [FaultCommand]?) -> Bool {
    guard let live, let run = simulatedRun, let actions = live.request(in: run, faults) else { return false }
    perform(actions)
    return true
  }

  /// Refuses to replace a live run, and returns whether it did: keys meant for the new run would act on real nodes.
  mutating func refuseIfLive() -> Bool {
    guard isLive else { return false }
    let cluster = live == nil ? "Recordings are still loading" : "A live cluster is open"
    problem("\(isReadOnly ? "The trace is still growing" : cluster). Open scenarios and lessons in another terminal.")
    return true
  }
}
