import RaftSimulation
import TextFormats

/// Cluster settings, followed by commands and expectations.
public struct Scenario: Hashable, Sendable {
  public struct Step: Hashable, Sendable {
    public var line: Int
    /// The line as written.
    public var text: String
    public var command: Command

    package init(line: Int, text: String, command: Command) {
      self.line = line
      self.text = text
      self.command = command
    }
  }

  /// The first comment.
  public var title: String
  public var settings: ClusterSettings
  /// The steps in order, with `repeat` blocks expanded.
  public var steps: [Step]
  /// The number of the `cluster` line, if there is one.
  public var settingsLine: Int?
  public var warnings: [FileWarning] = []
}

extension Scenario {
  /// - Parameter file: The name to use in errors.
  public static func parse(_ text: String, file: String) throws(ScenarioError) -> Scenario {
    let lines: [String] = SourceText.lines(of: text)
    var reader: CommandReader = CommandReader()
    var steps: [Step] = []
    for (number, line) in zip(1..., lines) {
      do throws(CommandSyntaxError) { steps += try reader.read(line, number: number) } catch {
        throw ScenarioError(file: file, line: number, problem: error)
      }
    }
    if let line: Int = reader.openBlockLine { throw ScenarioError(file: file, line: line, problem: CommandReader.unclosedBlock) }
    let warnings: [FileWarning] =
      reader.warnings + (steps.isEmpty && reader.settingsLine == nil ? [FileWarning(line: 1, message: "the file has no commands")] : [])
    return Scenario(title: title(of: lines), settings: reader.settings, steps: steps, settingsLine: reader.settingsLine, warnings: warnings)
  }

  static func title(of lines: [String]) -> String { lines.lazy.compactMap(comment).first ?? "" }

  /// The text of a non-empty comment line.
  package static func comment(in line: String) -> String? {
    let scalars: String.UnicodeScalarView = SourceText.trimmed(line).unicodeScalars
    guard scalars.first == "#" else { return nil }
    let comment: String = SourceText.trimmed(scalars.drop { $0 == "#" }.prefix { !SourceText.isRareLineBreak($0) })
    return comment.isEmpty ? nil : comment
  }

  package static func trimmed(_ line: String) -> String { SourceText.trimmed(line) }

  /// The scenario as a file. Parsing it gives the same settings and commands.
  public var text: String {
    // A line break in the title would start a command, and a NUL would make the file unreadable.
    let scalars: [Unicode.Scalar] = title.unicodeScalars.map {
      "\0\n\r".unicodeScalars.contains($0) || SourceText.isRareLineBreak($0) ? " " : $0
    }
    let comment: [String] = title.isEmpty ? [] : ["# " + String(String.UnicodeScalarView(scalars))]
    return (comment + [ScenarioSettings.text(of: settings)] + steps.map { "\($0.command)" }).joined(separator: "\n") + "\n"
  }
}

extension Run {
  /// Why a scenario or lesson must stop after a step: it broke a safety property that it does not expect, or it ran for too long.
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
    Set(compactMap { (step: Scenario.Step) -> String? in if case .violation(let name)? = step.command.claim { name } else { nil } })
  }
}
