import Runs

extension Run {
  /// Elects S1, and performs the commands.
  init(_ cluster: String, _ lines: String) throws {
    self.init(settings: try Scenario.parse("cluster " + cluster, file: "test", rules: .current).settings)
    try perform(lines: "campaign 1; settle; " + lines)
  }

  mutating func perform(lines: String) throws {
    for line in lines.split(separator: "; ") { try perform(line: String(line)) }
  }
}
