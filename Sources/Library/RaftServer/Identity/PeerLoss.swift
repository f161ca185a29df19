#if RealNodes
  import Raft

  /// A node's proof that a voter has lost state, and may have voted since. That vote may have elected a leader that lacks acknowledged
  /// writes, so this node's log may be their last copy, and no leader may replace it.
  ///
  /// The proof lapses once the node commits a later entry, because the leader then has the whole log.
  struct PeerLoss: Equatable {
    let peer: NodeID
    /// Where this node's log ended when it got the proof.
    let lastIndex: LogIndex

    /// How a node that has lost state begins its refusal of a witness. The exact text is part of the protocol.
    static func admission(by node: NodeID, to witness: NodeID) -> String { "node \(witness) remembers another run of node \(node)" }

    static func isAdmission(_ reply: String, by node: NodeID, to witness: NodeID) -> Bool {
      let opening: Substring = reply.prefix { $0 != ";" && $0 != "," }
      return opening == admission(by: node, to: witness)
    }

    func hasLapsed(atCommit commit: LogIndex) -> Bool { commit > lastIndex }
  }
#endif
