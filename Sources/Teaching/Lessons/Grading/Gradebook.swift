import Runs
import Simulation
import Tables
import TextFormats

/// The marks of a class. The terminal and the web page both grade with it.
package struct Gradebook: Sendable {
  private static let listedNameCountMax: Int = 3

  package let tasks: [GradedTask]
  package private(set) var rows: [GradedHandIn] = []
  /// Many students find the same solution, which is then replayed only once.
  private var knownGrades: [HandIn.Attempt: [Grade]] = [:]
  private var rowsByAttempts: [Set<HandIn.Attempt>: [Int]] = [:]

  /// Returns nil if there are no tasks.
  package init?(tasks: [GradedTask]) {
    if tasks.isEmpty { return nil }
    self.tasks = tasks
  }

  @discardableResult
  package mutating func add(_ handIn: HandIn) -> GradedHandIn {
    let grades = handIn.attempts.map { self.grades(of: $0) }
    let row = GradedHandIn(handIn, grades: grades, tasks: tasks)
    if !row.markedAttempts.isEmpty { rowsByAttempts[row.markedAttempts, default: []].append(rows.count) }
    rows.append(row)
    return row
  }

  private mutating func grades(of attempt: HandIn.Attempt) -> [Grade] {
    if let known = knownGrades[attempt] { return known }
    let replayed = ReplayedAttempt(attempt)
    let grades = tasks.map { task in replayed.grade { task.exercise.grade($0, page: task.page) } }
    knownGrades[attempt] = grades
    return grades
  }

  /// A task's title, after its lesson's if several lessons are graded.
  package func name(of task: GradedTask) -> String {
    let isClear = task.lesson == task.title || tasks.allSatisfy { $0.lesson == task.lesson }
    return isClear ? task.title : "\(task.lesson): \(task.title)"
  }

  /// A task's result in words, with the task's name.
  package func text(of mark: GradedHandIn.Mark?, task: Int) -> String {
    let result = mark?.grade.text ?? "has no attempt at page \(tasks[task].page)"
    return "\(result) (\(name(of: tasks[task])))"
  }

  /// The positions of the rows whose marks come from the same attempts as this row's, including its own. Empty if there are no others.
  package func identicalRows(to position: Int) -> [Int] {
    let group = rowsByAttempts[rows[position].markedAttempts] ?? []
    return group.count > 1 ? group : []
  }

  /// The other students of ``identicalRows(to:)``, such as `Ada, Ben, Cy and 4 others`.
  package func identicalNames(to position: Int) -> String {
    let others = identicalRows(to: position).filter { $0 != position }
    let names = others.prefix(Self.listedNameCountMax).map { rows[$0].handIn.name }
    let rest = others.count > names.count ? " and " + counted(others.count - names.count, "other") : ""
    return names.joined(separator: ", ") + rest
  }

  /// Why a row's attempts failed, followed by its warnings.
  package func notes(on row: GradedHandIn) -> [String] {
    var notes: [String] = []
    for mark in row.marks.compactMap({ $0 }) where mark.grade.result != .solved && !notes.contains(mark.grade.text) {
      notes.append(mark.grade.text)
    }
    return notes + row.warnings
  }

  /// For each table, where its names were found.
  package var nameSources: [String] {
    var seen: Set<String> = []
    let sentences = rows.compactMap { row in row.handIn.nameSource.map { "\(row.handIn.file): the names are from \($0)" } }
    return sentences.filter { seen.insert($0).inserted }
  }

  package var csv: String {
    let titles = tasks.map { "\(name(of: $0)) (page \($0.page))" }
    var table: [[String]] = [["Student"] + titles + ["Solved", "Identical to", "ID", "File", "Notes"]]
    for (position, row) in rows.enumerated() {
      var cells = [row.handIn.name]
      cells += row.marks.map { $0?.grade.result.rawValue ?? GradedHandIn.noAttempt }
      cells += [String(row.solvedCount), identicalNames(to: position), row.handIn.identifier ?? "", row.handIn.source]
      cells.append(notes(on: row).joined(separator: " / "))
      table.append(cells)
    }
    return CSV.text(of: table)
  }
}

extension GradedHandIn {
  fileprivate var markedAttempts: Set<HandIn.Attempt> { Set(marks.compactMap { $0?.grade.page == nil ? nil : $0?.attempt }) }
}
