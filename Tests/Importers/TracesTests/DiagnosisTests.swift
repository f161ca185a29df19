import Testing

@testable import Traces

@Suite("Leading with the cause")
struct DiagnosisTests {
  /// Node 2 votes for both candidates of term 1, and node 0 wins.
  private static let doubleVote = """
    start; 1 is candidate 1 1; 1>2 V term:1; 2 is follower 1 1; 2>1 VR term:1 granted:true
    0 is candidate 1 0; 0>2 V term:1; 2 is follower 1 0; 2>0 VR term:1 granted:true; 0 is leader 1 0
    """
  private static let repeatedApply =
    "0 log from:1 entries:[{term:1,value:1}]; \(replicate(1, to: 2)); 0 is leader 1 0 1; 0 apply index:1; 0 apply index:1"

  private static func failure(_ text: String) -> String { "    a_test.go:1: \(text); --- FAIL: TestA" }

  private static let runs: [(Script, TraceRule)] = [
    ("\(doubleVote); \(repeatedApply); \(failure("server 0 apply out of order"))", .applyInOrder),
    ("\(doubleVote); \(repeatedApply); \(failure("something else"))", .applyInOrder),
    ("\(doubleVote); \(repeatedApply); 1 is leader 1 1; \(failure("term 1 has 2 leaders"))", .oneVote),
    ("\(doubleVote); \(repeatedApply); --- PASS: TestA", .oneVote),
    ("\(doubleVote); 0>2 A term:1 prevIndex:4 entries:0; panic: index out of range", .indexRange),
  ]

  @Test("A run opens at the finding that explains its failure, and the report leads with it", arguments: runs)
  func leads(script: Script, rule: TraceRule) throws {
    let run = try #require(try script.runs().first)
    let main = try #require(run.mainFinding)
    #expect(run.firstViolation?.rule == .oneVote)
    #expect(main.rule == rule && run.openingStep == main.step)
    let listed = TraceReport([run]).lines.filter { line in run.findings.contains { line.hasSuffix($0.text) } }
    #expect(listed.first?.hasSuffix(main.text) == true && listed.count == run.findings.count)
  }

  @Test("A cause leads even if its symptom is printed first") func sameStep() throws {
    let runs = try labCase("conflict-kept-is-only-warning")
    let lines = TraceReport(runs).lines
    #expect(lines[2] == "Likely cause of the test's failure:")
    #expect(lines[3].hasPrefix("f0:35: store-entries: Node 0 failed to replace a conflicting entry."))
    #expect(TraceReport(runs).json(problems: []).ranges(of: #""main":true"#).count == 1)
  }

  /// Node 0 has committed three commands, and applied the first.
  private static let committed = "@ 0; \(leading(entries: 3)); \(replicate(3, to: 1)); 0 state commit:3; 0 apply index:1"

  @Test(
    "An entry that is stuck explains a missing agreement, although another rule was broken",
    arguments: [("failed to reach agreement", TraceRule.keepApplying), ("something else", .onlyLeaderAppends)])
  func obstacle(complaint: String, rule: TraceRule) throws {
    let script: Script = "\(Self.committed); 1>2 A term:1; 2>1 AR term:1 success:true; @ 900; 1 note; \(Self.failure(complaint))"
    #expect(try script.runs().first?.mainFinding?.rule == rule)
  }

  @Test("Skipping a command that no node applies is wrong only if the test says so") func skippedCommand() throws {
    try Script("\(Self.committed); !0 apply index:3; \(Self.failure("server 0 apply out of order 3"))").expect(["apply-in-order"])
    try Script("\(Self.committed); 0 apply index:3; \(Self.failure("something else"))").expect([])
  }

  @Test("An old snapshot explains the gap that follows it") func oldSnapshot() throws {
    let applies = "0 apply index:2; 0 apply index:1 snapshot:true; 0 apply index:3"
    let script: Script = "\(Self.committed); \(applies); \(Self.failure("server 0 apply out of order 3"))"
    let main = try #require(try script.runs().first?.mainFinding)
    #expect(main.rule == .snapshotForward && main.certainty == .warning)
  }

  @Test("Following causes always ends") func acyclic() {
    var rules = Set(TraceRule.allCases)
    for _ in TraceRule.allCases { rules = Set(rules.flatMap(\.causes)) }
    #expect(rules.isEmpty)
  }
}
