import Raft

extension Cluster {
  /// Checks the outcomes that proposers reported in an event against what was really committed (rules L1, E3). With rule E3 a proposer
  /// relies on another node's report, so checking its own log is not enough.
  package func wrongOutcome(in record: EventRecord) -> ScheduleFailure? {
    // A leader that crashed in this event may have committed an index without the simulation observing it.
    for case .decision(let node, .proposalSettled(let outcome)) in record.facts where running(node) != nil {
      switch outcome {
      case .committed(let content, let index):
        if commits[index]?.entry.content != content { return .wrongOutcome(node: node, index: index) }
      case .reproposed(let content, let index, _):
        if commits[index].map({ $0.entry.content == content }) ?? true { return .wrongOutcome(node: node, index: index) }
      case .unknown: break
      }
    }
    return nil
  }
}
