/// Limits on a trace. A test keeps the table in Documentation/Traces.md in step with them.
public enum TraceLimits {
  /// All files together.
  public static let totalBytes: Int = 512 << 20
  public static let events: Int = 5_000_000
  /// A longer line is reported and skipped.
  public static let lineBytes: Int = 1 << 20
  public static let nodes: Int = 64
  /// The depth of JSON arrays and objects.
  public static let nesting: Int = 64
  /// Terms and indexes stay far enough below `Int.max` that their sums cannot overflow.
  static let number: Int = 1 << 61
}

/// Input that cannot be used at all.
public struct TraceError: Error, Hashable, Sendable, CustomStringConvertible {
  public let description: String

  public init(_ description: String) { self.description = description }
}
