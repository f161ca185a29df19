import ClusterView
import ClusterViewBuilder
import Explanations
import Narration
import Presentation
import Raft
import Runs
import Simulation
import TerminalUI
import Testing

@Suite("The screen stays true and readable in a demo") struct DemoTests {
  private func screen(_ scenario: String) throws -> ScreenDriver {
    var runner = ScenarioRunner(scenario: try Scenario.parse(scenario, file: "demo", rules: .current), file: "demo")
    if case .failed(let failure) = runner.runToEnd() { Issue.record("\(failure)") }
    return ScreenDriver(ClusterScreen(run: runner.run))
  }

  private func lines(_ driver: ScreenDriver, _ width: Int = 120, _ height: Int = 36) -> [String] {
    driver.picture(width, height).split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
  }

  @Test("a crash offers to drop the leader's messages, which leaves a value to recover") func recovery() {
    let driver = ScreenDriver.opening()
    driver.type("p\nLLK")
    #expect(driver.shows("Press d to drop them."))
    driver.type("dL")
    #expect(driver.shows("must keep x") && driver.shows("Press R to see what the voters reported."))
  }

  @Test("what is sent to a node while it is down arrives late, in a row of its own, unless the setting drops it", arguments: [false, true])
  func lateArrival(drops: Bool) throws {
    let setting = drops ? "drop-when-down" : ""
    let driver = try screen("cluster nodes=3 classic \(setting)\ncampaign 1\nsettle\ncrash 3\npropose 1 x\nrestart 3")
    let run = driver.application.run
    #expect(run.cluster.network.messages.count { $0.message.to == 3 } == (drops ? 0 : 1))
    #expect(try ShareToken.open(try ShareToken(run).text).run.settings.dropsWhenDown == drops)
    driver.type("E")
    #expect(driver.shows("S3 down") == drops)
    guard !drops else { return }
    driver.command("deliver 1>3")
    driver.type("E")
    let rows = lines(driver, 180, 50)
    let order = ["S3 waited", "S3 restarts", "S1→S3 append x (resumed)"].compactMap { text in rows.firstIndex { $0.contains(text) } }
    #expect(order.count == 3 && order == order.sorted())
  }

  @Test("a message from before the crash survives the setting") func earlierMessage() throws {
    let driver = try screen("cluster nodes=3 classic drop-when-down\ncampaign 1\nsettle\npropose 1 x\ncrash 3\npropose 1 y\nrestart 3")
    #expect(driver.application.run.cluster.network.messages.filter { $0.message.to == 3 }.map { $0.message.entries[0].index } == [2])
  }

  @Test("healing leaves the wall in the rows above it") func wall() throws {
    let driver = try screen("cluster nodes=3 classic\ncampaign 1\nsettle\npartition 1 | 2 3\npropose 1 x\nheal")
    driver.type("E")
    let rows = lines(driver)
    let healed = try #require(rows.firstIndex { $0.contains("links are healed") })
    #expect(rows[healed - 1].contains("┃") && rows[healed...].count { $0.contains("┃") } == 0)
  }

  @Test("timers show their ticks", arguments: [(80, 24), (120, 36)]) func timers(width: Int, height: Int) {
    let driver = ScreenDriver.opening()
    driver.type("K8.")
    let ticks = driver.application.run.clusterView().nodes.compactMap { $0.timer?.ticksLeft }
    let shown = driver.picture(width, height).matches(of: /━─* +(\d+)/).compactMap { Int($0.1) }
    #expect(Set(ticks).count > 1 && shown.prefix(4).sorted() == ticks.sorted())
  }

  @Test("a split vote shows every candidate at 80x24") func splitVote() throws {
    let driver = try screen("cluster nodes=5 classic\ncampaign 1\ncampaign 3\ncampaign 5")
    #expect(driver.picture(80, 24).ranges(of: "1 vote, needs 3").count == 3)
    driver.press(.tab, .tab)
    #expect(Set(driver.picture(80, 24).matches(of: /(S\d) has 1 vote, needs 3/).map(\.1)).count == 3)
  }

  @Test("three competing values have three colours") func colours() throws {
    let driver = try screen("cluster nodes=5\ncampaign 1\nsettle\npropose 2 x\npropose 3 y\npropose 4 z")
    let logs = ScreenReader(driver.application.frame(size: Size(width: 120, height: 36), glyphs: .unicode)).logs
    #expect([2, 3, 4].map { logs[$0]?.blocks[2]?.style.role } == [.selfApproved, .rival, .rival2])
  }

