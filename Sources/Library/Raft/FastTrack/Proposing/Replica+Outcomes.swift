/// What a proposer knows when another value is committed at its proposal's index.
struct ProposalLoss {
  /// Whether the leader may have appended the proposal at a later index (rule E10).
  var mayBeMoved: Bool
  /// What to do otherwise.
  var response: Policies.LossResponse
}

/// A proposer learns the outcome of its proposal from the value that is committed at its index: in its own log, or from a rejection.
extension Replica {
  /// Resolves this node's proposals whose target indexes have committed. A proposal may move to another index only after its current index
  /// has committed (rule L1).
  mutating func resolveProposals() {
    guard fastPath else { return }
    let known = min(log.knownCommit, log.lastIndex)
    if config.rules.yieldsUnderContention { proposer.contention.commit(through: known) }
    if proposer.firstIndex > known { return }
    var reader: LogReader = LogReader()
    for position in proposer.inFlight.indices where proposer.inFlight[position].lostAt == nil {
      if proposer.inFlight[position].entry.index <= known {
        resolveFromLog(position, &reader)
      } else if proposer.isInOrder {
        break
      }
    }
    proposer.removeResolved()
    if config.rules.movesLosers && proposer.firstIndex <= known { resolveMoves(through: known) }
    retryLostProposals()
  }

  /// Settles a proposal by the value that this node's log has at its committed index. If that is compacted, the outcome is unknown, unless
  /// another node may still tell.
  private mutating func resolveFromLog(_ position: Int, _ reader: inout LogReader) {
    if proposer[moveAt: position].hasLostIndex { return }
    let index: LogIndex = proposer.inFlight[position].entry.index
    // If the entry is temporarily unreadable, ``resumeReading()`` will retry.
    if let winner = reader.label(at: index, in: &log) { return resolve(position, winner: winner.content) }
    let isCompacted: Bool = index < log.firstIndex
    let mayAskOthers: Bool = role != .leader && looksBeyondCompaction
    if isCompacted && !mayAskOthers { resolve(position, winner: nil) }
  }

  /// Learns from a rejection which indexes are taken (rule L5), and perhaps which value is committed at the proposal's index (rule E3).
  ///
  /// A committed value never changes, so a rejection is valid regardless of its sender, its term or how late it arrives.
  mutating func handleRejection(_ rejection: FastRejection) {
    if broken.contains(.refusalMovesProposal) { proposer.moveProposal(at: rejection.index) }
    if rejection.freeIndex > 0 {
      // The sender may be wrong, so believe it only up to the end of the window.
      let windowEnd: LogIndex = max(log.lastIndex, rejection.commit) + config.fastWindow
      proposer.taken = max(proposer.taken, min(rejection.freeIndex - 1, windowEnd))
    }
    guard rejection.reportsOutcome else { return }
    let isCompacted: Bool = rejection.occupant == nil && rejection.index <= rejection.commit
    if isCompacted && !isLastResort(rejection) {
      let isOpen: Bool = proposer.inFlight.contains { $0.entry.index == rejection.index }
      if isOpen { record(.reasoned(.outlastsCompaction(index: rejection.index))) }
      return
    }
    for position in proposer.inFlight.indices where proposer.inFlight[position].lostAt == nil {
      let isRejected: Bool = proposer.inFlight[position].entry.index == rejection.index && !proposer[moveAt: position].hasLostIndex
      if isRejected { resolve(position, from: rejection) }
    }
    proposer.removeResolved()
    retryLostProposals(committed: rejection.commit)
  }

  /// Settles a proposal if the rejection says that its index is committed. If the index merely has another value, resends the proposal
  /// soon.
  private mutating func resolve(_ position: Int, from rejection: FastRejection) {
    if rejection.index <= rejection.commit {
      let takesCompactionForLoss: Bool = rejection.occupant == nil && broken.contains(.compactedRejectionMovesProposal)
      resolve(position, winner: takesCompactionForLoss ? ContentID.none : rejection.occupant)
    } else if rejection.occupant != proposer.inFlight[position].entry.content {
      // The other value is not known to be committed yet. A node that lags learns that only from the rejection of a resent proposal.
      proposer.resendSoon(position, retransmitTicks: config.rules.fastRetransmitTicks)
    }
  }

  /// Ends a proposal whose index has committed, unless it has lost that index.
  ///
  /// - Parameter winner: The committed value, or nil if the entry was compacted. The outcome is then unknown: the proposal may have
  ///   committed, so a retry could commit it twice.
  private mutating func resolve(_ position: Int, winner: ContentID?) {
    let content: ContentID = proposer.inFlight[position].entry.content
    let index: LogIndex = proposer.inFlight[position].entry.index
    if let winner, winner != content { return lose(position, to: winner) }
    let outcome: FastOutcome = winner == nil ? .unknown(content: content, index: index) : .committed(content: content, index: index)
    fastOutcomes.append(outcome)
    record(.proposalSettled(outcome))
    if config.rules.yieldsUnderContention { noteWin(of: position) }
    proposer.markResolved(position)
  }

  /// Handles a proposal whose index went to another value. Depending on the settings, the proposer waits for the leader to append it at a
  /// later index, forwards it as a classic proposal, or tries a new index.
  private mutating func lose(_ position: Int, to winner: ContentID) {
    // Losing to this node's own earlier proposal, which the leader moved here, is no new sign of contention.
    let isOwnMove: Bool = winner.isMoved && winner.node == id
    if config.rules.yieldsUnderContention && !isOwnMove { proposer.contention.lose() }
    let loss: ProposalLoss = mutated(ProposalLoss(mayBeMoved: proposer[moveAt: position].term > 0, response: policies.afterLoss))
    if loss.mayBeMoved { return awaitMove(position) }
    switch loss.response {
    case .handOver: proposer.markLost(position)
    case .retryAtOnce: proposer.backOff(position, ticks: 0)
    case .retryAfterBackoff: proposer.backOff(position, ticks: drawBackoff(afterLosses: proposer.inFlight[position].attempt))
    }
  }

  /// A random number of ticks whose range doubles with each loss, so that rivals do not choose the same index again.
  private mutating func drawBackoff(afterLosses losses: Int) -> Int {
    let doublings: Int = min(losses, Int.bitWidth / 2)
    return 1 + draw(below: min(1 << doublings, config.rules.fastBackOffTicksMax))
  }
}
