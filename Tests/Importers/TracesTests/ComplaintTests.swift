import TestSupport
import Testing
import Traces

private func failure(_ text: String) -> String { "     a_test.go:1: \(text); --- FAIL: TestA" }

/// Checks a file in `Tests/Traces`, with other words for its failure.
private func labCase(_ name: String, replacing old: String, with new: String) throws -> TraceRun {
  let text = try SourceTree.text("Tests/Traces/\(name).log")
  try #require(text.contains(old))
  return try #require(try read(text.replacing(old, with: new)).checked(isComplete: true).runs.first)
}

@Suite("Following the test's complaint")
struct ComplaintTests {
  @Test(arguments: [
    "apply error: commit index=3 server=0 z != server=1 q", "committed values do not match: index 3, z, q",
    "wrong value z committed for index 3; expected q", "cmd q missing in [a p z]", "apply error: commit index=77", "the logs differ",
  ])
  func harmlessCommit(message: String) throws {
    let run = try labCase("harmless-commit-leads", replacing: "apply error: commit index=3 server=0 z != server=1 q", with: message)
    #expect(run.firstViolation?.rule == .commitOwnTerm)
    #expect(run.mainFinding?.rule == .truncateOnConflict)
    #expect(run.location(of: run.openingStep).line == 42)
  }

  @Test(arguments: ["apply error: server 2 apply out of order 3", "    a_test.go:1: something else\n--- FAIL: TestLateAppend"])
  func truncationOfSkippedEntry(message: String) throws {
    let run = try labCase("cut-then-skip", replacing: "apply error: server 2 apply out of order 3", with: message)
    #expect(run.mainFinding?.rule == .truncateOnConflict)
    #expect(run.location(of: run.openingStep).line == 71)
  }

