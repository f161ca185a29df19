import ArgumentParser
import Lessons
import Presentation
import Runs
import TextFormats

/// The root command for a command line that names a subcommand.
///
/// ArgumentParser lets a parent consume options that follow a subcommand, so `fastraft soak --nodes 5` would set the screen's `--nodes`.
/// This root has no options of its own, which avoids that.
struct Subcommands: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "fastraft", version: Version.text, groupedSubcommands: groups)

  /// The subcommands, grouped by what a user wants to do. The help adds "subcommands" to each group's name.
  static let groups: [CommandGroup] = [
    CommandGroup(name: "Learning and teaching", subcommands: [LessonCommand.self, Compare.self, ExportCommand.self, ShareCommand.self]),
    CommandGroup(name: "Debugging", subcommands: [RunScenario.self, OpenCommand.self, WhyCommand.self]),
    CommandGroup(
      name: "Verification",
      subcommands: [VerifyCommand.self, Soak.self, Explore.self, OnwardCommand.self, Mutants.self, ValidateCommand.self, Transcript.self]),
    CommandGroup(name: "Real cluster", subcommands: [ServeCommand.self, AttachCommand.self, ChaosCommand.self]),
    CommandGroup(name: "Setup", subcommands: [ConfigurationTemplate.self, ManualCommand.self, TextsCommand.self]),
  ]

  static let all: [any ParsableCommand.Type] = groups.flatMap(\.subcommands)

  /// The names of all subcommands, in the order of the help.
  static let names: [String] = all.compactMap { $0.configuration.commandName }

  static func parse(arguments typed: [String]) throws -> any ParsableCommand {
    let arguments: [String] = try interpreting(typed)
    if let first = arguments.first, names.contains(first) { return try parseAsRoot(arguments) }
    let command = try Fastraft.parseAsRoot(arguments)
    guard let name = type(of: command).configuration.commandName, names.contains(name) else { return command }
    // Move the subcommand's name to the front, so that the subcommand also parses the options that were typed before its name.
    guard let position = position(of: name, in: arguments) else { return command }
    return try parseAsRoot([name] + arguments[..<position] + arguments[(position + 1)...])
  }

  /// The position of a subcommand's name, ignoring option values.
  private static func position(of name: String, in arguments: [String]) -> Int? {
    arguments.indices.first { arguments[$0] == name && !isOptionValue(at: $0, in: arguments) }
  }

  private static func isOptionValue(at position: Int, in arguments: [String]) -> Bool {
    let options: [String] = ["--nodes", "--seed", "--theme", "--color", "--names", "--network", "--sites", "--page"]
    return position > 0 && options.contains(arguments[position - 1])
  }

  /// Rewrites arguments that are almost valid into a form that the parser accepts. It handles a pasted share token or link, a lesson name
  /// without the `lesson` subcommand, a trace without `open`, and a capitalized subcommand.
  ///
  /// - Throws: ``Failure`` with a suggestion, if the first argument is probably a typo.
  private static func interpreting(_ typed: [String]) throws -> [String] {
    // Leave requests from shell completion unchanged, because they contain half-typed arguments.
    if typed.first?.hasPrefix("---") == true || typed.first?.hasPrefix("--generate-completion-script") == true { return typed }
    var arguments: [String] = []
    for given in typed {
      let argument: String = try given.hasPrefix("--") || TextFile.exists(given) ? given : PageLink(address: given)?.argument() ?? given
      let token: String? = argument.hasPrefix("--") || TextFile.exists(argument) ? nil : ShareToken.find(in: argument)
      // Sharing a run copies `fastraft TOKEN` to the clipboard. If the user types `fastraft` and then pastes, drop the extra `fastraft`.
      if token != nil && arguments.last == "fastraft" { arguments.removeLast() }
      arguments.append(token ?? (arguments.contains("--") ? argument : respelledOption(argument)))
    }
    let positions: [Int] = arguments.indices.filter { !arguments[$0].hasPrefix("-") && !isOptionValue(at: $0, in: arguments) }
    guard let position: Int = positions.first else { return arguments }
    let word: String = arguments[position]
    let subcommands: [String] = names + ["show", "help"]
    if subcommands.contains(word) { return arguments }
    let scenarios = BuiltInScenario.all.map(\.name)
    let isPrinted: Bool = ["--plain", "--text", "--html", "--check"].contains(where: arguments.contains)
    let page: [String] = isPrinted ? [] : typed.flatMap { PageLink(address: $0)?.pageOption ?? [] }
    if scenarios.contains(word) { return page + arguments }
    let lessons = BuiltInLesson.course.map(\.name)
    let isFile: Bool = TextFile.exists(word)
    if isFile ? LessonSource.isLesson(file: word) : word.lowercased().hasSuffix(".lesson") || Keyword.match(word, in: lessons) != nil {
      let isLecture: Bool = positions.count > 1 && arguments.contains("--present")
      if isLecture { return arguments }
      return ["lesson"] + page + arguments.map { $0 == "--plain" ? "--text" : $0 }
    }
    if isFile { return !PlaceKeeping.isCopy(word) && TraceInput.isTrace(word) ? ["open"] + arguments : arguments }
    if let match: String = Keyword.match(word, in: subcommands + scenarios) {
      arguments[position] = match
    } else if let suggestion: String = Keyword.suggestion(for: word, in: subcommands + scenarios + lessons) {
      throw Failure.unusable("\(word): no such file, scenario, lesson or subcommand; did you mean \"\(suggestion)\"?")
    }
    return arguments
  }

  /// Lowercases a long option's name, and restores the two hyphens that word processors turn into a dash.
  private static func respelledOption(_ argument: String) -> String {
    guard let (_, name, value) = argument.wholeMatch(of: /(?:--|[–—]-?|-[–—])([A-Za-z][A-Za-z-]+)(=.*)?/)?.output,
      !TextFile.exists(argument)
    else { return argument }
    return "--\(name.lowercased())\(value ?? "")"
  }
}
