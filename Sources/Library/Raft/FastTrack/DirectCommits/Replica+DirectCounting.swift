/// Rule E6.3: a proposer counts copies of acknowledgements and votes, and commits its entry without waiting for the leader to do so.
///
/// Whether an entry is committed is a fact about the voters' disks, so any node that sees the evidence may conclude it.
///
/// ```
///                 delay 1           delay 2                       delay 3
/// by acks         forward           append; the leader's ack      acks to the proposer ✓
/// by votes        propose to all    append; votes to the proposer ✓
/// ```
extension Replica {
  /// Whether a message of the current term is a voter's copy of an acknowledgement or vote, which this follower counts to commit its own
  /// proposal.
  @inline(__always)
  func countsAsCopy(_ message: Message) -> Bool { message.isCopy && config.rules.commitsDirectly && role == .follower && !message.reject }

  /// Counts a voter's copy of its append response, and commits this follower's proposals if that completes a quorum.
  mutating func countAcknowledgement(in copy: Message) {
    guard copy.index > log.knownCommit else { return }
    direct.evidence.acknowledge(copy.index, by: copy.from)
    if config.recordsDecisions {
      record(.directAcknowledgementCounted(index: copy.index, voter: copy.from, count: directAcknowledgements(of: copy.index)))
    }
    commitDirectly()
  }

  /// Counts a voter's copies of its votes for this node's proposals.
  mutating func countCopiedVotes(_ votes: [Entry], of voter: NodeID) {
    guard tracker.progress.position(of: voter) != nil else { return }
    let commit: LogIndex = log.knownCommit
    let end: LogIndex = windowEnd(behind: log.lastIndex)
    for vote in votes where vote.content.node == id {
      guard vote.index > commit, vote.index <= end else { continue }
      let result: PossibleEntries.VoteCount = direct.evidence.votes.count(voter: voter, entry: vote, digest: digest, countsRepeats: false)
      if broken.contains(.votesCountAsAcknowledgements) { direct.evidence.acknowledge(vote.index, by: voter) }
      guard config.recordsDecisions, case .counted = result else { continue }
      record(.directVoteCounted(index: vote.index, voter: voter, count: directVotes(for: vote.content, at: vote.index)))
    }
    commitDirectly()
  }

  /// Lets a follower commit, without waiting for the leader, as far as the copied acknowledgements and votes prove and the leader has
  /// permitted. Only the fast commit index advances, even on acknowledgements (rule R15).
  mutating func commitDirectly() {
    guard role == .follower else { return }
    let before: LogIndex = log.knownCommit
    if broken.contains(.votesCommitWithoutEntry) { commitByVotesAlone() }
    if direct.evidence.released > before {
      commitByAcknowledgements()
      commitByVotes()
    }
    direct.evidence.forget(through: log.knownCommit)
    if log.knownCommit > before { resolveProposals() }
  }

  /// Whether this node has applied every membership change up to `index`, and so counts a quorum among the same voters as the leader.
  package func knowsVoters(through index: LogIndex) -> Bool {
    if tracker.config.voters.incoming.isEmpty { return false }
    return broken.contains(.countsWithLaggingConfiguration) || !hasUnappliedConfChanges(through: index)
  }

  /// Commits the highest entry of this term that a majority has acknowledged, as the leader would (rule R6), but no further than the leader
  /// has permitted (`released`).
  private mutating func commitByAcknowledgements() {
    let evidence: DirectEvidence = direct.evidence
    let index: LogIndex = min(tracker.config.voters.committedIndex { evidence.acknowledged(by: $0) }, evidence.released)
    let from: LogIndex = log.knownCommit
    guard index > from, log.termOrZero(at: index) == term, knowsVoters(through: index) else { return }
    commitDirectly(through: index)
    directCommit.acknowledged = index
    if config.recordsDecisions {
      record(.committedByAcknowledgements(from: from, to: index, count: directAcknowledgements(of: index)))
    }
  }

  /// Commits each next index at which a fast quorum voted for the leader's entry. As at the leader, indexes commit in order (rule R5).
  private mutating func commitByVotes() {
    let released: LogIndex = direct.evidence.released
    var reader = LogReader()
    while true {
      let index: LogIndex = broken.contains(.directCommitOutOfOrder) ? released : log.knownCommit + 1
      guard index > log.knownCommit, index <= released, hasFastQuorumOfCopies(at: index, &reader) else { return }
      guard knowsVoters(through: index) else { return }
      commitDirectly(through: index)
      guard config.recordsDecisions, let content: ContentID = reader.label(at: index, in: &log)?.content else { continue }
      record(.committedByVotes(index: index, count: directVotes(for: content, at: index)))
    }
  }

  /// Whether the votes copied to this proposer make a fast quorum for the leader's entry at `index`. It counts as ``directVotes(for:at:)``
  /// does, but without allocating, because it runs for every copy.
  private mutating func hasFastQuorumOfCopies(at index: LogIndex, _ reader: inout LogReader) -> Bool {
    let voters: NodeIDSet = tracker.config.voters.incoming.voters
    let quorum: Int = fastCommitQuorum(voters: voters.count)
    let hasLeaderVoted: Bool = voters.contains(leader) && index <= direct.evidence.acknowledged(by: leader)
    let leaderCount: Int = hasLeaderVoted ? 1 : 0
    let copyCount: Int = direct.evidence.votes.voteCount(at: index)
    guard copyCount > 0, copyCount + leaderCount >= quorum else { return false }
    guard let entry: Entry = reader.entry(at: index, in: &log), entry.term == term else { return false }
    // The leader's vote is its acknowledgement, and never a copy.
    let hasLeaderCopy: Bool = voters.contains(leader) && direct.evidence.votes.contains(entry.content, at: index, of: leader)
    let followerCount: Int = direct.evidence.votes.voteCount(at: index, for: entry.content, among: voters) - (hasLeaderCopy ? 1 : 0)
    return followerCount + leaderCount >= quorum && direct.evidence.votes.hasValue(matching: entry, digest: digest)
  }

  /// Marks the entries up to `index` as committed on this follower's own count of a quorum.
  mutating func commitDirectly(through index: LogIndex) {
    raiseFastCommitIndex(to: index)
    directCommit.index = index
    let released: LogIndex = direct.evidence.released
    trace(.fastCommit, in: .full, .index(released))
  }

  /// Tallies the voters whose copied acknowledgements cover an uncommitted index, and compares them with a majority.
  package func directAcknowledgements(of index: LogIndex) -> QuorumCount {
    count { direct.evidence.acknowledged(by: $0) >= index ? true : nil }
  }

  /// The voters that this node knows to have voted for its proposal, against the fast quorum. The leader's acknowledgement is its vote,
  /// once its append has shown which value it acknowledges.
  package func directVotes(for content: ContentID, at index: LogIndex) -> QuorumCount {
    let evidence: DirectEvidence = direct.evidence
    let isAcknowledged: Bool = index <= evidence.released && index <= evidence.acknowledged(by: leader)
    let hasLeaderVoted: Bool = isAcknowledged && log.entry(at: index)?.content == content
    let voters: [NodeID] = tracker.config.voters.incoming.voters.ids
    let agreeing: [NodeID] = voters.filter { $0 == leader ? hasLeaderVoted : evidence.votes.contains(content, at: index, of: $0) }
    return QuorumCount(incoming: QuorumCount.Half(voters: voters, agreeing: agreeing, needed: fastCommitQuorum(voters: voters.count)))
  }
}
