import Raft
import Runs
import Simulation
import TerminalUI
import TestRuns
import Testing

@testable import Presentation

@Suite("Watching for a condition") struct WatchTests {
  private let driver: ScreenDriver = .opening()
  private var run: Run { driver.application.run }

  private func holdsValue(_ node: NodeID, after event: Int) -> Bool {
    run.cluster(after: event).node(node)?.logEntry(at: 2).map { EntryValue($0).tag } == "x"
  }

  @Test(arguments: [" ", ":wait 5s\n", ":wait 100s\n", ":play 5000\n", "99L"]) func itOutlastsActionsAndStops(keys: String) {
    driver.type(":watch truncated\n:fast off\n:isolate 1\n1p\n:wait 3s\n")
    #expect(driver.words().contains("watch truncated"))
    driver.type("C" + keys)
    driver.wait(60_000)
    #expect(holdsValue(1, after: run.cursor - 1))
    #expect(!holdsValue(1, after: run.cursor))
    #expect(run.isAtHead)
    #expect(driver.noticeText == "Watch: ‘x’ is truncated from S1's log at event \(run.cursor).")
  }

  @Test func aStateStopsEachTimeThatItBecomesTrue() {
    driver.type(":watch role 3 candidate\n3t")
    #expect(driver.noticeText.hasPrefix("Watch:"))
    driver.type(":wait 1s\n")
    #expect(run.cluster.leader == 3)
    #expect(!driver.noticeText.hasPrefix("Watch:"))
    driver.type("2t:settle\n3t")
    #expect(driver.noticeText.hasPrefix("Watch:"))
  }

  @Test func theMilestoneKeyStopsBetweenMilestonesAlsoInThePast() {
    driver.type("p\n")
    let start = run.cursor
    driver.type(":watch slot 4 2 x\nL")
    let hit = run.cursor
    #expect(run.cluster.node(4)?.slotEntries.count == 1)
    #expect(run.cluster(after: hit - 1).node(4)?.slotEntries.count == 0)
    driver.type(":settle\n:goto \(start)\nL")
    #expect(run.cursor == hit)
  }

  @Test func itIsClearedUndoneAndRedone() {
    driver.type(":watch lost\np\nu")
    #expect(run.watched?.description == "lost")
    driver.type("u")
    #expect(run.watched == nil)
    driver.press(.control("r"), .control("r"))
    #expect(run.watched?.description == "lost")
    #expect(run.cluster.requests.count == 1)
    driver.type(":watch trunkated\n")
    #expect(driver.words().contains("did you mean \"truncated\""))
    #expect(run.watched?.description == "lost")
    driver.type(":watch off\n:tick\n")
    #expect(!driver.words().contains("watch"))
  }

  @Test func itIsSavedAndSharedWithoutChangingTheEvents() throws {
    let run = try Run.opened("crash 1; wait 3s; watch elected; crash leader; wait 3s; wait 500")
    var log = WorkLog(settings: run.settings, known: 0)
    let restored = try #require(WorkLog.run(from: log.firstLine + log.newLines(of: run), lesson: nil))
    let shared = try ShareToken.open(ShareToken(run).text).run
    for copy in [try Run.passing(run.sessionText()), shared, restored] {
      #expect(copy.allInputs == run.allInputs)
      #expect(copy.watched?.description == "elected")
    }
  }

  @Test func aScriptThatItsWatchCutShortIsSavedExactly() throws {
    let text = "# Title\nwatch elected\n# A caption\nwait 10s\nwatch off\nwait 50\n"
    let start = Start(scenario: try Scenario.parse(text, file: "talk", rules: .current), file: "talk")
    let saved = try Run.passing(try #require(start.script).savedText(of: start.run, isTalk: false))
    #expect(saved.cluster.time < 3_000_000)
    #expect(saved.allInputs == start.run.allInputs)
    #expect(saved.watched == nil)
  }
}
