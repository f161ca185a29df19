import Raft
import Runs
import Simulation

/// What becomes of a node's count of votes or acknowledgements if the run plays on. It is read off a ``Future``.
package struct CountForecast: Sendable {
  package enum Subject: Hashable, Sendable {
    case preVote, election
    /// The leader's round of heartbeats with this number.
    case read(round: UInt64)
    /// The leader's votes for one value.
    case votes(LogIndex, ContentID)
    /// The leader's acknowledgements.
    case acks(LogIndex)
    /// A proposer's own count (rule E6).
    case direct(LogIndex, CommitTrack)
  }

  private static let eventCountMax: Int = 400

  private let subject: Subject
  private let counter: NodeID
  private let term: Term
  /// Whether the count reaches its line.
  package private(set) var isReached: Bool = false
  /// Whether a message that is in flight now takes it there.
  package private(set) var isReachedInFlight: Bool = false
  /// The voters whose support arrives.
  package private(set) var supporters: [NodeID] = []
  /// Whether the leader puts a value at the index.
  package private(set) var hasChoice: Bool = false
  /// Whether acknowledgements commit the value instead of its votes.
  package private(set) var fallsBack: Bool = false
  private var isOver: Bool = false

  /// Returns nil unless the counter is running.
  package init?(_ subject: Subject, at counter: NodeID, in cluster: Cluster) {
    guard let term = cluster.running(counter)?.term else { return nil }
    self.subject = subject
    self.counter = counter
    self.term = term
  }

  /// Plays one copy for all of the forecasts, for up to an election timeout. Returns nil if the cluster cannot be played.
  ///
  /// - Parameter findsLateSupporters: Whether to play on after every count has ended.
  package static func rehearsed(_ open: [CountForecast], in cluster: Cluster, findsLateSupporters: Bool) -> [CountForecast]? {
    guard !open.isEmpty, cluster.canBeRehearsedInAFrame else { return nil }
    var forecasts = open
    var future = Future(cluster.withoutRequestHistory, isTimed: true)
    var ticksLeft = cluster.settings.electionTicks
    // A write only completes what the delivery before it began.
    var followsOldMessage = true
    for _ in 0..<eventCountMax {
      let input = future.nextInput
      if input == .tick(nil) { ticksLeft -= 1 }
      let hasEnded = forecasts.allSatisfy { $0.isOver } && !(findsLateSupporters && future.state.hasMovingMessages)
      if hasEnded || ticksLeft < 0 { break }
      if case .deliver(let number) = input { followsOldMessage = number <= cluster.network.sentCount }
      if case .tick = input { followsOldMessage = false }
      let record = future.playEvent()
      note(record, in: future.state, to: &forecasts, includingEnded: findsLateSupporters, isInFlight: followsOldMessage)
    }
    return forecasts
  }

  /// Not inlined, because the compiler would then copy the cluster for every forecast.
  @inline(never)
  private static func note(
    _ record: EventRecord, in state: Cluster, to forecasts: inout [CountForecast], includingEnded: Bool, isInFlight: Bool
  ) {
    for position in forecasts.indices where includingEnded || !forecasts[position].isOver {
      forecasts[position].note(record, in: state, isInFlight: isInFlight)
    }
  }

  private mutating func note(_ record: EventRecord, in state: Cluster, isInFlight: Bool) {
    guard let node = state.running(counter) else {
      isOver = true
      return
    }
    if case .delivered(let item)? = record.facts.first, item.message.to == counter, isSupport(item.message, at: node) {
      supporters.append(item.message.from)
    }
    if isOver { return }
    isReached = reachesLine(node, in: record)
    isReachedInFlight = isReached && isInFlight
    if case .votes(let index, let content) = subject, node.term == term {
      hasChoice = node.replica.log.lastIndex >= index
      let isCommitted: Bool = node.knownCommit >= index && node.replica.log.entry(at: index)?.content == content
      // The proposer's own count may commit the value by votes, although the leader's does not.
      fallsBack = !isReached && isCommitted && state.commits.track(of: index) == .classic
    }
    isOver = isReached || node.term != term || index.map { node.knownCommit >= $0 } == true
  }

  private var index: LogIndex? {
    switch subject {
    case .preVote, .election, .read: nil
    case .votes(let index, _), .acks(let index), .direct(let index, _): index
    }
  }

  private func reachesLine(_ node: RunningNode, in record: EventRecord) -> Bool {
    let isLeading = node.role == .leader && node.term == term
    switch subject {
    case .preVote: return node.term == term + 1 && (node.role == .candidate || node.role == .leader)
    case .election: return isLeading
    case .read(let round): return isLeading && node.replica.leadership?.readOnly.pending.contains { $0.number == round } == false
    case .acks(let index): return isLeading && node.knownCommit >= index
    case .votes(let index, let content):
      for case .decision(counter, .committedFast(index, content, _, _, _, _)) in record.facts { return true }
      return false
    case .direct(let index, _):
      for case .decision(counter, let decision) in record.facts where decision.directCommit?.indexes.contains(index) == true { return true }
      return false
    }
  }

  private func isSupport(_ message: Message, at node: RunningNode) -> Bool {
    if message.reject { return false }
    if subject == .preVote { return message.kind == .preVoteResponse && message.term == term + 1 }
    guard message.term == term, node.term == term else { return false }
    let isAck = message.kind == .appendResponse && message.index >= index ?? .max
    let vote = message.kind == .fastVote ? message.entries.first { $0.index == index } : nil
    switch subject {
    case .preVote, .election: return message.kind == .voteResponse
    case .read: return message.kind == .heartbeatResponse && !message.context.isEmpty
    case .acks, .direct(_, .classic): return isAck
    case .votes(_, let content): return vote?.content == content
    // The leader's acknowledgement is its vote.
    case .direct(_, .fast): return vote != nil || (isAck && message.from == node.leader)
    }
  }
}

extension Cluster {
  /// With more messages and writes waiting, a rehearsal for every frame would hold up the screen.
  private static let rehearsedWaitingCountMax: Int = 100

  var canBeRehearsedInAFrame: Bool { !settings.isRecorded && waitingCount <= Self.rehearsedWaitingCountMax }
}
