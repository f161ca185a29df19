#if RealNodes
  import Raft

  /// A read waits for every entry that a client may have seen committed. Direct commits and fast commits can include entries that are not
  /// on the leader's disk yet, so they make reads wait for its sync. A leader whose disk is slow therefore allows neither.
  extension ReplicatedNode {
    private var isSlowLeader: Bool {
      let isDiskSlow: Bool = lastSyncDuration >= electionTimeout || writes.isHanging(since: now - config.raft.electionTicks)
      return isDiskSlow && node.basicStatus.softState.role == .leader
    }

    /// Whether `message` must wait for the end of this leader's sync. Any sync may turn out to be the first slow one, and an entry that
    /// took a shortcut during it would make reads wait for the next sync too, which together can outlast their timeout.
    func awaitsEndOfSync(_ message: Message) -> Bool {
      message.takesShortcut && writes.isSyncing && node.basicStatus.softState.role == .leader && !isSlowLeader
    }

    /// Returns what Raft gets to see of a peer's message. To the sender, a slow leader looks like one without direct commits, behind a link
    /// that loses fast votes. Both are always safe.
    func withoutShortcutsIfSlow(_ message: Message) -> Message? {
      guard message.takesShortcut, isSlowLeader else { return message }
      if message.kind == .fastVote { return nil }
      var plain: Message = message
      plain.wantsDirectCommit = false
      return plain
    }
  }

  extension Message {
    /// Whether the message can lead to a fast commit or a direct commit.
    fileprivate var takesShortcut: Bool { kind == .fastVote ? !reject : wantsDirectCommit }
  }
#endif
