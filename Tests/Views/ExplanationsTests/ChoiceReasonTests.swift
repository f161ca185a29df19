import Raft
import Runs
import Simulation
import TestRuns
import TestSupport
import Testing

@testable import Explanations

@Suite("Reasons for surprising choices") struct ChoiceReasonTests {
  private static let options = "nodes=3 eager avoid-stalls votes-by-id merge-messages"
  private static let asksForPayload = "propose 2 x; drop 2>1 MsgFastProp; deliver 2>1 MsgFastVote; "
  private static let staleAtS3 = "propose 2 x; deliver 2>3 MsgFastProp; drop all; crash 2; crash 3; restart 3; tick 1; settle; "

  /// The cluster, the commands after S1's election, and a phrase in the explanation of the last event.
  static let cases: [(String, String, String)] = [
    (options, "block 1>all MsgHeartbeat; tick 3; propose 2 x", "S2 avoids the fast track because it has missed heartbeats"),
    (
      options, "block 1>2 MsgApp; propose 1 a; propose 2 x; deliver 2>1 MsgFastProp; deliver 1>2 MsgFastVote; propose 2 y",
      "its log ends at index 1, but a rejection has told it to propose above index 2"
    ),
    ("nodes=5 tuned", staleAtS3 + "propose 3 y", "because it has a stale self-approved entry at index 2"),
    ("nodes=5 tuned", staleAtS3 + "propose 4 y; deliver 4>3 MsgFastProp", "S3 casts no vote at index 2"),
    (
      "nodes=5 recommended", "crash 4; crash 5; transfer 2; settle; propose 3 x",
      "S3 avoids the fast track because the leader has not offered to move the losers"
    ),
    ("nodes=3 fast", "propose 1 x", "A leader does not use the fast track"),
    (
      "nodes=3 fast yields", "propose 2 lost; drop all; propose 2 w; \(String(repeating: "deliver all; ", count: 5))propose 2 x",
      "S2 leaves index 3 free for a proposal that it forwarded"
    ),
    ("nodes=3 fast", "propose 2 x; propose 2 y", "S2 skips index 2, because another of its proposals"),
    ("nodes=3 fast", "propose 2 x; deliver 2>3; propose 3 y", "S3 skips index 2, because it holds ‘x’"),
    (
      "nodes=3 fast", "propose 1 a; propose 1 b; propose 2 x; deliver 2>1 MsgFastProp; deliver 1>2 MsgFastVote; propose 2 y",
      "S2 skips index 3, because a node that rejected"
    ),
    (options, asksForPayload + "hold 1>2; deliver 2>3; deliver 3>1", "S1 lacks the payload. Its request to S2, #16, is held back."),
    (options, asksForPayload + "drop 1>2; deliver 2>3; deliver 3>1", "Neither the payload nor a request for it is in flight"),
    (options, asksForPayload + "deliver 1>2; deliver 2>3; deliver 3>1", "from S2, which is in flight"),
    (options, "transfer 3; propose 2 x; deliver 2>1 MsgFastProp", "while it is transferring leadership to S3"),
    ("nodes=3 fast", "propose 2 x; crash 2", "S2 will not retry ‘x’"),
    (
      "nodes=3 fast", "propose 2 x; drop all; propose 1 a; deliver 1>2; deliver 2>1; deliver 1>2",
      "‘x’ has lost index 2 to another value, and waits for a retry. The wait is a random number of ticks"
    ),
  ]

  @Test("The explanation gives the reason, and its claims hold", arguments: cases)
  func reason(cluster: String, lines: String, phrase: String) throws {
    let run = try Story(cluster, "campaign 1; settle; \(lines)".replacing("; ", with: "\n")).run
    let text = run.sentences(of: run.cursor).compactMap(\.reason).joined(separator: " ")
    #expect(text.contains(phrase), "\(text)")
    var kinds: [String: Int] = [:]
    #expect(EventClaimTests.falseClaims(in: run, before: run.at(run.cursor - 1).cluster, kinds: &kinds) == [])
  }

  @Test(
    "Under contention and loss, every forwarded proposal and every skipped index has a true reason",
    arguments: Sample.take(
      2,
      of: [
        "fast", "fast yields", "fast avoid-stalls votes-by-id", "tuned", "fast yields avoid-stalls window=3", "fast direct", "tuned direct",
        "recommended",
      ]))
  func random(settings: String) throws {
    var surpriseCount = 0
    for seed in Seeds.range(usual: 3) {
      var run = try Story("nodes=\(3 + seed % 3) seed=\(seed) \(settings)", "campaign 1\nsettle\npropose 2 a\nsettle\nloss 1-2 40").run
      var inputs = RandomInputs(seed: seed)
      for step in 1...200 {
        let before = run.cluster
        var input = run.nextStepInput()
        if step % 7 == 0 { input = inputs.next(before) }
        if step % 30 < 3 { input = .propose(node: NodeID(2 + step % 2), value: "v\(step)") }
        run.apply(input)
        let record = try #require(run.record(of: run.cursor))
        let transition = Transition(run: run, record: record, before: before, after: run.cluster)
        for fact in record.facts {
          let claims = record.reasons(for: fact) + EventAnalysis(run: run, record: record).proposalRemarks(on: fact)
          for claim in claims where !transition.holds(claim) { Issue.record("seed \(seed), event \(run.cursor): \(claim)") }
          guard Self.isSurprising(fact, in: transition) else { continue }
          surpriseCount += 1
          #expect(!claims.isEmpty, "seed \(seed), event \(run.cursor): \(fact)")
        }
      }
    }
    #expect(surpriseCount > 0)
  }

  private static func isSurprising(_ fact: Fact, in transition: Transition) -> Bool {
    switch fact {
    case .forwarded(_, _, .proposal): transition.message == nil
    case .decision(let node, .fastProposed(let index, _, _)): !transition.now(node) { index <= $0.log.lastIndex + 1 }
    default: false
    }
  }
}
