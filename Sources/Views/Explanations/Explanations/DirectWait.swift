import Raft
import Runs
import Simulation

/// A follower's own count for an index that it does not yet know to be committed (rule E6.3). The counts come from the Raft core.
package struct DirectWait {
  /// What keeps the proposer from committing, apart from missing copies.
  package enum Obstacle: Hashable, Sendable {
    /// The proposer or its leader runs without direct commits.
    case settingOff(NodeID)
    case notReleased(leader: NodeID)
    case releaseNotReceived
    case unappliedChange
    /// Votes commit indexes only in order.
    case earlierIndex(LogIndex)
  }

  /// How far past its commit index to look for a node's oldest proposal.
  private static let lookaheadMax: LogIndex = 16

  package let proposer: Replica
  package let index: LogIndex
  /// The proposer's leader, while it leads in the proposer's term.
  private let leader: Replica?
  /// What that leader has put at the index. It stays known after a crash, because the appends may still arrive.
  private let leadersEntry: Entry?
  /// Whether the leader has gone, but its append will still let the proposer commit the index.
  package let isReleaseInFlight: Bool

  init?(of id: NodeID, for index: LogIndex, in cluster: Cluster) {
    guard let replica = cluster.replica(of: id), replica.role == .follower, replica.log.knownCommit < index else { return nil }
    proposer = replica
    self.index = index
    leader = cluster.replica(of: replica.leader).flatMap { $0.role == .leader && $0.term == replica.term ? $0 : nil }
    let hasLeader = leader != nil
    leadersEntry = cluster.node(replica.leader)?.logEntry(at: index).flatMap { $0.term == replica.term || hasLeader ? $0 : nil }
    isReleaseInFlight = !hasLeader && cluster.hasRelease(of: index, inFlightTo: replica)
  }

  /// For each node that is counting, its lowest index.
  package static func oldest(in cluster: Cluster) -> [DirectWait] {
    cluster.nodes.filter { $0.commitsDirectly }.compactMap { node -> DirectWait? in
      for index in node.knownCommit + 1...node.knownCommit + lookaheadMax {
        if let wait = DirectWait(of: node.id, for: index, in: cluster), !wait.tracks.isEmpty { return wait }
      }
      return nil
    }
  }

  /// The entry that the proposer is counting for.
  package var entry: Entry? {
    if index <= proposer.direct.evidence.released { return proposer.log.entry(at: index) }
    return isWaiterAtLeader ? leadersEntry : votedEntry
  }

  /// The tracks on which the proposer is counting.
  package var tracks: [CommitTrack] { CommitTrack.allCases.filter { count(on: $0) != nil } }

  package func count(on track: CommitTrack) -> QuorumCount? {
    guard proposer.config.rules.commitsDirectly else { return nil }
    if track == .fast { return votedEntry.map { proposer.directVotes(for: $0.content, at: index) } }
    return isWaiterAtLeader || proposer.direct.evidence.released == index ? proposer.directAcknowledgements(of: index) : nil
  }

  package var obstacle: Obstacle? {
    let released = proposer.direct.evidence.released
    if !proposer.config.rules.commitsDirectly { return .settingOff(proposer.id) }
    if released < index {
      guard let leader else { return .releaseNotReceived }
      if !leader.config.rules.commitsDirectly { return .settingOff(leader.id) }
      let isWithheld = index <= leader.log.lastIndex && index > (leader.leadership?.direct.released ?? 0)
      return isWithheld ? .notReleased(leader: leader.id) : .releaseNotReceived
    }
    if !proposer.knowsVoters(through: index) { return .unappliedChange }
    let next = proposer.log.knownCommit + 1
    return next < index && count(on: .fast)?.isReached == true ? .earlierIndex(next) : nil
  }

  /// Whether a message is a copy that would add to the count. The leader's acknowledgement is also its vote.
  package func isCounted(_ message: Message, on track: CommitTrack) -> Bool {
    guard message.isCopy, message.to == proposer.id, message.term == proposer.term else { return false }
    if message.kind == .fastVote { return track == .fast && message.carries(index: index) }
    return message.index >= index && (track == .classic || message.from == proposer.leader)
  }

  /// Whether the proposer and its leader are not a quorum by themselves. Otherwise the other voters send no copies.
  var needsOtherVoters: Bool {
    let half = proposer.directAcknowledgements(of: index).incoming
    return half.voters.count { $0 == proposer.id || $0 == proposer.leader } < half.needed
  }

  private var isWaiterAtLeader: Bool {
    isReleaseInFlight || leader?.leadership?.direct.release(from: index, through: index)?.waiting.contains(proposer.id) == true
  }

  /// The proposal whose votes the node collects, unless the leader has put another value at the index.
  private var votedEntry: Entry? {
    guard let value = proposer.direct.evidence.votes.tally(at: index)?.values.last ?? proposalWithoutVotes else { return nil }
    let chosen = leadersEntry ?? proposer.log.entry(at: index)
    return chosen == nil || chosen?.content == value.content ? value : nil
  }

  /// A proposer that stores no slot has no vote of its own, but is counting from the moment that it proposes.
  private var proposalWithoutVotes: Entry? {
    guard proposer.votesByOwnAcknowledgement, !proposer.direct.isSuspended else { return nil }
    guard let entry: Entry = proposer.proposer.pending.first(where: { $0.entry.index == index })?.entry else { return nil }
    return needsOtherVoters ? entry : nil
  }
}

extension Cluster {
  fileprivate func hasRelease(of index: LogIndex, inFlightTo proposer: Replica) -> Bool {
    network.messages.contains { item in
      guard item.message.to == proposer.id, item.message.term == proposer.term, let release = item.message.release else { return false }
      let isOwn = item.message.entries.contains { $0.index == index && $0.content.node == proposer.id }
      return isOwn && release.waiting.contains(proposer.id) && network.linkStatus(of: item) == .inFlight
    }
  }
}
