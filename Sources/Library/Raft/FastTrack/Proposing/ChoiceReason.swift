/// Why a node made a choice on the fast track that the choice itself does not explain.
public enum ChoiceReason: Hashable, Sendable {
  // MARK: Forwarding a proposal, although the fast track is open

  /// The proposal would have to skip this stale entry, and the leader would have to fill the gap with no-ops (rule E5).
  case staleEntry(index: LogIndex)
  /// The node is no longer a member, so its log is probably behind (rule E3).
  case removed
  /// A rejection has reported that the indexes up to `taken` are in use, while the node's log ends at `last` (rule E3).
  case behind(taken: LogIndex, last: LogIndex)
  /// The node has missed two heartbeats, so its log is probably behind (rule E3).
  case missedHeartbeats(ticks: Int)
  /// Without the leader's offer to move the loser, a collision would take longer than classic Raft (rule E10.3).
  case noMoveOffer
  /// A fast proposal would not answer the client sooner than a forwarded one (rule E12).
  case steppedAside(SteppingAsideCause)

  // MARK: Skipping indexes (rule L6)

  /// Another of the node's proposals is waiting at the index.
  case ownProposal(index: LogIndex)
  /// The node has a self-approved entry at the index.
  case selfApproved(index: LogIndex, content: ContentID)
  /// A rejection has reported that the index is in use.
  case reportedTaken(index: LogIndex)
  /// The node leaves one index for each proposal that it has forwarded and has not seen appended.
  case roomForForwarded(first: LogIndex, last: LogIndex)
  /// The node expects the leader to move its earlier proposals up to this index.
  case roomForMoved(index: LogIndex)
  /// The proposal has lost so many indexes that the node aims beyond the next free one.
  case aimsAhead(losses: Int)

  // MARK: Waiting, or not waiting

  /// The node casts no vote for its self-approved entry, because that is stale (rule E5).
  case withholdsStaleVote(index: LogIndex)
  /// The leader decides at once, because a stale self-approved entry keeps it from storing the proposal (rule E5).
  case decidesOverStaleEntry(index: LogIndex)
  /// The leader answers a read that it had been holding until this released index committed (rule E6.4).
  case heldRead(index: LogIndex)
  /// A rejection did not say which value won the index, so the proposer keeps waiting (rule E7.3).
  case outlastsCompaction(index: LogIndex)
}

/// Why a fast proposal would not answer its client sooner than a forwarded one (rule E12).
public enum SteppingAsideCause: UInt8, Hashable, Sendable {
  /// A majority's acknowledgements committed the node's last one before a fast quorum's votes did.
  case acknowledgementsFirst
  /// The leader's append arrived before the node had written its own self-approved entry. Only a run of release 0.13 has this.
  case slowDisk
  /// There are at most three voters, so the leader's acknowledgement commits a forwarded proposal as soon as votes could.
  case fewVoters
}
