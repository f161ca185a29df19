import Raft

extension Cluster {
  /// The property that a lease read sees every write committed before it began. Only timed leases guarantee this, within their
  /// bound on drift.
  package static let leaseProperty = InvariantDescription(
    name: "lease-reads-current", rule: "lease reads",
    property: "A read that is answered by lease sees every write that was committed before it began.")

  /// Returns whether a deposed leader is answering reads by lease in circumstances that the lease does not cover. Every other read must be
  /// linearizable.
  func isBeyondLease(at position: Int) -> Bool {
    guard settings.readMethod != .quorum, let raft = nodes[position].raft else { return false }
    guard raft.role == .leader, raft.term < leaderTermLast else { return false }
    if settings.readMethod == .untimedLease { return true }
    // A read that a heartbeat response completes was confirmed by a quorum.
    if case .delivered(let item)? = draft.facts.first, item.message.kind == .heartbeatResponse { return false }
    // Nothing is known about the clocks of recorded nodes.
    return settings.isRecorded || recentTicks.hasFallenBehind(raft.replica.config)
  }

  /// Records a lease read served by a superseded leader, and checks whether it missed a committed write.
  mutating func noteLeaseOverrun(_ answer: ReadAnswer) {
    let won = elections.elections.last { if case .won = $0.outcome { $0.term == leaderTermLast } else { false } }
    guard let leader = won?.candidate ?? leader else { return }
    let index = answer.request.index ?? 0
    var missed: LeaseOverrun.Missed?
    for record in commits.records where record.index > index && record.event < answer.request.event {
      guard case .put(let pair) = record.value, pair.key == answer.request.key else { continue }
      missed = LeaseOverrun.Missed(index: record.index, value: pair.value, event: record.event)
    }
    draft.add(.leaseOverrun(LeaseOverrun(leader: leader, term: leaderTermLast, way: overrunReason(won), missed: missed)))
    guard let missed else { return }
    let explanation =
      "\(nodeName(answer.request.node)) read \(answer.value ?? "nothing") for key \(answer.request.key), but \(missed.value) was "
      + "committed at index \(missed.index) before the read began"
    unpromised.append(
      Violation(checker: Self.leaseProperty.name, rule: Self.leaseProperty.rule, explanation: explanation, event: eventCount))
  }

  private func overrunReason(_ election: Election?) -> LeaseOverrun.Reason {
    if settings.readMethod == .timedLease { return .drift }
    guard let election else { return .time }
    if election.isTransfer { return .transfer }
    return election.forgetfulVoters.isEmpty ? .time : .restarts(election.forgetfulVoters)
  }
}
