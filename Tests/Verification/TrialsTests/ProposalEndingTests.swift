import Raft
import Runs
import Simulation
import TestSupport
import Testing
import Trials

/// Each story also runs with `tuned` alone, which must replay as it did in 0.4.
@Suite("A bounded proposal ends neither early nor late (E7)") struct ProposalEndingTests {
  private func run(_ settings: String, _ lines: String) throws -> Cluster {
    var run = Run(settings: try ScenarioSettings.parse("cluster nodes=3 \(settings)", rules: .current))
    for line in "campaign 1; settle; \(lines)".split(separator: "; ") { try run.perform(line: String(line)) }
    #expect(run.cluster.violations.isEmpty)
    return run.cluster
  }

  private func commitCount(_ settings: String, _ lines: String) throws -> Int {
    try run(settings, lines).commits.records.count { $0.tag == "x" }
  }

  @Test("An expired write is not applied when a full log has room again") func expired() throws {
    let wait = String(repeating: "tick; deliver all; deliver all; ", count: 35)
    let lines = "block 2>1 3>1 MsgAppResp; propose 1 aaaaaaaaaaaaaaaaaaaaaaaaa; step 10; propose 2 x; \(wait)heal; settle"
    #expect(try commitCount("tuned direct uncommitted=20", lines) == 0)
    #expect(try commitCount("tuned uncommitted=20", lines) == 1)
  }

  @Test(
    "A proposal that lost its index commits despite a transfer or a compaction",
    arguments: [
      "deliver all; transfer 3", "deliver all; crash 3; transfer 3",
      "deliver 1>3; deliver 3>1; compact 1; deliver 2>1 MsgFastProp; deliver 1>2 MsgFastVote",
      "deliver 1>3; deliver 3>1; deliver 1>3; compact 1; compact 3; drop all",
    ])
  func loser(faults: String) throws {
    let lines = "propose 1 a; propose 2 x; \(faults); settle"
    #expect(try commitCount("tuned direct", lines) == 1)
    // Since 0.13, a forward that the leader drops during a transfer is sent again.
    #expect(try commitCount("tuned rules=0.12", lines) == 0)
  }

  @Test("A rejection from one follower's compacted log does not end a proposal") func compactedFollower() throws {
    let compaction = "deliver 1>3; deliver 3>1; deliver 1>3; compact 3"
    let lines = "propose 1 a; propose 2 x; \(compaction); deliver 2>3 MsgFastProp; deliver 3>2 MsgFastVote; settle"
    #expect(try commitCount("tuned direct", lines) == 1)
    #expect(try commitCount("tuned direct break=compactionEndsProposal", lines) == 0)
  }

  @Test("A winner whose index is compacted does not commit twice") func winner() throws {
    let lines = "propose 2 x; deliver 2>1; deliver 1>3; deliver 3>1; deliver 1>3; compact 1; compact 3; drop all; settle"
    #expect(try commitCount("tuned direct", lines) == 1)
    #expect(try commitCount("tuned direct break=compactedProposalCalledLost", lines) == 2)
  }

  @Test("Seeds that found a starved batch of handovers, and a new leader that gave up early, pass", arguments: [41_087_930, 47_051_293])
  func foundSeeds(seed: UInt64) {
    var options = OptionalSettings.tuned
    options[.direct] = true
    #expect(SoakSeed(seed: seed, eventCount: 20, options: options).failure == nil)
  }

  @Test(
    "Proposals are not compared if a membership change did not take effect, or cost the leader its majority",
    arguments: [(51_074_228, .votersDiffer), (62_033_770, .quorumLost)] as [(UInt64, ComparisonSkip)])
  func membershipChange(number: UInt64, skip: ComparisonSkip) {
    var options = OptionalSettings.tuned
    options[.direct] = true
    let seed = SoakSeed(seed: number, eventCount: 20, options: options)
    #expect(seed.failure == nil)
    #expect(seed.differential?.skipped.contains(skip) == true)
  }

  @Test("A copy from a later term does not make a proposer forget its former leader") func laterTerm() throws {
    var run = Run(settings: try ScenarioSettings.parse("cluster nodes=5 prevote checkquorum tuned direct", rules: .current))
    let lines = "campaign 1; settle; cut 3>2; transfer 3; play until committed 2 no-op at 1; propose 2 x; propose 2 y; play 500"
    for line in lines.split(separator: "; ") { try run.perform(line: String(line)) }
    #expect(run.cluster.commits.records.count { $0.tag == "x" } == 1)
  }

  @Test(
    "The comparison with classic Raft catches the mutants of rules E7.1 and E7.2",
    arguments: Sample.take(1, of: [("votesNeverExpire", "should have expired"), ("handoversNotHeld", "no outcome")]))
  func mutants(name: String, failure: String) throws {
    let mutant = try #require(Mutant.named(name))
    let options = OptionalSettings.tuned.including([mutant].broken)
    let seed = try #require(
      (UInt64(1)...2000).first {
        DifferentialTrial(seed: $0, nodeCount: 3, options: options, mutants: [mutant]).failure?.description.contains(failure) == true
      })
    #expect(DifferentialTrial(seed: seed, nodeCount: 3, options: options).failure == nil)
  }
}
