import Raft
import RaftSimulation

/// One line of the event log.
public struct EventLine: Hashable, Sendable {
  public var event: Int
  /// 0 for the input itself, then one number for each of its effects.
  public var part: Int
  /// Nil if the line is about the cluster as a whole.
  public var node: NodeID?
  /// What happened, without the node's name.
  public var text: String
  public var kind: LineKind
  public var rule: Rule?

  /// The number of the line: `41` or `41.2`.
  public var label: String { part == 0 ? "\(event)" : "\(event).\(part)" }

  /// The text with the node's name.
  var sentence: String { node.map { "\(nodeName($0)) \(text)" } ?? text }

  /// The line as plain text: `41.2  S1  commits ‘d’ at index 6 …`.
  public var plainText: String { [label, node.map(nodeName), text].compactMap { $0 }.joined(separator: "  ") }
}

/// The category of an event line, which determines its color.
public enum LineKind: UInt8, Hashable, Sendable, CaseIterable {
  case neutral
  /// Something self-approved: a slot, a vote.
  case selfApproved
  /// Something leader-approved: an entry appended or accepted.
  case leaderApproved
  /// A leader chose the value of an index.
  case decision
  case fastCommit
  case classicCommit
  /// Campaigns, votes and new leaders.
  case election
  /// A new leader recovers entries from earlier terms.
  case recovery
  /// Something was refused or ignored.
  case refused
  /// A node went down, a link was cut, a message was lost.
  case fault
  /// A node restarted or a link was restored.
  case heal
  case read
  case membership
  /// A safety property was violated.
  case violation
}
