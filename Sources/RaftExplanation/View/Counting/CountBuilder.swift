import Raft
import RaftSimulation

/// Finds the quorums that a cluster is waiting for, and the most recent ones that were reached.
struct CountBuilder {
  let cluster: Cluster
  /// The running leader with the highest term.
  let leader: SimulatedNode?
  /// The in-flight messages on each link, as indexes into `cluster.network.messages`. Thousands of messages can be in flight, and this
  /// lookup table avoids scanning all of them for every voter.
  private var positions: [Link: [Int]] = [:]

  init(cluster: Cluster, leader: SimulatedNode?) {
    self.cluster = cluster
    self.leader = leader
    let messages: [InFlightMessage] = cluster.network.messages
    for position in messages.indices {
      positions[Link(from: messages[position].message.from, to: messages[position].message.to), default: []].append(position)
    }
  }

  /// The elections, reads and entries that are waiting for more responses, in that order.
  var open: [CountView] { elections + reads + entries }

  /// The last finished election and the last confirmed read.
  var finished: [CountView] {
    let election = cluster.elections.elections.last { !$0.isRunning }.flatMap(view)
    let read = cluster.lastReadRound.map {
      CountView(
        subject: .read($0.request), event: $0.event, count: $0.count, ballots: ballots($0.count) { _ in .noReply }, outcome: .reached)
    }
    return [election, read].compactMap { $0 }
  }

  /// For a voter that has not been counted yet, returns whether its reply is in flight and, if so, whether the reply agrees or refuses.
  /// `counter` is the node that collects the replies. If the voter has several replies in flight, only the first is considered.
  private func state(of voter: NodeID, countedBy counter: NodeID, isReply: (Message) -> Bool) -> Ballot.State {
    let messages: [InFlightMessage] = cluster.network.messages
    guard let position = positions[Link(from: voter, to: counter)]?.first(where: { isReply(messages[$0].message) }),
      cluster.network.linkStatus(of: messages[position]) == .inFlight
    else { return .noReply }
    return messages[position].message.reject ? .refusalInFlight : .agreementInFlight
  }

  private func ballots(_ count: QuorumCount, _ state: (NodeID) -> Ballot.State) -> [Ballot] {
    let voters = Set(count.halves.flatMap { $0.voters }).sorted()
    let agreeing = count.agreeing
    return voters.map { Ballot(voter: $0, state: agreeing.contains($0) ? .agrees : state($0)) }
  }

  /// The elections in progress, newest first.
  private var elections: [CountView] {
    let asking = cluster.nodes.filter { $0.isAlive && $0.raft?.replica.role == .preCandidate }.compactMap(preVote)
    return asking + cluster.elections.elections.suffix(cluster.nodes.count).reversed().filter { $0.isRunning }.compactMap(view)
  }

  private func preVote(at node: SimulatedNode) -> CountView? {
    guard let replica = node.raft?.replica else { return nil }
    let count = replica.count { replica.campaignVote(of: $0) }
    let ballots = ballots(count) { voter in
      count.opposing.contains(voter) ? .refuses : state(of: voter, countedBy: node.id) { $0.kind == .preVoteResponse }
    }
    return CountView(
      subject: .preVote(node.id, replica.term + 1), event: cluster.eventCount, count: count, ballots: ballots, outcome: .open)
  }

  private func view(of election: Election) -> CountView? {
    guard let count = election.count ?? firstCount(of: election) else { return nil }
    let ballots = ballots(count) { voter in
      if count.opposing.contains(voter) { return .refuses }
      if !election.isRunning { return .noReply }
      return state(of: voter, countedBy: election.candidate) { $0.kind == .voteResponse && $0.term >= election.term }
    }
    let subject = CountView.Subject.election(election.candidate, election.term)
    switch election.outcome {
    case .running: return CountView(subject: subject, event: election.event, count: count, ballots: ballots, outcome: .open)
    case .won(let event): return CountView(subject: subject, event: event, count: count, ballots: ballots, outcome: .reached)
    case .lost(let event, let defeat):
      return CountView(subject: subject, event: event, count: count, ballots: ballots, outcome: .failed(Self.words(for: defeat)))
    }
  }

  /// Returns the vote count for an election that has no recorded votes yet because the candidate is still persisting its own vote.
  private func firstCount(of election: Election) -> QuorumCount? {
    guard election.isRunning, let replica = cluster.running(election.candidate)?.replica else { return nil }
    return replica.count { replica.campaignVote(of: $0) }
  }

  private static func words(for defeat: Election.LossReason) -> String {
    switch defeat {
    case .higherTerm(let term): "term \(term) has started"
    case .otherLeader(let node): "\(nodeName(node)) leads"
    case .refused: "a majority refused"
    case .campaignedAgain: "it campaigned again"
    case .crashed: "it crashed"
    }
  }

  /// The maximum number of entry groups to show.
  private static let groupCountMax = 3

  /// The entries that the leader hasn't committed on the classic track, grouped by which voters have acknowledged them.
  private var entries: [CountView] {
    guard let leader, let replica = leader.raft?.replica else { return [] }
    var groups: [CountView] = []
    var index = max(replica.log.committed + 1, replica.log.firstIndex)
    while index <= replica.log.lastIndex {
      let count = replica.count { voter in replica.tracker.progress[voter].map { $0.match >= index } == true ? true : nil }
      if let last = groups.last, last.count == count, case .entries(let range) = last.subject {
        groups[groups.count - 1].subject = .entries(range.lowerBound...index)
      } else {
        if groups.count == Self.groupCountMax { break }
        groups.append(entryCount(index, count, at: leader.id, replica))
      }
      index += 1
    }
    return groups
  }

  private func entryCount(_ index: LogIndex, _ count: QuorumCount, at leader: NodeID, _ replica: Replica) -> CountView {
    let ballots = ballots(count) { state(of: $0, countedBy: leader) { $0.kind == .appendResponse && !$0.reject && $0.index >= index } }
    // A leader commits by counting replicas only for entries of its own term (Raft paper, section 5.4.2).
    let term = replica.log.termOrZero(at: index)
    let note = term < replica.term && count.isReached ? "term \(term) entry: waits for a term \(replica.term) entry to commit" : nil
    return CountView(
      subject: .entries(index...index), event: cluster.eventCount, count: count, ballots: ballots, outcome: .open, note: note)
  }

  /// The reads that are waiting for the leader to confirm its leadership.
  private var reads: [CountView] {
    guard let leader, let replica = leader.raft?.replica, let leadership = replica.leadership else { return [] }
    let readOnly = leadership.readOnly
    return readOnly.pending.reversed().compactMap { pending in
      guard let request = cluster.nodes.flatMap({ $0.reads }).first(where: { $0.context == pending.request.entries.first?.data }) else {
        return nil
      }
      let count = replica.count { $0 == leader.id || readOnly.acknowledged(by: $0) >= pending.number ? true : nil }
      let ballots = ballots(count) { state(of: $0, countedBy: leader.id) { $0.kind == .heartbeatResponse && !$0.context.isEmpty } }
      return CountView(subject: .read(request), event: request.event, count: count, ballots: ballots, outcome: .open)
    }
  }
}
