import Lessons
import Presentation
import RaftRecording
import Runs
import TextFormats
import Themes
import Traces

/// An error that the page shows in full.
struct PageProblem: Error {
  let text: String

  init(_ text: String) { self.text = text }
}

/// A file that the user dropped on the page or chose.
struct UserUpload {
  enum Contents {
    case lesson(Lesson, Course.Item)
    case scenario(Scenario, Course.Item)
    case theme(LoadedTheme, text: String)
    case trace
  }

  private static let expected: String = "a scenario, a lesson, a theme or a trace"
  private static let traceExtensions: [String] = ["log", "jsonl", "ndjson", "json", "out", "trace"]

  let name: String
  let bytes: [UInt8]

  /// Parses the file. Its extension says what it is, and otherwise its contents do.
  func contents() throws(PageProblem) -> Contents {
    let ending: String = parts.ending
    if ending == "frlog" || bytes.starts(with: RecordingFormat.magic) {
      throw PageProblem("\(name): is a recording of a real node, which needs the terminal program: fastraft open \(name)")
    }
    if ending == "toml" { return try theme() }
    if ending != "lesson" && ending != "fastraft" && (Self.traceExtensions.contains(ending) || TraceReader.isTrace(bytes)) { return .trace }
    let text: String
    do { text = try InputFile.text(of: bytes, name: name, expected: Self.expected) } catch { throw PageProblem(error.description) }
    let isLesson: Bool = ending == "lesson"
    do { return try isLesson ? lesson(text) : scenario(text) } catch {
      if let other: Contents = try? isLesson ? nil : lesson(text) { return other }
      if !isLesson, ending != "fastraft", let theme: Contents = try? theme() { return theme }
      throw PageProblem(error.description)
    }
  }

  private func lesson(_ text: String) throws(ScenarioError) -> Contents {
    let lesson: Lesson = try Lesson.parse(text, file: name, rules: .ofUnmarkedFiles)
    return .lesson(lesson, Course.Item(lesson, name: courseName, file: name, text: text))
  }

  private func scenario(_ text: String) throws(ScenarioError) -> Contents {
    let scenario: Scenario = try Scenario.parse(text, file: name, rules: .ofUnmarkedFiles)
    return .scenario(scenario, Course.Item(scenarioTitled: scenario.title, name: courseName, file: name, text: text))
  }

  private func theme() throws(PageProblem) -> Contents {
    do throws(UserFileError) {
      let text: String = try TOMLFile.text(of: bytes, file: name, expected: "a theme in TOML")
      return .theme(try LoadedTheme(parsing: text, file: name), text: text)
    } catch { throw PageProblem(error.description) }
  }

  /// The name before its last full stop, and the lowercased extension after it.
  private var parts: (stem: String, ending: String) {
    let bytes: [UInt8] = Array(name.utf8)
    guard let dot: Int = bytes.lastIndex(of: UInt8(ascii: ".")), dot > 0 else { return (name, "") }
    return (String(decoding: bytes[..<dot], as: UTF8.self), Keyword.folded(String(decoding: bytes[(dot + 1)...], as: UTF8.self)))
  }

  /// The name in the contents and in links: the words of the file's name, joined by hyphens.
  private var courseName: String {
    let words = parts.stem.unicodeScalars.split {
      $0.isASCII ? !(Character($0).isLetter || Character($0).isNumber) : SourceText.isSpace($0)
    }
    return words.isEmpty ? "unnamed" : words.map { String(String.UnicodeScalarView($0)) }.joined(separator: "-")
  }
}
