import Runs

@testable import Lessons

extension Lesson {
  /// The number of statements in the lesson's text, expectations, questions and goals that are checked when the lesson runs.
  var claimCount: Int {
    pages.flatMap { $0.items }.reduce(0) { count, item in
      switch item {
      case .paragraph(let paragraph): count + paragraph.spans.count { $0.claim != nil }
      case .step(let step): if step.command.expectation != nil { count + 1 } else { count }
      case .question(let question): count + (question.query == nil ? 0 : 1) + question.claims.count
      case .cue: count
      case .task(let task): count + task.goals.count
      }
    }
  }
}

extension LessonPlayback {
  /// The pages that set a task, as the screen numbers them.
  var exercisePages: [Int] { stops.indices.filter { stops[$0].exercise != nil }.map { $0 + 1 } }

  /// Grades a run against the exercises on some pages. It is solved if it solves one of them. Otherwise the result is that for the last
  /// exercise that it leads up to.
  func grade(_ attempt: Run, pages: [Int]) -> Grade {
    let grades = pages.compactMap { page in stops[page - 1].exercise?.grade(attempt, page: page) }
    return Grade.best(of: grades).map { grades[$0] } ?? Grade(unusable: "the lesson sets no task")
  }

  /// Grades a scenario by its events. Its expectations are ignored.
  func grade(_ attempt: Scenario, pages: [Int]) -> Grade {
    let replayed = ReplayedAttempt(.scenario(attempt))
    return replayed.grade { grade($0, pages: pages) }
  }
}
