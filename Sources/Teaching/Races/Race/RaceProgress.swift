import Raft
import Simulation
import TextFormats

/// The progress of a proposal in one of the two clusters of a race.
package struct RaceProgress: Hashable, Sendable {
  /// The attempt that committed, or the latest one if none did.
  package var attempt: RequestID
  /// Whether the proposer knows of the commit, and so has answered its client.
  package var isAnswered: Bool
  /// The message delays until the commit, as the results count them. Nil unless ``answeredAfter`` is known.
  package var committedAfter: Int?
  /// The message delays until the answer. Nil until then, and if a timer or a retry was on the way, which no count would do justice.
  package var answeredAfter: Int?
  /// The time from the proposal until its answer, or until now.
  package var microseconds: UInt64
  /// The time until the leader committed.
  package var microsecondsAtLeader: UInt64?
  /// The number of times the client has retried.
  package var retryCount: Int
  /// What the proposal had to wait for, if anything.
  package var wait: RaceWait?
  /// Whether that wait is still going on.
  package var isWaiting: Bool = false
  /// Whether the value can no longer commit, and the client does not send it again.
  package var isLost: Bool = false
  /// The leader when the client first asked.
  var leader: NodeID?

  /// Unless the client retried, only the length of the wait is known, not its cause.
  var waitText: String? { wait == .retry && retryCount == 0 ? "a timer" : wait?.text }
}

/// The reason that an answer was delayed. Such a delay depends on timers and chance, not on which track was used.
package enum RaceWait: Hashable, Sendable {
  case election
  /// A client retry or a node's retransmission.
  case retry
  /// A new leader was elected on the other side of a cut link.
  case link
  /// The proposer crashed before it could answer.
  case restart
  /// Too few nodes were in reach until the user made a repair.
  case quorum

  var text: String {
    switch self {
    case .election: "an election"
    case .quorum: "a repair"
    case .retry: "a retry"
    case .link: "a link to the new leader"
    case .restart: "the proposer to restart"
    }
  }
}

/// The network traffic of one cluster in a race.
package struct RaceTraffic: Hashable, Sendable {
  /// The number of messages sent, excluding heartbeats.
  package var messageCount: Int
  /// The total size of the messages sent, excluding heartbeats.
  package var byteCount: Int
  /// The number of messages lost.
  package var lostCount: Int

  /// A summary such as `41 messages, 2.1 KB, 3 lost`.
  package var text: String {
    let kilobytes = (byteCount + 50) / 100
    let size = byteCount < 1000 ? "\(byteCount) bytes" : "\(kilobytes / 10).\(kilobytes % 10) KB"
    return "\(counted(messageCount, "message")), \(size)" + (lostCount > 0 ? ", \(lostCount) lost" : "")
  }
}
