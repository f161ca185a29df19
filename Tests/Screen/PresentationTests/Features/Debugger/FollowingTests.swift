import ClusterView
import ClusterViewBuilder
import Narration
import Raft
import Runs
import Simulation
import TerminalUI
import Testing

@testable import Presentation

@Suite struct FollowingTests {
  private let driver = ScreenDriver.opening()

  private var words: String { driver.words() }

  @Test(arguments: [":follow x\n", "*\n", "\t\t\t\tk\n", "\t\t\t\t\t<*"]) func aValueIsFollowedUntilEsc(keys: String) {
    for line in ["propose 2 x", "settle", "propose 1 y", "settle"] { driver.command(line) }
    for key in keys { if key == "\t" { driver.press(.tab) } else { driver.type(String(key)) } }
    #expect(words.contains("The life of ‘x’"))
    #expect(words.contains("following ‘x’"))
    driver.press(.escape)
    #expect(driver.application.session.followed == nil)
  }

  @Test func theBoardKeepsAnOldValuesMessagesAlone() {
    for line in ["propose 2 old", "settle", "load 20", "follow old"] { driver.command(line) }
    #expect(driver.block(3, 2)?.contains("old") == true)
    let messages = driver.application.context().cluster.waves.flatMap(\.fans).flatMap(\.messages)
    let proposals = messages.filter { $0.content.kind == .fastProposal }
    #expect(proposals.map(\.content.value) == ["old", "old", "old", "old"])
  }

  @Test func aNodeThatCrashedLaterWasAliveForTheValue() {
    for line in ["propose 2 old", "settle", "crash 4", "follow old"] { driver.command(line) }
    let rows = driver.picture(120, 36).split(separator: "\n")
    #expect(rows.contains { $0.contains(/S4 CRASHED .* S4 ┄+├─▶ ┄+─+┤┄+/) })
  }

  @Test func theMilestoneKeysWalkThroughARecovery() {
    for line in ["propose 2 x to 3", "crash 1"] { driver.command(line) }
    let crash = driver.application.cursor
    driver.type("*30L")
    #expect(driver.application.run.results(0..<1)[0].isAnswered)
    #expect(words.lowercased().contains("longest wait"))
    var visited: Set<Int> = []
    for _ in 0..<20 {
      driver.type("H")
      visited.insert(driver.application.cursor)
    }
    #expect(visited.contains(crash))
    #expect(driver.application.run.input(of: driver.application.cursor) == .propose(node: 2, value: "x"))
  }

  private func life(of name: String, after keys: String, in cluster: String) throws -> RequestLife {
    let driver = ScreenDriver(ClusterScreen(run: Start(newCluster: try ScenarioSettings.parse("cluster " + cluster, rules: .current)).run))
    driver.type(keys)
    let run = driver.application.run
    return try #require(run.requestID(named: name).flatMap(run.life))
  }

  @Test func aMessageIsInFlightForOneTripAtMost() throws {
    let keys = ":slow 4 150\n5xp\n}}}4p\n}K" + String(repeating: "}", count: 11)
    let trips = try life(of: "y", after: keys, in: "seed=18310 recommended").waits.filter { $0.cause.contains("a slow link") }
    let longest = try #require(trips.map(\.microseconds).max())
    #expect((150_000..<200_000).contains(longest))
  }

  @Test func aNodeThatKnowsNoLeaderDoesNotVote() throws {
    let steps = try life(of: "y", after: "45x2p\n}}}}}4X3p\n}", in: "seed=19481 fast").steps.map(\.text)
    #expect(steps.contains("S1 and S2 receive it and vote for it"), "\(steps)")
    #expect(steps.contains("S4 receives it, but cannot vote yet"), "\(steps)")
  }

  @Test func aNodeDoesNotVoteBeforeItHasWritten() throws {
    let steps = try life(of: "x", after: ":stall 4 on\n:propose 2 x\n}}}}}", in: "seed=31960 fast slow-disks").steps.map(\.text)
    #expect(steps.contains("S1, S3, S4 and S5 receive it, but must write it before voting"), "\(steps)")
  }

