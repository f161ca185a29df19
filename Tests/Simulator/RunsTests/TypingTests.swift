import Raft
import Runs
import Simulation
import TestSupport
import Testing

@Suite("Commands as people type them") struct TypingTests {
  private static let spellings: [(clean: String, typed: [String])] = [
    ("propose 2 x", ["Propose S2 x", "PROPOSE\tn2\u{A0}‘x’", ":propose node 2 “x”", "> submit ２ „x“", "\u{200B}propose 2, \"x”"]),
    ("put 2 \"a b\" it’s", ["put 2 “a b” ‘it’s’", "set S2 ‘a b’, it’s"]),
    (
      "partition 1 2 | 3 4 5", ["partition 1,2 | 3,4,5", "partition 1,2|3,4,5", "split {S1, S2} {S3, S4, S5}", "partition 1 and 2 / 3 4 5"]
    ),
    ("cut 1 2", ["cut 1–2", "cut 1 - 2", "cut 1,2", "cut S1↔S2", "cut 1<->2", "disconnect 1 and 2", "cut link S1—S2."]),
    ("cut 1>2", ["cut 1->2", "cut S1→S2", "cut S1 → S2", "cut 1 -> 2", "cut 2<-1", "cut 1–>2", "cut from S1 to S2"]),
    ("cut 1>2 3-4", ["cut 1>2, 3-4", "cut 1>2,3-4"]),
    ("block 1>3 MsgApp", ["cut 1>3 AppendEntries", "Cut S1→S3 msgapp", "block 1>3 append-entries", "cut 1>3 Append Entries"]),
    ("unblock 1>3 MsgAppResp", ["mend 1>3 AppendEntriesResponse"]), ("reconnect 1 2", ["heal 1-2", "mend 1 2"]),
    ("heal", ["Heal all", "heal;", "heal \u{200B}"]), ("crash leader", ["kill Leader"]),
    ("crash 2", ["1. crash 2", "12) crash 2", " `crash 2` ", "crash 2 // the proposer"]), ("put 2 // //", ["put 2 // //"]),
    ("crash 2 before write", ["stop 2 Before-Write"]), ("forget-leader 2", ["forget leader 2", "Forget_Leader 2"]),
    ("latency 1 3 80", ["latency 1-3 80ms", "latency 1 3 80 ms", "latency 1-3 0.08s", "latency 1-3 80000µs"]),
    ("loss 1>3 20", ["loss 1>3 20%", "loss 1>3 20 %", "loss 1>3,20"]), ("delay 14 by 2000", ["delay 14 BY 2 s"]),
    ("tick 1000", ["tick 1,000", "tick 1000 times"]), ("fast off", ["Fast OFF", "fast false"]),
    ("deliver S5>S1 MsgFastVote", ["deliver S5 → S1 FastVote", "deliver 5 > 1 MSGFASTVOTE"]),
    ("configure 3 prevote=on", ["configure 3 PreVote = ON", "configure 3 pre-vote true"]),
    ("joint add 6 remove 2", ["joint Add S6, Remove S2"]), ("expect members 1 1 2 3", ["expect members S1: S1, S2, and S3"]),
    ("expect leader none", ["assert leader Nobody"]), ("expect fast-track open", ["expect Fast Track open"]),
    ("cut 1>2 1>3", ["cut S1→S2,S3", "cut S1→S2-S3", "cut 1->2,3"]), ("loss 1>2 1>3 20", ["loss 1>2,3 20%"]),
    ("cut 4>3 5>3", ["cut S4,S5→S3"]), ("cut 1>2", ["cut 1 to 2"]),
    ("partition 1 2 | 3 4 5", ["Partitioned: S1 S2 | S3 S4 S5", "partition S1,S2 | S3-S5", "partition 1..2 | 3–5"]),
    ("deliver all MsgFastProp from 3", ["deliver S3→all propose"]), ("block 1>3 MsgApp", ["cut 1>3 append"]),
    ("deliver 14", ["deliver #14", "`deliver #14`", "deliver #14 # the vote", "deliver 14 #15"]), ("delay 14 by 5", ["delay #14 by 5"]),
    ("put 2 k v", ["put 2 k=v", "put 2 ‘k=v’", "put 2 k = v"]), ("put 2 k =", ["put 2 k = // a sign"]),
    ("put 2 a=b c", ["put node 2 a=b c"]),
    ("transfer 2", ["transfer to S2", "transfer leadership to 2"]), ("crash leader", ["kill the leader"]),
    ("expect leader 1", ["expect leader is S1", "expect leader = 1"]), ("expect slot 2 3 y", ["expect slot 2 index 3 ( y )"]),
    ("expect committed 2 x at 1", ["expect committed 2 x ✓ at 1", "expect committed 2 [ x ] at 1"]),
  ]

