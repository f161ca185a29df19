import Raft

// The one count of message delays. The results, the title and the messages all read it from the same chains.
extension RequestHistory {
  /// Every delivery has to be weighed for every waiting request. With more than this many, that is done only for the newest. The others
  /// get their counts from the chains of messages that commit and answer them.
  package static let followedRequestCountMax: Int = 100

  /// The places of the requests whose delays are counted while they wait, oldest first.
  private var followedPlaces: [Int] {
    var newestFirst: [Int] = []
    for place in open.indices.reversed() where !open[place].isLost {
      if newestFirst.count == Self.followedRequestCountMax { return [newestFirst[0]] }
      newestFirst.append(place)
    }
    return newestFirst.reversed()
  }

  /// What the client of a request has waited for, until its answer or until now. Empty for a lost request.
  package func wait(ofRequestAt position: Int, in cluster: Cluster) -> DelayPath {
    records[position].loss == nil ? chain(ofRequestAt: position) : DelayPath()
  }

  /// The same, but a lost write keeps the delays before its loss.
  package func chain(ofRequestAt position: Int) -> DelayPath {
    records[position].answer?.path ?? open.last { $0.position == position }?.delays.path ?? DelayPath()
  }

  /// The number of the delay that is under way, for the request that waits for the next message to arrive. Nil if none waits for one.
  package func delayInFlight(in cluster: Cluster) -> Int? {
    if open.isEmpty { return nil }
    let network = cluster.network
    for item in network.messages where !item.isHeartbeat && network.status(of: item) == .inFlight {
      guard let place = newestPlace(waitingFor: item.message, in: cluster) else { continue }
      let next = open[place].delays.path.count + 1
      let isAheadOfCount = chains.delay(of: item.originalNumber, for: open[place].delays) > next
      return isAheadOfCount ? nil : next
    }
    return nil
  }

  /// The number of a message that has just been sent, among the delays of the newest request that waits for it.
  func delay(of item: InFlightMessage, in cluster: Cluster) -> Int? {
    guard !item.isHeartbeat, let place = newestPlace(waitingFor: item.message, in: cluster) else { return nil }
    return chains.delay(of: item.number, for: open[place].delays)
  }

  /// Counts a delivery for each request that it takes further than any before it.
  mutating func countDelay(of item: InFlightMessage, in record: EventRecord, _ cluster: Cluster) {
    guard !open.isEmpty, isProgress(item, in: record) else { return }
    // With a broken rule or disk, a follower can reject what it has acknowledged. Its leader then resends that forever.
    for case .decision(let follower, .appendRejected(let leader, let previous, _, _)) in record.facts {
      guard let sender = cluster.running(leader), sender.role == .leader, sender.term == item.message.term else { continue }
      let isFaulty = !cluster.violations.isEmpty || !cluster.diskFaults.isEmpty
      if isFaulty, let match = sender.replica.tracker.progress[follower]?.match, match >= previous.index { return }
    }
    let message = item.message
    let receiver = message.to
    let beginsNextDelay = !record.sent.isEmpty
    for place in followedPlaces {
      let index = open[place].index
      if receiver == open[place].node && index != open[place].settledIndex && cluster.knowsCommit(of: index, at: receiver) {
        open[place].settledIndex = index
        open[place].movedIn = record.number
      }
      let hasMoved = open[place].movedIn == record.number
      guard hasMoved || open[place].waits(for: message, in: cluster) else { continue }
      let number = chains.delay(of: item.originalNumber, for: open[place].delays)
      guard number > open[place].delays.path.count else { continue }
      if canFinish(place, within: beginsNextDelay ? number - 1 : number, in: cluster) { continue }
      open[place].delays.path = chains.path(to: receiver, in: record, of: open[place].delays)
    }
  }

  /// Counts the delays up to a commit or an answer at a node.
  mutating func countDelays(of place: Int, to node: NodeID, in record: EventRecord) -> DelayPath {
    let counted = open[place].delays
    let chain = chains.path(to: node, in: record, of: counted)
    // The acknowledgements of near voters may have come first, along longer chains. A count of votes does not wait for them.
    let isByOwnVotes = record.facts.contains {
      if case .decision(node, let decision) = $0 { decision.directCommit?.track == .fast } else { false }
    }
    let isPlain = chain.steps.first?.message == .fastProposal && !counted.path.hasTimer
    let path = isByOwnVotes && isPlain ? chain : chain.notShorter(than: counted.path)
    open[place].delays.path = path
    return path
  }

  /// A message that a timer repeats in vain would otherwise add a delay at every tick.
  private func isProgress(_ item: InFlightMessage, in record: EventRecord) -> Bool {
    if item.message.kind == .heartbeat && !item.isHeartbeat { return !chains.isSentByTimer(item.originalNumber) }
    if item.message.kind == .propose { return true }
    for case .writeWaits(_, let write, _) in record.facts where write.isEmpty { return false }
    return record.changesState
  }

  /// Whether a message in flight may still commit or answer the request within so many delays.
  private func canFinish(_ place: Int, within count: Int, in cluster: Cluster) -> Bool {
    let request = open[place]
    let canCountVotes = cluster.canCountVotes
    for item in cluster.network.messages {
      let kind = item.message.kind
      let isFast = kind == .fastProposal || kind == .fastVote
      if isFast && !canCountVotes { continue }
      let rest = kind.delaysToFollow(isCommitted: request.isCommitted)
      guard rest < count, request.waits(for: item.message, in: cluster), cluster.network.status(of: item) == .inFlight else { continue }
      if chains.delay(of: item.originalNumber, for: request.delays) + rest <= count { return true }
    }
    return false
  }

  private func newestPlace(waitingFor message: Message, in cluster: Cluster) -> Int? {
    followedPlaces.last { open[$0].waits(for: message, in: cluster) }
  }
}

extension Cluster {
  /// False from a leader's crash until its successor has committed an entry.
  fileprivate var canCountVotes: Bool {
    settings.options[.direct] || nodes.indices.contains { nodes[$0].raft?.role == .leader && nodes[$0].raft?.term == lastCommittedTerm }
  }

  private var lastCommittedTerm: Term? {
    commits.records.isEmpty ? nil : commits.records[commits.records.count - 1].entry.term
  }
}

extension MessageKind {
  /// The fewest delays between such a message's arrival and the commit or, after that, the answer.
  fileprivate func delaysToFollow(isCommitted: Bool) -> Int {
    switch self {
    case .timeoutNow, .preVote, .preVoteResponse, .vote: 3
    case .voteResponse, .propose: 2
    case .fastProposal, .readIndex, .heartbeat: 1
    case .append, .snapshot: isCommitted ? 0 : 1
    default: 0
    }
  }
}
