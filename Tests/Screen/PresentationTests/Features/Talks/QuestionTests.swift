import ClusterView
import ClusterViewBuilder
import Narration
import Presentation
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing
import UserFiles

@Suite("An audience's questions, at 80x24") struct QuestionTests {
  private let driver = ScreenDriver.opening()
  private var picture: String { driver.picture(80, 24) }

  @Test("A row tells a recovery from a fall-back by its time") func times() {
    for line in ["propose 2 x", "crash 1", "settle", "crash 5", "propose 3 y", "settle"] { driver.command(line) }
    #expect(picture.contains(/x S2 .* \d\.\d s  recovered/))
    #expect(picture.contains(/y S3 .* \d\d ms  (fell back|classic)/))
  }

  @Test("The help finds slow, and the badge lasts until it is turned off") func slowNode() {
    driver.type("?/slow S4\n\n")
    #expect(picture.contains("slow +100 ms"))
    #expect(picture.contains("S4 is slow"))
    driver.command("slow 4 off")
    #expect(!picture.contains("slow +100 ms"))
    #expect(!picture.contains("C heal"))
    driver.type("u")
    #expect(picture.contains("slow +100 ms"))
  }

  @Test("Playing by waves does not make a client wait for a slow node", arguments: ["slow 4", "slow 5 40", "latency 1 3 200"])
  func wavesPassSlowNode(fault: String) throws {
    driver.command(fault)
    driver.command("propose 2 x")
    var inOrder = driver.application.run
    try inOrder.perform(line: "settle")
    driver.type("}}}")
    let answer = try #require(driver.application.run.cluster.requestHistory.records.last?.answer)
    let expected = try #require(inOrder.cluster.requestHistory.records.last?.answer)
    #expect(answer.time == expected.time)
  }

  @Test("The summary counts what the rows say, and goes to the slowest") func summary() throws {
    driver.type("?/many requests\n50 with crashes\n")
    let run = driver.application.run
    let rows = run.results(0..<50)
    #expect(picture.contains("Results: 50 requests, \(2 * rows.count { $0.outcome == .fast })% fast"))
    let names = rows.map { $0.outcome == .classic && $0.reasons[0].contains("at the leader") ? "at leader" : $0.outcome.rawValue }
    for name in Set(names) {
      let count = names.count { $0 == name }
      #expect(driver.picture(120, 36).contains(try Regex("\n \(name) +\(count) +\(2 * count)%")), "\(picture)")
    }
    let answered = run.cluster.requestHistory.records.filter { $0.answer != nil }
    let slowest = try #require(answered.max { $0.answer!.time - $0.time < $1.answer!.time - $1.time })
    driver.press(.enter)
    #expect(driver.application.cursor == slowest.answer?.event)
    #expect(picture.contains("The life of ‘\(slowest.value.tag)’"))
    driver.type("Gu")
    #expect(driver.application.run.requestCount == 0)
  }

