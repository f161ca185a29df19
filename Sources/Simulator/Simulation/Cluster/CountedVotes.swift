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
  /// The votes that have reached any node. A proposer counts copies of which a crashed leader knows nothing.
  private var deliveredVotes: [Vote] = []
  /// The votes that a delivered proposal has asked for.
  private var askedVotes: [Vote] = []
  /// The votes that were dropped, or whose proposals were.
  private var droppedVotes: [Vote] = []

  mutating func add(_ voter: NodeID, for content: ContentID, at index: LogIndex) {
    votes.append(Vote(voter: voter, content: content, index: index))
  }

  mutating func noteDelivery(of message: Message) {
    // A proposer has voted for its own value, even if that vote never arrives.
    guard message.kind == .fastVote || message.kind == .fastProposal, !message.reject else { return }
    deliveredVotes += message.entries.map { Vote(voter: message.from, content: $0.content, index: $0.index) }
    guard message.kind == .fastProposal else { return }
    askedVotes += message.entries.map { Vote(voter: message.to, content: $0.content, index: $0.index) }
  }

  mutating func noteDrop(of message: Message) {
    guard let voter = message.fastVoter else { return }
    droppedVotes += message.entries.map { Vote(voter: voter, content: $0.content, index: $0.index) }
  }

  mutating func forget(through index: LogIndex) {
    votes.removeAll { $0.index <= index }
    deliveredVotes.removeAll { $0.index <= index }
    askedVotes.removeAll { $0.index <= index }
    droppedVotes.removeAll { $0.index <= index }
  }

  /// Says why a fast proposal has just been committed on the classic track.
  func shortfall(of commit: CommitRecord, in cluster: Cluster) -> FallBack.Cause {
    let counter = commit.committedBy
    guard let replica = cluster.running(counter)?.replica else { return .trackClosed(nil) }
    if replica.role == .leader, let reason = replica.fastTrackClosedReason { return .trackClosed(reason) }
    let voters = replica.tracker.config.voters.incoming.voters.ids
    let needed = QuorumSize.fast(voters: voters.count)
    let leader = commit.isDirect ? replica.leader : counter
    let uncounted = commit.isDirect ? deliveredVotes.filter { bears($0, on: commit, in: cluster) } : []
    let cast = (votes + uncounted).filter { $0.index == commit.index }
    // The leader supports the value that it has chosen, whichever it voted for.
    let supporters = voters.filter { voter in voter == leader || cast.contains { $0.voter == voter && $0.content == commit.entry.content } }
    let missing = voters.filter { voter in voter != leader && !cast.contains { $0.voter == voter } }
    if supporters.count >= needed && !commit.isDirect { return .earlierIndex(commit.index - 1) }

    // A fault that comes after a node's vote has set out does not cost that vote.
    let unheard = missing.filter { voter in !cluster.comingVotes(from: voter, at: commit.index).contains { $0.message.kind == .fastVote } }
    let down = unheard.filter { cluster.node($0)?.isAlive != true }
    let cutOff = unheard.filter { !down.contains($0) && !cluster.isConnected($0, leader) }
    if voters.count - down.count - cutOff.count < needed { return .unreachableVoters(down: down, cutOff: cutOff, needed: needed) }
    let opponentCount = voters.count - supporters.count - missing.count
    let possibleCount = supporters.count + missing.count - down.count - cutOff.count
    if opponentCount > 0 && possibleCount < needed { return .splitVote(votes: supporters.count, needed: needed) }
    let reachable = missing.filter { !down.contains($0) && !cutOff.contains($0) }
    if let cause = hindrance(of: reachable, commit, spareCount: possibleCount - needed, needed: needed, in: cluster) { return cause }
    let silent = missing.filter { cluster.comingVotes(from: $0, at: commit.index).isEmpty }
    if supporters.count + missing.count - silent.count < needed { return .silentVoters(silent, needed: needed) }
    return .lateVotes(votes: min(supporters.count, needed - 1), needed: needed)
  }

  /// A rival costs a value no vote at a node that the value's proposal never reaches.
  private func bears(_ vote: Vote, on commit: CommitRecord, in cluster: Cluster) -> Bool {
    guard vote.index == commit.index else { return false }
    let content = commit.entry.content
    if vote.content == content { return true }
    if askedVotes.contains(where: { $0.voter == vote.voter && $0.index == vote.index && $0.content == content }) { return true }
    return cluster.comingVotes(from: vote.voter, at: vote.index).contains { $0.message.entries.contains { $0.content == content } }
  }

  /// Nil unless commands have hindered more of the missing voters than a fast quorum can spare.
  private func hindrance(of missing: [NodeID], _ commit: CommitRecord, spareCount: Int, needed: Int, in cluster: Cluster) -> FallBack.Cause?
  {
    var slow: [NodeID] = []
    var held: [NodeID] = []
    var dropped: [NodeID] = []
    for voter in missing {
      let coming = cluster.comingVotes(from: voter, at: commit.index)
      if droppedVotes.contains(where: { $0.voter == voter && $0.index == commit.index && $0.content == commit.entry.content }) {
        dropped.append(voter)
      } else if coming.contains(where: { $0.isHeld }) {
        held.append(voter)
      } else if coming.contains(where: { cluster.isSlowed($0.link) }) {
        slow.append(voter)
      }
    }
    guard slow.count + held.count + dropped.count > spareCount else { return nil }
    return .hinderedVoters(slow: slow, held: held, dropped: dropped, needed: needed)
  }
}

extension Cluster {
  /// The voter's votes, and the proposals that it would vote on, that can still arrive.
  fileprivate func comingVotes(from voter: NodeID, at index: LogIndex) -> [InFlightMessage] {
    network.messages.filter { item in
      guard item.message.fastVoter == voter, network.linkStatus(of: item) == .inFlight else { return false }
      return item.message.entries.contains { $0.index == index }
    }
  }
}

extension Message {
  /// The node whose fast vote the message asks for or carries.
  var fastVoter: NodeID? {
    switch kind {
    case .fastProposal: to
    case .fastVote: from
    default: nil
    }
  }
}
