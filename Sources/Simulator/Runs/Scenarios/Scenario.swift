import Raft
import Simulation
import TextFormats

/// A parsed scenario file: cluster settings followed by commands and expectations.
package struct Scenario: Hashable, Sendable {
  package struct Step: Hashable, Sendable {
    package var line: Int
    /// The step's source line, as written in the file.
    package var text: String
    package var command: Command

    package init(line: Int, text: String, command: Command) {
      self.line = line
      self.text = text
      self.command = command
    }
  }

  /// The scenario's title, taken from the first comment in the file.
  package var title: String
  package var settings: ClusterSettings
  /// The steps in order, with `repeat` blocks expanded.
  package var steps: [Step]
  /// The line number of the `cluster` line, if the file has one.
  package var settingsLine: Int?
  package var warnings: [FileWarning] = []
  var unnamedRules: UnnamedRules?
  var scriptLines = ScriptLines()
}

extension Scenario {
  /// Parses the text of a scenario file.
  ///
  /// - Parameters:
  ///   - file: The file name to show in error messages.
  ///   - rules: The rules if the text names none: ``Release/ofUnmarkedFiles`` for a user's file, and otherwise the current ones.
  package static func parse(_ text: String, file: String, rules: Release) throws(ScenarioError) -> Scenario {
    let lines: [String] = SourceText.lines(of: text)
    var reader = CommandReader(rules: rules)
    var steps: [Step] = []
    var scriptLines = ScriptLines()
    scriptLines.source = text
    for (number, line) in zip(1..., lines) {
      do throws(CommandSyntaxError) { steps += try read(line, number: number, with: &reader, &scriptLines) } catch {
        throw ScenarioError(file: file, line: number, problem: error)
      }
    }
    if scriptLines.hasSavedPosition || title(of: lines) == AutosaveFormat.title { reader.treatAsStoredRun() }
    try scriptLines.check(in: reader.settings, file: file)
    if let line: Int = reader.openBlockLine { throw ScenarioError(file: file, line: line, problem: CommandReader.unclosedBlock) }
    if let flaw = reader.givenFlaw { throw ScenarioError(file: file, line: flaw.line, problem: flaw.problem) }
    let isEmpty: Bool = steps.isEmpty && reader.settingsLine == nil && reader.settings.given.isEmpty
    let warnings: [FileWarning] = reader.warnings + (isEmpty ? [FileWarning(line: 1, message: "the file has no commands")] : [])
    return Scenario(
      title: title(of: lines), settings: reader.settings, steps: steps, settingsLine: reader.settingsLine, warnings: warnings,
      unnamedRules: reader.unnamedRules, scriptLines: scriptLines)
  }

  private static func read(
    _ line: String, number: Int, with reader: inout CommandReader, _ scriptLines: inout ScriptLines
  ) throws(CommandSyntaxError) -> [Step] {
    if let caption = CaptionLine(line) {
      try scriptLines.add(caption, line: number, step: reader.commandCount)
      return []
    }
    if let marked = MarkedLine(line) {
      scriptLines.add(marked, line: number, step: reader.commandCount)
      return []
    }
    let steps: [Step]
    do throws(CommandSyntaxError) { steps = try reader.read(line, number: number) } catch {
      guard error.isUnknownCommand, try scriptLines.add(show: line, number: number, step: reader.commandCount) else { throw error }
      return []
    }
    if let block = reader.closedBlock {
      let firstStep: Int = reader.commandCount - block.roundCount * block.commandCount
      let closed = ScenarioScript.Block(
        lines: block.line...number, firstStep: firstStep, roundCount: block.roundCount, stepsPerRound: block.commandCount)
      scriptLines.add(closed, isOutermost: reader.openBlockLine == nil)
    } else if steps.isEmpty, let comment = CommentLine(line) {
      scriptLines.add(comment, line: number, step: reader.commandCount)
    }
    return steps
  }

  static func title(of lines: [String]) -> String {
    lines.lazy.filter { MarkedLine($0) == nil }.compactMap(comment).first { text in
      let isRule = text.unicodeScalars.allSatisfy { "-=*~_─ ".unicodeScalars.contains($0) }
      return !isRule && text != ScriptLines.savedPositionComment && AutosaveFormat.cursor(in: text) == nil
    } ?? ""
  }

  /// Returns the text of a `#` comment line, or nil if the line is not a comment or the comment is empty.
  package static func comment(in line: String) -> String? {
    let scalars: String.UnicodeScalarView = SourceText.trimmed(line).unicodeScalars
    guard scalars.first == "#" else { return nil }
    let comment: String = SourceText.trimmed(scalars.drop { $0 == "#" }.prefix { !SourceText.isRareLineBreak($0) })
    return comment.isEmpty ? nil : comment
  }

  /// The scenario as the text of a file. Parsing that text gives the same settings and commands.
  package var text: String {
    let comment: [String] = title.isEmpty ? [] : ["# " + Self.oneLine(title)]
    return (comment + [settings.header] + steps.map { "\($0.command)" }).joined(separator: "\n") + "\n"
  }

  /// A line break in a title would start a command, and a NUL would make the file unreadable.
  static func oneLine(_ title: String) -> String {
    let scalars: [Unicode.Scalar] = title.unicodeScalars.map {
      "\0\n\r".unicodeScalars.contains($0) || SourceText.isRareLineBreak($0) ? " " : $0
    }
    return String(String.UnicodeScalarView(scalars))
  }
}

extension Run {
  /// Returns the reason why a scenario or lesson must stop after the current step, or nil if it can continue. A run must stop after an
  /// unexpected safety violation, or when it exceeds the event limit.
  package func reasonToStop(expectedViolations: Set<String>) -> String? {
    if let violation: Violation = cluster.violations.first(where: { !expectedViolations.contains($0.checker) }) {
      return "safety property broken in event \(violation.event): \(violation)"
    }
    return cursor > InputLimits.events ? "the run has \(cursor) events; the limit is \(InputLimits.events)" : nil
  }
}

extension Sequence<Scenario.Step> {
  /// The safety properties that these steps expect to be broken.
  package var expectedViolations: Set<String> {
    var names: Set<String> = []
    for step in self {
      guard case .violation(let name)? = step.command.expectation else { continue }
      names.formUnion(name.map { [$0] } ?? Expectation.safetyPropertyNames)
    }
    return names
  }
}
