import Raft
import RaftSession
import RaftSimulation

/// An input of a run, with what a race needs in order to repeat it in other clusters.
struct RaceInput: Sendable {
  let input: Input
  let event: Int
  /// The simulated time of the input, in microseconds.
  let time: UInt64
  /// Whether nothing was under way before the input.
  private(set) var followedIdle: Bool = false
  /// The link of a dropped message.
  let link: Link?

  init(_ input: Input, after state: Cluster) {
    self.input = input
    event = state.eventCount + 1
    time = state.time
    link = if case .drop(let number) = input { state.network.message(number)?.link } else { nil }
    if !isAutomatic { followedIdle = state.isNetworkQuiet && state.isSettled }
  }

  private init(_ input: Input, event: Int, time: UInt64, followedIdle: Bool) {
    self.input = input
    self.event = event
    self.time = time
    self.followedIdle = followedIdle
    link = nil
  }

  /// The accepted inputs of a run that are not automatic, up to an event. The run must be at the end of its branch.
  static func all(in run: Run, after start: Int = 0, through end: Int) -> [RaceInput] {
    let isLoad = run.hasManyRequests()
    let records = run.cluster.requestHistory.records
    var position = 0
    var lastAnswer = 0
    var replay = run
    var inputs: [RaceInput] = []
    for event in stride(from: start + 1, through: end, by: 1) {
      guard let input = run.input(of: event), !input.isAutomatic else { continue }
      while position < records.count && records[position].event < event {
        lastAnswer = max(lastAnswer, records[position].answer?.event ?? 0)
        position += 1
      }
      // Replaying a load would take as long as the load did, and its requests' records say enough.
      if isLoad && position < records.count && records[position].event == event {
        inputs.append(RaceInput(input, event: event, time: records[position].time, followedIdle: lastAnswer < event))
        continue
      }
      replay.seek(to: event - 1)
      let found = RaceInput(input, after: replay.cluster)
      if case .impossible? = replay.stepForward().facts.first { continue }
      inputs.append(found)
    }
    return inputs
  }

  var isAutomatic: Bool { input.isAutomatic }

  /// Whether the input acts on a message that the clusters of a race need not have.
  var isOmitted: Bool { !isAutomatic && !isProposal && link == nil && Command(for: input).verb.isForOneRun }

  var isProposal: Bool { proposer != nil }

  var proposer: NodeID? {
    switch input {
    case .propose(let node, _), .put(let node, _, _): node
    default: nil
    }
  }
}

extension Input {
  /// Whether the input is a delivery or a tick, which each cluster of a race makes by itself.
  var isAutomatic: Bool {
    switch self {
    case .deliver, .tick(nil): true
    default: false
    }
  }
}
