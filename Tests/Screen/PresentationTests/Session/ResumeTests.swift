import Presentation
import Runs
import Simulation
import TerminalUI
import Testing

@Suite("Leaving and resuming") struct ResumeTests {
  @Test(arguments: [
    ["p\n", "}", "h", "h", "G", "}", "g", "5l", "x", "l"],
    // Restarting a node that is up is an event without a command.
    ["X", "p\n", "}", "h"],
    [":lie 1\n:lie 2\n:propose 1 x to 2\n:deliver 2>1\n:drop all\n:crash all\n:restart all\n", ":campaign 3 with 2\n", "l", "l", "h"],
  ])
  func aSessionResumesWhereItWasLeft(steps: [String]) throws {
    let driver = try ScreenDriver(nodes: 3, isFast: false)
    var file = ""
    for keys in steps {
      driver.type(keys)
      for write in driver.application.takeAutosaveUpdate().writes { file = write.isWhole ? write.text : file + write.text }
      if file.isEmpty { continue }
      var resumed = try ScreenDriver().application
      try resumed.load(scenario: file, from: "unsaved")
      let left = driver.application.run
      #expect(resumed.run.cluster.nodes.map { $0.fingerprint() } == left.cluster.nodes.map { $0.fingerprint() }, "after \(keys)")
      #expect(resumed.eventCount - resumed.cursor == left.eventCount - left.cursor, "after \(keys)")
      #expect(driver.application.takeAutosaveUpdate().writes.isEmpty)
    }
    #expect(!file.isEmpty)
  }

  @Test func anEarlierReleasesSessionOpensAtItsEnd() throws {
    let text = "# Unsaved session\ncluster nodes=3\ncampaign 1\ncrash 2\n"
    #expect(Start(scenario: try Scenario.parse(text, file: "old"), file: "old").run.cursor == 2)
  }

  @Test func saveFirstQuitsOnceTheFileIsWritten() throws {
    let driver = try ScreenDriver()
    driver.type("xqs\n")
    driver.application.report(problem: "the disk is full")
    driver.type("other\n")
    driver.application.askToReplace(file: "other", with: "")
    driver.type("y")
    #expect(!driver.effects().contains(.quit))
    driver.application.report("Saved other")
    #expect(driver.effects() == [.quit])
  }

  @Test func aLaterSaveDoesNotQuit() throws {
    let driver = try ScreenDriver()
    driver.type("xqs\n")
    driver.application.askToReplace(file: "run.fastraft", with: "")
    driver.type("n:save other\n")
    driver.application.report("Saved other")
    #expect(!driver.effects().contains(.quit))
  }
}
