import Lessons
import Raft
import Runs
import Simulation
import TextFormats

/// A lesson of the course, and the page to open it at.
struct LessonChoice {
  let item: Course.Item
  let playback: LessonPlayback
  let position: Int

  /// - Parameter text: A lesson's name, which may be followed by a page.
  /// - Parameter rules: The rules of stored work on the lesson, which replace its own.
  init(_ text: String, rules: Release? = nil, in course: Course, _ keys: KeyMap) throws(CommandFailure) {
    let (name, page) = course.lessonAndPage(in: text)
    guard let item = course.item(.lesson, named: name) else {
      let names = course.items(.lesson).map { $0.name }
      let hint = Keyword.hint(for: name, in: names, otherwise: "\(keys.name(of: .gallery)) lists the lessons")
      throw CommandFailure(.impossible, "unknown lesson \"\(name)\"; " + hint)
    }
    self.item = item
    var lesson: Lesson
    do { lesson = try Lesson.parse(item.text, file: item.file, rules: .ofUnmarkedFiles) } catch {
      throw CommandFailure(.impossible, error.description)
    }
    if let rules { lesson.settings.rules = rules }
    do { playback = try LessonPlayback(lesson, file: item.file) } catch { throw CommandFailure(.impossible, error.description) }
    do { position = try playback.stop(named: page ?? "1") } catch { throw CommandFailure(.impossible, error.description) }
  }
}
