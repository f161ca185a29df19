import ClusterView
import Narration
import Presentation
import Runs
import Simulation
import TerminalUI
import Testing

@Suite("What the screen says is true, and tells what comes next") struct SayLessTests {
  private func screen(_ cluster: String, _ commands: String) throws -> ScreenDriver {
    let settings = try ScenarioSettings.parse("cluster drop-when-down " + cluster, rules: .current)
    let driver = ScreenDriver(ClusterScreen(run: Start(newCluster: settings).run))
    for line in commands.split(separator: "; ") { driver.command(String(line)) }
    return driver
  }

  @Test(arguments: [
    ("classic", "partition 1 2 3 | 4 5; propose 1 x", "S1 has 1 ack, needs 3 to commit, and waits for S2,S3"),
    ("classic", "partition 1 2 3 | 4 5; propose 1 x; deliver all MsgApp", "needs 3 to commit, and enough are in flight"),
    ("classic", "partition 1 2 | 3 4 5; propose 1 x", "and cannot commit: S3,S4,S5 are cut off"),
    ("fast", "crash 3 4 5; propose 2 x; deliver all MsgFastProp", "S1 cannot commit: S3,S4,S5 are down"),
    ("fast", "propose 2 x; play until committed any x; crash 1", "it is committed, but no running node knows that yet"),
    ("classic", "crash 1; campaign 2; campaign 3", "S3 has 1 vote, needs 3 to win, and waits for S4,S5"),
    ("classic", "crash 1; campaign 2; campaign 3; campaign 4; campaign 5", "and cannot win: S3,S4,S5 voted for others"),
  ])
  func aTallySaysWhatHappensNext(cluster: String, commands: String, sentence: String) throws {
    let picture = try screen(cluster, commands).picture(140, 40)
    #expect(picture.contains(sentence), "\(picture)")
  }

  @Test func everyOpenIndexHasARow() throws {
    let picture = try screen("classic", "propose 1 x; propose 1 y; deliver all MsgApp; crash 1").picture(120, 36)
    #expect(picture.contains(/index 2 +x .*\n no leader/) && picture.contains(/index 3 +y .*\n no leader/), "\(picture)")
  }

  @Test func aReplayDoesNotAnnounceItsFirstElection() throws {
    let driver = try screen("fast", "isolate 5; tick 40; heal; settle; replay prevote")
    driver.wait(5000)
    driver.press(.escape)
    let picture = driver.picture(120, 36)
    #expect(picture.contains("The network is healed.") && !picture.contains("is elected"), "\(picture)")
  }

  @Test func aDroppedReadIsNamed() throws {
    let run = try screen("nodes=3 classic", "crash 1; crash 2; campaign 3; read 3 k; tick 11").application.run
    let drops = (1...run.cursor).flatMap { run.lines(of: $0) }.map(\.text).filter { $0.hasPrefix("drops") }
    #expect(drops.count > 1 && drops.allSatisfy { $0.hasPrefix("drops the read of ‘k’") }, "\(drops)")
  }

  @Test func aSplitVoteBlamesNoAbsentNode() throws {
    var run = try screen("seed=23 classic", "crash 1").application.run
    let start = run.cursor
    for node in 2...5 { _ = try run.perform(line: "campaign \(node)") }
    let split = try #require(run.news(since: start)?.items.first { $0.kind == .splitVote })
    #expect(split.sentence == "The vote in term 2 is split." && split.reasons.isEmpty)
  }

  /// On each node's row, the only arrowhead that is not dimmed must be that of the value that the node keeps.
  @Test func theRivalThatArrivedSecondIsDimmed() throws {
    let script = "contend 2 x 3 y; deliver 2>4 MsgFastProp; deliver 3>5 MsgFastProp; deliver 2>1 MsgFastProp; deliver all MsgFastProp"
    let driver = try screen("seed=7 fast", script)
    let frame = driver.application.frame(size: Size(width: 140, height: 40), glyphs: .unicode)
    let rows = BoardReader(frame).nodes.filter { [1, 4, 5].contains($0.id) }.map { frame.row($0.y) }
    let colours = rows.map { row in row.filter { $0.character == "▶" }.map(\.style.role) }
    #expect(colours == [[.selfApproved, .dim], [.selfApproved, .dim], [.dim, .rival]], "\(frame.picture())")
  }
}
