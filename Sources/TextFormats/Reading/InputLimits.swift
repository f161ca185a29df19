/// Limits on what the program reads. A test keeps the table in Documentation/Scenarios.md in step with them.
package enum InputLimits {
  /// A scenario, a lesson or a transcript.
  package static let fileBytes: Int = 16 << 20
  /// A theme or the configuration.
  package static let tomlBytes: Int = 1 << 20
  /// One key or value.
  package static let valueBytes: Int = 64 << 10
  /// All keys and values that a file proposes, counting repetitions.
  package static let totalValueBytes: Int = 4 << 20
  package static let wordsPerLine: Int = 100_000
  /// The commands of a file, counting repetitions.
  package static let commands: Int = 1_000_000
  /// The events of a scenario, a lesson or a share token.
  package static let events: Int = 1_000_000
  /// The count of `tick`, `step` and `play`.
  package static let count: Int = 100_000
  /// The count of `repeat`.
  package static let repeatCount: Int = 1000
  /// The messages and writes that a command may leave waiting. Every tick scans them, so `tick 100000` could otherwise take hours.
  package static let waitingMessages: Int = 10_000
  /// The depth of `not`, and of TOML's tables and arrays.
  package static let nesting: Int = 64
}
