/// Size limits for the files and commands that the program reads. A test checks that the table in Documentation/Reference/Scenarios.md matches them.
package enum InputLimits {
  /// The maximum size of a scenario, lesson or transcript file.
  package static let fileBytes: Int = 16 << 20
  /// The maximum size of a theme or configuration file.
  package static let tomlBytes: Int = 1 << 20
  /// The maximum size of a single key or value.
  package static let valueBytes: Int = 64 << 10
  /// The maximum total size of the keys and values that one file proposes, with `repeat` blocks expanded.
  package static let totalValueBytes: Int = 4 << 20
  package static let wordsPerLine: Int = 100_000
  /// The maximum number of commands in one file, with `repeat` blocks expanded.
  package static let commands: Int = 1_000_000
  /// The maximum number of events that a scenario, lesson or share token may produce.
  package static let events: Int = 1_000_000
  /// The maximum count argument of the `tick`, `step` and `play` commands.
  package static let count: Int = 100_000
  /// The maximum number of iterations of a `repeat` block.
  package static let repeatCount: Int = 1000
  /// The maximum number of messages and disk writes that a command may leave pending. Every tick scans them all, so `tick 100000` could
  /// otherwise take hours.
  package static let waitingMessages: Int = 10_000
  /// The maximum nesting depth of `not` in expectations, and of tables and arrays in TOML.
  package static let nesting: Int = 64
}
