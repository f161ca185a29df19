import Raft
import Simulation

/// Fingerprints a node's encoded state after erasing the parts that cannot affect a search. See `RawNode+Erasing.swift` for what is erased
/// and why.
///
/// A test runs the search with and without erasing, and checks that erasing does not cause any state to be missed.
struct NodeFingerprinter {
  private var node: NodeState
  private let nodeCount: Int
  private let change: PlannedChange?
  private let omissions: StateOmissions

  init(_ node: NodeState, nodeCount: Int, change: PlannedChange?, broken: BrokenRules, granularity: Granularity) {
    self.node = node
    self.nodeCount = nodeCount
    self.change = change
    omissions = [.clocks, .counts, Self.slotTermsMatter(broken) ? [] : .slotTerms]
    self.node.raft.eraseIrrelevantState()
    if granularity == .macroSteps { self.node.raft.eraseFlowControl() }
  }

  /// Whether a node's behavior depends on the term in which it stored a self-approved entry. Only some mutants read that term.
  static func slotTermsMatter(_ broken: BrokenRules) -> Bool { !broken.isDisjoint(with: [.slotsCountAsLog, .recoveredKeepOldTerm]) }

  /// A copy of this fingerprinter that also ignores the node's election state. Use it once no candidate can win the election for the
  /// node's current term.
  var afterElection: Self {
    var later = self
    later.node.raft.eraseElection(isDurable: !node.isDiskSlow)
    return later
  }

  /// The node's fingerprint including node IDs, so that symmetric states are not merged.
  var exact: Fingerprint {
    var fingerprint = node.fingerprint(omitting: omissions)
    fingerprint.combine(node.raft.replica.id.value)
    return fingerprint
  }

  /// Returns a fingerprint of the node's own state. It includes neither node IDs nor the node's knowledge of its peers.
  func own(_ exchange: ValueSwap) -> Fingerprint {
    let id = node.raft.replica.id
    var fingerprint = node.fingerprint(omitting: omissions, aliases: aliases(peer: id, exchange))
    if let change {
      // A node that is being added or removed is not interchangeable with the others, so include whether the membership change adds it,
      // removes it or neither. Also include how much of the change the node has applied.
      fingerprint.combine(change.parts(nodeCount: nodeCount).first { $0.node == id }.map { $0.kind == .add ? 1 : 2 } ?? 0)
      fingerprint.combine(UInt64(change.stage(of: node.raft.replica, nodeCount: nodeCount).rawValue))
    }
    return fingerprint
  }

  /// Returns a fingerprint of what this node, as a leader or candidate, knows about `peer`. The fingerprint identifies this node by its
  /// term, not by its ID.
  func knowledge(of peer: NodeID, _ exchange: ValueSwap) -> Fingerprint {
    var encoder = StateEncoder(omitting: omissions, aliases: aliases(peer: peer, exchange))
    encoder.encode(node.raft.replica.term)
    encoder.encode(node.raft.replica.state)
    if node.raft.replica.role == .leader { encoder.encode(node.raft.replica.tracker.progress) }
    return encoder.fingerprint
  }

  private func aliases(peer: NodeID, _ exchange: ValueSwap) -> NodeAliases {
    NodeAliases(of: node.raft.replica, peer: peer, nodeCount: nodeCount, exchange: exchange)
  }
}
