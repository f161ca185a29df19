import Raft

extension Cluster {
  /// The property that a lease read sees every write committed before it began. Leases do not guarantee this.
  package static let leaseProperty = InvariantDescription(
    name: "lease-reads-current", rule: "lease reads",
    property: "A read that is answered by lease sees every write that was committed before it began.")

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
    let forgetful = won?.forgetfulVoters ?? []
    let way = won?.isTransfer == true ? LeaseOverrun.Reason.transfer : forgetful.isEmpty ? .time : .restarts(forgetful)
    draft.add(.leaseOverrun(LeaseOverrun(leader: leader, term: leaderTermLast, way: way, missed: missed)))
    guard let missed else { return }
    let explanation =
      "\(nodeName(answer.request.node)) read \(answer.value ?? "nothing") for key \(answer.request.key), but \(missed.value) was "
      + "committed at index \(missed.index) before the read began"
    unpromised.append(
      Violation(checker: Self.leaseProperty.name, rule: Self.leaseProperty.rule, explanation: explanation, event: eventCount))
  }
}
