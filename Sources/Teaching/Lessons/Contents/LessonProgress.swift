/// The user's progress in each lesson, stored as lines such as `leader-election 4/9`, and the tasks that they have solved.
package struct LessonProgress: Hashable, Sendable {
  /// The furthest page that was read, and the total number of pages.
  package struct Position: Hashable, Sendable {
    package var stop: Int
    package var count: Int

    /// Whether the lesson was finished.
    package var isFinished: Bool { stop >= count }

    /// Whether a larger share of the lesson was read. The page counts differ if the lesson was edited in between.
    func isFurther(than other: Position) -> Bool { Double(stop) / Double(count) > Double(other.stop) / Double(other.count) }
  }

  private var marks: [String: Position] = [:]
  package var solved = SolvedTasks()

  /// Creates a record with no lessons started.
  package init() {}

  /// Parses the progress file, skipping malformed lines.
  package init(text: String) {
    solved = SolvedTasks(storedText: text)
    for line in text.split(separator: "\n") where !line.utf8.contains(UInt8(ascii: "\t")) {
      let words = line.split(separator: " ")
      let numbers = words.last?.split(separator: "/").compactMap { Int($0) } ?? []
      if words.count == 2, numbers.count == 2, numbers.allSatisfy({ $0 > 0 }) {
        marks[String(words[0])] = Position(stop: numbers[0], count: numbers[1])
      }
    }
  }

  /// The contents of the progress file.
  package var text: String {
    marks.sorted { $0.key < $1.key }.map { "\($0.key) \($0.value.stop)/\($0.value.count)\n" }.joined() + solved.storedText
  }

  /// The progress in a lesson, or nil if it was never opened.
  package subscript(name: String) -> Position? { marks[name] }

  /// Merges in another record, keeping the furthest page of each lesson.
  package mutating func add(_ other: LessonProgress) {
    solved.add(other.solved)
    for (title, mark) in other.marks {
      if let own = marks[title], !mark.isFurther(than: own) { continue }
      marks[title] = mark
    }
  }

  /// Records that a page was read.
  ///
  /// - Returns: Whether the stored progress changed.
  package mutating func reach(_ stop: Int, of count: Int, in name: String) -> Bool {
    let reached = Position(stop: stop, count: count)
    if let mark = marks[name], !reached.isFurther(than: mark) { return false }
    marks[name] = reached
    return true
  }
}
