import Raft
import Simulation

/// One choice in a schedule. The writes, votes, acknowledgements and commits that it causes all happen within the same step.
///
/// The network is modeled as a growing set: any sent message may be delivered at any time, repeatedly, or never. Loss, duplication and
/// reordering therefore need no steps of their own.
package enum MacroStep: Hashable, Sendable {
  /// A fast proposal for an index reaches a node.
  case propose(NodeID, index: Int, value: Int)
  /// A fast proposal reaches a node, which crashes before persisting anything and then restarts.
  case proposeAndCrash(NodeID, index: Int, value: Int)
  /// A fast proposal reaches the leader, which appends it without waiting for votes (rules L1 and L3).
  case append(NodeID, index: Int, value: Int)
  /// The leader chooses a value for its undecided log indexes without waiting for more votes (rule L3).
  case decide(NodeID)
  /// A node campaigns in the next unused term.
  case campaign(NodeID)
  /// A node that crashed before persisting its new term campaigns in the same term again.
  case campaignAgain(NodeID, term: Int)
  /// A voter answers a candidate's vote request. `ago` selects the request, with 0 for the latest.
  case answer(NodeID, candidate: NodeID, ago: Int = 0)
  /// A candidate wins with its own vote and the votes of the nodes in `grants`. A voter may have granted its vote several times, so `ago`
  /// has two bits per voter that select which of its responses is delivered. A value of 0 selects the latest response.
  case win(NodeID, grants: [NodeID], ago: Int = 0)
  /// A node receives the entries after index `behind`, up to and including index `through`, from the leader of `term`.
  case replicate(term: Int, behind: Int, through: Int, to: NodeID)
  /// A node receives the leader's snapshot.
  case snapshot(from: NodeID, to: NodeID)
  /// A node crashes and restarts from its disk.
  case restart(NodeID)
  /// The oldest pending write on a node's slow disk becomes durable, and its responses are sent.
  case persist(NodeID)
  /// A node with a slow application applies all its committed entries.
  case apply(NodeID)
  /// A node takes a snapshot and compacts its log as far as it is allowed to.
  case compact(NodeID)
  /// A leader appends the search's membership change (``PlannedChange``), or the entry that leaves the joint configuration.
  case change(leader: NodeID)
  /// A client reads from a leader. Every node that has not moved to a later term confirms the leader's authority.
  case read(NodeID)
  /// One message is delivered. Only used in a single-message search.
  case deliver(Delivery)
}

extension MacroStep: CustomStringConvertible {
  static func name(ofValue value: Int) -> String { ["x", "y", "z"][value] }

  /// Returns `count` prime marks (′). In a printed schedule, `S2′` refers to S2's second-to-last message, `S2′′` to the one before.
  private static func primes(_ count: Int) -> String { String(repeating: "′", count: count) }

  /// The step in the notation of printed schedules. For example, `P(S2,2x)` means that S2 receives a proposal of x for index 2.
  package var description: String {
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
