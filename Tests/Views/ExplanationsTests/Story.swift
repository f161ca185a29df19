import Explanations
import Runs
import Simulation

/// A run, with helpers for searching its event log.
struct Story {
  private(set) var run: Run

  /// Creates a cluster with the settings in `cluster`, written as in a scenario file, and runs the commands in `lines`.
  init(_ cluster: String, _ lines: String) throws {
    run = Run(settings: try ScenarioSettings.parse("cluster \(cluster)", rules: .current))
    try perform(lines)
  }

  mutating func perform(_ lines: String) throws {
    for line in lines.split(separator: "\n") { try run.perform(line: String(line)) }
  }

  /// All lines of the event log, in order.
  var lines: [EventLine] { run.cursor == 0 ? [] : run.lines(of: 1...run.cursor) }

  /// The text of each line of the event log.
  var texts: [String] { lines.map(\.text) }

  /// The last line of the event log whose text satisfies the predicate.
  func line(where fits: (String) -> Bool) throws -> EventLine {
    guard let line = lines.last(where: { fits($0.text) }) else { throw Missing(log: texts.suffix(12).joined(separator: "\n")) }
    return line
  }

  /// Thrown when no line matches. `log` holds the end of the event log.
  struct Missing: Error { let log: String }
}