  @Test("the logs mark hidden indexes, keep the newest value whole, and draw a snapshot as one block") func logs() throws {
    let writes = (1...14).map { "propose 1 \"set x=\($0)\"\nsettle\n" }.joined()
    let driver = try screen("cluster nodes=3 classic\ncampaign 1\nsettle\n\(writes)compact 1 to 13")
    driver.press(.backTab)
    #expect(
      driver.picture(120, 36).contains(/log index +(1-|…)\d/) && driver.shows("set x=14 t1 ✓")
        && driver.picture(120, 36).contains(/snapshot (up to index|to) 13/))
    driver.type("3<")
    #expect(driver.picture(120, 36).contains("12 +3→"))
  }

  @Test("the logs show the leader's next and match index during a repair") func repair() throws {
    let driver = try screen("cluster nodes=3 classic\ncampaign 1\nsettle\ncampaign 2\nplay until leader 2")
    driver.press(.backTab)
    #expect(lines(driver).count { $0.contains("next 2, match 0") } == 2)
  }

  @Test("an index that is listed for both tracks says what each row counts") func bothTracks() {
    let driver = ScreenDriver.opening()
    driver.type("p\nL")
    driver.press(.tab, .tab)
    let pane = lines(driver, 240, 60).drop { !$0.contains("─ Votes ─") }.joined(separator: "\n")
    #expect(pane.contains(/(?s)index 2 +x .*S1 has 3 votes.* x .*S1 has 1 ack/), "\(pane)")
  }

  @Test("an election is suggested only at a node that can win it", arguments: [(2, true), (3, false)])
  func electionHint(node: Int, canWin: Bool) throws {
    let driver = try screen("cluster nodes=3 classic\ncampaign 1\nsettle\ncut 1 3\npropose 1 x\nsettle\ncrash 1\nheal\ndrop all")
    driver.type("G" + String(repeating: "k", count: 3) + String(repeating: "j", count: node - 1))
    #expect(driver.picture(200, 50).contains("to start an election at S\(node)") == canWin)
  }

  @Test("a race judges both proposals of a collision, and offers its other views at 80x24") func raceVerdict() {
    let driver = ScreenDriver.opening()
    driver.type("FPL")
    #expect(driver.picture(120, 36).contains(/Over 2 requests, classic Raft wins/) && driver.picture(80, 24).contains("E view"))
  }

  @Test("clicking a node offers its actions") func menu() throws {
    let driver = ScreenDriver.opening()
    for text in ["LEADER", "Crash"] {
      let rows = lines(driver)
      let y = try #require(rows.firstIndex { $0.contains(text) })
      let x = rows[y].distance(from: rows[y].startIndex, to: try #require(rows[y].firstRange(of: text)).lowerBound)
      driver.press(.mouse(MouseEvent(.press(.left), at: Point(x: x, y: y))))
    }
    #expect(driver.application.run.cluster.node(1)?.isAlive == false)
  }

  @Test("a race opens with the run's result, and can be rewound, stepped back and partitioned") func race() {
    let driver = ScreenDriver.opening()
    func aboveNotice() -> [Substring] { Array(driver.picture(120, 36).split(separator: "\n", omittingEmptySubsequences: false).prefix(34)) }
    driver.type("p\nLLF")
    #expect(driver.shows("Fast Raft wins"))
    driver.type("g")
    let start = aboveNotice()
    #expect(driver.shows("Press Space or l to start."))
    driver.type("lll")
    let third = aboveNotice()
    driver.type("llhh")
    #expect(aboveNotice() == third && third != start)
    driver.type("L")
    #expect(driver.shows("Fast Raft wins"))
    driver.type("g")
    #expect(aboveNotice() == start)
    driver.type("|\n")
    #expect(driver.picture(120, 36).ranges(of: "no quorum").count == 2 && driver.application.run.cluster.network.cutLinks.isEmpty)
  }

  @Test("one long wait leaves the race's other bars and its logs readable") func longWait() {
    let driver = ScreenDriver.opening()
    driver.type("Fp\nLLKp\nLE")
    #expect(
      driver.picture(120, 36).contains(/1 +2 +3 ▲ 4 ✓/) && driver.shows("waited")
        && driver.picture(120, 36).matches(of: /x( t1)? ?✓/).count >= 8)
  }
}
