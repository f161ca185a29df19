import Narration
import RaftRecording
import Runs
import Simulation

// Events that arrive from real nodes, or from their recordings.
extension ClusterScreen {
  /// Appends new events from a live cluster, and returns whether the screen needs to be redrawn.
  package mutating func follow(_ steps: [RecordedStep], _ state: LiveState) -> Bool {
    let textBefore = session.liveText
    let start = session.bookmark
    let actions = session.follow(steps, state, hasDialog: stack.contains { $0.unwrapped(as: PromptOverlay.self) == nil })
    perform(actions)
    if session.bookmark != start, let run = session.run { session.playback.news.follow(from: start, in: run) }
    let hasChanged = !steps.isEmpty || !actions.isEmpty
    if hasChanged { dispatch(.followCursor) }
    return hasChanged || session.liveText != textBefore
  }

  /// Records that the real nodes have accepted a command.
  package mutating func faultApplied(_ fault: FaultCommand) {
    guard let state = session.live?.state else { return }
    session.live?.faults.note(fault)
    _ = follow([RecordedStep(node: fault.nodes.first ?? session.selection.node, time: 0, event: fault.event)], state)
    dispatch(.echo(":\(fault.shownText)   applied to the live cluster"))
  }

  /// Appends the next batch of events while long recordings are being loaded.
  package mutating func readMore(_ steps: [RecordedStep], isAtEnd: Bool) { perform(session.readMore(steps, isAtEnd: isAtEnd)) }
}
