import Runs
import Simulation
import TestRuns
import TestSupport
import Testing

@testable import Lessons

@Suite("Exercises that can no longer be solved") struct DeadEndTests {
  private static let exercises = BuiltInLesson.course.filter { $0.difficulty != nil }.map(\.name)

  private static let mistakes = [
    ("force-a-fall-back", "settle", "Index 2 is already committed, with ‘x’ on the fast track."),
    ("win-a-collision", "deliver all from 2; deliver all; deliver all", "Index 2 is already committed, with ‘x’."),
    ("lose-an-entry", "settle", "Index 2 is already committed, with ‘x’."),
    ("recover-a-value", "partition 4 | 1 2 3 5; campaign 2; settle", "Index 2 is already committed, with ‘y’."),
    ("commit-a-value", "restart 4", "S4 is running, and the task does not allow a crash."),
    ("wipe-out-a-commit", "campaign 2; settle", "S1's log has changed, and no leader can put it back as it was."),
    ("wipe-out-a-commit", "crash 1; wipe 1", "S1's log has changed, and no leader can put it back as it was."),
  ]

  private func attempt(_ text: String, _ commands: String = "") throws -> (exercise: Exercise, run: Run) {
    let playback = try LessonPlayback(Lesson.parse(BuiltInLesson.named(text)?.text ?? text, file: "l", rules: .current), file: "l")
    var run = playback.run
    run.fork()
    for line in commands.split(separator: "; ") { try run.perform(line: String(line)) }
    return (try #require(playback.stops[0].exercise), run)
  }

  /// Applies random inputs that the task allows, and calls `visit` after each.
  private func wander(_ run: inout Run, in exercise: Exercise, seed: UInt64, visit: (Run) -> Void) {
    var inputs = RandomInputs(seed: seed)
    let allowed = exercise.task.allowedEvents
    for draw in 0..<150 {
      let down = run.cluster.nodes.first { !$0.isAlive }
      let input = draw % 20 == 19 ? down.map { Input.wipeDisk($0.id) } ?? .heal : inputs.next(run.cluster)
      guard allowed.contains(input.verbName) else { continue }
      run.apply(input)
      visit(run)
    }
  }

  @Test(arguments: mistakes) func aMistakeIsNamedAndCanBeTakenBack(name: String, commands: String, reason: String) throws {
    var (exercise, run) = try attempt(name, commands)
    #expect(exercise.deadEnd(in: run) == reason)
    run.seek(to: exercise.lastSolvableEvent(in: run))
    #expect(exercise.deadEnd(in: run) == nil)
    run.fork()
    for step in exercise.task.solution { _ = try? run.perform(step.command) }
    #expect(exercise.grade(run, page: 1).result == .solved)
  }

  @Test(arguments: [
    ("goal term 2 1\nallow campaign", "campaign 2; campaign 2", "S2 is in term 2, and a term never goes back."),
    ("goal up 2\ngoal leader 1\nallow crash campaign", "crash 2", "S2 is down, and the task does not allow a restart."),
    ("goal not committed any x\ngoal leader 2", "campaign 1; settle; propose 1 x; settle", "‘x’ is already committed."),
    (
      "campaign 1\n| Go on.\ngoal leader 1\nallow drop", "drop all",
      "No message is left in flight, and the task allows nothing that sends one."
    ),
  ])
  func otherGoals(task: String, commands: String, reason: String) throws {
    let text = task.contains("|") ? task : "| Go on.\n" + task
    let (exercise, run) = try attempt("# T\nteaches x\ncluster nodes=3 classic\npage P\n" + text, commands)
    #expect(exercise.deadEnd(in: run) == reason)
  }

  @Test(arguments: exercises) func aSolutionMeetsNoDeadEnd(name: String) throws {
    var (exercise, run) = try attempt(name)
    try exercise.performSolution(on: &run, file: name)
    for event in exercise.start...(try #require(exercise.solvingEvent(in: run, through: run.cursor))) {
      run.seek(to: event)
      #expect(exercise.deadEnd(in: run) == nil, "event \(event)")
    }
  }

  @Test(arguments: mistakes) func noFutureOfADeadEndReachesTheGoals(name: String, commands: String, reason: String) throws {
    let (exercise, stuck) = try attempt(name, commands)
    for seed in Seeds.range(usual: 60, sample: 3) {
      var run = stuck
      wander(&run, in: exercise, seed: seed) { #expect(exercise.missedGoal(in: $0) != nil, "seed \(seed)") }
    }
  }

  @Test(arguments: exercises) func noRandomAttemptSucceedsAfterADeadEnd(name: String) throws {
    let (exercise, start) = try attempt(name)
    for seed in Seeds.range(usual: 60, sample: 2) {
      var run = start
      var reason: String?
      wander(&run, in: exercise, seed: seed) { run in
        if let reason { #expect(exercise.missedGoal(in: run) != nil, "seed \(seed): \(reason)") }
        reason = reason ?? exercise.deadEnd(in: run)
      }
    }
  }
}
