import Explanations
import Raft
import Runs
import Simulation
import TestSupport
import Testing

@Suite("Given states") struct GivenStateTests {
  private static let recovery = """
    cluster nodes=5 fast
    given log 1 a t1 ✓
    given log 2 a t1 ✓ (x)
    given log 3 a t1 ✓ (x)
    given log 4 a t1 ✓ (y)
    given log 5 a t1 ✓
    crash 1
    crash 5
    campaign 4
    settle
    expect committed 2 x

    """

  private func run(_ text: String) throws -> Run {
    let scenario = try Scenario.parse(text, file: "g", rules: .current)
    #expect(scenario.warnings == [])
    var runner = ScenarioRunner(scenario: scenario, file: "g")
    if case .failed(let failure) = runner.runToEnd() { throw failure }
    return runner.run
  }

  @Test func aRunFromAGivenStateIsSavedSharedAndRestored() throws {
    let original = try run(Self.recovery)
    var log = WorkLog(settings: original.settings, known: 0)
    let restored = try #require(WorkLog.run(from: log.firstLine + log.newLines(of: original), lesson: nil))
    for copy in [try run(original.sessionText()), try ShareToken.open(try ShareToken(original).text).run, restored] {
      #expect(copy.settings == original.settings && copy.stateDigest() == original.stateDigest())
    }
  }

  @Test(arguments: [
    ("no-op t1 ✓, [ x t1 ] .. ( y )", "[·1]= [x1] .. (y1)"), ("[·1]= [x1]! [z₂] (y2)", "[·1]= [x1]! [z2] (y2)"),
    ("\"a t1 ok b ✓ [c ≠]\"", "[a1]= [b1]= [c1]"), ("t1 t1 ✓ t4", "[1.11]= [2.11]= [3.44]"), ("a t1 t1 (\"t1\")", "[a1] [2.11] (t11)"),
    ("{ x t1 } { y )", "[x1] (y1)"), ("\"no-op\" t1 \"a (b)\" t1 \"ok\" t1 \"..\" t1 k=v t1", "[no-op1] [a (b)1] [ok1] [..1] [k=v1]"),
  ])
  func notation(typed: String, log: String) throws {
    let run = try run("cluster nodes=1\ngiven log 1 \(typed)")
    #expect(run.cluster.logText(of: run.cluster.nodes[0]) == log)
    #expect(try Scenario.parse(run.journalText(), file: "saved", rules: .current).settings == run.settings)
  }

  @Test(arguments: [
    ("given log 1 a t1\ngiven log 2 b t1", 3, "log matching"), ("given log 1 t1 t2\ngiven log 2 t2", 3, "log matching"),
    ("given log 1 t2 t1", 2, "terms never decrease"), ("given log 1 a t1 ✓\ngiven log 2 (a)", 2, "without a quorum"),
    ("given log 1 a t1 ✓\ngiven log 2 a t1\ngiven log 3 b t2", 2, "leader completeness"),
    ("given log 1 a t1 ✓\ngiven log 2 b t2 ✓\ngiven log 3 b t2", 3, "state machine safety"),
    ("given log 1 t3\ngiven term 1 2", 3, "behind its log"), ("given log 1 t3\ngiven term 2 1\ngiven term 3 1", 4, "election safety"),
    ("given vote 1 2\ngiven vote 2 3", 3, "one vote per term"), ("given log 4 t1", 2, "no S4"), ("given log 1 a", 2, "has no term"),
    ("given log 1 (x) t1", 2, "follows a self-approved"), ("given log 1 [a t1] b t1 ✓", 2, "in order"),
    ("given log 1 t0", 2, "out of range"),
    ("given log 1 [a t1", 2, "closing bracket"), ("given term 1 1\ngiven term 1 2", 3, "line 2 already"),
    ("campaign 1\ngiven term 1 1", 3, "too late"), ("given lgo 1 t1", 2, "did you mean \"log\""),
  ])
  func refused(lines: String, line: Int, reason: String) {
    let error = #expect(throws: ScenarioError.self) { try Scenario.parse("cluster nodes=3\n" + lines, file: "g", rules: .current) }
    #expect(error?.line == line && error?.description.contains(reason) == true, "\(error?.description ?? "")")
  }

  @Test func aTermThatHasEntriesGetsNoSecondLeader() throws {
    _ = try run(
      "cluster nodes=3\ngiven log 1 t2\ngiven term 3 1\ncampaign 3\ndeliver all\ndeliver all\nexpect term 3 2\nexpect leader none")
  }

  @Test func aReadReturnsAGivenPut() throws {
    let logs = (1...3).map { "given log \($0) k=old t1 ✓ k=new t1 ✓\n" }.joined()
    _ = try run("cluster nodes=3\n\(logs)campaign 1\nsettle\nread 2 k\nsettle\nexpect read 2 k new")
  }

  @Test func theCheckersKnowAGivenFastCommit() throws {
    let logs = "given log 1 a t1 ✓ x t1 ✓\ngiven log 5 a t1\n" + (2...4).map { "given log \($0) a t1 (x)\n" }.joined()
    let commands = "crash 1\ncampaign 5\ndeliver all MsgVote to 2\ndeliver all MsgVote to 3\ndeliver all MsgVoteResp\n"
    _ = try run("cluster nodes=5\n\(logs)\(commands)expect log 5 [a t1] [x t2] [no-op t2]")
    _ = try run("cluster nodes=5 break=M8\n\(logs)\(commands)expect violation leader-completeness")
  }

  @Test("No schedule from an accepted state breaks a safety property") func noFalseAlarms() throws {
    var accepted = 0
    for seed in 1...Seeds.count(usual: 2000, sample: 200) {
      var ordinal: UInt64 = 0
      func draw(_ count: Int) -> Int {
        ordinal += 1
        return Int(Randomness(seed: seed).draw(.target, ordinal: ordinal, below: UInt64(count)))
      }
      var settings = ClusterSettings(nodeCount: 3 + draw(2), seed: seed, fastPath: draw(3) > 0)
      settings.messageBytesMax = 0
      for node in 1...settings.nodeCount {
        var log = GivenState.Log()
        for index in 0..<draw(4) {
          let term = max(log.entries.last?.term ?? 1, Term(index == 0 ? 1 : 1 + draw(3)))
          log.entries.append(GivenState.Item(.text(term == 2 ? "y" : "x"), term: term))
        }
        log.committedCount = draw(2) * draw(log.entries.count + 1)
        if settings.fastPath { log.slots = (0..<draw(3)).map { _ in .text(draw(4) == 0 ? "y" : "x") } }
        settings.given.logs[NodeID(node)] = log
        if draw(5) == 0 { settings.given.terms[NodeID(node)] = max(log.entries.last?.term ?? 1, Term(draw(3))) }
      }
      guard (try? settings.given.check(in: settings)) != nil else { continue }
      accepted += 1
      var cluster = Cluster(settings: settings)
      for _ in 0..<60 {
        let messages = cluster.network.messages
        guard !messages.isEmpty, draw(15) > 0 else {
          cluster.apply(.campaign(NodeID(1 + draw(settings.nodeCount))))
          continue
        }
        let number = messages[draw(messages.count)].number
        cluster.apply(draw(5) == 0 ? .drop(number) : .deliver(number))
      }
      try #require(cluster.violations == [], "\(settings.header)")
    }
    #expect(accepted > Sample.size(10, full: 200))
  }
}
