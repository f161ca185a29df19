import Raft
import Runs
import Simulation
import Testing

@Suite("The catalogue of mutants") struct MutantTests {
  @Test("Each guard has its own mutant, except for two that only fail together")
  func complete() {
    let single = Mutant.all.filter { $0.rules.count == 1 }.flatMap(\.rules)
    #expect(Set(single).count == single.count)
    let alone = Set(BrokenRule.allCases).subtracting(single)
    #expect(alone == [.compactionBeyondCommit], "a guard without a mutant: \(alone)")
    #expect(Set(Mutant.all.flatMap(\.rules)) == Set(BrokenRule.allCases))
    #expect(Mutant.all.count >= 60)
  }

  @Test("A mutant is found by number or name, ignoring case")
  func names() throws {
    #expect(Mutant.named("m4") == Mutant.named("cutEntriesDropped"))
    #expect(try #require(Mutant.named("CUTENTRIESDROPPED")).name == "M4")
    #expect(try #require(Mutant.named("severalVotesInTerm")).name == "severalVotesInTerm")
    #expect(Set(Mutant.all.map { $0.name.lowercased() }).count == Mutant.all.count)
    let scenario = try Scenario.parse(
      "cluster nodes=3 seed=1 break=slotOverwritten,M2,severalVotesInTerm\n", file: "names", rules: .current)
    #expect(scenario.settings.mutants.map(\.name) == ["M9", "M2", "severalVotesInTerm"])
  }

  /// Returns the mutant that disables the given reason for rejecting a vote request. The switch is exhaustive, so adding a reason without
  /// a mutant is a compile error.
  private func mutantDisabling(_ refusal: VoteRefusal) -> BrokenRule {
    switch refusal {
    case .votedFor, .leaderKnown: .severalVotesInTerm
    case .logNotUpToDate: .logsNotCompared
    case .belowCompacted: .belowCompactedGranted
    case .leaseNotExpired: .leaseNotHonoured
    case .staleTerm: .olderPreVotesHeard
    }
  }

  private func mutantDisabling(_ refusal: SlotRefusal) -> BrokenRule {
    switch refusal {
    case .covered: .coveredSlotFilled
    case .gateClosed: .voterGateAlwaysOpen
    case .beyondWindow: .windowUnbounded
    }
  }

  private func mutantDisabling(_ refusal: FastVoteRefusal) -> BrokenRule {
    switch refusal {
    case .notVoter: .learnersCommitFast
    case .repeated: .repeatedVoteCounts
    case .outOfRange: .windowUnbounded
    }
  }

  /// Returns the mutant that keeps the fast track open when it should close for the given reason. There is no mutant for `notLeader`,
  /// because only a leader tallies votes.
  private func mutantDisabling(_ closure: FastTrackClosedReason) -> BrokenRule? {
    switch closure {
    case .notLeader: nil
    case .noopUncommitted: .leaderGateAlwaysOpen
    case .confChangePending: .fastDespiteConfChange
    case .jointConfiguration: .fastWhileJoint
    case .barrierUncommitted: .barrierUnheeded
    }
  }

  @Test("Each rejection reason has a mutant that disables it")
  func refusals() {
    let lifted =
      [
        mutantDisabling(VoteRefusal.votedFor(1)), mutantDisabling(.logNotUpToDate), mutantDisabling(.belowCompacted(1)),
        mutantDisabling(.leaseNotExpired(ticksRemaining: 1)),
      ]
      + [
        mutantDisabling(.staleTerm), mutantDisabling(SlotRefusal.covered(1, by: .none)),
        mutantDisabling(.gateClosed(lastLeaderTerm: 1, term: 2)),
      ]
      + [
        mutantDisabling(.beyondWindow(last: 1)), mutantDisabling(FastVoteRefusal.notVoter), mutantDisabling(.repeated),
        mutantDisabling(.outOfRange),
      ]
      + [mutantDisabling(FastTrackClosedReason.jointConfiguration), mutantDisabling(.confChangePending(1))].compactMap(\.self)
    let known = Set(Mutant.all.flatMap(\.rules))
    #expect(lifted.allSatisfy(known.contains))
  }
}
