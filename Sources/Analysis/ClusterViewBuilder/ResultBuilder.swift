import ClusterView
import Raft
import RaftExplanation
import RaftSimulation

/// Builds the row of the results for a request: its outcome, its cost and the reason.
struct ResultBuilder {
  let cluster: Cluster
  let position: Int
  let request: RequestRecord

  init(cluster: Cluster, position: Int) {
    self.cluster = cluster
    self.position = position
    request = cluster.requestHistory.records[position]
  }

  private var name: String { nodeName(request.node) }
  private var commit: CommitRecord? { request.commit == nil ? nil : cluster.commits[request.index] }

  func result(label: String) -> RequestResult {
    var result = RequestResult(label: label, place: name)
    result.outcome = outcome
    result.committedAfter = request.commit?.path.count
    result.isAnswered = request.answer != nil
    result.reasons = reasons(for: result.outcome)
    if result.outcome != .lost { result.timeText = durationText((request.answer?.time ?? cluster.time) - request.time) }
    let path = cluster.requestHistory.wait(ofRequestAt: position, in: cluster)
    var start = request.time
    for step in path.steps {
      result.steps.append(RequestResult.Step(step.message?.purpose, microseconds: max(step.time, start) - start))
      start = max(step.time, start)
    }
    // The longest chain so far may be another request's, but a fast proposal's first delay is its own.
    let isOnFirstAttempt = request.isFastProposal && request.fallBacks.isEmpty && request.commit == nil
    if isOnFirstAttempt && result.steps.first?.isTimer == false { result.steps[0].purpose = .fastTrack }
    return result
  }

  var outcome: RequestResult.Outcome { request.outcome(in: cluster.commits) }

  /// Why a committed value did not simply take the fast track, longest first. Empty if it did, or if nothing offered it.
  var detour: [String] {
    if let lostIndex { return lostIndex.wordings }
    if let leader = request.keptBy {
      let name = nodeName(leader)
      let wasReported = request.fallBacks.contains { $0.cause == .recovered(by: leader) }
      let how = wasReported ? "voters reported it to the new leader \(name)" : "the new leader \(name) had it in its log"
      return [how, "the new leader \(name) kept it"]
    }
    if let outage { return outage }
    // The last cause is the one that says what became of the votes.
    let isFast = commit?.track == .fast || request.directTrack == .fast
    return isFast ? [] : request.fallBacks.last?.wordings ?? []
  }

  private var lostIndex: FallBack? { request.lostIndex }

  /// Says what ended the outage that the request sat out, longest first.
  private var outage: [String]? {
    guard let end = request.outageEnd, request.satOutAnOutage else { return nil }
    let repair =
      switch end {
      case .restart(let node): "\(nodeName(node)) restarted"
      case .diskResumed(let node): "\(nodeName(node))'s disk resumed"
      case .networkRepair: "the network healed"
      }
    return ["it waited for a quorum until \(repair)", "it waited until \(repair)"]
  }

  private func reasons(for outcome: RequestResult.Outcome) -> [String] {
    switch outcome {
    case .read:
      return joined([request.readValue.map { "it returned \(FallBack.label(.text($0)))" } ?? "the key has no value"], outage?.last)
    case .lost: return request.loss.map { [cluster.words(for: $0, of: request)] } ?? []
    case .waiting: return [waitReason]
    case .fast: return joined(["\(voteCount) voted for it"], answerDelay)
    case .direct:
      let counted = "\(name) counted the \(request.directTrack == .fast ? "votes" : "acks") itself"
      // Where only one fits, it is the reason that the commit was not fast.
      return detour.isEmpty ? [counted] : detour.map { "\(counted); \($0)" } + detour
    case .classic, .fellBack, .retried, .recovered, .delayed: return joined(detour.isEmpty ? [classicRoute] : detour, answerDelay)
    }
  }

  /// Adds a remark to each reason, for where there is room.
  private func joined(_ reasons: [String], _ remark: String?) -> [String] {
    guard let remark else { return reasons }
    return reasons.map { "\($0); \(remark)" } + reasons
  }

  private var voteCount: String {
    guard let half = commit?.count?.incoming else { return "a fast quorum" }
    return "\(half.agreeing.count) of \(half.voters.count)"
  }

  private var classicRoute: String { commit?.committedBy == request.node ? "it was proposed at the leader" : "it went through the leader" }

  /// Why the answer to a committed value is late or missing.
  private var answerDelay: String? {
    guard request.answer == nil else {
      if request.isAnswerAfterElection { return "the leader changed" }
      if case .crash? = request.mishap?.cause, request.mishap?.node == request.node { return "\(name) had crashed" }
      return nil
    }
    guard cluster.running(request.node) != nil else { return "\(name) is down" }
    guard let leader = cluster.leader else { return "no leader now" }
    return cluster.isConnected(request.node, leader) ? "\(name) doesn't know yet" : "\(name) is cut off"
  }

  /// The value that was committed at the index where this one was.
  private var rival: String? { request.index == 0 ? nil : cluster.commits[request.index].map { FallBack.label($0.value) } }

  private var waitReason: String {
    let isStaleLeader = cluster.running(request.node).map { $0.role == .leader && $0.term < cluster.latestLeader?.term ?? 0 } == true
    if isStaleLeader { return "\(name) is a stale leader, without a majority" }
    guard let leader = cluster.leader, let leaderNode = cluster.node(leader) else { return "there is no leader" }
    let hasMajority = cluster.reachesQuorum(leaderNode) && cluster.actingLeader != nil
    if !hasMajority { return "the leader \(nodeName(leader)) has no majority" }
    if cluster.running(request.node) == nil { return "\(name) is down" }
    let isMember = leaderNode.raft?.replica.tracker.progress[request.node] != nil
    if request.isRead && !isMember { return "\(name) is not a member" }
    if !cluster.isConnected(request.node, leader) { return "\(name) is cut off from the leader" }
    if let rival { return "it lost index \(request.index) to \(rival)" }
    let isMoving = cluster.network.messages.contains { !$0.isHeartbeat && cluster.network.status(of: $0) == .inFlight }
    if isMoving { return lostIndex?.text ?? "messages are in flight" }
    return cluster.nodes.contains { !$0.waitingWrites.isEmpty } ? "it waits for a disk" : "nothing is in flight"
  }
}

extension RequestRecord {
  func outcome(in commits: CommitHistory) -> RequestResult.Outcome {
    if isRead && answer != nil { return .read }
    guard commit != nil, let track = commits.track(of: index) else { return loss == nil ? .waiting : .lost }
    if lostIndex != nil { return .retried }
    if keptBy != nil { return .recovered }
    if directTrack != nil { return satOutAnOutage ? .delayed : .direct }
    if track == .fast { return satOutAnOutage ? .delayed : .fast }
    return isFastProposal ? .fellBack : .classic
  }

  /// A fault that was over before any timer fired cost nothing.
  fileprivate var satOutAnOutage: Bool { outageEnd != nil && (commit ?? answer)?.path.hasTimer == true }
}
