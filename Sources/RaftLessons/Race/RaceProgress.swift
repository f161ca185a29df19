/// The progress of a proposal in one of the two clusters of a race.
public struct RaceProgress: Hashable, Sendable {
  public var isCommitted: Bool
  /// The number of message delays (network hops) from the proposal until its commit, or until now if it is uncommitted. Nil if the client
  /// had to retry, if a tick or another request triggered the commit, or if none of the uncommitted proposal's messages is in flight.
  public var delays: Int?
  /// The time from the proposal until its commit, or until now if it is uncommitted.
  public var microseconds: UInt64
  /// The number of times the client has retried.
  public var retryCount: Int
  /// What the proposal had to wait for, if anything.
  public var wait: RaceWait?
  /// Whether that wait is still going on.
  public var isWaiting: Bool = false

  /// Unless the client retried, only the length of the wait is known, not its cause.
  var waitText: String? { wait == .retry && retryCount == 0 ? "at least one tick" : wait?.text }
}

/// The reason that a commit was delayed: an election or a retry. Such a delay depends on timers and chance, not on which track was used.
public enum RaceWait: Hashable, Sendable {
  case election
  /// A client retry or a node's retransmission.
  case retry
  /// A new leader was elected on the other side of a cut link.
  case link

  var text: String {
    switch self {
    case .election: "an election"
    case .retry: "a retry"
    case .link: "a link to the new leader"
    }
  }
}

/// The network traffic of one cluster in a race.
public struct RaceTraffic: Hashable, Sendable {
  /// The number of messages sent, excluding heartbeats.
  public var messageCount: Int
  /// The total size of the messages sent, excluding heartbeats.
  public var byteCount: Int
  /// The number of messages lost.
  public var lostCount: Int

  /// A summary such as `41 messages, 2.1 KB, 3 lost`.
  public var text: String {
    let kilobytes = (byteCount + 50) / 100
    let size = byteCount < 1000 ? "\(byteCount) bytes" : "\(kilobytes / 10).\(kilobytes % 10) KB"
    return "\(messageCount) messages, \(size)" + (lostCount > 0 ? ", \(lostCount) lost" : "")
  }
}
