/// The severity of a log message.
public enum LogLevel: UInt8, Hashable, Sendable, CaseIterable, Comparable, CustomStringConvertible {
  /// Detail for debugging the protocol.
  case debug
  /// A normal event that may interest an operator.
  case info
  /// A condition that an operator should investigate.
  case warning
  /// A failed operation.
  case error
  /// A failure that the node cannot recover from.
  case fatal

  /// Orders levels by severity.
  public static func < (left: LogLevel, right: LogLevel) -> Bool { left.rawValue < right.rawValue }

  /// The label used in logs: `DEBUG`, `INFO`, `WARN`, `ERROR` or `FATAL`.
  public var description: String {
    switch self {
    case .debug: "DEBUG"
    case .info: "INFO"
    case .warning: "WARN"
    case .error: "ERROR"
    case .fatal: "FATAL"
    }
  }
}