  @Test func aDroppedRejectionIsNotAVote() throws {
    let steps = try life(of: "x", after: "24P}K:drop all\n", in: "seed=31044 recommended").steps.map(\.text)
    #expect(steps.contains("the vote from S4 and S5 is dropped"), "\(steps)")
  }

  @Test(arguments: [(41, "the append to S2 is dropped"), (45, "the commit notice to S2 is dropped")])
  func onlyAnAppendWithTheCommitIsItsNotice(message: Int, expected: String) throws {
    let steps = try life(of: "x", after: "2p\n}}:drop \(message)\n", in: "seed=33222 fast").steps.map(\.text)
    #expect(steps.last == expected, "\(steps)")
  }

  @Test func aLeaderDoesNotTakeTheLeadersEntry() throws {
    let keys = ":propose 2 x to 3\n:propose 4 y to 5\nK:drop all\n:campaign 5 with 2 3\n}}:settle\n"
    let steps = try life(of: "y", after: keys, in: "seed=33299 fast").steps.map(\.text)
    #expect(steps.contains("S5 replaces it with another entry") && steps.contains("S4 replaces it with the leader's entry"), "\(steps)")
  }

  @Test func theQuestionsAreAboutTheValue() throws {
    for line in ["propose 2 x", "settle", "propose 3 y", "follow x"] { driver.command(line) }
    let answer = try #require(driver.application.run.cluster.requestHistory.records[0].answer)
    driver.type("w")
    #expect(words.contains("Why, event \(answer.event)"))
    driver.type("W")
    #expect(words.contains("‘x’ is answered"))
  }

  @Test func everyQuestionOpensTheSameView() {
    for line in ["propose 2 x", "settle", "crash 3 4 5", "propose 2 y", "wait 100"] { driver.command(line) }
    driver.type("w")
    let name = driver.application.topOverlayName
    #expect(words.contains("Why, event"))
    driver.press(.tab)
    #expect(words.contains("Why not yet") && words.contains("‘y’"))
    driver.command("follow x")
    #expect(driver.application.topOverlayName == name)
    #expect(words.contains("The life of ‘x’") && !words.contains("Why not yet"))
    driver.press(.escape)
    #expect(driver.application.topOverlayName == nil)
  }

  @Test(arguments: ["w", "W"]) func closingAQuestionReturnsToTheLife(key: String) {
    for line in ["propose 2 x", "settle", "follow x"] { driver.command(line) }
    driver.type(key)
    #expect(!words.contains("The life of ‘x’") && words.contains("following ‘x’"))
    driver.press(.escape)
    #expect(words.contains("The life of ‘x’"))
  }

  @Test func theOutlookDoesNotFlickerWhileTheRunPlays() {
    driver.type("2p\n}K*")
    #expect(words.contains("Waiting is enough"))
    driver.type(" ")
    for _ in 0..<10 {
      driver.wait(500)
      #expect(!words.contains("Waiting is enough"))
    }
  }

  @Test func theSlowestOfManyIsOffered() throws {
    for line in ["crash 1", "load 20"] { driver.command(line) }
    let slowest = try #require(driver.application.run.resultSummary.slowest)
    #expect(words.contains("Enter follow the slowest"))
    driver.type("*\n")
    #expect(driver.application.session.followed?.life.row == slowest.position)
  }

  @Test func aBranchWithoutTheRequestEndsIt() {
    driver.type("px\n*uK")
    #expect(words.contains("Stopped following ‘x’"))
    #expect(driver.application.topOverlayName == nil)
  }

  @Test func theStageShowsTheLifeAsASheet() {
    driver.application.isHosted = true
    driver.application.showPlayStage(true)
    for button in ["propose", "follow", "next", "crashLeader"] { driver.application.press(controlNamed: button) }
    _ = driver.picture(120, 36)
    #expect(driver.application.hostedParts.dialog?.kind == .beside)
    #expect(driver.application.hostedParts.dialog?.title == "The life of ‘x’")
  }
}
