import ClusterView
import Explanations
import Raft
import Simulation

/// Builds the row of the results for a request: its outcome, its cost and the reason.
package struct ResultBuilder {
  let cluster: Cluster
  let position: Int
  package let request: RequestRecord

  package init(cluster: Cluster, position: Int) {
    self.cluster = cluster
    self.position = position
    request = cluster.requestHistory.records[position]
  }

  private var name: String { nodeName(request.node) }
  private var commit: CommitRecord? { request.commit == nil ? nil : cluster.commits[request.index] }

  package func result(label: String, status: RequestStatus) -> RequestResult {
    var result = RequestResult(label: label, place: name)
    result.outcome = outcome
    result.isStranded = status.isStranded
    result.committedAfter = request.commit?.path.count
    result.isCommittedByTimer = request.commit?.path.steps.last.map { $0.message == nil } ?? false
    result.isAnswered = request.answer != nil
    result.reasons = withSecondCommit(reasons(for: status))
    if result.outcome != .lost { result.timeText = durationText((request.answer?.time ?? cluster.time) - request.time) }
    let path = cluster.requestHistory.wait(ofRequestAt: position, in: cluster)
    var start = request.time
    for step in path.steps {
      // Until the request's own first messages have arrived, it cannot be waiting for a timer.
      let isEarlyTimer = step.message == nil && step.time < request.time + cluster.settings.latencyMicroseconds
      if isEarlyTimer && request.isFastProposal && !result.isCommittedByTimer { continue }
      result.steps.append(RequestResult.Step(step.message?.purpose, microseconds: max(step.time, start) - start))
      start = max(step.time, start)
    }
    return result
  }

  package var outcome: RequestResult.Outcome { request.outcome(in: cluster.commits) }

  /// Why a committed value did not simply take the fast track, longest first. Empty if it did, or if nothing offered it.
  package var detour: [String] {
    if let lostIndex {
      guard request.keptBy != nil else { return joined(lostIndex.wordings, outage?.last) }
      // An election takes far longer than a retry.
      return lostIndex.wordings.map { $0 + ", and waited for an election" } + ["it waited for an election"]
    }
    if let leader = request.keptBy {
      let name = nodeName(leader)
      let wasReported = request.fallBacks.contains { $0.cause == .recovered(by: leader) }
      let how = wasReported ? "voters reported it to the new leader \(name)" : "the new leader \(name) had it in its log"
      let kept = "the new leader \(name) kept it"
      // The election is not why a value that was never on the fast track was not fast.
      guard !request.isFastProposal, let forwarding = request.fallBacks.first, forwarding.event == request.event else {
        return [how, kept]
      }
      return forwarding.wordings.map { "\($0); \(kept)" } + forwarding.wordings
    }
    if let move = request.move(in: cluster.commits) { return joined(move.wordings, outage?.last) }
    // The last cause is the one that says what became of the votes.
    let isFast = commit?.track == .fast || request.directTrack == .fast
    if isFast { return outage ?? earlierIndex }
    guard let causes = request.fallBacks.last?.wordings else { return outage ?? [] }
    // An outage explains the wait, but not the track.
    guard let wait = outage?.last else { return causes }
    return causes.map { "\($0); \(wait)" }
  }

  private var earlierIndex: [String] {
    let isAwaited = request.awaitedIndex != 0 && request.awaitedIndex + 1 == request.index
    return isAwaited ? ["it waited for index \(request.awaitedIndex)"] : []
  }

  private var lostIndex: FallBack? { request.lostIndex }

  /// Says what ended the outage that the request sat out, longest first. The wait may have gone on until a timer fired.
  private var outage: [String]? {
    guard let end = request.outageEnd, request.satOutAnOutage else { return nil }
    let repair =
      switch end {
      case .restart(let node): "\(nodeName(node)) restarted"
      case .diskResumed(let node): "\(nodeName(node))'s disk resumed"
      case .networkRepair: "a link was repaired"
      }
    return ["it had no quorum until \(repair)", "no quorum until \(repair)"]
  }

  private func reasons(for status: RequestStatus) -> [String] {
    switch status {
    case .answered where request.isRead:
      return joined([request.readValue.map { "it returned \(FallBack.label(.text($0)))" } ?? "the key has no value"], outage?.last)
    case .answered:
      guard let lateAnswer else { return commitReasons }
      return commitReasons.map { "\($0); \(lateAnswer)" } + [lateAnswer]
    case .lost(let reason): return [reason]
    case .waiting(let cause), .stranded(let cause): return cause.wordings
    case .committed(let cause): return withMissingAnswer(commitReasons, cause)
    }
  }

  /// How a committed value got there, longest first.
  package var commitReasons: [String] {
    switch outcome {
    case .fast:
      let votes = "\(voteCount) votes were enough"
      return earlierIndex.isEmpty ? [votes] : earlierIndex.map { "\(votes), but \($0)" } + earlierIndex
    case .direct:
      let counted = "\(name) counted the \(request.directTrack == .fast ? "votes" : "acks") itself"
      // Where only one fits, it is the reason that the commit was not fast.
      return detour.isEmpty ? [counted] : detour.map { "\(counted); \($0)" } + detour
    default:
      let route = detour.isEmpty ? [classicRoute] : detour
      // Where only one fits, an outage has cost more than the track.
      if let wait = outage?.last, route.last != wait { return route + [wait] }
      return route == earlierIndex ? route : joined(route, earlierIndex.first)
    }
  }

  /// Adds a remark to each reason, for where there is room.
  private func joined(_ reasons: [String], _ remark: String?) -> [String] {
    guard let remark else { return reasons }
    return reasons.map { "\($0); \(remark)" } + reasons
  }

  private var voteCount: String {
    guard let half = commit?.count?.incoming else { return "the" }
    return "\(half.agreeing.count) of \(half.voters.count)"
  }

  private var classicRoute: String { commit?.committedBy == request.node ? "it was proposed at the leader" : "it went through the leader" }

  private func withMissingAnswer(_ reasons: [String], _ cause: WaitCause) -> [String] {
    let wordings = cause.wordings
    let both = reasons.suffix(1).flatMap { reason in wordings.map { "\(reason); \($0)" } }
    // Where only one fits, an answer that is simply on its way matters less.
    if case .messages(.commit, _, _, false) = cause { return both + reasons.suffix(1) }
    return both + wordings.suffix(1).flatMap { ["no answer: " + $0, $0] }
  }

  private var lateAnswer: String? {
    if case .crash? = request.mishap?.cause, request.mishap?.node == request.node { return "\(name) answered only after a restart" }
    return request.isAnswerAfterElection ? "the answer came after an election" : nil
  }

  private func withSecondCommit(_ reasons: [String]) -> [String] {
    guard request.secondIndex != 0 else { return reasons }
    let twice = "it was committed twice, at indexes \(request.index) and \(request.secondIndex)"
    return reasons.map { "\($0); \(twice)" } + [twice, "it was committed twice"]
  }
}

extension RequestRecord {
  package func outcome(in commits: CommitHistory) -> RequestResult.Outcome {
    if isRead && answer != nil { return .read }
    guard commit != nil, let track = commits.track(of: index) else { return loss == nil ? .waiting : .lost }
    if lostIndex != nil { return .retried }
    if keptBy != nil { return .recovered }
    if move(in: commits) != nil { return .moved }
    if directTrack != nil { return satOutAnOutage ? .delayed : .direct }
    if track == .fast { return satOutAnOutage ? .delayed : .fast }
    return isFastProposal ? .fellBack : .classic
  }

  /// A fault that was over before any timer fired cost nothing.
  fileprivate var satOutAnOutage: Bool { outageEnd != nil && (commit ?? answer)?.path.hasTimer == true }
}
