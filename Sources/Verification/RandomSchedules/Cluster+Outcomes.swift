import Raft
import Simulation

extension Cluster {
  /// Checks the outcomes that proposers reported in an event against the commit history (rules L1, E3, E4). Under rule E3, a proposer can
  /// learn an outcome from another node, so comparing the outcome with the proposer's own log would not be enough.
  package func wrongOutcome(in record: EventRecord) -> ScheduleFailure? {
    // Skip nodes that are down. A leader that crashed in this event may have committed an index that is missing from the commit history.
    for case .decision(let node, .proposalSettled(let outcome)) in record.facts where running(node) != nil {
      switch outcome {
      case .committed(let content, let index):
        if commits[index]?.entry.content.original != content { return .wrongOutcome(node: node, index: index) }
      case .reproposed(let content, let index, _):
        if commits[index].map({ $0.entry.content == content }) ?? true { return .wrongOutcome(node: node, index: index) }
      case .unknown: break
      }
    }
    for case .handedOver(let node, let handover) in record.facts where running(node) != nil {
      let index: LogIndex = handover.lostIndex
      if commits[index].map({ $0.entry.content == handover.content }) ?? true { return .wrongOutcome(node: node, index: index) }
    }
    return nil
  }
}
