import Runs
import Simulation
import TerminalUI
import Testing

@testable import Presentation

@Suite("A detour returns") struct DetourTests {
  private let driver = ScreenDriver.opening()

  @Test(
    arguments: [
      ("p\n}Kh", "event "), (":open fast-raft-in-ten-minutes\n13\n", "slide 13"), (":lesson figure-8 4\n", "page 4"),
      (":lesson split-the-vote\nt", "the exercise"),
    ], [":lesson reads\n", ":open fast-commit\nGK", ":rules\n\n", ":rules\n\nG\nG", ":new nodes=3\n", "Ojjjjjjjjjj\n\n"])
  func oneKeyLeadsBack(origin: (keys: String, name: String), detour: String) {
    driver.application.isAnimationEnabled = false
    driver.type(origin.keys)
    driver.press(.escape)
    let before = driver.picture(80, 24)
    let run = driver.application.run
    driver.type(detour)
    #expect(driver.application.topOverlayName == nil && driver.picture(80, 24) != before)
    #expect(driver.picture(120, 36).contains("q back to \(origin.name)"), "\(driver.picture(120, 36))")
    driver.type("q")
    #expect(!driver.effects().contains(.quit))
    #expect(driver.application.run.allInputs == run.allInputs && driver.application.run.bookmark == run.bookmark)
    #expect(driver.picture(80, 24) == before)
  }

  @Test func withNothingToReturnToTheKeyQuits() {
    driver.type("x:lesson reads\nq")
    #expect(!driver.effects().contains(.quit))
    driver.type("q")
    #expect(driver.effects() == [.quit])
  }

  @Test(arguments: ["Q", ":quit\n"]) func quittingLeavesTheWholeStack(keys: String) {
    driver.type("x:new\n\nK:open fast-commit\n" + keys)
    #expect(driver.effects() == [.quit] && driver.application.takePlaceUpdates().count == 2)
  }

  @Test func theNextLessonTakesTheSpotOfTheLast() {
    driver.type(":lesson why-consensus\nG\n")
    #expect(driver.application.origin == .lesson("what-is-a-log") && driver.application.placeIDs.count == 2)
  }

  @Test func aChoiceOfTheWelcomeReturnsToIt() {
    driver.application.welcome()
    driver.type("r")
    #expect(driver.keyBar.contains("q back to the start"))
    driver.type("q")
    #expect(driver.shows("Welcome"))
  }

  @Test func settingsAndProgressComeBackToo() {
    driver.type(":lesson why-consensus\nG:names etcd\nq")
    #expect(driver.application.session.preferences.messageNames == .etcd)
    #expect(driver.application.session.progress["why-consensus"]?.isFinished == true)
  }

  @Test func aRuleIsBrokenOnTheUsersOwnRun() {
    driver.type(":propose 2 x to 3 4\nK:rules\nr")
    driver.finishJob()
    let run = driver.application.run
    #expect(run.settings.mutants == [RuleTalk.all[0].mutant] && run.allInputs.contains(.propose(node: 2, value: "x")))
    #expect(driver.application.placeIDs.count == 1 && driver.shows("3 actions"))
  }

  @Test(arguments: [(":propose 2 x to 3\n", "S1, S4 and S5"), (":campaign 3 with 4 5\n", "S1 and S2")])
  func aStagedActionIsOneRow(keys: String, missed: String) {
    driver.type(keys)
    driver.press(.escape, .escape)
    driver.type("#")
    #expect(driver.shows("2 actions") && driver.shows("dropped for \(missed)"), "\(driver.picture(120, 36))")
  }

  @Test func aLaterDropIsARowOfItsOwn() {
    driver.type(":propose 2 x\n}:drop all to 1\n")
    #expect(driver.application.run.actionRows.count == driver.application.run.actions.count)
  }
}
