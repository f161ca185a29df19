#if RealNodes
  import Raft

  /// A node that joins replays the cluster's earlier memberships. If one of them has a former node with the same ID, the joiner must not
  /// take its place. The leader's commit index at the first contact separates the two: it includes the joiner's addition as a learner,
  /// and precedes its promotion.
  extension ReplicatedNode {
    static var joiningReason: String { "this node is still catching up with the cluster that it has joined" }

    /// Whether the log has more than the entries that a founding member writes for itself.
    var hasLeadersEntries: Bool { (try? node.storage.term(at: node.storage.lastIndex())) ?? 0 > 1 }

    /// Whether this node has yet to apply the membership that it has joined.
    var isCatchingUp: Bool { node.storage.lastIndex() == 0 || state.appliedIndex < identity.joinIndex }

    /// Whether this node's ID is a voter in the applied membership, and that membership may be from before this node joined.
    var hasPredecessorsVote: Bool {
      guard state.appliedIndex < identity.joinIndex else { return false }
      return state.members.voters.contains(config.raft.id) || state.members.votersOutgoing.contains(config.raft.id)
    }

    /// Takes the join index from the first append or snapshot. A founding member needs one too if the cluster has gone on without it,
    /// because it may have been removed and added again.
    func noteJoinIndex(in message: Message) {
      guard identity.joinIndex == 0, message.kind == .append || message.kind == .snapshot, !hasLeadersEntries else { return }
      let lastIndex: LogIndex = node.storage.lastIndex()
      // A founding member may be needed in the election that recovers a fast commit.
      let commit: LogIndex = lastIndex == 0 ? max(message.commit, message.fastCommit) : message.commit
      let index: LogIndex = message.snapshot?.index ?? commit
      guard index > lastIndex else { return }
      identity.joinIndex = index
      isJoinIndexUnsaved = true
      hasUnsavedIdentity = true
      saveIdentity()
    }
  }
#endif
