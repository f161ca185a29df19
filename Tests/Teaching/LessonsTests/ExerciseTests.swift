import Lessons
import Runs
import Simulation
import TestSupport
import Testing

@Suite("Exercises") struct ExerciseTests {
  private static let head = "# T\nteaches x\ncluster nodes=3 classic\npage P\ncampaign 1\nsettle\n| Make S3 the leader.\n"

  private func play(_ task: String) throws -> LessonPlayback {
    try LessonPlayback(Lesson.parse(Self.head + task, file: "l", rules: .current), file: "l")
  }

  @Test(
    "A built-in exercise is solved by its solution, and by the commands of its last hint",
    arguments: BuiltInLesson.course.filter { $0.difficulty != nil }.map(\.name))
  func builtIn(name: String) throws {
    let lesson = try #require(BuiltInLesson.named(name)).lesson()
    let playback = try LessonPlayback(lesson, file: name, checksProse: true)
    #expect(playback.proseWarnings + lesson.warnings == [] && playback.claimCount == lesson.claimCount)
    let task = try #require(playback.stops.last?.exercise).task
    #expect(!task.solution.isEmpty && task.hints.count >= 3 && !task.conclusion.isEmpty && lesson.settings.dropsWhenDown)
    var run = playback.run
    #expect(playback.grade(run, pages: [1]).result == .goalMissed)
    for match in try #require(task.hints.last).matches(of: /:([^:]+?)( twice)?(?:,|\.| and)/) {
      for _ in 0..<(match.2 == nil ? 1 : 2) { try run.perform(line: String(match.1)) }
    }
    #expect(playback.grade(try ShareToken.open(try ShareToken(run).text).run, pages: [1]).result == .solved)
  }

  @Test("A hand-in of release 0.9 solves a task under the recommended settings of its time") func earlierHandIn() throws {
    let opening = "campaign 1\nsettle\ncontend 2 x 3 y\nsettle"
    let lesson = "# T\nteaches x\ncluster nodes=5 recommended\npage P\n\(opening)\n| Elect S3.\ngoal leader 3"
    let playback = try LessonPlayback(Lesson.parse(lesson, file: "l", rules: .current), file: "l")
    let token = try SourceTree.text("Tests/Compatibility/38823c13/recommended.token")
    let attempt = try ShareToken.open(token).run
    #expect(attempt.settings != playback.run.settings)
    #expect(playback.grade(attempt, pages: [1]).result == .solved)
  }

  @Test(arguments: [
    ("goal leader", 8, "goal EXPECTATION"), ("goal leeder 3", 8, "did you mean \"leader\""),
    ("goal leader 3\nallow campain", 9, "\"campaign\""),
    ("hint Try.", 8, "no goal"), ("goal leader 3\nsolution\ncampaign 3", 9, "without end"),
    ("goal leader 3\nsolution\n| Text.", 10, "only commands"), ("goal leader 3\ncrash 1\ngoal leader 2", 10, "interrupts"),
    ("goal leader 1", 8, "already holds"), ("goal leader 7", 8, "no such node"),
    ("goal leader 3\nsolution\ncampaign 2\nsettle\nend", 9, "does not reach"),
    ("goal leader 3\nallow campaign\nsolution\ncampaign 3\nrepeat 2\nsettle\nend\nend", 13, "uses deliver"),
  ])
  func refused(task: String, line: Int, reason: String) {
    let text = "\(#expect(throws: (any Error).self) { try play(task) }.map { "\($0)" } ?? "")"
    #expect(text.hasPrefix("l:\(line): ") && text.contains(reason), "\(text)")
  }

  @Test(arguments: [
    ("campaign 1\nsettle\ncampaign 3\nplay 20\nexpect leader 2", Grade.Result.solved),
    ("campaign 1\nsettle\ncampaign 2\nsettle", .goalMissed),
    ("campaign 1\nsettle\ncampaign 3\nsettle\ncrash 2", .forbidden), ("campaign 3\nsettle", .otherStart), ("campaign 1", .otherStart),
    ("seed = 2\ncampaign 1\nsettle\ncampaign 3\nsettle", .otherStart), ("given term 1 4\ncampaign 1\nsettle", .otherStart),
    ("campaign 1\nsettle\ndeliver 99", .unusable),
  ])
  func grading(attempt: String, result: Grade.Result) throws {
    let scenario = try Scenario.parse("cluster nodes=3 classic\n" + attempt, file: "a", rules: .current)
    #expect(try play("goal leader 3\nallow campaign settle").grade(scenario, pages: [1]).result == result)
  }

  @Test func goalsMustHoldTogether() throws {
    let scenario = try Scenario.parse(
      "cluster nodes=3 classic\ncampaign 1\nsettle\ncrash 2\nrestart 2\ncampaign 3\nsettle", file: "a", rules: .current)
    #expect(try play("goal leader 3\ngoal down 2").grade(scenario, pages: [1]).result == .goalMissed)
  }

  @Test func aLaterPageContinuesFromTheStateBeforeTheTask() throws {
    let playback = try play("goal leader 3\nsolution\ncampaign 3\nsettle\nend\npage Q\ncrash 3\n| {S1|leader} leads.\ngoal committed any x")
    let attempt = try Scenario.parse(
      "cluster nodes=3 classic\ncampaign 1\nsettle\ncrash 3\npropose 1 x\nsettle", file: "a", rules: .current)
    #expect(playback.exercisePages == [1, 2])
    #expect(playback.grade(attempt, pages: [1, 2]).page == 2 && playback.grade(attempt, pages: [1]).result == .goalMissed)
  }
}
