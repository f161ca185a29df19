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
    try expect(leaderSendsEarly, rightFrom: .fast, wrongFrom: StartingPoint.fast.breaking(.promisesSentWhileWriting))
  }

  @Test(
    "A start, a restart or an outcome is right",
    arguments: [
      Case("a restart without applied", restartRepeats), Case("equal payloads", equalPayloads),
      Case("an equal payload after a restart", equalPayloadAfterRestart), Case("a snapshot of the members", membersOnlySnapshot),
      Case("a newcomer without that snapshot", newcomerWithoutFounders),
    ], StartingPoint.defaults)
  func startsAndOutcomes(fault: Case, start: StartingPoint) throws { try expect(fault.run, rightFrom: start) }

  /// A case, and the mutant that puts its fault back.
  private static let faultsOfRelease12: [(Case, BrokenRule)] = [
    (Case("rejected founders", foundersRejected), .ownChangeRejected), (Case("a rejected exit", exitRejected), .ownChangeRejected),
    (Case("a membership saved before a snapshot", membershipSavedBeforeSnapshot), .savedMembershipTrusted),
    (Case("a restart after a rejection", restartAfterRejection), .rejectionForgotten),
    (Case("scrambled forwards", scrambledForwards), .lateForwardDropped),
    (Case("the forward of a node that is added back", forwardOfReturningNode), .repeatedForwardAppended),
    (Case("a forward before the first write", forwardBeforeFirstWrite), .forwardNumbersReused),
    (Case("an append before the heartbeat", appendBeforeHeartbeat), .heartbeatTermUnchecked),
    (Case("a restart after a halt", restartAfterHalt), .lostStateForgotten),
    (Case("a slow transfer", slowTransfer), .slowSnapshotRepeated),
    (Case("a bootstrap after a vote", bootstrapAfterVote), .bootstrapErasesVote),
    (Case("terms without acknowledgements", termsWithoutAcknowledgements), .uncommittedSizeRestarts),
  ]

  @Test("An application's habits do no harm", arguments: faultsOfRelease12, StartingPoint.defaults)
  func habits(fault: (Case, BrokenRule), start: StartingPoint) throws {
    try expect(fault.0.run, rightFrom: start, wrongFrom: start.breaking(fault.1))
  }

  @Test("Founders write the same bytes") func founders() throws {
    try expect(foundersThatWriteDifferently, rightFrom: .plain, wrongFrom: StartingPoint.plain.breaking(.bootstrapDependsOnWrites))
    try expect(foundersThatWriteDifferently, rightFrom: .fast)
  }

  @Test(
    "A request gets through once, and a snapshot has all founders",
    arguments: [
      Case("a relayed forward", relayedForward), Case("the forward of an early run", forwardOfEarlyRun),
      Case("a read on a slow network", readOnSlowNetwork), Case("an answer before a second read", answerBeforeSecondRead),
      Case("the members inside a bootstrap", membersInsideBootstrap),
    ], StartingPoint.defaults)
  func requests(fault: Case, start: StartingPoint) throws { try expect(fault.run, rightFrom: start) }

  @Test("Compacting at the applied index halts the node, which can restart") func earlyCompaction() throws {
    try expect(snapshotAtApplied, rightFrom: .fast)
  }

  @Test("The recommended settings are the default ones with the fast path") func recommended() {
    #expect(Config.recommended(id: 1) == StartingPoint.fast.make(1))
  }
}
