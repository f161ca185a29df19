import ClusterView
import Explanations
import Raft
import Simulation
import TextFormats

/// Builds the tallies of elections, reads and appends. The votes and thresholds come from the Raft core.
struct QuorumTallyBuilder {
  /// The maximum number of entry groups to show.
  private static let groupCountMax: Int = 10

  private let cluster: Cluster
  private let values: ValueNames
  private let history: VoteHistory
  /// The in-flight replies on each link, as indexes into `cluster.network.messages`. Thousands of messages can be in flight, and this
  /// lookup table avoids scanning all of them for every voter.
  private var positions: [Link: [Int]] = [:]

  init(cluster: Cluster, values: ValueNames, history: VoteHistory) {
    self.cluster = cluster
    self.values = values
    self.history = history
    let messages = cluster.network.messages
    for position in messages.indices where messages[position].message.kind.isResponse && !messages[position].isHeartbeat {
      positions[Link(from: messages[position].message.from, to: messages[position].message.to), default: []].append(position)
    }
  }

  /// The elections in progress, newest first.
  var elections: [VoteTally] {
    let running: [Election] = cluster.elections.elections.suffix(cluster.nodes.count).reversed().filter { $0.isRunning }
    return cluster.nodes.compactMap(preVote) + running.compactMap { tally(of: $0)?.tally }
  }

  /// The reads that are waiting for the leader to confirm its leadership.
  var reads: [VoteTally] {
    guard let replica = cluster.leaderNode?.raft?.replica, let readOnly = replica.leadership?.readOnly else { return [] }
    return readOnly.pending.reversed().compactMap { pending in
      guard let request = cluster.nodes.flatMap({ $0.reads }).first(where: { $0.context == pending.request.entries.first?.data }) else {
        return nil
      }
      let count: QuorumCount = replica.count { $0 == replica.id || readOnly.acknowledged(by: $0) >= pending.number ? true : nil }
      let marks = marks(count, at: replica.id) { $0.kind == .heartbeatResponse && !$0.context.isEmpty }
      var tally = tally(of: request, count, marks: marks)
      tally.readRound = pending.number
      return tally
    }
  }

  /// A leader's uncommitted entries, grouped by the acknowledgements that it has and that are in flight.
  func entries(at leader: NodeID) -> [VoteTally] {
    guard let replica = cluster.running(leader)?.replica else { return [] }
    func isAck(_ message: Message) -> Bool { message.kind == .appendResponse && !message.reject && message.term == replica.term }
    let reaches: [LogIndex] = cluster.nodes.map { node in
      let replies = positions[Link(from: node.id, to: leader)] ?? []
      return replies.map { cluster.network.messages[$0].message }.filter(isAck).map { $0.index }.max() ?? 0
    }
    func copies(of index: LogIndex) -> QuorumCount {
      replica.count { voter in replica.tracker.progress[voter].map { $0.match >= index } == true ? true : nil }
    }
    var groups: [(first: LogIndex, last: LogIndex, count: QuorumCount)] = []
    for index in stride(from: max(replica.log.knownCommit + 1, replica.log.firstIndex), through: replica.log.lastIndex, by: 1) {
      let count: QuorumCount = copies(of: index)
      let isSameTerm = replica.log.termOrZero(at: index) == replica.log.termOrZero(at: index - 1)
      if groups.last?.count == count && isSameTerm && !reaches.contains(index - 1) {
        groups[groups.count - 1].last = index
      } else {
        if groups.count == Self.groupCountMax { break }
        groups.append((index, index, count))
      }
    }
    return groups.map { first, last, count in
      let range = first...last
      var tally = VoteTally(title: "index \(range.lowerBound)" + (range.count == 1 ? "" : "-\(last)"), purpose: .replication)
      tally.indexes = range
      tally.counter = leader
      let label: String = (range.count == 1 ? "" : "…") + (replica.log.entry(at: last).map(values.label) ?? "")
      let marks: [NodeID: VoteTally.Mark] = marks(count, at: replica.id) { isAck($0) && $0.index >= last }
      tally.options = [VoteTally.Option(label: label, marks: marks)]
      let counted: LogIndex = cluster.countedIndex(for: last, at: replica.id)
      let of: String = counted == last ? "" : " of index \(counted)"
      tally.thresholds = copies(of: counted).thresholds("ack" + of, "acks" + of, to: "commit")
      if counted != last {
        tally.awaitedIndex = counted
        for position in tally.thresholds.indices { tally.thresholds[position].needsUnit = true }
        let term = replica.log.termOrZero(at: last)
        tally.note = "term \(term) entry: waits for a term \(replica.term) entry to commit"
        tally.earlierTerm = term
      }
      return tally
    }
  }

