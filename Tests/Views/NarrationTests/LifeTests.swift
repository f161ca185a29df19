import ClusterView
import ClusterViewBuilder
import Explanations
import Narration
import Raft
import Runs
import Simulation
import Testing

@Suite("The life of a request") struct LifeTests {
  private func run(_ cluster: String, _ commands: String) throws -> Run {
    var run = Run(settings: try ScenarioSettings.parse("cluster " + cluster, rules: .current))
    for line in ("campaign 1; settle; " + commands).split(separator: "; ") { _ = try run.perform(line: String(line)) }
    return run
  }

  private func life(of name: String, in run: Run) throws -> RequestLife { try #require(run.requestID(named: name).flatMap(run.life)) }

  @Test(arguments: [
    ("nodes=5 fast", "propose 2 x; learner 5; settle", "it lost index 2 to the change that makes S5 a learner"),
    ("nodes=5 classic drop-when-down", "crash 1; propose 2 x; campaign 3", "lost, never answered; it went to S1, which was down"),
    ("nodes=5 classic", "read 3 k; drop all; propose 1 a; settle", "read; the key has no value"),
    ("nodes=3 recommended", "remove 3; settle; propose 3 x; settle; play 100", "S3 is not a member, so it is not told"),
    ("nodes=3 classic slow-disks", "stall 2 on; stall 3 on; propose 1 x; play 20", "the disks of S2 and S3 are stalled"),
    ("nodes=3 classic slow-disks", "stall 2 on; stall 3 on; propose 1 x; play 200", "waiting; S1 has no majority"),
    ("nodes=3 classic", "propose 2 x; deliver all MsgProp; crash 2", "x at S2: waiting ("),
    ("nodes=3 classic", "propose 1 x to none; crash 1; campaign 2 with 3; deliver all MsgApp", "lost, never answered"),
    ("nodes=5 fast", "propose 2 x; deliver all; deliver all", "not answered; 4 of 5 votes were enough ("),
    ("nodes=5 fast tuned", "propose 2 x; drop all; crash 2", "lost, never answered"),
    (
      "nodes=3 classic",
      "propose 2 x; duplicate 2>1; deliver 2>1; hold 2>1; settle; crash 1; restart 1; campaign 1; settle; release 2>1; settle",
      "it was committed twice, at indexes 2 and 4"
    ),
  ])
  func reason(cluster: String, commands: String, phrase: String) throws {
    let text = try #require(try run(cluster, commands).results(0..<1).first).text
    #expect(text.contains(phrase))
  }

  @Test("A value that had its votes says that it waited for an earlier index") func earlierIndex() throws {
    let run = try run("nodes=5 fast", "propose 2 x; hold all; propose 2 y; step 8; release all; settle")
    let reasons = run.results(0..<2).map { $0.reasons.last }
    #expect(reasons == ["4 of 5 votes were enough", "it waited for index 2"])
  }

  @Test("An election is not blamed for a value that was never on the fast track") func neverFast() throws {
    var run = try run(
      "nodes=3 recommended move-losers off",
      "propose 2 x; deliver all MsgProp; deliver all MsgApp; crash 1; drop all; campaign 3 with 2; settle")
    run.seek(to: try #require(run.cluster.commits[2]).event)
    #expect(run.results(0..<1)[0].text.contains("its node goes through the leader"))
  }

  @Test("A recovery's longest wait is for a leader") func recovery() throws {
    let life = try life(of: "x", in: run("nodes=5 fast", "propose 2 x; crash 1; settle"))
    #expect(life.waits[try #require(life.longestWait)].cause == "it waits for an election after S1 crashed")
    #expect(life.steps.prefix(2).map(\.text) == ["S2 proposes it for index 2", "the leader S1 crashes"])
    #expect(life.steps.contains { $0.text.hasSuffix("and keeps it at index 2") })
    #expect(life.steps.suffix(2).map(\.kind) == [.commit, .answer])
  }

  @Test("The wait for an election lasts until it is won") func wholeElection() throws {
    let life = try life(of: "x", in: run("nodes=5 fast", "propose 2 x; deliver all; crash 1; drop all; settle"))
    let victory = try #require(life.steps.first { $0.text.contains("wins term") })
    #expect(life.waits[try #require(life.longestWait)].events.upperBound == victory.event)
  }

  @Test("The wait for an election includes its pre-votes") func preVotes() throws {
    let start = "remove 5; deliver all; propose 3 x; deliver all; crash 1; drop all; restart 1"
    // With the resends of 0.13, the election is partly on the request's chain of messages, and partly in a pause.
    let life = try life(of: "x", in: run("nodes=5 seed=24910 recommended rules=0.13", start + "; campaign 2 with 3 4; settle"))
    let request = try #require(life.steps.first { $0.text.contains("asks for pre-votes") })
    let victory = try #require(life.steps.first { $0.text.contains("wins term") })
    #expect(life.waits[try #require(life.longestWait)].microseconds == victory.microseconds - request.microseconds, "\(life.waits)")
  }

  @Test(
    "A message delay is not listed as a wait",
    arguments: ["propose 2 x; settle", "propose 2 x; campaign 3; settle"])
  func ordinaryDelays(commands: String) throws {
    let life = try life(of: "x", in: run("nodes=5 classic", commands))
    #expect(life.lines.map(\.text) == life.steps.map(\.text))
  }

  @Test("The headline of a recovered value gives its wait, not a reason for its track") func recoveredHeadline() throws {
    var run = try run("nodes=5 fast", "propose 2 x; crash 1; settle")
    run.seek(to: try #require(run.cluster.commits[2]).event)
    let sentence = try #require(run.latestNews).lead.sentence
    #expect(sentence.contains(/‘x’: it waited .* for an election/))
  }

  @Test("A membership change is found by its name and by its entry") func change() throws {
    let run = try run("nodes=3 classic", "add 4; add 5; settle")
    let accepted = try life(of: "+S4", in: run)
    #expect(accepted.steps.last?.kind == .answer)
    #expect(run.requestID(at: 2, of: 3) == accepted.id)
    #expect(try life(of: "+S5", in: run).steps.last?.text == "it is lost: S1 refused it, because an earlier change may be pending")
  }

  @Test("A name is matched as a whole") func names() throws {
    let run = try run("nodes=3 fast", "propose 2 v5; propose 2 v50; read 3 k; settle")
    #expect(try life(of: "v5", in: run).row == 0)
    #expect(try life(of: "read k", in: run).row == 2)
    #expect(run.requestID(named: "v") == nil)
  }

  @Test("A reader follows a growing run, and notices a branch without its request") func updating() throws {
    var run = try run("nodes=3 classic", "propose 1 x")
    let id = run.cursor
    var reader = try #require(LifeReader(id, in: run))
    for _ in 0..<10 {
      run.stepForward()
      _ = reader.update(for: run)
      #expect(reader.life.steps == run.life(of: id)?.steps)
    }
    run.seek(to: id - 1)
    run.apply(.tick(nil))
    let isFound = reader.update(for: run)
    #expect(!isFound)
  }
}
