import Lessons
import Runs
import TextFormats

/// The text of a teacher's lesson.
struct LessonDraft {
  let file: String
  let text: String

  func playback(checksProse: Bool = false) throws(PageProblem) -> LessonPlayback {
    let lesson: Lesson
    do throws(ScenarioError) { lesson = try Lesson.parse(text, file: file, rules: .ofUnmarkedFiles) } catch {
      throw PageProblem(error.description)
    }
    do throws(ScenarioFailure) { return try LessonPlayback(lesson, file: file, checksProse: checksProse) } catch {
      throw PageProblem(error.description)
    }
  }

  /// The pages and warnings, or the error. Each message starts with the file and the line.
  var previewJSON: String {
    let played: LessonPlayback
    do throws(PageProblem) { played = try playback(checksProse: true) } catch {
      return JSONText.object([("error", JSONText.string(error.text))])
    }
    let warnings = (played.lesson.allWarnings() + played.proseWarnings).map { JSONText.string("\(file):\($0.line): \($0.message)") }
    let pages = played.stops.map { stop in
      let lines: [String] = stop.printedLines(using: .etcd).map { JSONText.string($0) }
      return JSONText.object([("title", JSONText.string(stop.title)), ("lines", JSONText.array(lines))])
    }
    return JSONText.object([
      ("title", JSONText.string(played.lesson.title)), ("warnings", JSONText.array(warnings)), ("pages", JSONText.array(pages)),
    ])
  }

  /// The text without its solutions. It is run again, so that students never get a lesson that does not open.
  func studentCopy() throws(PageProblem) -> String {
    let copy: String
    do throws(ScenarioError) { copy = try Lesson.removingSolutions(from: text, file: file) } catch { throw PageProblem(error.description) }
    _ = try LessonDraft(file: "\(file) without its solutions", text: copy).playback()
    return copy
  }
}