  /// The last finished election, with its rivals if it was lost, and the last confirmed read, each with the event that decided it.
  var finished: [(event: Int, tally: VoteTally)] {
    var found: [(event: Int, tally: VoteTally)] = []
    let ended = cluster.elections.elections.suffix(cluster.nodes.count).filter { !$0.isRunning }
    if let last = ended.last {
      let rivals = last.isWon ? [last] : ended.filter { $0.term == last.term }
      found += rivals.compactMap(tally)
    }
    if let round = cluster.lastReadRound {
      var tally: VoteTally = tally(of: round.request, round.count, marks: round.count.marks(at: cluster.leader))
      tally.outcome = .reached("confirmed")
      tally.decidedIn = round.event
      found.append((round.event, tally))
    }
    return found
  }

  /// Marks the voters of an open count. `counter` is the node that collects the replies. Only a voter's first reply in flight is considered.
  private func marks(_ count: QuorumCount, at counter: NodeID, isReply: (Message) -> Bool) -> [NodeID: VoteTally.Mark] {
    count.marks(at: counter) { voter in
      guard let reply = firstReply(from: voter, to: counter, where: isReply) else {
        return cluster.isUnreachable(voter, from: counter) ? .unreachable : .missing
      }
      return reply.reject ? .refused : .inFlight
    }
  }

  /// Marks the voters of a count that has ended. Those that it did without are late, or will be.
  private func marks(_ count: QuorumCount, at counter: NodeID, late: [NodeID], isSupport: (Message) -> Bool) -> [NodeID: VoteTally.Mark] {
    count.marks(at: counter) { voter in
      if late.contains(voter) { return .late }
      let reply = firstReply(from: voter, to: counter) { !$0.reject && isSupport($0) }
      return reply == nil ? .missing : .inFlight
    }
  }

  /// Marks the voters of the count by which `counter` committed an entry in an event.
  func marks(_ count: QuorumCount, committing entry: Entry, on track: CommitTrack, at counter: NodeID, in event: Int)
    -> [NodeID: VoteTally.Mark]
  {
    let late = history.supporters(of: entry, on: track, at: counter, after: event)
    return marks(count, at: counter, late: late) { reply in
      guard track == .fast else { return reply.kind == .appendResponse && reply.index >= entry.index && reply.term >= entry.term }
      return reply.kind == .fastVote && reply.entries.contains { $0.index == entry.index && $0.content == entry.content }
    }
  }

  /// Nil if there is no such reply, or if it cannot arrive.
  private func firstReply(from voter: NodeID, to counter: NodeID, where isReply: (Message) -> Bool) -> Message? {
    let messages = cluster.network.messages
    guard let position = positions[Link(from: voter, to: counter)]?.first(where: { isReply(messages[$0].message) }) else { return nil }
    return cluster.network.linkStatus(of: messages[position]) == .inFlight ? messages[position].message : nil
  }

  private func marks(_ count: QuorumCount, of election: Election) -> [NodeID: VoteTally.Mark] {
    if election.isRunning { return marks(count, at: election.candidate) { $0.kind == .voteResponse && $0.term >= election.term } }
    let late = election.answers.filter { $0.isLate && $0.isGrant }.map { $0.voter }
    return marks(count, at: election.candidate, late: late) { $0.kind == .voteResponse && $0.term == election.term }
  }

