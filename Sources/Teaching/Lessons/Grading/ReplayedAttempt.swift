import Runs
import Simulation
import TextFormats

/// The run that an attempt describes.
enum ReplayedAttempt {
  case whole(Run)
  /// A scenario up to a command that is impossible.
  case partial(Run, reason: String)
  case unusable(reason: String)

  init(_ attempt: HandIn.Attempt) {
    switch attempt {
    case .unreadable(let reason): self = .unusable(reason: reason)
    case .scenario(let scenario): self = Self.replay(scenario)
    case .token(let text):
      do throws(ShareTokenError) { self = .whole(try ShareToken.open(text).run) } catch { self = .unusable(reason: error.description) }
    }
  }

  private static func replay(_ scenario: Scenario) -> ReplayedAttempt {
    var run = Run(settings: scenario.settings)
    for step in scenario.steps where step.command.expectation == nil {
      do throws(CommandFailure) { try run.perform(step.command) } catch {
        // A `settle` or `play until` that gives up has still produced its events.
        if error.kind == .impossible || error.kind == .syntax { return .partial(run, reason: "line \(step.line): \(error.message)") }
      }
      if run.cursor > InputLimits.events { return .unusable(reason: "line \(step.line): more than \(InputLimits.events) events") }
    }
    return .whole(run)
  }

  func grade(by judge: (Run) -> Grade) -> Grade {
    switch self {
    case .whole(let run): return judge(run)
    case .unusable(let reason): return Grade(unusable: reason)
    case .partial(let run, let reason):
      // An earlier mistake explains more than the command that it made impossible.
      let grade = judge(run)
      let hasDiverged = grade.result == .otherStart && grade.event ?? 0 <= run.eventCount
      return hasDiverged || grade.result == .forbidden ? grade : Grade(unusable: reason)
    }
  }
}

extension HandIn.Attempt {
  /// As much of the attempt as can be replayed.
  package var run: Run? {
    switch ReplayedAttempt(self) {
    case .whole(let run), .partial(let run, _): run
    case .unusable: nil
    }
  }
}
