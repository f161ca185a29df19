import Runs
import Simulation
import TextFormats

/// The result of an attempt at a lesson's exercise.
package struct Grade: Hashable, Sendable {
  package enum Result: String, Hashable, Sendable {
    case solved
    case goalMissed = "goal-missed"
    case otherStart = "other-start"
    case forbidden
    /// The attempt could not be read or replayed.
    case unusable
  }

  package var result: Result
  /// The page of the exercise, as the screen numbers it. Nil if the attempt does not lead up to any.
  package var page: Int?
  /// The event that solved the exercise, was forbidden or differs from the lesson's.
  package var event: Int?
  /// The result in words.
  package var text: String

  package init(_ result: Result, page: Int? = nil, event: Int? = nil, _ text: String) {
    self.result = result
    self.page = page
    self.event = event
    self.text = text
  }
}

extension Grade {
  init(unusable reason: String) { self.init(.unusable, "unusable: \(reason)") }

  /// Given one attempt's grade for each task, returns the position of the last task that it solves, or else leads up to.
  static func best(of grades: [Grade]) -> Int? {
    grades.lastIndex { $0.result == .solved } ?? grades.lastIndex { $0.result != .otherStart } ?? grades.indices.first
  }
}

extension Exercise {
  func grade(_ attempt: Run, page: Int) -> Grade { asPosed(for: attempt).judge(attempt, page: page) }

  private func judge(_ attempt: Run, page: Int) -> Grade {
    let other: String = "starts from another state"
    switch objection(to: attempt, isHandIn: true) {
    case .otherCluster?: return Grade(.otherStart, "\(other): expected \(settings.line)")
    case .otherGivenState?: return Grade(.otherStart, "\(other): its given lines are not the lesson's")
    case .otherOpening(let event)?:
      let detail: String = event > attempt.eventCount ? "it ends before the task, which follows event \(start)" : "event \(event) differs"
      return Grade(.otherStart, event: event, "\(other): \(detail)")
    case .forbidden(let verb, let event)?:
      return Grade(.forbidden, page: page, event: event, "uses a forbidden command on page \(page): \(verb), in event \(event)")
    case nil: break
    }
    if let event: Int = solvingEvent(in: attempt, through: attempt.eventCount) {
      return Grade(.solved, page: page, event: event, "solved page \(page) in \(counted(event - start, "event"))")
    }
    var end: Run = attempt
    end.seek(to: attempt.eventCount)
    let detail: String = missedGoal(in: end).map { ": expected \($0.goal.expectation), but \($0.seen)" } ?? ""
    return Grade(.goalMissed, page: page, "misses the goal of page \(page)\(detail)")
  }
}