  private func preVote(at node: SimulatedNode) -> VoteTally? {
    guard node.raft?.role == .preCandidate, let replica = node.raft?.replica else { return nil }
    let count: QuorumCount = replica.count { replica.campaignVote(of: $0) }
    var tally = VoteTally(title: "pre-vote", purpose: .election)
    tally.options = [VoteTally.Option(label: nodeName(node.id), marks: marks(count, at: node.id) { $0.kind == .preVoteResponse })]
    tally.options[0].node = node.id
    tally.counter = node.id
    tally.thresholds = count.thresholds("pre-vote", "pre-votes", to: "campaign")
    return tally
  }

  private func tally(of election: Election) -> (event: Int, tally: VoteTally)? {
    // No vote is recorded while the candidate is still persisting its own.
    let candidate: Replica? = election.isRunning ? cluster.running(election.candidate)?.replica : nil
    guard let count = election.count ?? candidate.map({ replica in replica.count { replica.campaignVote(of: $0) } }) else { return nil }
    var tally = VoteTally(title: "term \(election.term)", purpose: .election)
    tally.options = [VoteTally.Option(label: nodeName(election.candidate), marks: marks(count, of: election))]
    tally.options[0].node = election.candidate
    tally.counter = election.candidate
    tally.thresholds = count.thresholds("vote", "votes", to: "win")
    switch election.outcome {
    case .running: return (election.event, tally)
    case .won(let event):
      tally.outcome = .reached("elected")
      tally.decidedIn = event
      return (event, tally)
    case .lost(let event, let reason):
      tally.outcome = .failed("lost")
      tally.decidedIn = event
      tally.missedQuorum = tally.thresholds.first?.needed
      tally.thresholds = []
      tally.note = RecoveryReporter.words(for: reason)
      return (event, tally)
    }
  }

  private func tally(of request: ReadRequest, _ count: QuorumCount, marks: [NodeID: VoteTally.Mark]) -> VoteTally {
    var tally = VoteTally(title: "read", purpose: .other)
    tally.options = [VoteTally.Option(label: values.label(request.key), marks: marks)]
    tally.options[0].node = cluster.leader
    tally.counter = cluster.leader
    tally.thresholds = count.thresholds("ack", "acks", to: "confirm the read")
    return tally
  }
}

extension QuorumCount {
  /// Marks every voter. `counter` is the node that counts, and `uncounted` marks a voter whose reply it does not have.
  func marks(at counter: NodeID?, uncounted: (NodeID) -> VoteTally.Mark = { _ in .missing }) -> [NodeID: VoteTally.Mark] {
    let agreeing = incoming.agreeing + (outgoing?.agreeing ?? [])
    let opposing = incoming.opposing + (outgoing?.opposing ?? [])
    func mark(_ voter: NodeID) -> VoteTally.Mark {
      if agreeing.contains(voter) { return voter == counter ? .own : .counted }
      return opposing.contains(voter) ? .refused : uncounted(voter)
    }
    let voters = incoming.voters + (outgoing?.voters ?? [])
    return voters.reduce(into: Dictionary(minimumCapacity: voters.count)) { $0[$1] = mark($1) }
  }

  /// One threshold for each half of the configuration.
  func thresholds(_ noun: String, _ plural: String, to effect: String) -> [VoteTally.Threshold] {
    func threshold(_ half: Half, _ noun: String, _ plural: String?) -> VoteTally.Threshold {
      var threshold = VoteTally.Threshold(half.agreeing.count, of: half.needed, noun, plural: plural, to: effect, isReached: half.isReached)
      threshold.needsUnit = outgoing != nil
      if outgoing != nil { threshold.half = half.voters }
      return threshold
    }
    guard let outgoing else { return [threshold(incoming, noun, plural)] }
    return [threshold(incoming, "new voter", nil), threshold(outgoing, "old voter", nil)]
  }
}
