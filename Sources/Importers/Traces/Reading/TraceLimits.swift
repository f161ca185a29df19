import TextFormats

/// Limits on the size of a trace. A test checks that they match the table in Documentation/Guides/Traces.md.
package enum TraceLimits {
  /// The maximum combined size of all files.
  package static let totalBytes: Int = 512 << 20
  package static let events: Int = 5_000_000
  /// The maximum length of a line. A longer line is reported and skipped.
  package static let lineBytes: Int = 1 << 20
  package static let nodes: Int = 64
  /// The maximum nesting depth of JSON arrays and objects.
  package static let nesting: Int = InputLimits.nesting
  /// The largest term or log index. It is far enough below `Int.max` that sums cannot overflow.
  static let number: Int = 1 << (Int.bitWidth - 3)
}

/// An error that makes a whole trace unusable, as opposed to one damaged line.
package struct TraceError: Error, Hashable, Sendable, CustomStringConvertible {
  package let description: String

  package init(_ description: String) { self.description = description }
}
