import Lessons
import Runs
import Simulation
import TextFormats

/// Loads a scenario from a file, or a built-in one by name. Warnings go to standard error.
enum ScenarioSource {
  /// Loads a scenario and returns it with the name to use for it in messages.
  static func load(_ name: String) throws -> (scenario: Scenario, file: String) {
    let text: String = try text(of: name)
    let scenario: Scenario
    do throws(ScenarioError) { scenario = try Scenario.parse(text, file: name, rules: .ofUnmarkedFiles) } catch {
      let isLesson: Bool = (try? Lesson.parse(text, file: name, rules: .ofUnmarkedFiles)) != nil
      throw Failure.unusable(isLesson ? "\(name): this is a lesson, not a scenario; use fastraft lesson" : error.description)
    }
    Output.warn(scenario.allWarnings(), in: name)
    return (scenario, name)
  }

  /// The settings of a scenario or a lesson. A given state that breaks a rule is a failure, rather than an unusable file.
  static func settings(ofPossible name: String) throws -> ClusterSettings {
    if LessonSource.isLesson(named: name) { return try LessonSource.load(name).lesson.settings }
    let text: String = try text(of: name)
    do throws(ScenarioError) { return try Scenario.parse(text, file: name, rules: .ofUnmarkedFiles).settings } catch {
      throw error.problem.isImpossibleState ? Failure.failed(error.description) : Failure.unusable(error.description)
    }
  }

  private static func text(of name: String) throws -> String {
    try BuiltInText(kind: "scenario", listedBy: "run", texts: BuiltInScenario.all.map { ($0.name, $0.text) }).load(name)
  }

  /// Loads a scenario and returns it with the line number of its `cluster` line, or 1 if it has none.
  static func loadWithSettingsLine(_ name: String) throws -> (scenario: Scenario, settingsLine: Int) {
    let scenario: Scenario = try load(name).scenario
    return (scenario, scenario.settingsLine ?? 1)
  }
}

/// Loads a lesson from a file, or a built-in one by name. Warnings go to standard error.
enum LessonSource {
  /// Loads a lesson and returns it with the name to use for it in messages. The text is empty for a built-in lesson.
  static func load(_ name: String) throws -> (lesson: Lesson, file: String, ownText: String) {
    let text: String = try BuiltInText(kind: "lesson", listedBy: "lesson", texts: BuiltInLesson.course.map { ($0.name, $0.text) }).load(
      name)
    let lesson: Lesson
    do throws(ScenarioError) { lesson = try Lesson.parse(text, file: name, rules: .ofUnmarkedFiles) } catch {
      throw Failure.unusable(error.description)
    }
    Output.warn(lesson.allWarnings(), in: name)
    return (lesson, name, BuiltInLesson.course.contains { $0.text == text } ? "" : text)
  }

  /// Whether the file is a lesson. `.lesson.txt` is accepted because Notepad appends `.txt`. A file that parses as a scenario is not a
  /// lesson, whatever its name.
  static func isLesson(file name: String) -> Bool {
    guard name.lowercased().hasSuffix(".lesson") || name.lowercased().hasSuffix(".lesson.txt") else { return false }
    return (try? Scenario.parse(TextFile.read(name, expected: ""), file: name, rules: .ofUnmarkedFiles)) == nil
  }

  /// Whether `name` is that of a built-in lesson or a `.lesson` file.
  static func isLesson(named name: String) -> Bool {
    let isBuiltIn: Bool = !TextFile.exists(name) && Keyword.match(name, in: BuiltInLesson.course.map(\.name)) != nil
    return isBuiltIn || isLesson(file: name)
  }

  /// Runs a lesson. Returns nil if `name` is not that of one.
  static func playback(ifLesson name: String) throws -> LessonPlayback? { isLesson(named: name) ? try play(name).playback : nil }

  static func play(_ name: String) throws -> (playback: LessonPlayback, ownText: String) {
    let source = try load(name)
    do { return (try LessonPlayback(source.lesson, file: name), source.ownText) } catch { throw Failure.failed(error.description) }
  }
}

extension LessonPlayback {
  /// The position in `stops` of the page that `--page` names.
  func position(ofPage page: String) throws -> Int {
    do { return try stop(named: page) } catch { throw Failure(message: "--page: \(error.description)", status: 64) }
  }
}

/// The built-in scenarios or lessons.
private struct BuiltInText {
  let kind: String
  /// The subcommand whose `--list` option prints the built-in names.
  let listedBy: String
  let texts: [(name: String, text: String)]

  /// Returns the text of the scenario or lesson called `name`. Looks for a built-in with exactly this name, then for a file, and then for a
  /// built-in whose name matches loosely.
  func load(_ name: String) throws -> String {
    let names: [String] = texts.map(\.name)
    let isFile: Bool = !names.contains(name) && TextFile.exists(name)
    if !isFile, let match: String = Keyword.match(name, in: names), let found = texts.first(where: { $0.name == match }) {
      return found.text
    }
    if !isFile, let suggestion: String = Keyword.suggestion(for: name, in: names) {
      throw Failure.unusable("\(name): no such file or built-in \(kind); did you mean \"\(suggestion)\"?")
    }
    return try TextFile.read(name, expected: "a \(kind) file or the name of a built-in \(kind) (fastraft \(listedBy) --list)")
  }
}
