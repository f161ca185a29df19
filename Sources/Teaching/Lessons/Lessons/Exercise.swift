import Raft
import Runs
import Simulation

/// A task together with the run that leads up to it. It judges attempts, each of which is a whole run.
package struct Exercise: Hashable, Sendable {
  /// Why a run does not count as an attempt.
  package enum Objection: Hashable, Sendable {
    case otherCluster
    case otherGivenState
    /// This event is missing, or is not the lesson's.
    case otherOpening(event: Int)
    case forbidden(verb: String, event: Int)
  }

  package let task: LessonTask
  private(set) var settings: ClusterSettings
  /// The lesson's events before the task.
  private var opening: [Input]
  /// The commands that make those events.
  private let commands: [Command]

  /// Creates an exercise that starts at the run's cursor, to which `commands` have led.
  init(_ task: LessonTask, after run: Run, commands: [Command]) {
    self.task = task
    self.commands = commands
    settings = run.settings
    opening = Self.inputs(of: run)
  }

  private static func inputs(of run: Run) -> [Input] { (0..<run.cursor).compactMap { run.input(of: $0 + 1) } }

  /// The exercise as the release that made a hand-in posed it.
  func asPosed(for attempt: Run) -> Exercise {
    let formerSettings: ClusterSettings = settings(inReleaseOf: attempt.settings)
    if formerSettings == settings { return self }
    var former = Run(settings: formerSettings)
    for command in commands { _ = try? former.perform(command) }
    return Exercise(task, after: former, commands: commands)
  }

  private func settings(inReleaseOf attempt: ClusterSettings) -> ClusterSettings {
    var former: ClusterSettings = settings
    former.rules = attempt.rules
    guard settings.options.isRecommended else { return former }
    // The settings that the word `recommended` gained in 0.11, 0.10, 0.9 and 0.7.
    let gained: [OptionalSetting] = [.keepTimer, .avoidDelays, .moveLosers, .avoidMembershipStalls]
    for setting in gained.prefix(while: { !attempt.options[$0] }) { former.options[setting] = false }
    return former
  }

  /// The number of the lesson's last event before the task.
  package var start: Int { opening.count }

  /// Judges the whole of the run's current branch, wherever its cursor is.
  ///
  /// - Parameter isHandIn: Whether the verbs of a `tolerate` line count as allowed.
  package func objection(to run: Run, isHandIn: Bool = false) -> Objection? {
    if run.settings != settings {
      if run.settings.line != settings.line { return .otherCluster }
      if Cluster(settings: run.settings).digest != Cluster(settings: settings).digest { return .otherGivenState }
    }
    if let offset: Int = opening.indices.first(where: { run.input(of: $0 + 1) != opening[$0] }) { return .otherOpening(event: offset + 1) }
    if task.allowed.isEmpty { return nil }
    let allowed: Set<String> = LessonTask.events(of: task.allowed + (isHandIn ? task.tolerated : []))
    for event in start..<run.eventCount {
      if let verb: String = run.input(of: event + 1)?.verbName, !allowed.contains(verb) { return .forbidden(verb: verb, event: event + 1) }
    }
    return nil
  }

  /// The first goal that does not hold at the run's cursor, with a description of what is the case instead.
  package func missedGoal(in run: Run) -> (goal: LessonTask.Goal, seen: String)? {
    for goal in task.goals {
      if case .fails(let seen) = run.check(goal.expectation) { return (goal, seen) }
    }
    return nil
  }

  /// The first of the reader's events from `first` through `last` after which all goals hold together.
  package func solvingEvent(in run: Run, from first: Int = 0, through last: Int) -> Int? {
    var replay: Run = run
    for event in stride(from: max(first, start + 1), through: min(last, run.eventCount), by: 1) {
      if event == replay.cursor + 1 { replay.stepForward() } else { replay.seek(to: event) }
      if missedGoal(in: replay) == nil { return event }
    }
    return nil
  }

  /// Runs the solution from the run's cursor, which must be at the start of the task.
  ///
  /// - Returns: The line of each event's command.
  @discardableResult
  package func performSolution(on run: inout Run, file: String) throws(ScenarioFailure) -> [Int] {
    // One broken rule usually breaks several properties, so a task that is about a violation need not list them all.
    let goals: [Scenario.Step] = task.goals.map { Scenario.Step(line: $0.line, text: "", command: .expect($0.expectation)) }
    let expectsViolation: Bool = !(goals + task.solution).expectedViolations.isEmpty
    let earlier: Int = run.cluster.violations.count
    var lines: [Int] = []
    for step in task.solution {
      var problem: String?
      do throws(CommandFailure) { try run.perform(step.command) } catch { problem = error.message }
      let tolerated: [Violation] = expectsViolation ? run.cluster.violations : Array(run.cluster.violations.prefix(earlier))
      if let message: String = problem ?? run.reasonToStop(expectedViolations: Set(tolerated.map { $0.checker })) {
        throw ScenarioFailure(file: file, line: step.line, message: message, event: run.cursor)
      }
      lines += Array(repeating: step.line, count: run.cursor - start - lines.count)
    }
    return lines
  }

  /// Checks that the goals do not already hold, and that the solution is allowed and reaches them.
  ///
  /// - Parameter run: The lesson's run, which ends at the start of the task.
  func check(after run: Run, file: String) throws(ScenarioFailure) {
    var solved: Run = run
    func failure(_ line: Int, _ message: String) -> ScenarioFailure {
      ScenarioFailure(file: file, line: line, message: message, event: start)
    }
    let lines: [Int] = try performSolution(on: &solved, file: file)
    let canGrow: Bool = task.allowed.contains { ["add", "learner", "joint"].contains($0) }
    for goal in task.goals where !canGrow {
      guard let node: NodeID = goal.expectation.nodes.first(where: { solved.cluster.node($0) == nil }) else { continue }
      throw failure(goal.line, "the goal names \(nodeName(node)), but there is no such node")
    }
    if missedGoal(in: run) == nil {
      throw failure(task.goals.first?.line ?? task.line, "the goal already holds before the reader has done anything")
    }
    guard let line: Int = task.solutionLine else { return }
    if case .forbidden(let verb, let event)? = objection(to: solved) {
      throw failure(lines[event - start - 1], "the solution uses \(verb), but the task allows only \(task.allowed.joined(separator: ", "))")
    }
    guard solvingEvent(in: solved, through: solved.cursor) == nil, let (goal, seen) = missedGoal(in: solved) else { return }
    throw failure(line, "the solution does not reach the goal of line \(goal.line), \(goal.expectation): \(seen)")
  }
}
