import Logging
import Raft

/// Forwards a node's log messages, which match etcd/raft's word for word, to swift-log.
///
/// ```swift
/// let node = try RawNode(config: config, storage: storage, logger: LogBridge(Logger(label: "raft")))
/// ```
public final class LogBridge: RaftLogger {
  private let logger: Logger

  /// Creates a bridge to a swift-log logger.
  ///
  /// - Parameter logger: The destination. Its metadata is attached to every message.
  public init(_ logger: Logger) { self.logger = logger }

  /// Forwards a message. The text is built only if the logger's level is enabled.
  public func log(_ level: LogLevel, _ message: @autoclosure () -> String) {
    logger.log(level: Self.level(of: level), "\(message())")
  }

  /// Logs decisions as structured events, with their values as metadata.
  public func log(_ decisions: [Decision], level: Logger.Level = .debug) {
    if logger.logLevel > level { return }
    for decision in decisions {
      let event = DecisionEvent(decision)
      var metadata: Logger.Metadata = ["raft.decision": "\(event.name)"]
      for value in event.values { metadata["raft.\(value.name)"] = "\(value.text)" }
      logger.log(level: level, "\(event)", metadata: metadata)
    }
  }

  private static func level(of level: LogLevel) -> Logger.Level {
    switch level {
    case .debug: .debug
    case .info: .info
    case .warning: .warning
    case .error: .error
    case .fatal: .critical
    }
  }
}
