/// Rule E10.5: a proposal that the leader may have moved succeeds when its moved entry commits. It is handed over only once that can no
/// longer happen.
extension Replica {
  /// Keeps a proposal open although it has lost its index, because its moved entry may still commit.
  mutating func awaitMove(_ position: Int) {
    proposer[moveAt: position].hasLostIndex = true
    // The leader may never have received it.
    proposer.retransmitOnNextTick(position, retransmitTicks: config.rules.fastRetransmitTicks)
  }

  /// Resolves the proposals that are still open although their indexes have committed.
  mutating func resolveMoves(through known: LogIndex) {
    proposer.searched = max(proposer.searched, proposer.firstIndex)
    skipCompactedEntries()
    findMovedEntries(through: known)
    guard proposer.searched >= log.committed else { return }
    // Terms never fall along a log, so no entry of an earlier term can follow.
    let reachedTerm: Term = broken.contains(.handoverFollowsNewTerm) ? term : log.termOrZero(at: log.committed)
    for position in proposer.inFlight.indices {
      let move: PendingMove = proposer[moveAt: position]
      if move.term < reachedTerm && !move.mayBeInSnapshot { stopAwaitingMove(position) }
    }
    proposer.removeResolved()
  }

  mutating func handleMoveRefusal(of content: ContentID?) {
    guard let content, let position: Int = proposer.position(of: content) else { return }
    stopAwaitingMove(position)
    proposer.removeResolved()
  }

  /// Skips the part of the log that is compacted. The proposals whose moved entries could be there can then only expire.
  private mutating func skipCompactedEntries() {
    let compacted: LogIndex = log.firstIndex - 1
    guard proposer.searched < compacted else { return }
    for position in proposer.inFlight.indices where proposer.inFlight[position].entry.index < compacted {
      proposer[moveAt: position].mayBeInSnapshot = true
    }
    proposer.searched = compacted
  }

  /// Searches the newly committed entries for this node's moved ones, and reports their proposals as committed.
  private mutating func findMovedEntries(through known: LogIndex) {
    var reader = LogReader()
    while proposer.searched < known, let content: ContentID = reader.label(at: proposer.searched + 1, in: &log)?.content {
      proposer.searched += 1
      guard content.isMoved, content.node == id, let position: Int = proposer.position(of: content.original) else { continue }
      let outcome: FastOutcome = .committed(content: content.original, index: proposer.searched)
      fastOutcomes.append(outcome)
      record(.proposalSettled(outcome))
      proposer.markResolved(position)
      // The later proposals in flight are probably pushed along too.
      let laterCount: Int = proposer.inFlight.count - position - 1
      proposer.reserved = proposer.searched + LogIndex(laterCount)
    }
    proposer.removeResolved()
  }

  /// Gives up on a moved entry. The proposal is handed over once it is known to have lost its index (rule E4).
  private mutating func stopAwaitingMove(_ position: Int) {
    proposer[moveAt: position].term = 0
    if proposer[moveAt: position].hasLostIndex { proposer.markLost(position) }
  }
}
