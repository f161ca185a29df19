#if RealNodes
  import Logging
  import Raft
  import RaftObservation

  /// Forwards the Raft node's log messages, and lowers one routine message to the debug level.
  final class CoreLogger: RaftLogger {
    private let bridge: LogBridge

    init(_ logger: Logger) { bridge = LogBridge(logger) }

    func log(_ level: LogLevel, _ message: @autoclosure () -> String) {
      guard level == .info else { return bridge.log(level, message()) }
      let text: String = message()
      // Under load, Raft reports this for almost every batch, because consecutive writes acknowledge the same entry.
      bridge.log(text.hasSuffix("missing from unstable log; ignoring") ? .debug : .info, text)
    }
  }
#endif
