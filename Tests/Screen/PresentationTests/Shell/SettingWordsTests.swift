import Presentation
import Runs
import Simulation
import TerminalUI
import Testing

@Suite("Few words are needed to set up a cluster") struct SettingWordsTests {
  private func screen(after keys: String) -> String {
    let driver = ScreenDriver.opening()
    driver.type(keys)
    // In a wider terminal, the board shows beside the help.
    let isHelp = keys.hasPrefix("?")
    return driver.words(isHelp ? 80 : 120, 36)
  }

  @Test(arguments: ["new", "replay"]) func uncommonSettingsWaitForTheirFirstLetter(verb: String) {
    let common = screen(after: ":\(verb) ")
    #expect(common.contains("\(verb) recommended") && common.contains("\(verb) break=") && common.contains("one of 10"))
    #expect(screen(after: ":\(verb) a").contains("\(verb) avoid-stalls"))
  }

  @Test(arguments: [
    ("break=", "new break=M2 a simple majority of votes is enough"), ("nodes=3 break=M2,m1", "new nodes=3 break=M2,M12 a new leader keeps"),
    ("break=disk", "a follower acknowledges entries before they are on disk"),
  ]) func rulesCompleteWithTheirDescriptions(typed: String, row: String) {
    #expect(screen(after: ":new " + typed).contains(row))
  }

  @Test(arguments: ["M2", "m2", "break=M2", "classicQuorumCommitsFast"]) func aRuleIsExplainedByItsName(name: String) {
    let text = screen(after: ":explain \(name)\n")
    #expect(text.contains("With break=M2, a simple majority") && text.contains("Rule R1"))
  }

  @Test(arguments: ["new nodes=3 round-trips=70,140,80", "new nodes=3 round-trips=70ms,140ms,80", "new latency=80", "replay jitter=5"])
  func aTypedTimeNeedsAUnit(line: String) {
    #expect(screen(after: ":\(line)\n").contains("has no unit"))
  }

  @Test func aTimeWithAUnitOrInAFileKeepsItsMeaning() throws {
    let driver = ScreenDriver.opening()
    driver.command("new nodes=3 jitter=0 round-trips=70ms,140 ms,0.08s")
    #expect(driver.application.run.settings.latencyMatrix[2] == [70_000, 40_000, 0])
    #expect(
      try Scenario.parse("cluster nodes=3 round-trips=70,140,80", file: "old", rules: .current).settings.latencyMatrix[2] == [70, 40, 0])
  }

  @Test(arguments: [("figure 8", "Figure 8: entries of older terms"), ("Figure 2", "Figure 2: what a server remembers")])
  func theHelpFindsALessonByItsTitleFirst(search: String, title: String) {
    #expect(screen(after: "?/\(search)").contains("/ \(search) lesson \(title)"))
  }

  @Test func theHelpFindsTheBreakpointFirst() { #expect(screen(after: "?/stop when").contains("/ stop when :watch")) }
}
