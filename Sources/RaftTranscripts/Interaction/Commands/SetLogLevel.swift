import Raft

extension InteractionEnvironment {
  /// `log-level info`: hides log lines below the level. `none` hides all output.
  mutating func setLogLevel(_ directive: Directive) throws(DirectiveFailure) {
    guard let name = directive.arguments.first?.key else { throw .malformed(directive.error("expected a level")) }
    logLevel = try level(name)
    output.level = logLevel
  }

  /// Parses a level name, ignoring case. Returns nil for `none`.
  func level(_ name: String) throws(DirectiveFailure) -> LogLevel? {
    let name = String(decoding: name.utf8.map { (0x61...0x7a).contains($0) ? $0 - 0x20 : $0 }, as: UTF8.self)
    if name == "NONE" { return nil }
    guard let level = LogLevel.allCases.first(where: { $0.description == name }) else {
      let names = LogLevel.allCases.map(\.description) + ["NONE"]
      throw .refused("log levels must be either of [\(names.joined(separator: " "))]")
    }
    return level
  }
}
