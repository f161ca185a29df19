import Raft

/// Why a message or request had no effect.
package enum IgnoreReason: Hashable, Sendable {
  /// A vote response arrived after the campaign ended. `role` and `term` describe the receiver when the response arrived.
  case answer(role: Role, term: Term)
  /// An append or heartbeat response reached a node that is not the leader. `hasLed` is true if it was the leader earlier in the same term.
  case acknowledgement(role: Role, term: Term, hasLed: Bool)
  /// A proposer did not count a copy of an acknowledgement or a vote (rule E6.2).
  case copy(UncountedCopy)
  /// The configuration already matches the requested membership change.
  case membership
  /// The receiver of an append or snapshot has already committed all the entries in it.
  case entries(commit: LogIndex)
  /// The follower's rejection of an append at `index` is stale. `progress` is the leader's current record of that follower's progress.
  case refusal(index: LogIndex, by: NodeID, progress: ProgressSummary)
}

/// Why a proposer did not count a copy.
package enum UncountedCopy: Hashable, Sendable {
  case alreadyCommitted, settingOff, notFollower
  /// A node does not adopt a term from a copy.
  case laterTerm
  /// The vote was counted before, or its sender or its index is out of range.
  case nothingNew

  init(_ copy: Message, at replica: borrowing Replica) {
    if copy.index <= replica.log.knownCommit {
      self = .alreadyCommitted
    } else if copy.term > replica.term {
      self = .laterTerm
    } else if !replica.config.rules.commitsDirectly {
      self = .settingOff
    } else {
      self = replica.role == .follower ? .nothingNew : .notFollower
    }
  }
}
