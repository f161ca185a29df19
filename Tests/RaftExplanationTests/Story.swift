import RaftExplanation
import RaftSession
import RaftSimulation

/// A cluster, what is done to it, and what is told of that.
struct Story {
  private(set) var run: Run

  /// Sets a cluster up, as the first line of a scenario does, and performs lines.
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

  /// The last line whose text fits.
  func line(where fits: (String) -> Bool) throws -> EventLine {
    guard let line = lines.last(where: { fits($0.text) }) else { throw Missing(told: texts.suffix(12).joined(separator: "\n")) }
    return line
  }

  /// No line fits; the last ones say what was told instead.
  struct Missing: Error { let told: String }
}
