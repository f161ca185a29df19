import Raft
import Simulation

/// The kind of quorum that a leader or a candidate is waiting for, named after the replies that it collects.
enum Quorum: Hashable, Sendable {
  case acknowledgements(index: LogIndex)
  case fastVotes(index: LogIndex)
  case votes
  /// Heartbeat replies that confirm a read.
  case confirmations(round: UInt64)

  /// The progress toward a quorum in one half of the configuration.
  struct Count: Hashable, Sendable {
    enum Half: Hashable, Sendable { case all, incoming, outgoing, union }

    var quorum: Quorum
    var half: Half
    var voters: [NodeID]
    var counted: [NodeID]
    var needed: Int
    /// If this is a count of fast votes, the value that they were cast for.
    var value: EntryValue?
    var isPreVote: Bool = false
  }

  /// The kinds of message that ask for a reply.
  var requests: [MessageKind] {
    switch self {
    case .acknowledgements: [.append, .snapshot]
    case .fastVotes: [.fastProposal, .append, .snapshot]
    case .votes: [.preVote, .vote]
    case .confirmations: [.heartbeat]
    }
  }

  var replies: [MessageKind] {
    switch self {
    case .acknowledgements: [.appendResponse]
    case .fastVotes: [.fastVote, .appendResponse]
    case .votes: [.preVoteResponse, .voteResponse]
    case .confirmations: [.heartbeatResponse]
    }
  }

  /// Whether a message is one of the requests or replies that are exchanged to reach this quorum.
  func concerns(_ message: Message) -> Bool {
    guard !message.isCopy, requests.contains(message.kind) || replies.contains(message.kind) else { return false }
    return switch self {
    case .acknowledgements(let index), .fastVotes(let index):
      message.kind == .appendResponse ? !message.reject && message.index >= index : message.carries(index: index)
    case .votes: true
    case .confirmations: !message.context.isEmpty
    }
  }

  /// Returns whether an in-flight message is one of this quorum's requests to `voter`, or a reply from `voter`. A fast proposal counts as a
  /// request no matter which node sent it. A heartbeat response doesn't count if it confirms only an earlier read.
  func concerns(_ item: InFlightMessage, of voter: NodeID, at receiver: NodeID, in cluster: Cluster) -> Bool {
    guard concerns(item.message), item.link.joins(voter, receiver) || item.message.kind == .fastProposal && item.link.to == voter else {
      return false
    }
    return item.message.kind != .heartbeatResponse || cluster.network.linkStatus(of: item) != .inFlight
      || hasCounted(voter, at: receiver, in: cluster.applying([.deliver(item.number)]))
  }

  func hasCounted(_ voter: NodeID, at receiver: NodeID, in cluster: Cluster) -> Bool {
    guard let replica = cluster.replica(of: receiver) else { return false }
    switch self {
    case .acknowledgements(let index): return replica.role == .leader && replica.tracker.progress.hasMatched(index, voter)
    case .fastVotes(let index):
      return cluster.tally(at: index, of: receiver)?.candidates.contains { $0.voters.contains(voter) } == true
        || Quorum.acknowledgements(index: index).hasCounted(voter, at: receiver, in: cluster)
    case .votes: return replica.campaignVote(of: voter) == true
    case .confirmations(let round):
      return replica.leadership.map { voter == receiver || $0.readOnly.acknowledged(by: voter) >= round } ?? false
    }
  }

  /// The current counts: one for each half of the configuration, or one for each value that has fast votes.
  func counts(at receiver: NodeID, in cluster: Cluster) -> [Count] {
    guard let replica = cluster.replica(of: receiver) else { return [] }
    guard case .fastVotes(let index) = self else {
      return halves(of: replica.tracker.config.voters, cluster.settings.mutants.broken).map { half, voters in
        Count(
          quorum: self, half: half, voters: voters, counted: voters.filter { hasCounted($0, at: receiver, in: cluster) },
          needed: replica.decisionQuorum(voters: voters.count), isPreVote: replica.role == .preCandidate)
      }
    }
    return Self.counts(of: cluster.tally(at: index, of: receiver)?.candidates ?? [], at: index, by: replica, in: cluster)
  }

  /// One count for each value that the leader can still commit at an index, or an empty one if there is none.
  static func counts(of candidates: [FastTally.Candidate], at index: LogIndex, by replica: Replica, in cluster: Cluster) -> [Count] {
    let quorum = Quorum.fastVotes(index: index)
    let voters: [NodeID] = replica.tracker.config.voters.incoming.voters.ids
    let none = Count(quorum: quorum, half: .all, voters: voters, counted: [], needed: replica.fastCommitQuorum(voters: voters.count))
    let chosen: Entry? = replica.log.entry(at: index)
    let counts: [Count] = candidates.compactMap { candidate in
      guard chosen == nil || chosen?.content == candidate.content else { return nil }
      return Count(
        quorum: quorum, half: .all, voters: voters, counted: candidate.voters, needed: none.needed,
        value: Explainer(cluster).value(of: candidate.entry))
    }
    return counts.isEmpty ? [none] : counts
  }

  /// Returns the sets of voters that must each reach a majority. For a joint configuration, the sets depend on which rules `broken`
  /// disables.
  func halves(of config: JointConfig, _ broken: BrokenRules) -> [(Count.Half, [NodeID])] {
    let incoming: [NodeID] = config.incoming.voters.ids
    guard config.isJoint else { return [(.all, incoming)] }
    switch self {
    case .votes where broken.contains(.electionByUnion), .acknowledgements where broken.contains(.commitByUnion):
      return [(.union, config.voters.ids)]
    case .votes where broken.contains(.electionByIncomingHalf), .acknowledgements where broken.contains(.commitByIncomingHalf):
      return [(.incoming, incoming)]
    default: return [(.incoming, incoming), (.outgoing, config.outgoing.voters.ids)]
    }
  }
}
