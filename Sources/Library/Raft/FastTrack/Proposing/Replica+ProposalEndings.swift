/// Rule E7: a bounded proposal neither outlives its expiry in the leader's tally, nor ends early because of a transfer or a compaction.
extension Replica {
  package var guardsProposalEndings: Bool { policies.guardsProposalEndings }

  /// The ticks after which a proposal expires (rule E4).
  var proposalLifetime: Int { 2 * config.electionTicks }

  /// Rule E7.1: drops the votes for indexes that have been undecided for an election timeout. A live proposal is retransmitted, and so
  /// gets its votes again.
  mutating func ageVotes(_ leadership: inout Leadership) {
    if broken.contains(.votesNeverExpire) { return }
    for index in leadership.fast.possibleEntries.age(above: log.lastIndex, ticksMax: config.electionTicks) {
      record(.votesExpired(index: index))
    }
  }
}

/// A *handover* is a fast proposal that lost its index and is forwarded as a classic one. It reaches the leader a round trip late, and may
/// then meet a transfer or a full log. Holding it is as safe as a delay in the network (rule E7.2).
extension Replica {
  /// Whether a forwarded proposal is a handover (a fast proposal that lost its index), and this node has room to queue it until it can
  /// append or forward it.
  func mayHold(_ proposal: Message) -> Bool {
    guard guardsProposalEndings, proposal.handoverTicks > 0, !broken.contains(.handoversNotHeld) else { return false }
    let mayPassOn: Bool = role == .leader || !config.disableProposalForwarding
    return mayPassOn && direct.heldHandovers.count < config.fastProposalsMax
  }

  /// Appends or forwards a handover (a fast proposal that lost its index). If that is not possible now, queues it until it is, or until it
  /// expires.
  mutating func submitOrHold(_ handover: Message) {
    guard let reason: ProposalRefusal = submit(handover: handover) else { return }
    record(.handoverHeld(proposer: handover.from, reason: reason))
    // Each entry waits by itself, because a busy leader may never have room for all of them at once.
    for (position, entry) in handover.entries.enumerated() {
      var part: Message = handover
      part.proposalNumber = handover.proposalNumber.map { $0 &+ UInt64(position) }
      part.entries = [entry]
      part.handoverTicks = min(handover.handoverTicks, UInt64(proposalLifetime))
      direct.heldHandovers.append(part)
    }
  }

  /// Appends or forwards the queued handovers (fast proposals that lost their indexes), oldest first, until one has to wait again.
  mutating func submitHeldHandovers() {
    while let first: Message = direct.heldHandovers.first, haltReason == nil, submit(handover: first) == nil {
      direct.heldHandovers.removeFirst()
      record(.handoverResumed(proposer: first.from))
    }
  }

  /// Ages the queued handovers (fast proposals that lost their indexes) by one tick, drops those that have expired, and retries the rest.
  mutating func ageHeldHandovers() {
    if direct.heldHandovers.isEmpty { return }
    for handover in direct.heldHandovers where handover.handoverTicks <= 1 { record(.handoverExpired(proposer: handover.from)) }
    direct.heldHandovers.removeAll { $0.handoverTicks <= 1 }
    for position in direct.heldHandovers.indices { direct.heldHandovers[position].handoverTicks -= 1 }
    submitHeldHandovers()
  }

  /// Appends or forwards a handover (a fast proposal that lost its index), or returns why that has to wait.
  private mutating func submit(handover: Message) -> ProposalRefusal? {
    // These checks keep each retry from logging a dropped proposal.
    if leader == noNode { return .noLeader }
    if transferee != noNode { return .transferUnderWay(to: transferee) }
    let sizeMax: UInt64 = config.uncommittedEntriesSizeMax
    if leadership?.admits(handover.entries.payloadSizeInBytes, sizeMax: sizeMax) == false {
      return .uncommittedTailFull(sizeInBytesMax: sizeMax)
    }
    do throws(RaftError) { try stepByRole(handover) } catch {
      if case .proposalDropped(let reason) = error { return reason }
    }
    return nil
  }
}

/// Rule E7.3. One compacted log does not make an outcome unknown, because another log or the leader's memory may still hold it.
extension Replica {
  /// Whether a proposer keeps asking other nodes which value won an index that one log has compacted.
  var looksBeyondCompaction: Bool { policies.looksBeyondCompaction && !broken.contains(.compactionEndsProposal) }

  /// Whether a rejection from a node that has compacted the proposal's index leaves nobody to ask which value won: the sender is the
  /// leader, and this node has compacted the index too. Without rule E7.3, any such rejection is final.
  func isLastResort(_ rejection: FastRejection) -> Bool {
    !looksBeyondCompaction || (rejection.sender == leader && rejection.index < log.firstIndex)
  }

  /// Whether this node leads, has compacted the proposal's index, and can still tell that another value won it.
  func knowsCompactedLoss(of proposal: Entry) -> Bool {
    guard guardsProposalEndings, proposal.index < log.firstIndex, let fast: FastLeadership = leadership?.fast else { return false }
    if broken.contains(.compactedProposalCalledLost) { return true }
    return fast.rulesOutWin(of: proposal)
  }
}
