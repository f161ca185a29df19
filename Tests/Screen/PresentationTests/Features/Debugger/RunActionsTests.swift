import Raft
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@testable import Presentation

@Suite("A run's actions on the screen") struct RunActionsTests {
  private let driver: ScreenDriver = .opening()
  private var run: Run { driver.application.run }

  @Test func enterGoesToAnAction() {
    driver.type("p\n}K:settle\n#")
    #expect(driver.words().contains("ms propose 2 x"))
    driver.type("k\n")
    #expect(run.input(of: run.cursor) == .propose(node: 2, value: "x"))
    driver.type(">\n")
    #expect(run.input(of: run.cursor) == .crash(1, .now))
  }

  @Test(arguments: ["#d", ":shrink recovered\n", "#srecovered\n", ":follow x\n:shrink\n"]) func undoReturnsToTheOriginal(keys: String) {
    driver.type("5x5Xp\n}K:settle\n3h")
    let place = run.bookmark
    driver.type(keys)
    driver.wait(1000)
    let revised = run.bookmark
    #expect(revised.branch == 1)
    #expect(driver.words().contains(keys == "#d" ? "Without the crash of S1, ‘x’ commits fast" : "With 2 of 4 actions"))
    driver.type("4xu")
    #expect(run.bookmark == revised)
    driver.type("u")
    #expect(run.bookmark == place)
    driver.press(.control("r"))
    #expect(run.bookmark == revised)
  }

  @Test func theLaterActionsAreRepeatedOnce() {
    driver.type("p\n:settle\np\n:settle\n#k\n3xu45x")
    let place = run.bookmark
    driver.type("r")
    #expect(run.cluster.commits.records.suffix(2).map { $0.tag } == ["x", "y"])
    #expect(run.cluster.nodes.count { $0.isAlive } == 3)
    #expect(driver.words().contains("2 values fall back instead of committing fast"))
    driver.command("reapply")
    #expect(driver.noticeText.hasPrefix("There are no later actions"))
    driver.type("u")
    #expect(run.bookmark == place)
  }

  @Test(arguments: [
    ("skip 3", "Event 3 is not an action"), ("skip 999", "There is no event 999"), ("shrink lost", "no value is lost"),
    ("shrink leader 4", "never becomes true"), ("shrink recoverd", "did you mean"), ("play until truncated", "no log is truncated"),
  ])
  func aRefusalChangesNothing(command: String, message: String) {
    driver.type("p\n:settle\n")
    let position = run.position
    driver.command(command)
    #expect(driver.words().contains(message))
    #expect(run.position == position)
  }

  @Test func aHappeningIsAGoal() throws {
    let opening = "# T\nteaches recovery\npage One\ncampaign 1\nsettle\n| {S1|leader} leads.\n"
    let exercise = try ScreenDriver(lessonText: opening + "page Two\n| Try it.\ngoal recovered x\nallow propose crash wait\n")
    exercise.application.show(stop: 1)
    #expect(exercise.words().contains("‘x’ is recovered"))
    exercise.type(":propose 2 x\n:crash 1\n:wait 50\n")
    #expect(exercise.application.reader?.attempt?.isSolved == false)
    exercise.command("wait 3s")
    #expect(exercise.application.reader?.attempt?.isSolved == true)
  }

  @Test func escKeepsTheBestSoFar() {
    driver.type(":load 100\n:shrink committed any v90\n")
    #expect(driver.words().contains("actions left after"))
    driver.press(.escape)
    #expect(driver.words().contains("again may remove more"))
    #expect(run.cluster.commits.records.contains { $0.tag == "v90" })
    #expect(run.cluster.requests.count < 100)
  }

  @Test(arguments: Sample.take(1, of: ["truncated", "truncated S1", "stop when a log is truncated"])) func theHelpPlaysUntilAHappening(
    search: String
  ) {
    driver.type(":isolate 1\n1p\n2t:settle\nC?/\(search)\n")
    #expect(driver.noticeText.contains("truncated from S1's log"))
  }
}
