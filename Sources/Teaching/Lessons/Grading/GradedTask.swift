import Tables

/// A task that a teacher grades.
package struct GradedTask: Sendable {
  /// The titles of the lesson and of the task's page.
  package let lesson: String
  package let title: String
  /// The number that the screen shows and `--page` takes.
  package let page: Int
  package let exercise: Exercise
}

extension LessonPlayback {
  package var gradedTasks: [GradedTask] {
    stops.enumerated().compactMap { position, stop in
      stop.exercise.map { GradedTask(lesson: singleLine(lesson.title), title: stop.title, page: position + 1, exercise: $0) }
    }
  }
}
