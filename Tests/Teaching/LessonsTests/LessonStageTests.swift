import Lessons
import Raft
import Runs
import Simulation
import Testing

@Suite("What a lesson puts on the stage") struct LessonStageTests {
  private func play(_ body: String) throws -> LessonPlayback {
    let text = "# T\nteaches t\ncluster nodes=3 classic\npage P\ncampaign 1\nsettle\nexpect leader 1\n" + body
    return try LessonPlayback(Lesson.parse(text, file: "l", rules: .current), file: "l", checksProse: true)
  }

  @Test(arguments: [
    ("| Hello.", "cluster logs"),
    ("show votes\n| Hello.", "cluster logs votes"),
    ("campaign 2\n| Hello.", "cluster terms"),
    ("| {nothing|value 2 k}", "cluster stores"),
    ("| {2|next 2} {1|match 2}", "cluster logs progress"),
    ("show Stores, cluster and timers\n| A log of terms.", "cluster stores timers"),
    ("show logs\n| {1|term 1}", "logs terms"),
  ])
  func picturesFollowThePage(body: String, expected: String) throws {
    let stop = try play(body).stops[0]
    #expect((stop.pictures.map(\.rawValue) + stop.details.map(\.rawValue)).joined(separator: " ") == expected)
  }

  @Test func setUpIsNotPartOfTheMovement() throws {
    let stops = try play("propose 1 x\n| One.\nsettle\nanimate\ncrash 2\ncrash 3\n| Two.\nrestart 2\n| Three.").stops
    #expect(stops.map { $0.event - $0.firstEvent } == [1, 2, 1])
  }

  @Test func theNextWaveIsHiddenUntilTheTextSpeaksOfIt() throws {
    let stops = try play("propose 1 x\n| Sent.\ndeliver all\n| Stored.\npage Q\npoint messages from 2\n| One.\npage R\n| Still.").stops
    #expect(stops.map(\.hiddenMessages.count) == [0, 2, 1, 1])
  }

  @Test(arguments: ["Why is it so?", "Leader election: why is it so?", "理由: 何?"]) func aQuestionNeedsNoQuery(text: String) throws {
    let choice = try play("? \(text)\n- Luck\n+ Design\n| By design.")
    #expect(choice.stops[0].question?.text == text && choice.stops[1].isReveal)
    let open = try play("? \(text)\n| By design.")
    #expect(open.stops.map { $0.paragraphs.map(\.text) } == [[text], ["By design."]])
    for playback in [choice, open] {
      #expect(playback.proseWarnings.map(\.message) == ["the question has no query, so its answer is unchecked"])
      #expect(playback.claimCount == 1 && playback.lesson.claimCount == 1)
    }
  }

  @Test func aLabelWordsTheGoalAboveIt() throws {
    let task = try #require(try play("goal leader 2\nlabel Elect S2\ngoal down 3").stops[0].exercise).task
    #expect(task.goals.map { $0.text(using: .paper) } == ["Elect S2", "S3 is down"])
    #expect(throws: ScenarioError.self) { try play("label Elect S2\ngoal leader 2") }
  }

  @Test(arguments: [
    ("crash 1\ngoal not leader none", true),
    ("crash 1\ngoal not leader none\nallow campaign deliver", false),
    ("propose 1 x\ngoal committed 2 x\nallow deliver", true),
    ("goal leader 2", false),
  ])
  func anExerciseThatSolvesItselfGetsAWarning(body: String, solvesItself: Bool) throws {
    #expect(try play(body).proseWarnings.contains { $0.message.contains("solves itself") } == solvesItself)
  }

  @Test func onlyAHandInMayUseAToleratedVerb() throws {
    let playback = try play("goal leader 2\nallow campaign deliver\ntolerate tick")
    var run = playback.run
    for line in ["tick", "campaign 2", "settle"] { try run.perform(line: line) }
    #expect(playback.stops[0].exercise?.objection(to: run) != nil)
    #expect(playback.grade(run, pages: [1]).result == .solved)
  }
}
