/// The progress of a proposal in one lane of a race.
public struct RaceProgress: Hashable, Sendable {
  public var isCommitted: Bool
  /// The message delays until the commit, or so far. Nil if no unbroken chain of messages led to the commit.
  public var delays: Int?
  /// The time until the commit, or so far.
  public var microseconds: UInt64
  /// The number of times the client has retried.
  public var retryCount: Int
  /// What the proposal had to wait for, if anything.
  public var wait: RaceWait?
}

/// A delay that depends on timers and luck rather than on the track.
public enum RaceWait: Hashable, Sendable {
  case election
  /// A client retry or a node's retransmission.
  case retry

  var text: String { self == .election ? "an election" : "a retry" }
}

/// The network traffic of one lane.
public struct RaceTraffic: Hashable, Sendable {
  /// The number of messages sent, excluding heartbeats.
  public var messageCount: Int
  /// The total size of those messages.
  public var byteCount: Int
  /// The number of messages lost.
  public var lostCount: Int

  /// For example `41 messages, 2.1 KB, 3 lost`.
  public var text: String {
    let kilobytes = (byteCount + 50) / 100
    let size = byteCount < 1000 ? "\(byteCount) bytes" : "\(kilobytes / 10).\(kilobytes % 10) KB"
    return "\(messageCount) messages, \(size)" + (lostCount > 0 ? ", \(lostCount) lost" : "")
  }
}
