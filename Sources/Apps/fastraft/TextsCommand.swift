import ArgumentParser
import Explanations
import Lessons
import Platform
import Presentation
import Runs

/// `fastraft texts`: prints or checks the program's user-facing text.
struct TextsCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "texts",
    abstract: "Print the text of the help, glossary, lessons, scenarios and events, or check its readability.",
    discussion: """
      Each line begins with the text's location. The check rejects semicolons that join two ideas, sentences of more than 32 words, \
      roundabout phrases and unquoted values, and suggests a fix for each. Lines of the event log are allowed to contain semicolons and \
      unquoted values.

      Exit status: 0 all texts pass the check; 1 a text fails it; 2 a file is unusable.
      """,
    shouldDisplay: false)

  @Argument(
    help: ArgumentHelp("Your own lesson and scenario files. (default: the built-in texts)", valueName: "file"),
    completion: Completions.lessons)
  var files: [String] = []

  @Flag(name: .long, help: "Print only the passages that are hard to read, with the reason.")
  var check = false

  func run() throws {
    var problemCount = 0
    let texts = try files.isEmpty ? Self.own() : files.flatMap(Self.texts)
    for text in texts {
      if !check { try Output.line("\(text.place)  \(text.text)") }
      for problem in check ? text.problems : [] {
        problemCount += 1
        try Output.line("\(text.place): \(problem)")
      }
    }
    guard check else { return }
    if problemCount > 0 { throw ExitCode(1) }
    try Output.line("\(texts.count) texts pass the readability check")
  }

  /// The texts of a lesson or scenario, from a file or built in.
  private static func texts(of name: String) throws -> [ShownText] {
    if let scenario = BuiltInScenario.named(name) { return ShownText.comments(ofScenario: scenario.text, file: name) }
    if BuiltInLesson.named(name) == nil && !name.hasSuffix(".lesson") {
      let source = try TextFile.read(name, expected: "a lesson file, a scenario file, or the name of a built-in one")
      return ShownText.comments(ofScenario: source, file: name)
    }
    let source = try LessonSource.load(name)
    do { return try ShownText.all(in: source.lesson, file: source.file) } catch { throw Failure.failed(error.description) }
  }

  private static func own() throws -> [ShownText] {
    // Skip the titles of scenarios that demonstrate a disabled rule, because they are labels rather than sentences.
    let scenarios = try BuiltInScenario.all.flatMap { try texts(of: $0.name).dropFirst($0.group == .breakIt ? 1 : 0) }
    return try ScreenTexts.all + eventTexts() + options(of: CommandDescription.program()) + ShownText.glossary
      + scenarios + BuiltInLesson.all.flatMap { try texts(of: $0.name) }
  }

  /// Returns every distinct line that the built-in scenarios produce in the event log.
  private static func eventTexts() throws -> [ShownText] {
    var known: Set<String> = []
    return try BuiltInScenario.all.flatMap { builtIn in
      var runner = ScenarioRunner(scenario: try builtIn.scenario(), file: builtIn.name)
      _ = runner.runToEnd()
      return ShownText.told(in: runner.run, file: builtIn.name, known: &known)
    }
  }

  private static func options(of command: CommandDescription) -> [ShownText] {
    let own =
      [ShownText("fastraft \(command.commandName)", command.abstract ?? "")]
      + command.shownArguments.map { ShownText("fastraft \(command.commandName) \($0.title)", $0.abstract ?? "") }
    return own + command.shownSubcommands.flatMap(options)
  }
}
