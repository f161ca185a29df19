/// A destination for a node's log messages, which match etcd/raft's word for word.
public protocol RaftLogger: AnyObject, Sendable {
  /// Logs a message. The text is built lazily, so evaluate `message` only if the level is enabled.
  func log(_ level: LogLevel, _ message: @autoclosure () -> String)
}
