import Raft
import Runs
import Simulation

/// An action of a run, which a race repeats in its own clusters.
typealias RaceInput = RunAction

extension RunAction {
  /// The actions of a run up to an event, without those that are left to the lanes. The run must be at the end of its branch.
  static func all(in run: Run, after start: Int = 0, through end: Int) -> [RunAction] {
    var actions = run.actions.filter { $0.event > start && $0.event <= end && !$0.isLeftToLanes }
    let isLoad = run.hasManyRequests()
    let firstFault = actions.first { !$0.isProposal && $0.event > 1 }?.event ?? .max
    // A request follows idle time if the earlier ones have their answers. Outside a load, a fault may still be playing out.
    var followsAnswers: [Int: Bool] = [:]
    var lastAnswer = 0
    for request in run.cluster.requestHistory.records.prefix(while: { $0.event <= end }) {
      followsAnswers[request.event] = lastAnswer < request.event
      lastAnswer = max(lastAnswer, request.answer?.event ?? (isLoad ? 0 : .max))
    }
    for position in actions.indices {
      guard let isIdle = followsAnswers[actions[position].event] else { continue }
      let followsProposal = position > 0 && actions[position - 1].isProposal && actions[position].event < firstFault
      if isLoad || (isIdle && followsProposal) { actions[position].followedIdle = isIdle }
    }
    return actions
  }

  /// Each lane delivers its own messages, and keeps to its own track however the run switches between them.
  var isLeftToLanes: Bool { input.isAutomatic || switchesFastTrack != nil }

  /// Whether the fast track is on after the input. Nil for any input but that switch.
  var switchesFastTrack: Bool? { if case .fastProposals(let isOn) = input { isOn } else { nil } }

  /// Whether the input acts on a message that the clusters of a race need not have.
  var isOmitted: Bool { !isLeftToLanes && !isProposal && link == nil && Command(for: input).verb.isForOneRun }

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
