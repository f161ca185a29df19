import Explanations
import Lessons
import Presentation
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@Suite("A new user needs no manual, because the screen shows what to press next") struct FirstHourTests {
  /// Whether `text` appears on an 80×24 screen.
  private func shows(_ driver: ScreenDriver, _ text: String) -> Bool { driver.picture(80, 24).contains(text) }

  @Test("from the first screen to a fast commit, a crashed leader, the recovery view and a branch")
  func story() throws {
    let driver = try ScreenDriver()
    #expect(driver.shows("Press p to propose a value at S2"))
    driver.type("p")
    driver.press(.enter)
    driver.type("7l")
    #expect(driver.shows("Classic Raft needs 3."))
    driver.type("K")
    #expect(shows(driver, "S1 crashes. Press"))
    #expect(driver.shows("t elect"))
    driver.type("L")
    #expect(shows(driver, "is elected leader of term"))
    driver.type("R")
    #expect(shows(driver, "Recovery · election"))
    driver.press(.escape)
    driver.type("HHx")
    #expect(shows(driver, "started a new branch (B lists all; :reapply repeats the rest)"))
    driver.type("B=")
    #expect(shows(driver, "They part after event"))
  }

  @Test("the headline says what to press at the start and without a leader")
  func nextSteps() throws {
    let driver = try ScreenDriver()
    driver.type("g")
    #expect(shows(driver, "Press l to step forward"))
    driver.type("GK")
    driver.command("drop all")
    #expect(driver.picture(200, 60).contains("Press Space to wait, or t to start an election at S2") && driver.shows("X restart"))
  }

  @Test("an unbound key is reported, also in a race, and a message key focuses the messages first")
  func unboundKeys() throws {
    let driver = try ScreenDriver()
    driver.type("Z")
    #expect(shows(driver, "Z does nothing here. Press ? for help."))
    driver.type("d")
    #expect(shows(driver, "Nothing is in flight."))
    driver.type("p")
    driver.press(.enter)
    let event = driver.application.run.cursor
    driver.type("d")
    #expect(driver.application.run.cursor == event)
    #expect(shows(driver, "then press d again (drop)"))
    driver.type("d")
    #expect(driver.application.run.cursor == event + 1)
    driver.type("FZ")
    #expect(shows(driver, "Z does nothing in a race"))
  }

  @Test("d reruns the race with message loss, and says which lane had to retry")
  func lossyRace() throws {
    let driver = try ScreenDriver()
    driver.type("Fp\nLPLd")
    #expect(shows(driver, "race restarted: the network drops 5% of messages"))
    #expect(shows(driver, "loss: 5%"))
    driver.type("ddL")
    #expect(shows(driver, "loss: 20%"))
    #expect(shows(driver, "committed: Fast Raft 3/3, classic 3/3"))
    driver.type("E")
    #expect(driver.shows("lane waited for a retry"))
    driver.type("dd")
    #expect(shows(driver, "the network drops no messages"))
    driver.type("qo")
    driver.press(.escape)
    driver.type("p")
    driver.press(.enter, .tab)
    driver.type("sF")
    #expect(shows(driver, "skipped 1 action that a race cannot repeat"))
  }

  @Test("A scenario keeps its title when it is saved") func title() throws {
    let driver = try ScreenDriver()
    try driver.application.load(scenario: "# Two values at once\ncluster nodes=3\ncampaign 1\n".withCurrentRules, from: "two.fastraft")
    driver.command("save mine.fastraft")
    let text = driver.effects().lazy.compactMap { effect in if case .save(_, let text) = effect { text } else { nil } }.first
    #expect(text?.hasPrefix("# Two values at once\n") == true)
  }

  @Test("a narrow events pane wraps sentences and rule citations instead of truncating them")
  func wholeSentences() throws {
    let driver = try ScreenDriver()
    driver.type("p")
    driver.press(.enter)
    driver.type("7lY")
    for text in ["33.2   S1  commits ‘x’ at index 2", "needed)", "Rule R5 "] { #expect(driver.picture(80, 40).contains(text)) }
  }
}
