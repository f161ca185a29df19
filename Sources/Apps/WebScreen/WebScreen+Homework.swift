import Lessons
import Presentation
import Runs
import TextFormats

/// The first argument of a `homework` request. The page sends all but the first two to a second instance of the module, which has no
/// screen to lose if a hand-in or a draft exhausts its memory. Each of those is answered by one ``PageEffect/answer(json:)``.
private enum HomeworkVerb: String {
  /// The names and contents of any files. The lessons among them join the course, and the page is told to grade the others.
  case open
  /// A title, the first event to show, and a token or a scenario.
  case replay
  /// The names of the lessons to grade.
  case begin
  /// A file's name and contents. The answer is the number of hand-ins in it.
  case read
  /// Grades the next hand-in. If a reason is given, the hand-in is unusable for that reason.
  case grade
  case table
  /// A file's name and contents. The answer is its text.
  case decode
  /// A lesson's file name and text.
  case preview
  /// A lesson's file name and text. The answer is the text without solutions.
  case studentCopy
}

extension WebScreen {
  mutating func performHomework(_ request: Request) throws(PageProblem) {
    let answer: String
    switch HomeworkVerb(rawValue: request.text(0)) {
    case nil: return
    case .open?: return openGrades(with: request.files(from: 1))
    case .replay?: return try replay(request.bytes(3), title: request.text(1), from: request.number(2, in: 0...InputLimits.events))
    case .begin?:
      let lessons = (1..<request.argumentCount).compactMap { screen.course.item(.lesson, named: request.text($0)) }
      grading = try PageGrading(lessons: lessons)
      answer = "null"
    case .read?: answer = String(grading?.read(HandInFile(name: request.text(1), bytes: request.bytes(2))) ?? 0)
    case .grade?:
      grading?.gradeNext(failure: request.text(1))
      answer = "null"
    case .table?: answer = grading?.json ?? "null"
    case .decode?:
      do throws(InputFile.Problem) {
        answer = JSONText.string(try InputFile.text(of: request.bytes(2), name: request.text(1), expected: "a lesson"))
      } catch { throw PageProblem(error.description) }
    case .preview?: answer = LessonDraft(file: request.text(1), text: request.text(2)).previewJSON
    case .studentCopy?: answer = JSONText.string(try LessonDraft(file: request.text(1), text: request.text(2)).studentCopy())
    }
    effects.append(.answer(json: answer))
  }

  mutating func openGrades(with files: [UserUpload]) {
    let lessons = files.filter { $0.name.hasSuffix(".lesson") || $0.lessonName != nil }
    add(lessons)
    effects.append(.grade(exercises: exerciseList, lesson: lessons.first?.lessonName ?? openLessonName, except: lessons.map { $0.name }))
  }

  private var openLessonName: String { if case .lesson(let name)? = screen.origin { name } else { "" } }

  private var exerciseList: String {
    let exercises = screen.course.items(.lesson).filter { $0.isExercise }
    return JSONText.array(
      exercises.map { item in
        let isOwn = screen.course.own.contains(item) ? "true" : "false"
        return JSONText.object([("name", JSONText.string(item.name)), ("title", JSONText.string(item.title)), ("isOwn", isOwn)])
      })
  }

  private mutating func replay(_ attempt: [UInt8], title: String, from event: Int) throws(PageProblem) {
    guard var run = HandInFile(name: "", bytes: attempt).handIns.first?.attempts.first?.run else {
      throw PageProblem("\(title): the attempt cannot be replayed")
    }
    run.seek(to: min(event, run.eventCount))
    show(.run(Start(run: run, title: title), origin: nil))
    screen.autoplay(true)
  }
}

extension UserUpload {
  fileprivate var lessonName: String? { if case .lesson(_, let item)? = try? contents() { item.name } else { nil } }

  /// A lesson, a scenario or a trace may mention a token too.
  var isHandIn: Bool {
    !name.hasSuffix(".lesson") && (try? contents()) == nil && HandInFile(name: name, bytes: bytes).isRecognizable
  }
}
