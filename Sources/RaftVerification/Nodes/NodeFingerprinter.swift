import Raft

/// Tells the states of a node apart, by its whole encoding but for what is erased in it. `RawNode+Erasing.swift` says what that is, and why.
///
/// A test searches without erasing, and demands that this leads to no state which the search with these fingerprints misses.
struct NodeFingerprinter {
  private var node: NodeState
  private let nodeCount: Int
  private let change: PlannedChange?
  private let omissions: StateOmissions

  init(_ node: NodeState, nodeCount: Int, change: PlannedChange?, broken: BrokenRules, grain: Grain) {
    self.node = node
    self.nodeCount = nodeCount
    self.change = change
    omissions = [.clocks, .counts, Self.slotTermsMatter(broken) ? [] : .slotTerms]
    self.node.raft.eraseWhatNoSearchNeeds()
    if grain == .macroSteps { self.node.raft.eraseFlowControl() }
  }

  /// Whether the term in which a slot was filled matters: only to mutants, the rules never look at it.
  static func slotTermsMatter(_ broken: BrokenRules) -> Bool { !broken.isDisjoint(with: [.slotsCountAsLog, .recoveredKeepOldTerm]) }

  /// The same once nobody may win the election of the node's term any more.
  var afterElection: Self {
    var later = self
    later.node.raft.eraseElection(isDurable: !node.isDiskSlow)
    return later
  }

  /// The state with all names of nodes in it.
  var exact: Fingerprint {
    var fingerprint = node.fingerprint(omitting: omissions)
    fingerprint.combine(node.raft.replica.id.value)
    return fingerprint
  }

  /// The state whatever the nodes are called, without what the node knows of others.
  func own(_ exchange: ValueExchange) -> Fingerprint {
    let id = node.raft.replica.id
    var fingerprint = node.fingerprint(omitting: omissions, aliases: aliases(peer: id, exchange))
    if let change {
      // Who comes or goes is no node like the others, and it matters who knows of it.
      fingerprint.combine(change.parts(nodeCount: nodeCount).first { $0.node == id }.map { $0.kind == .add ? 1 : 2 } ?? 0)
      fingerprint.combine(UInt64(change.stage(of: node.raft.replica, nodeCount: nodeCount).rawValue))
    }
    return fingerprint
  }

  /// What a leader or a candidate knows of one node. The term names who knows it.
  func knowledge(of peer: NodeID, _ exchange: ValueExchange) -> Fingerprint {
    var encoder = StateEncoder(omitting: omissions, aliases: aliases(peer: peer, exchange))
    encoder.encode(node.raft.replica.term)
    encoder.encode(node.raft.replica.state)
    if node.raft.replica.role == .leader { encoder.encode(node.raft.replica.tracker.progress) }
    return encoder.fingerprint
  }

  private func aliases(peer: NodeID, _ exchange: ValueExchange) -> NodeAliases {
    NodeAliases(of: node.raft.replica, peer: peer, nodeCount: nodeCount, exchange: exchange)
  }
}
