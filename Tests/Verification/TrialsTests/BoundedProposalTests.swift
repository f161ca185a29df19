import Raft
import Runs
import Simulation
import TestSupport
import Testing
import Trials

/// Each story is also run with the four earlier settings alone, to show that it needs `bound-proposals`.
@Suite("Every fast proposal commits or expires (E4, E5)") struct BoundedProposalTests {
  private static let unbounded = "eager avoid-stalls votes-by-id merge-messages"

  /// Runs a story. The first proposal of a yielding node goes through the leader, so every story makes a warm-up proposal.
  private func run(_ settings: String, _ lines: String) throws -> Run {
    var run = Run(settings: try ScenarioSettings.parse("cluster \(settings)", rules: .current))
    for line in "campaign 1; settle; \(lines)".split(separator: "; ") { try run.perform(line: String(line)) }
    return run
  }

  private func noopCount(_ cluster: Cluster) -> Int { cluster.commits.records.count { $0.entry.data.isEmpty } }

  private func count(_ tag: String, in cluster: Cluster) -> Int { cluster.commits.records.count { $0.tag == tag } }

  @Test("A learner that still follows the former leader commits its value", arguments: ["", "yields"])
  func formerLeader(yields: String) throws {
    let lines = "propose 6 w; settle; cut 2>6; transfer 2; play until committed 3 no-op at 1; propose 6 x; play 500"
    let tuned = try run("nodes=5 learners=1 prevote checkquorum tuned \(yields)", lines).cluster
    #expect(count("x", in: tuned) == 1 && noopCount(tuned) == 2)
    #expect(noopCount(try run("nodes=5 learners=1 prevote checkquorum \(Self.unbounded) \(yields)", lines).cluster) > 2)
  }

  /// The milliseconds until S3, 40 ms away, learns that its value is committed while the leader writes 3,600 values a second. Nil after
  /// 400 ms.
  private func waitUnderLoad(_ settings: String) throws -> (milliseconds: UInt64?, noopCount: Int) {
    var cluster = try run("nodes=3 jitter=0 latency=5ms \(settings)", "propose 3 w; settle; latency 1-3 40; latency 2-3 40").cluster
    let start = cluster.time
    var (loadCount, proposedAt): (UInt64, UInt64?) = (0, nil)
    while cluster.time < start + 450_000 {
      while loadCount < 1 + (cluster.time - start) * 36 / 10_000 {
        loadCount += 1
        cluster.apply(.propose(node: 1, value: "b\(loadCount)"))
      }
      if proposedAt == nil && cluster.time >= start + 50_000 {
        proposedAt = cluster.time
        cluster.apply(.propose(node: 3, value: "x"))
      }
      cluster.apply(cluster.nextDueInput)
      guard let proposedAt, let knownCommit = cluster.running(3)?.replica.log.knownCommit else { continue }
      if cluster.commits.records.contains(where: { $0.index <= knownCommit && $0.request == RequestID(client: 3, number: 2) }) {
        return ((cluster.time - proposedAt) / 1000, noopCount(cluster))
      }
    }
    return (nil, noopCount(cluster))
  }

  @Test(
    "A distant follower of a busy leader waits at most twice as long as in classic Raft",
    .fullRunOnly) func busyLeader() throws
  {
    let classic = try #require(try waitUnderLoad("classic").milliseconds)
    for settings in ["tuned", "tuned yields"] {
      let tuned = try waitUnderLoad(settings)
      #expect(tuned.milliseconds ?? .max <= 2 * classic && tuned.noopCount == 1, "\(settings): \(tuned), classic \(classic)")
    }
    #expect(try waitUnderLoad(Self.unbounded).milliseconds == nil)
  }

  @Test(
    "An abandoned write does not overwrite an acknowledged one",
    arguments: [
      "propose 3 w; settle; isolate 3; put 3 k old; play 600; put 1 k new; play 3000; heal; play 600",
      "crash 2; crash 3; put 1 k old; put 1 k old; put 1 k old; put 1 k old; crash 1; drop all; restart 2; restart 3; campaign 2; settle; "
        + "put 2 k new; settle; restart 1; play 300",
    ], ["", "yields"])
  func abandoned(lines: String, yields: String) throws {
    func value(_ settings: String) throws -> String? {
      try run("nodes=3 prevote checkquorum \(settings) \(yields)", lines).cluster.node(1)?.application.value(of: "k")
    }
    #expect(try value("tuned") == "new" && value(Self.unbounded) == "old")
  }

  @Test("A former leader's truncated entries cause no no-ops when it proposes or leads again", arguments: ["", "transfer 1; settle; "])
  func truncated(transfer: String) throws {
    let puts = String(repeating: "put 1 k old; ", count: 30)
    let lines = "isolate 1; \(puts)campaign 2; settle; drop all; heal; settle; \(transfer)put 1 k new; play 300"
    let cluster = try run("nodes=3 tuned", lines).cluster
    #expect(cluster.commits.records.count == noopCount(cluster) + 1 && noopCount(cluster) == (transfer.isEmpty ? 2 : 3))
    #expect(cluster.isSettled && cluster.node(3)?.application.value(of: "k") == "new")
  }

  @Test("A seed that found a retry to the former leader passes") func foundSeed() {
    #expect(SoakSeed(seed: 7_205_675, eventCount: 20, options: FastTrackOptionTests.unbounded).failure != nil)
    #expect(SoakSeed(seed: 7_205_675, eventCount: 20, options: .tuned).failure == nil)
  }

  @Test("A proposal that classic Raft's own rules lose is not a stall", arguments: [9_218_608, 9_226_030, 9_259_368, 9_282_536])
  func classicLosses(seed: UInt64) {
    #expect(SoakSeed(seed: seed, eventCount: 20, options: .tuned).failure == nil)
  }

  @Test("A former leader that knows no successor drops a forwarded proposal on either track", arguments: ["classic", "tuned window=2"])
  func droppedByFormerLeader(settings: String) throws {
    let election = "transfer 2; deliver 1>2 MsgTimeoutNow; deliver 2>1 MsgVote"
    let cluster = try run("nodes=3 \(settings)", "\(election); propose 3 a; propose 3 b; propose 3 x; deliver all 3>1; play 600").cluster
    #expect(cluster.leader == 2 && count("x", in: cluster) == 0)
  }

  @Test("A handover is lost on a cut link to the new leader, like a classic proposal made at that moment")
  func handoverOnCutLink() throws {
    let lines = "cut 2>3; transfer 2; settle; reconnect 2>3; cut 3>2; propose 3 x; play 300"
    let classic = try run("nodes=3 classic", "\(lines); propose 3 y; play 300").cluster
    #expect(count("x", in: classic) == 1 && count("y", in: classic) == 0)
    let tuned = try run("nodes=3 tuned", lines).cluster
    #expect(count("x", in: tuned) == 0 && tuned.running(3)?.replica.proposer.pendingCount == 0)
  }

  @Test(
    "The comparison with classic Raft catches the mutants of rules E4 and E5",
    arguments: Sample.take(
      1,
      of: [
        ("loserAimsAgain", "no outcome"), ("loserAimsAgain", "no-ops"), ("proposalsNeverExpire", "should have expired"),
        ("expiredProposalHandedOver", "does not match"), ("staleSlotsCountAsFresh", "should have expired"),
        ("minorityRecovered", "should have expired"),
      ]))
  func mutants(name: String, failure: String) throws {
    let mutant = try #require(Mutant.named(name))
    let seed = try #require(
      (UInt64(1)...300).first {
        DifferentialTrial(seed: $0, nodeCount: 3, mutants: [mutant]).failure?.description.contains(failure) == true
      })
    #expect(DifferentialTrial(seed: seed, nodeCount: 3).failure == nil)
  }

  @Test("A search catches a node that overwrites a stale slot", .fullRunOnly)
  func staleSlotOverwritten() throws {
    let mutant = try #require(Mutant.named("staleSlotOverwritten"))
    #expect(MutantTrial.search(mutant, statesMax: 40_000)?.hasPrefix("leader-completeness") == true)
  }
}
