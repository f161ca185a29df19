import Raft

extension Cluster {
  /// The property that reads by lease see every write that was committed before them. Leases do not promise it.
  package static let leaseProperty = InvariantDescription(
    name: "lease-reads-current", rule: "lease reads",
    claim: "A read that is answered by lease sees every write that was committed before it began.")

  /// Looks at what a leader did not know whose lease had outlived its leadership.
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
    let way = won?.isTransfer == true ? LeaseOverrun.Way.transfer : forgetful.isEmpty ? .time : .restarts(forgetful)
    draft.add(.leaseOverrun(LeaseOverrun(leader: leader, term: leaderTermLast, way: way, missed: missed)))
    guard let missed else { return }
    let explanation =
      "\(nodeName(answer.request.node)) read \(answer.value ?? "nothing") under \(answer.request.key), but \(missed.value) was committed at "
      + "\(missed.index) before"
    unpromised.append(
      Violation(checker: Self.leaseProperty.name, rule: Self.leaseProperty.rule, explanation: explanation, event: eventCount))
  }
}
