import Presentation
import RaftExplanation
import RaftLessons
import RaftSession
import RaftSimulation
import TerminalUI
import Testing

@Suite("A first hour without the manual: the screen says what to press next") struct FirstHourTests {
  /// Whether the 80x24 screen shows a text.
  private func shows(_ stage: Stage, _ text: String) -> Bool { stage.picture(80, 24).contains(text) }

  @Test("from the first screen to a fast commit, a crashed leader, the recovery view and a branch")
  func story() throws {
    let stage = try Stage()
    #expect(stage.shows("Press p to propose a value at S2"))
    stage.type("p")
    stage.press(.enter)
    stage.type("7l")
    #expect(stage.shows("Press w to see why"))
    stage.type("K")
    #expect(shows(stage, "There is no leader until"))
    #expect(shows(stage, "t elect"), "the key that makes a leader takes the place of the key that kills one")
    stage.type("L")
    #expect(shows(stage, "is elected leader of term"))
    stage.type("R")
    #expect(shows(stage, "Recovery · election"))
    stage.press(.escape)
    stage.type("HHx")
    #expect(shows(stage, "started a new branch (press B to list them)"))
    stage.type("B=")
    #expect(shows(stage, "versus"))
  }

  @Test("the headline says what to press at the start and without a leader")
  func nextSteps() throws {
    let stage = try Stage()
    stage.type("g")
    #expect(shows(stage, "Press l to step through it"))
    stage.type("GK")
    stage.command("drop all")
    #expect(stage.shows("Press t to start an election at S2") && stage.keyBar.contains("X restart"))
  }

  @Test("an unbound key is reported, also in a race, and a message key focuses the messages first")
  func unboundKeys() throws {
    let stage = try Stage()
    stage.type("Z")
    #expect(shows(stage, "Z does nothing here. Press ? for help."))
    stage.type("d")
    #expect(shows(stage, "Switched to Messages. Nothing is in flight."))
    stage.press(.backTab)
    stage.type("p")
    stage.press(.enter)
    let event = stage.application.run.cursor
    stage.type("d")
    #expect(stage.application.run.cursor == event)
    #expect(shows(stage, "then press d again (drop)"))
    stage.type("d")
    #expect(stage.application.run.cursor == event + 1)
    stage.type("FZ")
    #expect(shows(stage, "Z does nothing in a race"))
  }

  @Test("d reruns the race with message loss, and says which lane had to retry")
  func lossyRace() throws {
    let stage = try Stage()
    stage.type("FpLPLd")
    #expect(shows(stage, "race restarted: 5% of all messages are lost"))
    #expect(shows(stage, "loss: 5%"))
    stage.type("ddL")
    #expect(shows(stage, "loss: 20%"))
    #expect(shows(stage, "committed: fast 3, classic 3 of 3"))
    #expect(stage.shows("lane waited for a retry"))
    stage.type("dd")
    #expect(shows(stage, "no messages are lost"))
    stage.type("qo")
    stage.press(.escape)
    stage.type("p")
    stage.press(.enter, .tab)
    stage.type("sF")
    #expect(shows(stage, "1 action on single messages skipped"))
  }

  @Test("A scenario keeps its title when it is saved") func title() throws {
    let stage = try Stage()
    try stage.application.load(scenario: "# Two values at once\ncluster nodes=3\ncampaign 1\n", from: "two.fastraft")
    stage.command("save mine.fastraft")
    let text = stage.effects().lazy.compactMap { effect in if case .save(_, let text) = effect { text } else { nil } }.first
    #expect(text?.hasPrefix("# Two values at once\n") == true)
  }

  @Test("a narrow events pane wraps sentences and rule citations instead of truncating them")
  func wholeSentences() throws {
    let stage = try Stage()
    stage.type("p")
    stage.press(.enter)
    stage.type("7lY")
    #expect(stage.shows("33.2   S1  commits ‘x’ at index 2") && stage.shows("(4 needed)") && stage.shows("R5, "))
  }

  @Test("q asks before something is lost, s saves it first, Q never asks")
  func leaving() throws {
    let stage = try Stage()
    stage.type("K")
    stage.type("q")
    #expect(shows(stage, "You have 1 unsaved change"))
    #expect(stage.effects().isEmpty)
    stage.press(.escape)
    stage.type("qsmine.fastraft")
    stage.press(.enter)
    #expect(stage.effects() == [.save(path: "mine.fastraft", text: stage.application.run.sessionText())])
    stage.application.report(problem: "mine.fastraft exists already")
    stage.type("q")
    #expect(shows(stage, "unsaved"), "what could not be saved is not saved")
    stage.press(.escape)
    stage.command("save other.fastraft")
    _ = stage.effects()
    stage.application.report("saved other.fastraft")
    stage.type("q")
    #expect(stage.effects() == [.quit])
    let other = try Stage()
    other.type("KQ")
    #expect(other.effects() == [.quit])
    other.type("qq")
    #expect(other.effects() == [.quit])
  }

  @Test("Opening another scenario or lesson asks before discarding unsaved work, also from the gallery")
  func openingAsks() throws {
    let stage = try Stage()
    stage.type("K")
    let digest = stage.application.run.stateDigest()
    stage.command("open fast-commit")
    #expect(shows(stage, "You have 1 unsaved change") && shows(stage, "Enter open, s save first, Esc cancel"))
    stage.press(.escape)
    #expect(stage.application.run.stateDigest() == digest)
    stage.type("O")
    stage.press(.enter)
    #expect(shows(stage, "unsaved"))
    stage.type("q")
    #expect(stage.effects().isEmpty && shows(stage, "unsaved"), "q would quit, which nobody asked for")
    stage.press(.enter)
    #expect(shows(stage, "What is a log"))
    stage.command("open fast-commit")
    #expect(stage.application.run.settings.seed == 7, "a lesson is left without a question")
  }
}
