/// Rule E13 of release 0.13: with the fast path, a follower sends a forwarded proposal again, on the timer of a fast one, until the leader
/// appends it. That can flood a slow link, so only replays and mutants do it. A leader must still expect such copies from a peer of 0.13.
///
/// Only that leader can tell the copies apart (rule D4), so no copy may get past it once it has appended another. A resent copy carries the
/// term, and so dies with it. The first one is passed on to a later leader as usual, but only by a node that remembers what it appended.
extension Replica {
  @inline(__always)
  private var resendsForwards: Bool {
    let isMutant: Bool =
      broken.contains(.wholeBacklogResent) || broken.contains(.resentForwardHasNoTerm) || broken.contains(.forwardOutlivesLeader)
    return policies.resendsForwards || (isMutant && fastPath)
  }

  /// Creates the message that forwards this node's own writes. If the node resends them, it keeps them for `lifetime` ticks.
  mutating func resendableProposal(of entries: consuming [Entry], lifetime: Int) -> Message {
    var message: Message = forwardedProposal(of: entries)
    message.wantsDirectCommit = asksForDirectCommits
    let isSent: Bool = leader != noNode && !config.disableProposalForwarding
    guard resendsForwards, isSent else { return message }
    message.resendTerm = term
    unplacedForwards.add(message, lifetime: lifetime)
    return message
  }

  mutating func resendForwards() {
    for forward in unplacedForwards.tick(retransmitTicks: config.rules.fastRetransmitTicks) where leader != noNode {
      var message = Message(kind: .propose, to: leader, from: id, entries: forward.entries)
      message.term = broken.contains(.resentForwardHasNoTerm) ? 0 : term
      message.proposalNumber = forward.number
      message.wantsDirectCommit = asksForDirectCommits
      record(.forwardRepeated(leader: leader))
      send(message)
    }
  }

  /// Whether a proposal was sent to this node before it restarted. It may have appended another copy then.
  func isForEarlierRun(_ proposal: Message) -> Bool {
    guard proposal.resendTerm > 0, proposal.from != id else { return false }
    return proposal.resendTerm <= termAtStart && !broken.contains(.forwardOutlivesLeader)
  }
}
