import Raft

/// The fast votes that the leader has counted for uncommitted indexes. The core forgets them at the commit, just when they are needed to
/// say why it was not a fast one.
struct CountedVotes: Sendable {
  private struct Vote: Sendable {
    let voter: NodeID
    let content: ContentID
    let index: LogIndex
  }

  private var votes: [Vote] = []

  mutating func add(_ voter: NodeID, for content: ContentID, at index: LogIndex) {
    votes.append(Vote(voter: voter, content: content, index: index))
  }

  mutating func forget(through index: LogIndex) { votes.removeAll { $0.index <= index } }

  /// Says why a fast proposal has just been committed on the classic track.
  func shortfall(of commit: CommitRecord, in cluster: Cluster) -> FallBack.Cause {
    let counter = commit.committedBy
    guard let replica = cluster.running(counter)?.replica else { return .trackClosed(nil) }
    if replica.role == .leader, let reason = replica.fastTrackClosedReason { return .trackClosed(reason) }
    let voters = replica.tracker.config.voters.incoming.voters.ids
    let needed = QuorumSize.fast(voters: voters.count)
    let leader = commit.isDirect ? replica.leader : counter
    let cast = votes.filter { $0.index == commit.index }
    // The leader supports the value that it has chosen, whichever it voted for.
    let supporters = voters.filter { voter in voter == leader || cast.contains { $0.voter == voter && $0.content == commit.entry.content } }
    let missing = voters.filter { voter in voter != leader && !cast.contains { $0.voter == voter } }
    if supporters.count >= needed && !commit.isDirect { return .earlierIndex(commit.index - 1) }

    let down = missing.filter { cluster.node($0)?.isAlive != true }
    let cutOff = missing.filter { !down.contains($0) && !cluster.isConnected($0, leader) }
    if voters.count - down.count - cutOff.count < needed { return .unreachableVoters(down: down, cutOff: cutOff, needed: needed) }
    let opponentCount = voters.count - supporters.count - missing.count
    let possibleCount = supporters.count + missing.count - down.count - cutOff.count
    if opponentCount > 0 && possibleCount < needed { return .splitVote(votes: supporters.count, needed: needed) }
    let silent = missing.filter { !cluster.isVoteComing(from: $0, at: commit.index) }
    if supporters.count + missing.count - silent.count < needed { return .silentVoters(silent, needed: needed) }
    return .lateVotes(votes: min(supporters.count, needed - 1), needed: needed)
  }
}

extension Cluster {
  /// Whether the voter's vote, or the proposal that it would vote on, is in flight.
  fileprivate func isVoteComing(from voter: NodeID, at index: LogIndex) -> Bool {
    network.messages.contains { item in
      let isVote = item.message.kind == .fastVote && item.message.from == voter
      let isProposal = item.message.kind == .fastProposal && item.message.to == voter
      guard isVote || isProposal, network.linkStatus(of: item) == .inFlight else { return false }
      return item.message.entries.contains { $0.index == index }
    }
  }
}
