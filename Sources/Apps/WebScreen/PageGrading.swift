import Lessons
import Presentation
import TextFormats

/// Grades one hand-in per request, so that the page can show its progress.
struct PageGrading {
  private var book: Gradebook
  private var waiting: ArraySlice<HandIn> = []

  init(lessons: [Course.Item]) throws(PageProblem) {
    var tasks: [GradedTask] = []
    for lesson in lessons { tasks += try LessonDraft(file: lesson.file, text: lesson.text).playback().gradedTasks }
    guard let book = Gradebook(tasks: tasks) else { throw PageProblem("the lesson sets no task; expected a page with a goal line") }
    self.book = book
  }

  /// Returns the number of hand-ins in the file.
  mutating func read(_ file: HandInFile) -> Int {
    let handIns = file.handIns
    waiting += handIns
    return handIns.count
  }

  /// - Parameter failure: Why an earlier try at this hand-in was abandoned, or an empty string.
  mutating func gradeNext(failure: String) {
    guard var handIn = waiting.popFirst() else { return }
    if !failure.isEmpty { handIn.attempts = [.unreadable(failure)] }
    book.add(handIn)
  }

  var json: String {
    let tasks = book.tasks.map {
      JSONText.object([("name", JSONText.string(book.name(of: $0))), ("page", String($0.page)), ("start", String($0.exercise.start))])
    }
    let rows = book.rows.indices.map { json(ofRow: $0) }
    return JSONText.object([
      ("tasks", JSONText.array(tasks)),
      ("rows", JSONText.array(rows)),
      ("nameSources", JSONText.array(book.nameSources.map { JSONText.string($0) })),
      ("csv", JSONText.string(book.csv)),
    ])
  }

  private func json(ofRow position: Int) -> String {
    let row = book.rows[position]
    return JSONText.object([
      ("name", JSONText.string(row.handIn.name)),
      ("source", JSONText.string(row.handIn.source)),
      ("marks", JSONText.array(row.marks.map { json(of: $0) })),
      ("solvedCount", String(row.solvedCount)),
      ("identical", JSONText.string(book.identicalNames(to: position))),
      ("notes", JSONText.array(book.notes(on: row).map { JSONText.string($0) })),
    ])
  }

  private func json(of mark: GradedHandIn.Mark?) -> String {
    guard let mark else { return "null" }
    var members = [("result", JSONText.string(mark.grade.result.rawValue)), ("text", JSONText.string(mark.grade.text))]
    if mark.grade.result != .unusable, case .token(let token) = mark.attempt { members.append(("token", JSONText.string(token))) }
    return JSONText.object(members)
  }
}