  @Test(arguments: spellings) func spelling(clean: String, typed: [String]) throws {
    for line in typed {
      let command = try Command.parse(line)
      #expect(command?.description == clean && command?.warnings == [], "\(line)")
    }
  }

  @Test func settings() throws {
    let clean = try ScenarioSettings.parse(
      "cluster nodes=3 seed=7 classic prevote slow-disks election=20 latency=80000 break=M4,M8", rules: .current)
    for line in [
      "Cluster: Nodes = 3, Seed = 7, Classic, Pre-Vote, Slow Disks, election = 20 ticks, latency = 80 ms, break = m4, m8",
      "cluster nodes 3 seed:7 fast=off prevote=on checkquorum=no slow_disks break=M4,M8 election=20 latency=0.08s",
    ] { #expect(try ScenarioSettings.parse(line, rules: .current) == clean, "\(line)") }
    let lines = "nodes = 3\ncluster classic prevote slow-disks break=M4,M8\nSeed=7\nelection =20, latency = 80ms\nlatency 1 2 5"
    #expect(try Scenario.parse(lines, file: "f", rules: .current).settings == clean)
  }

  @Test func allStandsForTheOtherNodesInALink() throws {
    var (typed, clean) = (Run(settings: ClusterSettings(nodeCount: 3)), Run(settings: ClusterSettings(nodeCount: 3)))
    for line in ["cut S1→all", "cut all-2"] { try typed.perform(line: "\(try #require(try Command.parse(line)))") }
    try clean.perform(line: "cut 1>2 1>3 2-1 2-3")
    #expect(typed.cluster.network.cutLinks == clean.cluster.network.cutLinks)
  }

  @Test(
    "An ambiguous line is refused with its cause, and a typo gets a suggestion",
    arguments: [
      ("partition 1,2 3,4", "unclear where a group ends"), ("latency 1 2 1,5ms", "expected milliseconds"),
      ("latency 1 2 1.000", "expected milliseconds"), ("latency 1 2 0.5us", "expected milliseconds"),
      ("propose 2 'a b'", "around text with spaces"), ("propsoe 3 x", "did you mean \"propose\"?"),
      ("expect comitted 2 x", "did you mean \"committed\"?"), ("crash laeder", "did you mean \"leader\"?"),
      ("cut 1>3 AppendEntires", "did you mean \"AppendEntries\"?"), ("cluster nodse=3", "did you mean \"nodes\"?"),
      ("repaet 3", "did you mean \"repeat\"?"), ("frobnicate", "unknown command"), ("expect foo", "an expectation such as"),
      ("fast of", "did you mean \"off\"?"), ("partition 1-3", "expected a node"), ("put 2 a=b=c", "expected a value"),
      ("tick\nnodes = 3", "comes too late"), ("expect role 2 learner", "role is follower"),
    ])
  func refusal(line: String, cause: String) {
    let message = #expect(throws: ScenarioError.self) { try Scenario.parse(line, file: "f", rules: .current) }?.description ?? ""
    #expect(message.contains(cause) && message.count < 140, "\(message)")
  }

  @Test("A suspicious value is kept as typed and gets a warning", arguments: ["'x'", "`x`", "“x", "x,", "x.", "x\u{200B}", "x₁"])
  func doubtful(value: String) throws {
    let scenario = try Scenario.parse("settle\npropose 2 \(value)", file: "f", rules: .current)
    #expect(scenario.steps.last?.command == .propose(.id(NodeID(2)), value) && scenario.warnings.map(\.line) == [2])
    #expect(try Scenario.parse(scenario.text, file: "f", rules: .current).warnings == [])
  }

  @Test(
    "An expectation that almost matches a proposed value is taken literally and gets a warning",
    arguments: ["[x]", "(x)", "{x}", "\"[x t1]\"", "\"x t1 ✓\"", "\"x t1 ok\"", "x✓", "[x1]!", "[x:1]", "X", "*x*"].map {
      ("committed 2 \($0)", "\"x\"?")
    } + [
      ("slot 2 2 (x)", "\"x\"?"), ("committed 3 word", "\"k=word\"?"), ("committed 1 .", "\"no-op\"?"),
      ("committed 1 [no-op]", "\"no-op\"?"),
      ("committed 3 ‘k=wo…’", "in full"), ("committed 3 k=wo~", "in full"), ("committed 3 [+4]", "part of the value"),
      ("value 2 K word", "\"k\"?"), ("read 2 k [word]", "\"word\"?"),
    ])
  func nearMiss(claim: String, hint: String) throws {
    let text = "campaign 1\nsettle\npropose 2 x\nsettle\nput 2 k word\nsettle\nexpect not \(claim)"
    var runner = ScenarioRunner(scenario: try Scenario.parse(text, file: "f", rules: .current), file: "f")
    #expect(runner.scenario.warnings.map(\.line) == [7] && runner.scenario.warnings.first?.message.hasSuffix(hint) == true)
    #expect(runner.runToEnd() == .passed(eventCount: runner.run.cursor, expectationCount: 1))
  }

  @Test func valuesThatTheFileUsesGetNoWarning() throws {
    let claims = ["[x]", "x1", "y", "noop", "+4", "·"].map { "expect not committed 9 \($0)\n" }.joined()
    #expect(try Scenario.parse("propose 1 x\npropose 1 4\n\(claims)contend 1 [x] 2 x1", file: "f", rules: .current).warnings == [])
  }

  @Test(arguments: ["expect committed 2 [x t9]", "drop all vote"])
  func aLineThatMeansLessThanItSeemsGetsAWarning(line: String) throws { #expect(try Command.parse(line)?.warnings.count == 1) }

  private func holds(_ claim: String) throws -> Bool {
    let text = "cluster nodes=3\ncampaign 1\nsettle\npropose 2 x\nsettle\nadd 4\nsettle\npropose 1 \"\"\nsettle\nexpect \(claim)"
    var runner = ScenarioRunner(scenario: try Scenario.parse(text, file: "f", rules: .current), file: "f")
    guard case .failed(let failure) = runner.runToEnd() else { return true }
    try #require(failure.line == 10)
    return false
  }

  @Test(arguments: [
    "committed 2 ‘x’", "committed 1 no-op", "committed 3 +4", "committed any \"\"", "committed 2 x t1 ✓", "committed 2 [ x t1 ]",
    "committed 1 no-op t1✓",
  ])
  func printedValues(claim: String) throws { #expect(try holds(claim) && !holds("not " + claim)) }

  @Test func printedLogs() throws {
    var run = Run(settings: ClusterSettings(nodeCount: 3))
    for line in ["campaign 1", "settle", "propose 2 x"] { try run.perform(line: line) }
    for log in ["\"[·1]= (x1)\"", "[·₁]=   (x₁)", "“[·₁]= (x₁)”", "[.:1]= (x:1)", "\"no-op t1 ✓  (    x    )\""] {
      try run.perform(line: "expect log 2 \(log)")
    }
    #expect(throws: CommandFailure.self) { try run.perform(line: "expect log 2 [·₁]= (x₂)") }
    for line in ["settle", "propose 1 \"a b\"", "settle", "cut 1 2", "cut 1 3", "propose 1 c", "tick"] { try run.perform(line: line) }
    let logs = ["no-op t1 ✓  x t1 ✓  a b t1 ✓ [ c t1 ]", "no-op t1✓ x✓ a b✓[c]", "no-op t1 ok {x t1 ok} a b t1 ok {c t1 ≠} # pasted"]
    for log in logs { try run.perform(line: "expect log 1 \(log)") }
    for log in ["no-op ✓ x ✓ a b ✓ [c]", "no-op t1 ✓ x ✓ a b ✓ c ✓", "no-op t1 ✓ x ✓ a b ✓", "no-op t1 ✓ x t11 ✓ a b ✓ [c]", "-- x t1 ✓"] {
      let failure = #expect(throws: CommandFailure.self) { try run.perform(line: "expect log 1 \(log)") }
      #expect("\(String(describing: failure))".contains("no-op t1 ✓, x t1 ✓, a b t1 ✓, [c t1]"))
    }
  }

  @Test func carriageReturnsDoNotMakeOneLongComment() throws {
    var runner = ScenarioRunner(
      scenario: try Scenario.parse("\u{FEFF}# Title\rcampaign 1\rsettle\rexpect leader 2\r", file: "f", rules: .current), file: "f")
    #expect(runner.scenario.title == "Title")
    guard case .failed(let failure) = runner.runToEnd() else { throw CommandFailure(.expectation, "the false expectation held") }
    #expect(failure.line == 4)
  }

  @Test("Limits apply to the whole file, at the line that exceeds them", .fullRunOnly) func limits() throws {
    let block = "repeat 1000\nrepeat 100\nheal\nend\nend\n"
    let value = String(repeating: "v", count: 65_536)
    for (text, line, cause) in [
      (String(repeating: block, count: 1000), 53, "commands"), ("repeat 11\nplay 100000\nend", 3, "events"),
      ("repeat 11\ntick 100000\nend", 3, "events"), ("propose 1 \(value)v", 1, "at most 65536 bytes"),
      ("repeat 65\npropose 1 \(value)\nend", 3, "bytes of values"),
      ("expect " + String(repeating: "not ", count: 50_000) + "up 1", 1, "negations"),
    ] {
      let error = #expect(throws: ScenarioError.self) { try Scenario.parse(text, file: "f", rules: .current) }
      #expect(error?.line == line && error?.description.contains(cause) == true, "\(String(describing: error))")
    }
    #expect(try Scenario.parse("Repeat 3 times\npropose 1 \(value)\nEnd", file: "f", rules: .current).steps.count == 3)
  }

  @Test("A token is found in the text around it") func tokens() throws {
    var run = Run(settings: ClusterSettings())
    for line in ["campaign 1", "settle", "propose 2 ÿÿÿ~~~???", "settle"] { try run.perform(line: line) }
    let token = try ShareToken(run).text
    let (head, tail) = (token.prefix(30), token.dropFirst(30))
    for text in [
      "fastraft \(token)", "`\(token)`", "“\(token)”", "_\(token)_", "Try \(token). It is fun.", "Try \(token) and tell me", "<\(token)>",
      "> > fastraft \(head)\r\n> > \(tail)\r\n> thanks", "│ \(head) │\n│ \(tail) │", "F" + token.dropFirst(),
      "Not fastraft2.x or fastraft1.AAAA but \(token)",
    ] { #expect(try ShareToken.open(text).run.stateDigest() == run.stateDigest(), "\(text)") }
    #expect(throws: ShareTokenError.damaged) { try ShareToken.open("Try fastraft \(head) now") }
    #expect(throws: ShareTokenError.notAToken) { try ShareToken.open("fastraft is fun.") }
  }
}
