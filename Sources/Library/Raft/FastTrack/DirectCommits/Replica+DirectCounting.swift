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
    var start: Int = 0
    while start < votes.count {
      let isAwaited: Bool = votes[start].content.node == id && votes[start].index > commit && votes[start].index <= end
      guard isAwaited else {
        start += 1
        continue
      }
      let (result, positions) = direct.evidence.votes.count(votes, from: start, through: end, of: voter, digest: digest)
      start = positions.upperBound
      if broken.contains(.votesCountAsAcknowledgements) { direct.evidence.acknowledge(votes[start - 1].index, by: voter) }
      guard config.recordsDecisions, case .counted = result else { continue }
      for vote in votes[positions] {
        record(.directVoteCounted(index: vote.index, voter: voter, count: directVotes(for: vote.content, at: vote.index)))
      }
    }
    commitDirectly()
  }

  /// Lets a follower commit, without waiting for the leader, as far as the copied acknowledgements and votes prove and the leader has
  /// permitted. Only the fast commit index advances, even on acknowledgements (rule R15).
  @inline(__always)
  mutating func commitDirectly() {
    if !direct.evidence.isEmpty && role == .follower { commitOnEvidence() }
  }

  private mutating func commitOnEvidence() {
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
    guard direct.evidence.acknowledgements.count >= QuorumSize.classic(voters: tracker.config.voters.incoming.voters.count) else { return }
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
    while log.knownCommit < released {
      let index: LogIndex = broken.contains(.directCommitOutOfOrder) ? released : log.knownCommit + 1
      let entries: ArraySlice<Entry> = entriesWithFastQuorum(from: index, through: min(released, runLimit(from: index)))
      guard let last: LogIndex = entries.last?.index, knowsVoters(through: last) else { return }
      commitDirectly(through: last)
      guard config.recordsDecisions else { continue }
      for entry in entries { record(.committedByVotes(index: entry.index, count: directVotes(for: entry.content, at: entry.index))) }
    }
  }

  /// If the copies make a fast quorum for the leader's entry at `index`, returns that entry, and the following ones up to `limit` that
  /// have the same voters.
  private mutating func entriesWithFastQuorum(from index: LogIndex, through limit: LogIndex) -> ArraySlice<Entry> {
    let voters: NodeIDSet = tracker.config.voters.incoming.voters
    let quorum: Int = fastCommitQuorum(voters: voters.count)
    let acknowledgers: VotesByAcknowledgement = votesByAcknowledgement(of: index)
    let copyCount: Int = direct.evidence.votes.voteCount(at: index)
    guard copyCount > 0, copyCount + acknowledgers.count >= quorum else { return [] }
    let entries: [Entry] = log.run(from: index, through: min(limit, acknowledgers.last, direct.evidence.votes.endOfRun(at: index)))
    guard !entries.isEmpty, entries[0].term == term else { return [] }
    let content: ContentID = entries[0].content
    var holders: Int = voters.count { direct.evidence.hasVote(of: $0, for: content, at: index, acknowledgers) }
    if broken.contains(.proposerCountedTwice) && acknowledgers.proposer == id && direct.evidence.votes.vote(of: id, at: index) == content {
      holders += 1
    }
    return holders >= quorum ? entries[..<direct.evidence.votes.countWithSameVoters(entries, digest: digest)] : []
  }

  /// Finds which of the leader and this proposer have acknowledged `index`. For these two, that counts as a vote (rules E6.3, E6.5).
  @inline(__always)
  private func votesByAcknowledgement(of index: LogIndex) -> VotesByAcknowledgement {
    direct.evidence.votesByAcknowledgement(of: index, leader: leader, proposer: votesByOwnAcknowledgement ? id : nil)
  }

  /// Whether this node's acknowledgement of its own proposal counts as its vote (rule E6.5).
  @inline(__always)
  package var votesByOwnAcknowledgement: Bool { !config.rules.legacy.writesOwnProposalsTwice }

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

  /// The voters that this node knows to have voted for its proposal, against the fast quorum. The leader's acknowledgement and this
  /// node's own are votes, once the leader's append has shown which value they acknowledge.
  package func directVotes(for content: ContentID, at index: LogIndex) -> QuorumCount {
    let isLeadersValue: Bool = index <= direct.evidence.released && log.entry(at: index)?.content == content
    let acknowledgers: VotesByAcknowledgement = isLeadersValue ? votesByAcknowledgement(of: index) : VotesByAcknowledgement(leader: leader)
    let voters: [NodeID] = tracker.config.voters.incoming.voters.ids
    let agreeing: [NodeID] = voters.filter { direct.evidence.hasVote(of: $0, for: content, at: index, acknowledgers) }
    return QuorumCount(incoming: QuorumCount.Half(voters: voters, agreeing: agreeing, needed: fastCommitQuorum(voters: voters.count)))
  }
}
