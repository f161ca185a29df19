import RaftExplanation
import RaftSession
import RaftSimulation

/// A run, with helpers for searching its event log.
struct Story {
  private(set) var run: Run

  /// Takes the settings of a scenario's first line, and performs the commands.
  init(_ cluster: String, _ lines: String) throws {
    run = Run(settings: try ScenarioSettings.parse("cluster \(cluster)"))
    try perform(lines)
  }

  mutating func perform(_ lines: String) throws {
    for line in lines.split(separator: "\n") { try run.perform(line: String(line)) }
  }

  /// All lines of the event log, in order.
  var lines: [EventLine] { run.cursor == 0 ? [] : run.lines(of: 1...run.cursor) }

  /// Their texts.
  var texts: [String] { lines.map(\.text) }

  /// The last line whose text matches.
  func line(where fits: (String) -> Bool) throws -> EventLine {
    guard let line = lines.last(where: { fits($0.text) }) else { throw Missing(log: texts.suffix(12).joined(separator: "\n")) }
    return line
  }

  /// No line matches. The payload is the end of the log.
  struct Missing: Error { let log: String }
}
