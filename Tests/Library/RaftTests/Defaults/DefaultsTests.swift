import Raft
import Testing

@Suite("A user who sets nothing gets the best protocol") struct DefaultsTests {
  struct Case: Sendable, CustomTestStringConvertible {
    let testDescription: String
    let run: @Sendable (StartingPoint) throws -> Verdict

    init(_ name: String, _ run: @escaping @Sendable (StartingPoint) throws -> Verdict) {
      testDescription = name
      self.run = run
    }
  }

  private func expect(_ run: (StartingPoint) throws -> Verdict, rightFrom start: StartingPoint, wrongFrom former: StartingPoint? = nil)
    throws
  {
    let verdict = try run(start)
    #expect(verdict.isRight, "\(verdict.text)")
    if let former { #expect(try !run(former).isRight, "the case does not show the fault") }
  }

  @Test(
    "A fault of etcd/raft's rules is gone",
    arguments: [
      Case("the survivor of two", survivorOfTwo), Case("all voters replaced", allVotersReplaced),
      Case("an unknowing voter", unknowingVoter),
      Case("the leader removes itself", leaderRemovesItself), Case("the leader hears nobody", leaderHearsNobody),
      Case("a removed follower", removedFollower), Case("a hasty candidate", hastyCandidate),
      Case("a snapshot overtakes a change", snapshotOvertakesChange), Case("a change is applied late", changeAppliedLate),
    ], StartingPoint.defaults)
  func eitherTrack(fault: Case, start: StartingPoint) throws { try expect(fault.run, rightFrom: start, wrongFrom: start.former) }

  @Test(
    "A fault of the Fast Raft paper's rules is gone",
    arguments: [Case("starvation", distantFollower), Case("empty entries", emptyEntries), Case("an abandoned write", abandonedWrite)])
  func fastTrack(fault: Case) throws { try expect(fault.run, rightFrom: .fast, wrongFrom: StartingPoint.fast.former) }

  @Test(
    "A read under a lease is not stale",
    arguments: [Case("a cut", staleLease), Case("a transfer", staleLeaseAfterTransfer)], StartingPoint.defaults)
  func leases(fault: Case, start: StartingPoint) throws { try expect(fault.run, rightFrom: start.leased, wrongFrom: start.leased.former) }

  @Test("A leader may send while it writes") func earlySend() throws {
    let former = StartingPoint.fast.with("") { $0.rules.legacy.release = .release10 }
    try expect(leaderSendsEarly, rightFrom: .fast, wrongFrom: former)
  }

  @Test(
    "A start, a restart or an outcome is right",
    arguments: [
      Case("a restart without applied", restartRepeats), Case("equal payloads", equalPayloads),
      Case("an equal payload after a restart", equalPayloadAfterRestart), Case("a snapshot of the members", membersOnlySnapshot),
      Case("a newcomer without that snapshot", newcomerWithoutFounders),
    ], StartingPoint.defaults)
  func startsAndOutcomes(fault: Case, start: StartingPoint) throws { try expect(fault.run, rightFrom: start) }

  @Test("Compacting at the applied index halts the node, which can restart") func earlyCompaction() throws {
    try expect(snapshotAtApplied, rightFrom: .fast)
  }

  @Test("The recommended settings are the default ones with the fast path") func recommended() {
    #expect(Config.recommended(id: 1) == StartingPoint.fast.make(1))
  }
}
