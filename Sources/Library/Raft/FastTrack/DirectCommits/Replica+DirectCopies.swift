/// Rule E6.2: voters copy their acknowledgements and votes to the proposer.
///
/// A copy waits for the same write as its original (rule R11). That includes the copy that a proposer sends to itself. Copies are never
/// retransmitted: if one is lost, the proposer learns of the commit from the leader.
extension Replica {
  /// Whether this node's proposals ask the voters to answer it as well as the leader, so that it can detect the commit by itself.
  @inline(__always)
  var asksForDirectCommits: Bool { config.rules.commitsDirectly && !direct.isSuspended && role != .leader }

  /// Handles an append's *release*: the leader's permission for the entries' proposers to count acknowledgements themselves. The node
  /// acknowledges the entries to those proposers, and if it is one of them, notes how far it may commit.
  ///
  /// - Parameters:
  ///   - lastNew: The index of the append's last entry.
  ///   - isNew: Whether the append added entries to the log.
  mutating func handleRelease(_ release: DirectRelease, lastNew: LogIndex, isNew: Bool) {
    if isNew {
      for node in release.waiting where node != leader { copyAcknowledgement(of: lastNew, to: node) }
    }
    guard release.waiting.contains(id) else { return }
    direct.evidence.released = max(direct.evidence.released, min(release.index, lastNew))
    if broken.contains(.leaderAppendAcknowledges) { direct.evidence.acknowledge(lastNew, by: leader) }
  }

  /// Sends a proposer a copy of this node's acknowledgement of `index`, so that it can count a quorum itself. Other followers send none if
  /// the proposer and the leader already are a quorum.
  mutating func copyAcknowledgement(of index: LogIndex, to proposer: NodeID) {
    let isNeeded: Bool = id == leader || id == proposer || !formsQuorumWithLeader(proposer)
    if isNeeded { sendCopy(Message(kind: .appendResponse, to: proposer, index: index)) }
  }

  /// Sends a proposer a copy of this follower's votes for its proposals, so that it can count a fast quorum itself. The leader sends none,
  /// because its acknowledgement is its vote.
  mutating func copyVotes(_ votes: [Entry], to proposer: NodeID) {
    guard role == .follower, leader != noNode, proposer != leader, !formsQuorumWithLeader(proposer) else { return }
    if let last: Entry = votes.last { sendCopy(Message(kind: .fastVote, to: proposer, index: last.index, entries: votes)) }
  }

  /// Whether the proposer needs to hear only from the leader, as with three voters.
  private mutating func formsQuorumWithLeader(_ proposer: NodeID) -> Bool {
    let voters: NodeIDSet = tracker.config.voters.incoming.voters
    return decisionQuorum(voters: voters.count) <= 2 && voters.contains(proposer) && voters.contains(leader)
  }

  /// Sends an acknowledgement or vote that is marked as the proposer's copy, if this node is a voter and the proposer a member.
  private mutating func sendCopy(_ message: consuming Message) {
    guard tracker.config.voters.contains(id), tracker.progress.position(of: message.to) != nil else { return }
    message.isCopy = true
    send(message)
  }
}
