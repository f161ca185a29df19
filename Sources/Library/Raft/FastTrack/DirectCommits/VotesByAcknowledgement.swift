/// The two nodes whose acknowledgements of an index count as votes at a proposer: the leader, which sends it no vote (rule E6.3), and the
/// proposer itself, which may have stored no slot (rule E6.5). An acknowledged entry is reported and demoted like one in a slot.
struct VotesByAcknowledgement {
  let leader: NodeID
  var hasLeader: Bool = false
  /// Nil unless the proposer has acknowledged the index.
  var proposer: NodeID?
  /// The highest index that all of those have acknowledged.
  var last: LogIndex = .max

  var count: Int { (hasLeader ? 1 : 0) + (proposer == nil ? 0 : 1) }
}

extension DirectEvidence {
  /// Finds which of the leader and the proposer have acknowledged `index`.
  func votesByAcknowledgement(of index: LogIndex, leader: NodeID, proposer: NodeID?) -> VotesByAcknowledgement {
    var votes = VotesByAcknowledgement(leader: leader)
    for acknowledgement in acknowledgements where acknowledgement.index >= index {
      guard acknowledgement.node == leader || acknowledgement.node == proposer else { continue }
      if acknowledgement.node == leader { votes.hasLeader = true } else { votes.proposer = proposer }
      votes.last = min(votes.last, acknowledgement.index)
    }
    return votes
  }

  /// Whether a voter counts toward the fast quorum for `content`. Each counts once, and the leader only by its acknowledgement.
  @inline(__always)
  func hasVote(of voter: NodeID, for content: ContentID, at index: LogIndex, _ acknowledgers: VotesByAcknowledgement) -> Bool {
    if voter == acknowledgers.leader { return acknowledgers.hasLeader }
    return voter == acknowledgers.proposer || votes.vote(of: voter, at: index) == content
  }
}
