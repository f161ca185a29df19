import Raft
import Simulation

/// One line of the event log.
package struct EventLine: Hashable, Sendable {
  package var event: Int
  /// The line's position within its event. Line 0 describes the input, and later lines describe its effects.
  package var part: Int
  /// The node that the line is about. Nil if it is about the whole cluster.
  package var node: NodeID?
  /// What happened, without the node's name.
  package var text: String
  package var kind: LineKind
  package var rule: Rule?
  /// What the line is about, for the cases that an export treats differently from other lines of the same kind.
  package var topic: Topic?
  /// Whether the line only confirms a commit that has been told already.
  package var isRepetition: Bool = false
  /// The two parts of the text, for a headline that has room only for the first.
  package var clauses: Clauses?

  package struct Clauses: Hashable, Sendable {
    /// Includes the node's name.
    package let statement: String
    package let cause: String
  }

  package enum Topic: Hashable, Sendable {
    /// A client proposed a value.
    case proposal
    /// A node started an election, as opposed to a pre-vote.
    case campaign
    case newLeader
    /// A fault or repair that affects one message, or one kind of message.
    case messageFault
  }

  /// The line's number in the event log, such as `41` or `41.2`.
  package var label: String { part == 0 ? "\(event)" : "\(event).\(part)" }

  /// The line's text, preceded by the node's name.
  package var sentence: String { node.map { "\(nodeName($0)) \(text)" } ?? text }

  /// The line as plain text: `41.2  S1  commits ‘d’ at index 6 …`.
  package var plainText: String { [label, node.map(nodeName), text].compactMap { $0 }.joined(separator: "  ") }
}

/// The category of an event line, which determines its color.
package enum LineKind: UInt8, Hashable, Sendable, CaseIterable {
  case neutral
  /// A step on the fast track, such as storing a proposal as a self-approved entry or voting for the proposal.
  case selfApproved
  /// A leader appended an entry, or a follower accepted entries from the leader.
  case leaderApproved
  /// A leader chose the value of an index.
  case decision
  case fastCommit
  case classicCommit
  /// Campaigns, votes and new leaders.
  case election
  /// A new leader recovers entries from earlier terms.
  case recovery
  /// A request or message was rejected or ignored.
  case refused
  /// A fault occurred, such as a crash, a cut link or a lost message.
  case fault
  /// A node restarted or a link was restored.
  case heal
  case read
  case membership
  /// A safety property was violated.
  case violation
}

extension LineKind {
  /// The name in exported JSON.
  package var identifier: String {
    switch self {
    case .neutral: "neutral"
    case .selfApproved: "selfApproved"
    case .leaderApproved: "leaderApproved"
    case .decision: "decision"
    case .fastCommit: "fastCommit"
    case .classicCommit: "classicCommit"
    case .election: "election"
    case .recovery: "recovery"
    case .refused: "refused"
    case .fault: "fault"
    case .heal: "heal"
    case .read: "read"
    case .membership: "membership"
    case .violation: "violation"
    }
  }
}
