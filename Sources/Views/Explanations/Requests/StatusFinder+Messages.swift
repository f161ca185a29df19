import Raft
import Simulation

// Nothing blocks a request that the messages in flight will advance.
extension StatusFinder {
  /// What the request waits for while no timer fires.
  mutating func presentCause(of request: TrackedRequest) -> WaitCause {
    let cause = travelOrLack(of: request)
    guard case .obstructed(let obstruction) = cause, obstruction.need == .election, isElectionAboutToBeWon() else { return cause }
    return WaitFinder(request, in: cluster).missingMajority(at: request.node) ?? .noLeader
  }

  /// The vote of a node that has since crashed, or been cut off, can still elect a leader.
  private mutating func isElectionAboutToBeWon() -> Bool {
    let isVoteInFlight = moving.contains { $0.message.kind == .vote || $0.message.kind == .voteResponse }
    guard canRehearse, isVoteInFlight || cluster.nodes.contains(where: { $0.isWriting }) else { return false }
    let leaderTerm = cluster.leaderTermLast
    return experiment.firstTick(after: []) { $0.leaderTermLast > leaderTerm } != nil
  }

  private mutating func travelOrLack(of request: TrackedRequest) -> WaitCause {
    let lack = WaitFinder(request, in: cluster).cause
    if cluster.awaitsTick { return lack }
    // A recording cannot be rehearsed, and never rests.
    if cluster.settings.isRecorded && !moving.contains(where: { request.owns($0, in: cluster) }) { return lack }
    guard canRehearse, let later = experiment.firstTick(after: [], atMost: 0, where: { _ in true })?.state else {
      return ownTravel(of: request)
    }
    let position = request.position(in: later)
    let record = position.map { later.requestHistory.records[$0] }
    let hasEnded = request.hasSucceeded(in: later) || record?.loss != nil
    let laterLack = hasEnded ? nil : WaitFinder(request.found(in: later), in: later).cause
    if laterLack == lack { return lack }
    let nextStage = request.isCommitted ? nil : record?.commit
    let chain = nextStage?.path ?? position.map(later.requestHistory.chain)
    guard let step = chain?.steps.first(where: { $0.event > cluster.eventCount }) else {
      // The other side is about to decide the index, so a repair may come too late.
      if case .obstructed(var obstruction) = lack, case .majority = obstruction.need, !request.hasSucceeded(in: later) {
        obstruction.faults = []
        return .obstructed(obstruction)
      }
      let travel = ownTravel(of: request)
      // Traffic that leaves the request behind a fault is not what it waits for.
      if travel == .otherTraffic, case .obstructed = lack, case .obstructed? = laterLack { return lack }
      return travel
    }
    let input = experiment[after: []].promptEvents[step.event - cluster.eventCount - 1].input
    guard case .deliver(let number) = input, let item = cluster.network.message(number) else {
      return ownTravel(of: request)
    }
    let isOwn = request.owns(item, in: cluster)
    // Until a request gets further, its chain also has the messages of a candidate that loses.
    let staysBehind = !hasEnded && nextStage == nil
    switch lack {
    case .noLeader where staysBehind && !isOwn, .successor where staysBehind && !isOwn: return lack
    case .noOp where MessageKind.replication.contains(item.message.kind): return lack
    case .rival(_, _, _, isKnown: false) where !isOwn, .earlierIndex where !isOwn: return lack
    default: return isOwn ? travel(of: item, for: request) : travel(beside: item, for: request)
    }
  }

  /// In another order, the request's own messages might do without this foreign one.
  private func travel(beside item: InFlightMessage, for request: TrackedRequest) -> WaitCause {
    let own = moving.filter { request.owns($0, in: cluster) }
    if own.isEmpty { return travel(of: item, for: request) }
    // The request does not wait for a slow link, so naming one would blame it.
    guard let prompt = own.first(where: { !cluster.isSlowed($0.link) }) else { return .otherTraffic }
    return travel(of: prompt, for: request)
  }

  /// For when no recorded chain says which message matters.
  private func ownTravel(of request: TrackedRequest) -> WaitCause {
    if let item = moving.first(where: { request.owns($0, in: cluster) }) { return travel(of: item, for: request) }
    let writers = cluster.nodes.filter { $0.isWriting }.map { $0.id }
    return writers.isEmpty ? .otherTraffic : .disks(writers)
  }

  private var moving: [InFlightMessage] { cluster.network.messages.filter { cluster.network.status(of: $0) == .inFlight } }

  /// Names a message together with the request's others of its kind or, if it is not the request's, with those that share an end.
  private func travel(of item: InFlightMessage, for request: TrackedRequest) -> WaitCause {
    let isOwn = request.owns(item, in: cluster)
    let alike = moving.filter { other in
      let isCompanion = isOwn || other.sentByEvent == item.sentByEvent || other.link.to == item.link.to
      guard other.message.kind == item.message.kind, isCompanion else { return false }
      return request.owns(other, in: cluster) == isOwn && cluster.isSlowed(other.link) == cluster.isSlowed(item.link)
    }
    let receivers = Set(alike.map { $0.link.to }).sorted()
    return .messages(item.message.kind, to: receivers, isOnSlowLinks: cluster.isSlowed(item.link))
  }
}

extension TrackedRequest {
  /// Whether a message takes the request toward its commit.
  fileprivate func owns(_ item: InFlightMessage, in cluster: Cluster) -> Bool {
    if isCommitted { return false }
    let message = item.message
    // A refusal may name the value that the node holds, and a message of an old term is ignored.
    let isOutdated = message.term != 0 && message.term < cluster.running(message.to)?.term ?? 0
    if message.reject || isOutdated { return false }
    switch message.kind {
    case .propose, .readIndex, .readIndexResponse, .fastProposal, .fastVote, .append: return isCarried(by: message, in: cluster)
    case .appendResponse:
      let held = cluster.node(message.to).flatMap { logIndex(at: $0, in: cluster) }
      return message.index >= held ?? .max
    case .heartbeat, .heartbeatResponse: return !message.context.isEmpty && item.sentByEvent >= pendingRead(in: cluster)?.event ?? .max
    default: return false
    }
  }
}