  @Test("A truncation does not explain a skip if the entry was back before it was due") func repairedTruncation() throws {
    let run = try labCase("cut-then-skip", replacing: #""commit": 2, "time": 506"#, with: #""commit": 1, "time": 506"#)
    #expect(run.firstViolation?.rule == .truncateOnConflict)
    #expect(run.mainFinding?.rule == .applyInOrder)
  }

  @Test(arguments: ["Raft size too large", "Log size too large", "logs were not trimmed (9000 > 8*1000)"])
  func size(message: String) throws {
    #expect(try labCase("size-message-of-2026", replacing: "Raft size too large", with: message).mainFinding?.rule == .compactLog)
  }

  private static let leads: [(String, TraceRule, Int)] = [
    ("follower-commits-before-leader", .commitQuorum, 77), ("old-term-slip-hides-stale-vote", .upToDateVote, 78),
    ("nil-panic-after-restart", .indexRange, 104), ("nothing-saved-same-winner", .durableLog, 52),
  ]

  @Test("The cause of a lab's failure leads", arguments: leads) func lead(name: String, rule: TraceRule, line: Int) throws {
    let run = try #require(try labCase(name).first)
    let main = try #require(run.mainFinding)
    #expect(main.rule == rule)
    #expect(run.location(of: main.step).line == line)
  }

  @Test("Going back to the term of a disputed entry is harmless if the node does nothing in it") func idleSlip() throws {
    let run = try labCase("old-term-slip-hides-stale-vote", replacing: #""follower", "term": 2"#, with: #""follower", "term": 1"#)
    #expect(run.firstViolation?.rule == .termsIncrease)
    #expect(run.mainFinding?.rule == .upToDateVote)
  }

  @Test("Going back to a term leads if the node then helps its deposed leader to commit") func harmfulSlip() throws {
    let script: Script = """
      \(leading()); 1 is candidate 2 1; 1>2 V term:2; 2 is follower 2 1; 2>1 VR term:2 granted:true; 1 is leader 2 1
      !2 is follower 1 -1; 0 log from:1 entries:[{term:1,value:1}]; \(replicate(1, to: 2)); 0 state commit:1; 0 apply index:1 value:1
      1 log from:1 entries:[{term:2,value:9}]; 1>2 A term:2 prevIndex:0 prevTerm:0 entries:1 commit:0; 2 is follower 2 -1
      2 log from:1 entries:[{term:2,value:9}]; 2>1 AR term:2 success:true; 1 state commit:1; 1 apply index:1 value:9
      \(failure("apply error: commit index=1 server=1 9 != server=0 1"))
      """
    let run = try #require(try script.runs().first)
    let main = try #require(run.mainFinding)
    #expect(main.rule == .termsIncrease)
    #expect(run.location(of: main.step).line == script.markedLine)
  }

  @Test("Going back to a term explains two leaders only in a term that the node had reached", arguments: [2, 3])
  func slipBeforeTwoLeaders(term: Int) throws {
    let election = { (node: Int) in
      "\(node) is candidate \(term) \(node); \(node)>2 V term:\(term); 2 is follower \(term) \(node); "
        + "2>\(node) VR term:\(term) granted:true; \(node) is leader \(term) \(node)"
    }
    let slip = "2 is candidate 2 2; 2/0 V term:2; 2 is follower 1 -1; 2/1 AR term:1 success:false"
    let script: Script = "start; \(slip); \(election(0)); \(election(1)); \(failure("term \(term) has 2 (>1) leaders"))"
    let run = try #require(try script.runs().first)
    #expect(run.firstViolation?.rule == .termsIncrease)
    #expect(run.mainFinding?.rule == (term == 2 ? .termsIncrease : .oneVote))
  }

  /// Node 1 deletes entry 2 on an empty append.
  private static func cut(_ mark: String = "") -> String {
    "0>1 A term:1 prevIndex:1 prevTerm:1 entries:0 commit:0; \(mark)1 log from:2 entries:[]; 1>0 AR term:1 success:true"
  }

  /// Node 1 has lost entry 2 once, but has it again.
  private static let repaired = "@ 0; \(leading(entries: 2)); \(replicate(2, to: 1)); \(cut()); \(replicate(2, to: 1))"
  private static let commit = "0 state commit:2; 0 apply index:1 value:1; 0 apply index:2 value:2"
  private static let applyError = failure("apply error: commit index=2 server=1 9 != server=0 2")

  /// A node wins term 2 with one vote, and applies another command at index 2.
  private static func overwrite(by leader: Int, voter: Int, mark: String = "") -> String {
    let log = "log from:1 entries:[{term:1,value:1},{term:2,value:9}]"
    return """
      \(leader) is candidate 2 \(leader); \(leader)>\(voter) V term:2; \(mark)\(voter) is follower 2 \(leader)
      \(voter)>\(leader) VR term:2 granted:true; \(leader) is leader 2 \(leader); \(leader) \(log)
      \(leader)>\(voter) A term:2 prevIndex:0 prevTerm:0 entries:2 commit:0; \(voter) \(log); \(voter)>\(leader) AR term:2 success:true
      \(leader) state commit:2; \(leader) apply index:1 value:1; \(leader) apply index:2 value:9
      """
  }

  private static let strayAppend = "1>2 A term:1 prevIndex:0 prevTerm:0 entries:0; 2>1 AR term:1 success:true"
  private static let restart = "1 crash; 1 restart; 1 is follower 1 0 0; !1 log from:1 entries:[{term:1,value:1}]"

  private static let idleRounds = times(4) { "@ \(200 * $0); \(heartbeat(to: 1, after: 2))" }

  private static let causes: [(Script, TraceRule)] = [
    ("\(repaired); \(cut("!")); \(commit); \(overwrite(by: 1, voter: 2)); \(applyError)", .truncateOnConflict),
    ("\(repaired); \(strayAppend); \(commit); \(restart); \(overwrite(by: 1, voter: 2)); \(applyError)", .durableLog),
    ("\(repaired); \(replicate(1, to: 2)); \(commit); \(overwrite(by: 2, voter: 1, mark: "!")); \(applyError)", .upToDateVote),
    // Nothing in the protocol explains the wrong value.
    ("\(repaired); \(commit); 1 apply index:1 value:1; !1 apply index:2 value:9; \(applyError)", .appliedValues),
    // The old leader commits its own entry 2 on a heartbeat that matches only entry 1.
    (
      """
      \(leading(entries: 2)); \(replicate(2, to: 1)); \(cut()); \(overwrite(by: 1, voter: 2))
      1>0 A term:2 prevIndex:1 prevTerm:1 entries:0 commit:2; !0 is follower 2 -1 2; 0>1 AR term:2 success:true
      0 apply index:1 value:1; 0 apply index:2 value:2; \(applyError)
      """, .commitMatchedEntries
    ),
    // The tester lets a repeated entry pass, but not a gap.
    (
      """
      \(leading(entries: 3)); \(replicate(3, to: 1)); 0 state commit:3; 0 apply index:1; 0 apply index:2; 0 apply index:3; 0 apply index:3
      1 apply index:1; !1 apply index:3; \(failure("apply error: server 1 apply out of order, expected index 2, got 3"))
      """, .applyInOrder
    ),
    ("\(repaired); \(commit); \(restart); \(failure("index decreased from 2 to 1"))", .durableLog),
    ("\(repaired); 0 log from:3 entries:[{term:1}]; !0 state commit:3; \(failure("2 committed but no majority"))", .commitQuorum),
    // Two leaders in term 3 have nothing to do with a double vote in term 1.
    (
      """
      start; 1 is candidate 1 1; 1>2 V term:1; 2 is follower 1 1; 2/1 VR term:1 granted:true; elect 0 1
      1 is candidate 3 1; 1>2 V term:3; 2 is follower 3 1; 2>1 VR term:3 granted:true; 1 is leader 3 1
      0 is candidate 3 0; 0>2 V term:3; !2 is follower 3 0; 2>0 VR term:3 granted:true; 0 is leader 3 0
      \(failure("term 3 has 2 (>1) leaders"))
      """, .oneVote
    ),
  ]

  @Test("The step that led to the complaint leads, although an earlier one broke a rule", arguments: causes)
  func cause(script: Script, rule: TraceRule) throws {
    let run = try #require(try script.runs().first)
    let main = try #require(run.mainFinding)
    #expect(main.rule == rule)
    #expect(run.location(of: main.step).line == script.markedLine)
    #expect(run.firstViolation?.step ?? .max < main.step)
    #expect(run.findings.contains(main))
  }

  @Test(
    "What is still stuck leads if the test waited in vain",
    arguments: ["one(2) failed to reach agreement", "only 1 decided for index 2, wanted 3", "test took longer than 120 seconds"])
  func stuck(message: String) throws {
    let script: Script = "\(Self.repaired); \(Self.idleRounds); \(failure(message))"
    let run = try #require(try script.runs().first)
    #expect(run.firstViolation?.rule == .truncateOnConflict)
    #expect(run.mainFinding?.rule == .advanceCommit)
  }

  @Test("A loss explains a follower that stays behind only if it was never repaired", arguments: [false, true])
  func laggingFollower(isRepaired: Bool) throws {
    let start = isRepaired ? Self.repaired : "\(Self.repaired); \(Self.cut())"
    let rounds = times(4) { "@ \(200 * $0); \(heartbeat(to: 1, after: 1, commit: 0))" }
    let commits = "0 log from:3 entries:[{term:1,value:3}]; \(replicate(3, to: 2)); 0 state commit:3; 0 apply index:3"
    let script: Script = "\(start); \(commits); \(rounds); \(failure("one(3) failed to reach agreement"))"
    #expect(try script.runs().first?.mainFinding?.rule == (isRepaired ? .catchUp : .truncateOnConflict))
  }

  @Test("The tester's last words are the failure", arguments: ["nil snapshot", "snapshot decode error"]) func fatal(words: String) throws {
    let end = "2026/01/02 03:04:04 got a \(words); 0 apply index:0 snapshot:true; 2026/01/02 03:04:05 \(words); exit status 1"
    let script: Script = "\(Self.repaired); \(Self.commit); \(end)"
    let run = try #require(try script.runs().first)
    #expect(run.failure?.text == "2026/01/02 03:04:05 \(words)")
    #expect(run.mainFinding?.rule == .snapshotForward)
  }

  @Test("A failed run needs attention before one that passed with a violation") func troubled() throws {
    let script: Script = "=== RUN   TestB; \(Self.repaired); --- PASS: TestB; === RUN   TestA; start; \(failure("no leader"))"
    #expect(try TraceRun.firstTroubled(in: script.runs()) == 1)
  }

  @Test("A leader that keeps its role in a new term failed to step down") func keptRole() throws {
    let main = try #require(try labCase("leader-keeps-role-in-new-term").first?.mainFinding)
    #expect(main.rule == .adoptTerm)
    #expect(main.text.hasPrefix("Node 0 adopted term 2 from node 2, but failed to step down."))
    let reply = "2 is candidate 2 2; 0>2 A term:1 prevIndex:0 entries:0; 2>0 AR term:2 success:false"
    try Script("\(leading()); \(reply); !0 is leader 2 -1; 0/1 A term:2 prevIndex:0").expect(["adopt-term"])
    try Script("\(leading()); 0/1 V term:2; 0 is leader 2 0; 0/1 A term:2 prevIndex:0").expect(["election-quorum"])
  }
}

@Suite("Blaming only what is wrong")
struct FalseAccusationTests {
  @Test func snapshotAfterRestart() throws {
    #expect(try labCase("snapshot-after-restart-called-skip").map(\.findings) == [[]])
  }

  @Test("A snapshot after a restart does not hide a later gap") func gapAfterSnapshot() throws {
    let start = """
      \(leading(entries: 6)); \(replicate(6, to: 1)); 0 state commit:6; \(times(6) { "0 apply index:\($0)" }); 1 apply index:1
      1 apply index:2; 1 crash; 1 restart; 1 is follower 1 0 0; 1 apply index:1; 0>1 S term:1; 1 apply index:3 snapshot:true
      1 snapshot index:3 term:1; 1>0 SR term:1; 1 apply index:4
      """
    try Script("\(start); 1 apply index:5").expect([])
    try Script("\(start); !1 apply index:6").expect(["apply-in-order"])
  }

  @Test("A follower may commit before its leader only if a majority has the entry") func earlyFollower() throws {
    let others = "3 is follower 0 -1 0; 3 log from:1 entries:[]; 4 is follower 0 -1 0; 4 log from:1 entries:[]"
    let five = "\(others); \(leading(entries: 1)); \(replicate(1, to: 1))"
    try Script("\(five); !1 state commit:1; 1 apply index:1").expect(["commit-quorum"])
    try Script("\(five); \(replicate(1, to: 2)); 1 state commit:1; 1 apply index:1").expect([])
    try Script("\(leading(entries: 1)); \(replicate(1, to: 1)); 1 state commit:1; 1 apply index:1").expect([])
  }

  @Test("An entry counts towards a quorum although stale ones follow it") func staleTail() throws {
    let script: Script = """
      \(leading(entries: 3)); 1 is candidate 2 1; 1>2 V term:2; 2 is follower 2 1; 2>1 VR term:2 granted:true; 1 is leader 2 1
      1 log from:1 entries:[{term:2,value:9}]; 1>0 A term:2 prevIndex:0 prevTerm:0 entries:1 commit:0; 0 is follower 2 -1
      0 log from:1 entries:[{term:2,value:9},{term:1,value:2},{term:1,value:3}]; 0>1 AR term:2 success:true; 1 state commit:1
      """
    try script.expect(["log-matching"])
  }

  private static let refusal =
    "=== RUN   TestA; @ 0; start; 1 is candidate 1 1; 1>0 V term:1 lastIndex:0 lastTerm:0; 0 is follower 1 -1; 0>1 VR term:1 granted:false"

  private static let interruptions = [
    "panic: test timed out after 10m0s", failure("test took longer than 120 seconds"), "signal: killed; FAIL\traft\t600s", "panic: x",
    "Terminated",
  ]

  private func certainties(of rule: TraceRule, in script: Script) throws -> [Finding.Certainty] {
    try script.runs().flatMap(\.findings).filter { $0.rule == rule }.map(\.certainty)
  }

  @Test("A setback is a violation in an interrupted test only if the cluster then stood still", arguments: interruptions)
  func interrupted(end: String) throws {
    #expect(try certainties(of: .grantVote, in: "\(Self.refusal); @ 100; 0 note; \(end)") == [.warning])
    #expect(try certainties(of: .grantVote, in: "\(Self.refusal); elect 2 2; @ 9000; 0 note; \(end)") == [.warning])
    #expect(try certainties(of: .grantVote, in: "\(Self.refusal); @ 9000; 0 note; \(end)") == [.violation])
    let oldSnapshot = "0 state commit:2; 0 apply index:1; 0 apply index:2; 0 apply index:1 snapshot:true"
    let script: Script = "=== RUN   TestA; \(leading(entries: 2)); \(replicate(2, to: 1)); \(oldSnapshot); \(end)"
    #expect(try certainties(of: .snapshotForward, in: script) == [.warning])
  }

  @Test("A term that is adopted late stays a warning when the test fails") func lateTerm() throws {
    let start = "\(leading()); 1 is candidate 2 1; 1>2 V term:2; 2>1 VR term:1 granted:true; 1 is leader 2 1"
    let script: Script = "\(start); 1>2 A term:2 prevIndex:0 entries:0; 2 is follower 2 -1; 2>1 AR term:2 success:true; \(failure("x"))"
    #expect(try certainties(of: .adoptTerm, in: script) == [.warning])
  }

  @Test("A test has timed out even if its nodes carry on") func orphans() throws {
    let script: Script = "\(leading()); panic: test timed out after 10m0s; \(times(20) { _ in heartbeat(to: 1) })"
    #expect(try script.runs().map(\.hasFailed) == [true])
  }

  @Test("Only an append beyond the follower's log suggests a high nextIndex", arguments: [(0, false), (1, false), (2, true)])
  func emptyAppends(previous: Int, isTooHigh: Bool) throws {
    let rounds = times(8) { _ in "0>1 A term:1 prevIndex:\(previous) entries:0; 1>0 AR term:1" }
    let script: Script = "\(leading(entries: 2)); \(replicate(1, to: 1)); 0 state commit:1; 1 state commit:1; \(rounds)"
    let hint = try #require(try script.runs().first?.findings.first { $0.rule == .catchUp })
    #expect(hint.text.hasSuffix(isTooHigh ? "so its nextIndex may be too high." : "only empty appends, and never entry 2."))
  }

  @Test("A leader cannot back up from index 0", arguments: [0, 1]) func rejections(previous: Int) throws {
    let rounds = times(8) { _ in "0>1 A term:1 prevIndex:\(previous) entries:1; 1>0 AR term:1 success:false" }
    let script: Script = "0 is leader 1 0; 1 is follower 1 0; \(rounds)"
    #expect(try certainties(of: .lowerNextIndex, in: script) == (previous == 0 ? [] : [.violation]))
  }

  @Test func swappedRoles() throws {
    let error = try #require(throws: TraceError.self) { try labCase("role-names-swapped") }
    #expect(
      "\(error)".hasPrefix("f0:2: the roles seem to be misnamed: a node that has just started or grants a vote is printed as a leader"))
  }

  private static let wrongOrders = [
    ["follower", "leader", "candidate"], ["candidate", "follower", "leader"], ["candidate", "leader", "follower"],
    ["leader", "follower", "candidate"], ["leader", "candidate", "follower"],
  ]

  @Test("Every wrong order of the roles is refused", arguments: wrongOrders, [false, true])
  func misnamedRoles(names: [String], printsMessages: Bool) throws {
    let correct: Script = "\(leading()); \(heartbeat(to: 1))"
    let lines = correct.lines.filter { printsMessages || $0.contains(" state ") }
    #expect(try findings(lines.joined(separator: "\n")) == [])
    let renamed = lines.map { line in
      guard let role = ["follower", "candidate", "leader"].enumerated().first(where: { line.contains($0.element) }) else { return line }
      return line.replacing(role.element, with: names[role.offset])
    }
    let error = try #require(throws: TraceError.self) { try read(renamed.joined(separator: "\n")).checked(isComplete: true) }
    #expect("\(error)".contains("the roles seem to be misnamed"))
  }

  @Test(
    "Nodes that really start as leaders are not taken for misnamed",
    arguments: ["0/1 A term:0 prevIndex:0 entries:0", failure("term 0 has 3 (>1) leaders")])
  func realLeaders(sign: String) throws {
    let script: Script = "0 is leader 0 -1; 1 is leader 0 -1; 2 is leader 0 -1; \(sign)"
    #expect(try script.runs().first?.mainFinding?.rule == .oneLeader)
  }

  @Test("A program may start as a candidate, or have no such role") func unusualRoles() throws {
    let correct: Script = "\(leading()); \(heartbeat(to: 1))"
    #expect(try read(correct.text.replacing("candidate", with: "follower")).checked(isComplete: true).runs.map(\.findings) == [[]])
    let eager = correct.text.replacing(#""follower" term:0"#, with: #""candidate" term:0"#)
    #expect(try read(eager).checked(isComplete: true).runs.map(\.findings) == [[]])
  }
}
