import Runs
import Simulation

/// Adds the names of the built-in scenarios to ArgumentParser's completion scripts. `fastraft NAME` opens a scenario through the default
/// subcommand, and ArgumentParser doesn't generate completions for the arguments of a default subcommand.
enum CompletionScript {
  /// Edits a shell completion script so that it also offers scenario names and files wherever it offers subcommands. Text that is not a
  /// completion script is returned unchanged.
  static func withScenarios(_ script: String) -> String {
    script.split(separator: "\n", omittingEmptySubsequences: false).map(String.init).flatMap(lines).joined(separator: "\n")
  }

  private static func lines(for line: String) -> [String] {
    if let bash = bashLine(line) { return [bash, "        __fastraft_add_completions -f"] }
    // Let bash complete file names itself, because `Completions` suggests no file names when the shell is bash.
    if line.contains("__fastraft_custom_complete ---completion ") { return [line, "        __fastraft_add_completions -f"] }
    if line.hasPrefix("            'help:") {
      return [line] + BuiltInScenario.all.map { "            '\(quoted("\($0.name):\($0.title)"))'" }
    }
    if line.hasSuffix("_describe -V subcommand subcommands && ret=0") { return [line, "        _files && ret=0"] }
    if line.hasPrefix("complete -c 'fastraft'"), let place = line.firstRange(of: "-fa 'help'"), line.contains("\"fastraft\" -eq 1") {
      return [line] + BuiltInScenario.all.map { "\(line[..<place.lowerBound])-fa '\($0.name)' -d '\(fishQuoted($0.title))'" }
    }
    return [line]
  }

  /// Adds the built-in scenario names to the line of the bash script that lists the subcommands. Returns nil for any other line.
  private static func bashLine(_ line: String) -> String? {
    guard line.contains("compgen -W '\(Subcommands.names[0]) "), let end = line.firstRange(of: "' -- \"${cur}\"))") else { return nil }
    let names = BuiltInScenario.all.map(\.name).joined(separator: " ")
    return line[..<end.lowerBound] + " \(names)' -- \"${cur}\"))"
  }

  private static func quoted(_ text: String) -> String { text.replacing("'", with: "'\\''") }

  private static func fishQuoted(_ text: String) -> String { text.replacing("'", with: "\\'") }
}
