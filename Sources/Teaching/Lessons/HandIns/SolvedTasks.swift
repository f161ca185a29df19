import Runs
import Tables
import TextFormats

/// A student's name, and a token for each task that they have solved. Tokens are only ever added, so merging two copies loses none.
package struct SolvedTasks: Hashable, Sendable {
  private struct Entry: Hashable, Sendable {
    /// The titles of the lesson and of the task's page.
    let lesson: String
    let task: String
    let token: String
  }

  private static let fileNameLengthMax: Int = 40

  package private(set) var student: String = ""
  private var entries: [Entry] = []

  package var count: Int { entries.count }

  /// Reads what ``storedText`` wrote, and skips all other lines.
  package init() {}

  package init(storedText: String) {
    for line in SourceText.lines(of: storedText) {
      let fields = line.split(atText: "\t", omittingEmptySubsequences: false).map { String($0) }
      if fields.count == 2 && fields[0] == "student" { student = fields[1] }
      guard fields.count == 4, fields[0] == "solved", let token = ShareToken.find(in: fields[3]) else { continue }
      add(token: token, lesson: fields[1], task: fields[2])
    }
  }

  package var storedText: String {
    let name = student.isEmpty ? "" : "student\t\(student)\n"
    return name + entries.map { "solved\t\($0.lesson)\t\($0.task)\t\($0.token)\n" }.joined()
  }

  package mutating func setStudent(_ name: String) { student = singleLine(name) }

  package mutating func add(token: String, lesson: String, task: String) {
    let entry = Entry(lesson: singleLine(lesson), task: singleLine(task), token: token)
    if !entries.contains(entry) { entries.append(entry) }
  }

  package mutating func add(_ other: SolvedTasks) {
    if student.isEmpty { student = other.student }
    for entry in other.entries where !entries.contains(entry) { entries.append(entry) }
  }

  /// The token that solves an exercise. It is replayed, because titles need not be unique and the lesson may have changed.
  package func token(solving exercise: Exercise, lesson: String, task: String) -> String? {
    let candidates = entries.filter { $0.lesson == singleLine(lesson) && $0.task == singleLine(task) }
    return candidates.map { $0.token }.first { token in
      guard let run = try? ShareToken.open(token).run else { return false }
      let posed = exercise.asPosed(for: run)
      return posed.objection(to: run, isHandIn: true) == nil && posed.solvingEvent(in: run, through: run.eventCount) != nil
    }
  }

  /// The file that the student hands in. ``HandIn`` reads it.
  package var handInText: String {
    let tasks = entries.map { "\nLesson: \($0.lesson)\nTask: \($0.task)\n\($0.token)\n" }
    return "\(HandIn.firstLine)\nName: \(student)\nTasks: \(count)\n" + tasks.joined()
  }

  /// A name that is valid on any system, such as `hand-in-Ada-Lovelace.txt`.
  package var handInFileName: String {
    let scalars = Array(student.unicodeScalars.prefix(Self.fileNameLengthMax))
    let words = scalars.split { !$0.properties.isAlphabetic && !("0"..."9").contains($0) }
    return (["hand-in"] + words.map { SourceText.string($0) }).joined(separator: "-") + ".txt"
  }
}
