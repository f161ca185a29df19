import Raft
import RaftSimulation

/// One choice of a schedule. Everything that follows from it happens at once: writes, votes, acknowledgements, commits.
///
/// Messages are a growing set: whatever was ever sent may arrive at any time, twice, or never, so loss, duplication and reordering need no
/// steps of their own.
public enum MacroStep: Hashable, Sendable {
  /// A fast proposal for an index reaches a node.
  case propose(NodeID, index: Int, value: Int)
  /// The same, and the node crashes before it has written anything, and restarts.
  case proposeAndCrash(NodeID, index: Int, value: Int)
  /// A fast proposal reaches the leader, who appends it alone (rules L1, L3).
  case append(NodeID, index: Int, value: Int)
  /// The leader decides alone what it holds (rule L3).
  case decide(NodeID)
  /// A node campaigns in the next term that nobody has used.
  case campaign(NodeID)
  /// A node that lost its term in a crash campaigns in it again.
  case campaignAgain(NodeID, term: Int)
  /// A voter answers a candidate: its last request, or one that is so many requests older.
  case answer(NodeID, candidate: NodeID, ago: Int = 0)
  /// A candidate wins with its own grant and these. Each is the voter's last one, or one that is so many grants older, two bits for each.
  case win(NodeID, grants: [NodeID], ago: Int = 0)
  /// A node receives a term's log up to an index, behind an index.
  case replicate(term: Int, behind: Int, through: Int, to: NodeID)
  /// A node receives the leader's snapshot.
  case snapshot(from: NodeID, to: NodeID)
  /// A node crashes and restarts from its disk.
  case restart(NodeID)
  /// The oldest write that waits for a node's slow disk becomes durable, and what it promises leaves.
  case persist(NodeID)
  /// A node's slow application applies all that is committed there.
  case apply(NodeID)
  /// A node takes a snapshot and drops as much of its log as it may.
  case compact(NodeID)
  /// A leader appends the ``PlannedChange``, or leaves its joint configuration.
  case change(leader: NodeID)
  /// A client reads at a leader, and every node that has not left the leader's term confirms it.
  case read(NodeID)
  /// One message arrives, in a search by single messages.
  case deliver(Delivery)
}

extension MacroStep: CustomStringConvertible {
  static func name(ofValue value: Int) -> String { ["x", "y", "z"][value] }

  /// A mark for each younger message of the same kind.
  private static func primes(_ count: Int) -> String { String(repeating: "′", count: count) }

  /// The step in the notation of the catalogue, such as `P(S2,2x)`.
  public var description: String {
    switch self {
    case .propose(let node, let index, let value): return "P(\(nodeName(node)),\(index)\(Self.name(ofValue: value)))"
    case .proposeAndCrash(let node, let index, let value):
      return "P(\(nodeName(node)),\(index)\(Self.name(ofValue: value))) and crash"
    case .append(let node, let index, let value): return "\(nodeName(node))+\(index)\(Self.name(ofValue: value))"
    case .decide(let node): return "\(nodeName(node)) decides"
    case .campaign(let node): return "\(nodeName(node)) campaigns"
    case .campaignAgain(let node, let term): return "\(nodeName(node)) campaigns in term \(term) again"
    case .answer(let voter, let candidate, let ago): return "\(nodeName(voter))→\(nodeName(candidate))\(Self.primes(ago))"
    case .win(let node, let grants, let ago):
      let others = grants.indices.map { " \(nodeName(grants[$0]))\(Self.primes(ago >> ($0 * 2) & 3))" }.joined()
      return "win \(nodeName(node)){\(nodeName(node))\(others)}"
    case .replicate(let term, let behind, let through, let node): return "AE\(term)>\(behind)≤\(through)→\(nodeName(node))"
    case .snapshot(let from, let to): return "snapshot \(nodeName(from))→\(nodeName(to))"
    case .restart(let node): return "crash \(nodeName(node))"
    case .persist(let node): return "persist \(nodeName(node))"
    case .apply(let node): return "\(nodeName(node)) applies"
    case .read(let node): return "\(nodeName(node)) reads"
    case .compact(let node): return "compact \(nodeName(node))"
    case .change(let leader): return "\(nodeName(leader)) changes the members"
    case .deliver(let delivery): return "\(delivery)"
    }
  }
}