  @Test("A load is compared with the same requests in classic Raft, and the race agrees") func likeWithLike() throws {
    driver.command("load 50")
    #expect(picture.contains(/FAST +\d+ +\d+% +3\d ms/))
    #expect(picture.contains(/at leader +\d+ +\d+% +2\d ms/))
    let comparison = try #require(
      driver.words().firstMatch(of: /Mean of 50 waits: recommended (\d+ ms), Fast Raft \d+ ms, classic (\d+ ms)/))
    #expect(picture.contains(/fast keeps up +\d+ +3\d ms/))
    driver.type("F")
    #expect(driver.words().contains("\(comparison.2). The recommended settings beat both: mean \(comparison.1)"))
    #expect(driver.picture(120, 36).contains(/delay 1 .*delay 4/))
    #expect(driver.picture(120, 36).ranges(of: "answers").count == 2)
  }

  @Test("A long comparison shows its progress, takes keys meanwhile, and then lets the program rest") func longComparison() throws {
    driver.command("load 120")
    driver.wait(1000)
    #expect(picture.contains("Comparing the tracks: 0 of 120"))
    driver.wait(2)
    #expect(picture.contains(/Comparing the tracks: [1-9]\d* of 120/))
    driver.command("propose 2 late")
    driver.wait(5000)
    #expect(picture.contains("Mean of 121 waits"))
    #expect(driver.application.wakeAfterMilliseconds == nil)
  }

  @Test("The news of a long load sums up that load") func loadNews() throws {
    driver.command("load 20")
    let start = driver.application.cursor
    driver.command("load 150 with crashes")
    driver.wait(100)
    let headline = try #require(driver.application.run.news(since: start)).headline
    #expect(picture.contains("150 requests are answered"))
    #expect(headline.explanations.count == 1)
    #expect(headline.explanations[0].matches(of: /\d+/).dropFirst(2).compactMap { Int($0.0) }.reduce(0, +) == 150)
  }

  @Test("A race shares the selection, and stops playing when it is left") func sharedState() {
    driver.type("Fj q")
    #expect(driver.application.wakeAfterMilliseconds == nil)
    #expect(picture.contains("▸S3"))
  }

  @Test("A large load shows its progress, can be cancelled, and is one action", .fullRunOnly) func largeLoad() throws {
    var expected = driver.application.run
    driver.command("load 601")
    driver.wait(1)
    #expect(picture.contains(/[1-9]\d* of 601 requests/))
    driver.press(.escape)
    #expect(driver.application.eventCount == expected.eventCount)
    driver.command("load 601")
    driver.wait(100)
    try expected.perform(line: "load 601")
    #expect(driver.application.run.stateDigest() == expected.stateDigest())
    #expect(picture.contains("Results: 601 requests"))
    driver.type("u")
    #expect(driver.application.run.requestCount == 0)
  }

  @Test("The copy of a load replays it, also on a branch and after a rejected input") func autosave() throws {
    var run = driver.application.run
    run.apply(.restart(2))
    run.apply(.tick(nil))
    run.seek(to: run.cursor - 1)
    driver.application = ClusterScreen(run: run)
    driver.command("load 40 with crashes")
    let reopened = try ScreenDriver.reopening(try driver.copy()).application.run
    #expect(reopened.results(0..<40) == driver.application.run.results(0..<40))
  }

  @Test("Completions of latency say what comes next") func latency() {
    driver.type(":latency 4 ")
    #expect(picture.contains("latency 4 leader"))
    driver.type("1 ")
    #expect(picture.contains(/latency 4 1 50 +milliseconds/))
  }

  @Test("A race opens with the run's result, and its far node is that result's proposer") func race() {
    driver.type("4p\n}}FE")
    #expect(driver.shows("from S4: Fast Raft wins by"))
    driver.type("knn")
    #expect(picture.contains("S4 is far"))
    #expect(picture.contains(/x classic .* 15\d ms/))
  }

  @Test("A race repeats a load on both tracks") func raceOfLoad() {
    driver.command("load 30 with crashes")
    driver.type("F")
    #expect(picture.contains("committed: Fast Raft 29/30, classic 22/30"))
    #expect(driver.words().contains("Unanswered: classic Raft 8, Fast Raft 1,"))
  }

  @Test("A race with a slow node comes to an end, although a heartbeat is always in flight") func raceWithSlowNode() {
    driver.command("slow 4")
    driver.type("FL")
    #expect(picture.contains(/paused +\d{3} ms/))
  }

  @Test("One key charts the race by load, and exports the chart", .fullRunOnly) func sweep() throws {
    driver.type("F")
    #expect(picture.contains("w when it wins"))
    driver.type("w")
    driver.wait(100)
    #expect(picture.contains("Fast Raft beats classic Raft up to"))
    let size = Size(width: 80, height: 24)
    let text = try #require(driver.application.picture(.svg, of: .race, size: size, glyphs: .unicode, theme: try Self.theme()))
    #expect(text.contains("classic"))
    #expect(text.contains("Direct commits alone save"))
    driver.type("q")
    #expect(picture.contains("Fast track or classic Raft?"))
  }

  private static func theme() throws -> Theme { try ThemeLibrary { _ in nil }.theme(named: "dark") }
}
