import Raft
import Testing

/// Corrupts states by hand to trigger the invariant checks that no mutant triggers.
@Suite("Invariant checks detect corrupted states", .enabled(if: BrokenRules.underTest.isEmpty)) struct TamperedStateTests {
  private func violation(_ check: () throws(BrokenInvariant) -> Void) -> String? {
    do throws(BrokenInvariant) { try check() } catch { return error.description }
    return nil
  }

  private func violation(of replica: Replica) -> String? {
    var replica = replica
    return violation { () throws(BrokenInvariant) in try replica.checkInvariants() }
  }

  /// Three nodes, where the first leads term 1 and has received one vote for a value at index 2.
  private func voting() throws -> ScriptedCluster {
    var script = try ScriptedCluster(3)
    try script.propose("2x", to: .b)
    try script.votes(from: .b, to: .a)
    return script
  }

  @Test func components() throws {
    var inflights = Inflights(messagesMax: 4)
    inflights.add(index: 5, bytes: 1)
    #expect(violation(try tampered(inflights, "messagesMax", 0).checkInvariants) == "1 messages are in flight, but no more than 0 may be")
    #expect(violation(try tampered(inflights, "bytes", UInt64(7)).checkInvariants) == "7 bytes count as in flight, but the messages have 1")
    let progress = try tampered(PeerProgress(match: 3, next: 4, inflights: Inflights(messagesMax: 4)), "pendingSnapshot", LogIndex(9))
    #expect(violation(progress.checkInvariants) == "a snapshot of index 9 is on its way to a follower in StateProbe")
    let slots = try tampered(SelfApprovedSlots(stored: []), "stableSequence", UInt64(1))
    #expect(violation(slots.checkInvariants) == "change 1 of the slots is durable, but the last one is 0 (R11)")
    let log = try tampered(ScriptedCluster(3)[.a].replica.log, "unstable.termBefore", Term?(7))
    #expect(violation(log.checkInvariants) == "the entry at index 1 is remembered with term 7, but stored with term 1")
  }

  @Test("R4: the leader's vote tallies") func votes() throws {
    let counted = try #require(voting()[.a].replica.leadership).fast.possibleEntries
    let run = try #require(counted.runs.first)
    func violation(to runs: VoteRun...) throws -> String? { self.violation(try tampered(counted, "runs.storage", runs).checkInvariants) }
    let value = ScriptedCluster.entry("2x").content
    #expect(try violation(to: run) == nil)
    #expect(try violation(to: run, run) == "the votes at index 2 come after those at a higher index")
    #expect(try violation(to: tampered(run, "votes", VoteList())) == "no node votes at index 2 for \(value)")
  }

  @Test func roles() throws {
    var script = try ScriptedCluster(3)
    let follower = script[.b].replica
    #expect(
      violation(of: try tampered(follower, "state", RoleState.preCandidate(CampaignVotes()))) == "asks for pre-votes, but follows node 1")
    #expect(violation(of: try tampered(follower, "state", RoleState.leading)) == "the leader's state was borrowed and not returned")
    try script.campaign(.b)
    let candidate = script[.b].replica
    #expect(violation(of: try tampered(candidate, "vote", NodeID.c)) == "is a candidate in term 2, but votes for node 3")
    #expect(violation(of: try tampered(candidate, "leader", NodeID.c)) == "is a candidate, but follows node 3")
    let candidacy = try #require(candidate.candidacy)
    #expect(
      violation { () throws(BrokenInvariant) in try candidate.checkRecovery([], from: candidacy) }
        == "leads term 2 without a quorum of grants")
    var classic = try Classic.led(3)[2].replica
    classic.log.fast = 1
    #expect(violation(of: classic) == "the fast track is off, but 0 slots are filled, and 1 is committed fast")
  }

  @Test func leader() throws {
    let leader = try ScriptedCluster(3)[.a].replica
    #expect(violation(of: try tampered(leader, "leader", NodeID.b)) == "leads term 1, but follows node 2")
    #expect(violation(of: try tampered(leader, "term", Term(2))) == "leads term 2, but its last entry, at index 1, is of term 1")
    let early = RoleState.leader(Boxed(wrappedValue: try tampered(#require(leader.leadership), "fast.noop", LogIndex(5))))
    #expect(violation(of: try tampered(leader, "state", early)) == "its no-op should be at index 5, but the log ends at 1")
    var tracker = leader.tracker
    tracker.withProgress(.b) { ($0.match, $0.next) = (5, 6) }
    #expect(violation(of: try tampered(leader, "tracker", tracker)) == "node 2 matches up to index 5, but the leader's log ends at 1")
    var tail = Unstable(offset: 1)
    tail.entries = leader.log.allEntries
    let unwritten = try tampered(leader, "log.unstable", tail)
    #expect(violation(of: unwritten) == "counts itself as holding index 1, which was not even handed to its disk (R11)")
  }

  @Test("R5: the preconditions of a fast commit") func fastCommit() throws {
    let leader = try voting()[.a].replica
    let counted = try #require(leader.leadership).fast.possibleEntries
    func violation(inTerm term: Term) -> String? {
      var entry = ScriptedCluster.entry("2x")
      entry.term = term
      return self.violation { () throws(BrokenInvariant) in try leader.checkFastCommit(of: entry, counted) }
    }
    #expect(violation(inTerm: 7) == "commits index 2 of term 7 fast, but leads term 1 (R5)")
    #expect(violation(inTerm: 1) == "commits index 2 fast, but only 1 voters hold its value, and 3 are needed (R5)")
  }

  @Test("State that must not move backwards in a step") func monotonicState() throws {
    let script = try ScriptedCluster(3)
    func haltReason(of id: NodeID, after change: (inout Replica) throws -> Void) rethrows -> String? {
      var node = script[id]
      try change(&node.replica)
      node.tick()
      return node.haltReason
    }
    #expect(try haltReason(of: .b) { $0 = try tampered($0, "term", Term(0)) } == "its term fell from 1 to 0")
    #expect(try haltReason(of: .b) { $0 = try tampered($0, "vote", NodeID.c) } == "it voted for node 1 in term 1, and now for node 3")
    #expect(haltReason(of: .b) { $0.log.fast = 9 } == "its fast commit index rose to 9, but its log ends at 1 (R15)")
    #expect(haltReason(of: .b) { $0.log.applying = 9 } == "index 9 was handed out to be applied, but only 1 is committed")
    let cut = try haltReason(of: .a) { replica in
      try tamper(&replica, "stateBeforeStep") { (before: inout MonotonicState?) in
        before = try before.map { try tampered($0, "ledThrough", LogIndex?(4)) }
      }
    }
    #expect(cut == "it leads term 1, and its log was truncated from index 4 to 1")
  }
}
