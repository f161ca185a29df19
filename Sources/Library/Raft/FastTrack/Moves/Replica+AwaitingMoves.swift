/// Rule E10.5: a proposal that the leader may have moved succeeds when its moved entry commits. It is handed over only once that can no
/// longer happen.
extension Replica {
  /// Keeps a proposal open although another value has won its index, because the leader may have appended it at a later one.
  mutating func awaitMove(_ position: Int) {
    proposer[moveAt: position].hasLostIndex = true
    // The leader may never have received it.
    proposer.resendSoon(position, retransmitTicks: config.rules.fastRetransmitTicks)
  }

  /// Settles the proposals that lost their indexes, and that the leader may have appended at later ones (*moved*). Each succeeds if its
  /// moved entry has committed, and goes to the leader as a classic proposal once none can.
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

  /// Handles the news that no leader will commit this node's proposal at a later index, and stops waiting for that.
  mutating func handleMoveRefusal(of content: ContentID?) {
    guard let content, let position: Int = proposer.position(of: content) else { return }
    stopAwaitingMove(position)
    proposer.removeResolved()
  }

  /// Advances the search for this node's moved entries past the compacted log. A proposal whose moved entry could be there can then only
  /// expire, because sending it again might commit it twice.
  private mutating func skipCompactedEntries() {
    let compacted: LogIndex = log.firstIndex - 1
    guard proposer.searched < compacted else { return }
    for position in proposer.inFlight.indices where proposer.inFlight[position].entry.index < compacted {
      proposer[moveAt: position].mayBeInSnapshot = true
    }
    proposer.searched = compacted
  }

  /// Searches the newly committed entries for this node's proposals that the leader moved to a later index, and reports them as committed.
  private mutating func findMovedEntries(through known: LogIndex) {
    var reader = LogReader()
    while proposer.searched < known, let content: ContentID = reader.label(at: proposer.searched + 1, in: &log)?.content {
      proposer.searched += 1
      guard content.isMoved, content.node == id, let position: Int = proposer.position(of: content.original) else { continue }
      let outcome: FastOutcome = .committed(content: content.original, index: proposer.searched)
      fastOutcomes.append(outcome)
      record(.proposalSettled(outcome))
      proposer.markResolved(position)
      // The leader will probably move the later proposals in flight too, so keep new proposals off the indexes that they will take.
      let laterCount: Int = proposer.inFlight.count - position - 1
      proposer.reserved = proposer.searched + LogIndex(laterCount)
    }
    proposer.removeResolved()
  }

  /// Stops expecting the leader to append a proposal at a later index. Once it is known to have lost its own index, it goes to the leader
  /// as a classic proposal (rule E4).
  private mutating func stopAwaitingMove(_ position: Int) {
    proposer[moveAt: position].term = 0
    if proposer[moveAt: position].hasLostIndex { proposer.markLost(position) }
  }
}
