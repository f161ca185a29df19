import RaftSimulation

/// The progress of a proposal in one of the two clusters of a race.
public struct RaceProgress: Hashable, Sendable {
  /// The attempt that committed, or the latest one if none did.
  public var attempt: RequestID
  /// Whether the proposer knows of the commit, and so has answered its client.
  public var isAnswered: Bool
  /// The number of message delays (network hops) from the proposal until its answer, or until now. Nil if the client had to retry, if a
  /// tick or another request triggered the answer, or if none of the unanswered proposal's messages is in flight.
  public var delays: Int?
  /// The time from the proposal until its answer, or until now.
  public var microseconds: UInt64
  /// The message delays until the leader committed. After a direct commit, there may be more of them than ``delays``.
  public var delaysAtLeader: Int?
  /// The time until the leader committed.
  public var microsecondsAtLeader: UInt64?
  /// The number of times the client has retried.
  public var retryCount: Int
  /// What the proposal had to wait for, if anything.
  public var wait: RaceWait?
  /// Whether that wait is still going on.
  public var isWaiting: Bool = false

  /// Unless the client retried, only the length of the wait is known, not its cause.
  var waitText: String? { wait == .retry && retryCount == 0 ? "at least one tick" : wait?.text }
}

/// The reason that an answer was delayed. Such a delay depends on timers and chance, not on which track was used.
public enum RaceWait: Hashable, Sendable {
  case election
  /// A client retry or a node's retransmission.
  case retry
  /// A new leader was elected on the other side of a cut link.
  case link
  /// The proposer crashed before it could answer.
  case restart

  var text: String {
    switch self {
    case .election: "an election"
    case .retry: "a retry"
    case .link: "a link to the new leader"
    case .restart: "the proposer to restart"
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
