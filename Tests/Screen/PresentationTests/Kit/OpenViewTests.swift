import Raft
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@testable import Presentation

@Suite struct OpenViewTests {
  private let driver = ScreenDriver.opening()

  private var words: String { driver.words() }

  @Test(arguments: Sample.take(1, of: ["i", "w", "W", "R"])) func aViewChangesNoStepOrAction(key: String) {
    let plain = ScreenDriver.opening()
    driver.type(key)
    let name = driver.application.topOverlayName
    #expect(name != nil)
    for keys in ["px\n", "}", "K", "}", "}", "}", "{", "L", ":restart 1\n", "u", "H", ":goto 0\n", "}"] {
      driver.type(keys)
      plain.type(keys)
      #expect(driver.application.run.stateDigest() == plain.application.run.stateDigest(), "\(keys)")
      #expect(driver.application.topOverlayName == name)
      for (width, height) in [(80, 24), (120, 36), (180, 50)] {
        let above = driver.picture(width, height).split(separator: "\n").prefix { !$0.hasPrefix("╭") }
        for node in 1...5 { #expect(above.contains { $0.prefix(4).contains("S\(node)") }) }
      }
    }
    driver.press(.escape)
    #expect(driver.application.topOverlayName == nil)
  }

  @Test func theExplanationsFollowTheRun() {
    driver.type("wpx\n")
    #expect(words.contains("Why, event \(driver.application.cursor)"))
    driver.type("W")
    #expect(words.contains("Why not yet"))
    driver.type("\n")
    #expect(words.contains("‘x’ is committed, but not answered"))
    driver.type("RKt}}")
    #expect(words.contains("election 2 of 2"))
  }

  @Test func theForecastFollowsASteppingKey() {
    let reopened = ScreenDriver.opening()
    reopened.type("px\nK}R")
    driver.type("px\nKR")
    let before = words
    driver.type("}")
    #expect(words != before)
    #expect(words == reopened.words())
  }

  @Test func aListSaysWhereItEnds() {
    driver.type("i99k")
    driver.type("k")
    #expect(words.contains("the top of the list"))
    driver.type("j")
    #expect(!words.contains("the top of the list"))
  }

  @Test func theInspectorMarksWhatAnElectionChanges() {
    driver.type("K3i3t")
    for change in ["S3's role: follower → candidate", "term* 1 1 1 → 2 1 1", "voted for* S1 S1 S1 → S3"] { #expect(words.contains(change)) }
    driver.type("}}")
    #expect(words.contains("S3's role: candidate → leader"))
    #expect(words.contains("term* 1 2 2 2 2"))
  }

  @Test func aSlowDiskLagsBehindMemory() {
    driver.command("new nodes=3 slow-disks")
    driver.type("3i3t")
    #expect(driver.words(120, 60).contains("unwritten S3: - → term 2"))
    #expect(words.contains("term* 1 1 1"))
  }

  @Test func anEntryBeyondAGapIsListed() {
    driver.command("propose 2 x to 4")
    driver.command("propose 2 y to 3")
    driver.type("3i9j")
    #expect(driver.shows("y at 3 (beyond a gap)"))
  }

  @Test func theRunPlaysUnderTheInspector() {
    driver.type("px\ni")
    #expect(words.contains("S1 ▸S2 S3"))
    driver.type(" ")
    driver.wait(8000)
    #expect(driver.application.run.cluster.commits.lastIndex == 2)
    #expect(words.contains("S1 ▸S2 S3"))
  }

  @Test func oneKeyRunsUntilAFieldChanges() {
    driver.type("px\nijj")
    driver.press(.tab)
    driver.type("n")
    #expect(words.contains("S2 ▸S3 S4"))
    #expect(words.contains(/commit index \d \d 1 → 2/))
    #expect(driver.application.run.isAtHead)
    driver.type("N")
    #expect(words.contains(/commit index \d \d 0 → 1/))
  }

  @Test(arguments: [true, false]) func aFruitlessSearchLeavesTheRunAlone(isCancelled: Bool) {
    let count = driver.application.eventCount
    driver.type("in")
    #expect(words.contains("of at most 5000 events"))
    if isCancelled { driver.press(.escape) } else { driver.wait(100) }
    #expect(words.contains(isCancelled ? "Cancelled" : "stays the same"))
    #expect(driver.application.eventCount == count)
    #expect(driver.application.topOverlayName == InspectorOverlay.place)
  }

  @Test(arguments: ["B", "c", "T", "M", "|", "KR", "F"]) func aDialogSaysThatAKeyDoesNothing(keys: String) {
    driver.type(keys + "%")
    #expect(words.contains("% does nothing in"))
  }

  @Test(arguments: ["gh", "g{", "G", ">", "kk"]) func aKeyAtItsLimitSaysSo(keys: String) {
    driver.type(keys)
    #expect(driver.application.session.notice?.kind == .information)
  }
}
