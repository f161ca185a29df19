import Testing
import Traces

@Suite("Explaining a stall")
struct StallTests {
  private static let fail = "    config.go:9: one(1) failed to reach agreement; 0 crash; 1 crash; 2 crash; --- FAIL: TestA (9s)"

  private static func split(_ term: Int, isMarked: Bool = false) -> String {
    "@ \(500 * term); 0 is candidate \(term) 0; \(isMarked ? "!" : "")1 is candidate \(term) 1; 0>1 V term:\(term); "
      + "1>0 VR term:\(term) granted:false"
  }

  private static func refused(_ term: Int) -> String {
    "1 is candidate \(term) 1; 1>0 V term:\(term) lastIndex:0 lastTerm:0; 0 is follower \(term) -1; 0>1 VR term:\(term) granted:false"
  }

  /// The leader sends heartbeats every 100 ms, and the next node starts an election some time after the last.
  private static func unseat(_ term: Int, after delay: Int) -> String {
    let (leader, next) = ((term - 1) % 3, term % 3)
    let beat = "\(leader)>\(next) A term:\(term) prevIndex:0 entries:0; \(next)>\(leader) AR term:\(term) success:true"
    return "@ \(1000 * term); \(beat); @ \(1000 * term + 100); \(beat); @ \(1000 * term + 100 + delay); elect \(next) \(term + 1)"
  }

  private static func beats(after index: Int, commit: Int = 0, count: Int = 8) -> String {
    times(count) { _ in heartbeat(to: 1, after: index, commit: commit) }
  }

  private static let stored = "\(leading(entries: 1)); \(replicate(1, to: 1))"
  private static let committed = "\(stored); 0 is leader 1 0 1; 0 apply index:1"

  private static let stalls: [(Script, String)] = [
    ("start; \(times(4) { split($0, isMarked: $0 == 1) })", "random-timeouts"),
    ("\(leading(entries: 1)); !\(times(4) { refused($0 + 1) })", "election-timer"),
    ("\(leading()); \(times(3) { unseat($0, after: 30) })", "election-timer"),
    ("\(leading()); \(times(3) { unseat($0, after: 400) })", "heartbeats"),
    ("@ 0; \(leading()); 0 crash; @ 5000; 1 note text:\"x\"; \(fail)", "election-timer"),
    (
      "start; \(times(3) { "0 is candidate \($0) 0; 0>1 V term:\($0); 1 is follower \($0) 0; 1>0 VR term:\($0) granted:true" })",
      "count-votes"
    ),
    ("\(stored); \(beats(after: 1))", "advance-commit"),
    ("\(committed); !\(beats(after: 1))", "advance-commit"),
    ("\(committed); \(beats(after: 1, commit: 1))", "advance-commit"),
    (
      "\(committed); 0>1 A term:1 prevIndex:1 entries:0 commit:1; !1 state commit:1; 1>0 AR term:1 success:true; \(beats(after: 1, commit: 1, count: 10))",
      "keep-applying"
    ),
    ("\(leading(entries: 2)); 0>1 A term:1 prevIndex:2 prevTerm:1 entries:0; panic: index out of range [2]", "index-range"),
    ("\(leading()); !\(beats(after: 0));      a_test.go:1: too many RPCs; --- FAIL: TestA", "heartbeats"),
    ("\(leading(entries: 1)); !\(beats(after: 0))", "catch-up"),
    ("\(leading()); \(times(12) { _ in "0>1 A term:1 prevIndex:0 entries:0" })", "answer-requests"),
    (
      "\(stored); 0 crash; 1 is candidate 2 1; !1/2 V term:2 lastIndex:1 lastTerm:2; panic: x",
      "describe-log"
    ),
  ]

  @Test("A stall gets a hint, which is no violation", arguments: stalls)
  func hinted(script: Script, rule: String) throws { try script.expect([rule + " hint"]) }

  private static let healthy: [Script] = [
    "start; \(times(3) { split($0) }); elect 2 4", "start; \(times(4) { split($0) }); --- PASS: TestA",
    // Candidates in different partitions.
    "start; 0>1 P; \(times(5) { "0 is candidate \($0) 0; 0/1 V term:\($0); 1 is candidate \($0) 1; 1/0 V term:\($0)" })",
    "\(leading(entries: 1)); \(times(2) { refused($0 + 1) })", "\(leading()); \(unseat(1, after: 30))",
    "\(stored); \(beats(after: 1, count: 2))",
    // The leader may not commit an entry of an earlier term by itself.
    "\(stored); elect 0 2; \(times(9) { _ in "0>1 A term:2 prevIndex:1 prevTerm:1 entries:0; 1>0 AR term:2 success:true" })",
  ]

  @Test("Ordinary delays get no hint", arguments: healthy)
  func unhinted(script: Script) throws { try script.expect([]) }

  @Test("A failed run opens where the test failed, and is summarized up to there") func summary() throws {
    let script: Script = "\(Self.committed); \(heartbeat(to: 1, after: 1)); 2 is candidate 2 2; 2/0 V term:2; 2/1 V term:2; !\(Self.fail)"
    let run = try #require(try script.runs().first)
    #expect(run.location(of: run.openingStep).line == script.markedLine && run.openingNotice == "The test failed here.")
    #expect(run.failure?.text == "config.go:9: one(1) failed to reach agreement")
    #expect(
      run.stallSummary == [
        "The last commit was index 1, by node 0 (line 25).",
        "Term 2 (line 31): node 2 got 1 of 3 votes: node 0 never received the request; node 1 never received the request.",
        "Node 0 is the leader in term 1 (its log ends at index 1 in term 1, commit 1, applied 1).",
        "Node 1 is a follower in term 1 (its log ends at index 1 in term 1, commit 0). Its last answer accepted an append after index 1 (line 29).",
        "Node 2 is a candidate in term 2 (its log is empty, commit 0). It has not answered this leader.",
      ])
  }

  @Test("If the failure is printed after the shutdown, the run opens before the shutdown") func shutdown() throws {
    let script: Script = "start; !0 is candidate 1 0; 0 crash; 1 crash; 2 crash; --- FAIL: TestA (9s);      a_test.go:7: no leader; FAIL"
    let run = try #require(try script.runs().first)
    #expect(run.location(of: run.openingStep).line == script.markedLine)
    #expect(run.title == "TestA" && run.failure?.text == "a_test.go:7: no leader")
  }
}
