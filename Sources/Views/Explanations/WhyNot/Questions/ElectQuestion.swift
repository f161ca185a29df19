import Raft
import Runs
import Simulation

/// Explains why a node is not the leader.
struct ElectQuestion: Question {
  let cluster: Cluster
  let id: NodeID

  private var goal: Goal { Goal(subject: .elect(id)) }

  func investigate() -> Findings {
    var findings: Findings = investigateNode()
    if findings.status == .pending { addMembershipDeadlock(to: &findings) }
    return findings
  }

  private func investigateNode() -> Findings {
    guard let node = cluster.node(id) else { return Findings(goal: goal, status: .impossible, summary: [.noSuchNode(node: id)]) }
    var findings = Findings(goal: goal, summary: [.notYet(subject: goal.subject)], rule: .r1)
    guard let replica = node.raft?.replica else {
      findings.summary += facts(.unrecorded(node: id), .fault(fault: .down(id)))
      findings.rule = nil
      return findings
    }
    if replica.role == .leader {
      return Findings(goal: goal, status: .happened, summary: [.leads(node: id, term: replica.term)] + lostLeadership(of: id), rule: .r1)
    }
    if replica.role == .follower && !cluster.isVoter(id, at: id) { return nonVoter(findings) }
    if replica.role == .follower, addTransfer(to: &findings) { return findings }
    findings.summary += facts(cluster.leader.map { .notMember(node: id, viewer: $0) })
    let opening: Rehearsal = opening
    if opening.state.running(id)?.role == .follower {
      findings.summary += facts(replica.campaignRejectionReason().map { .cannotCampaign(node: id, denial: $0) })
      findings.rule = nil
      findings.add(pendingWrites(of: id) + claims(cluster.faults(of: id)), to: id)
      findings.search = goal.search(in: cluster)
      return findings
    }
    findings.search = safestSearch(opening.inputs)
    addPrediction(to: &findings)
    addBallots(to: &findings)
    let isLosing: Bool = findings.rule == nil || findings.summary.contains { $0.predicted == .wouldWin(candidates: [id], winner: nil) }
    if isLosing, let rule = findings.stateClaims.lazy.compactMap(Self.rule).first { findings.rule = rule }
    return findings
  }

  /// The rule under which a voter withholds its vote.
  private static func rule(behind claim: Claim) -> Rule? {
    switch claim.predicted {
    case .wouldRespond(_, .refuses(_, _, let reason, _, _), _), .wouldRespondLater(_, .refuses(_, _, let reason, _, _)): reason.rule
    case .newerLog: .r8
    case .lease: .leaderLease
    case .votedFor: .oneVote
    case .higherTerm: .terms
    default: nil
    }
  }

  func action(in state: Cluster) -> Input? {
    guard let leader = state.leader, state.node(id)?.isAlive == true else { return nil }
    if state.isVoter(id, at: leader) { return .transfer(to: id) }
    return state.replica(of: leader)?.tracker.config.voters.isJoint == true ? .leaveJoint : .member(MemberChange(kind: .add, node: id))
  }

  private func nonVoter(_ findings: Findings) -> Findings {
    var findings: Findings = findings
    let promotion: Claim? = cluster.nodes.map { Claim.voterElsewhere(node: id, viewer: $0.id) }.first { $0.holds(in: cluster) }
    let change: [Claim] = pendingChange(at: cluster.referenceNode) { $0.changesMembership(of: id) && $1.voters.contains(id) }
    findings.summary += promotion.map { [$0] } ?? facts(.learner(node: id), .notMember(node: id, viewer: id)) + change
    findings.rule = cluster.replica(of: id)?.isLearner == true ? .learners : nil
    findings.search = goal.search(in: cluster)
    return findings
  }

  /// The MsgTimeoutNow in flight that would make the node campaign, if there is one.
  private var timeoutNow: InFlightMessage? {
    cluster.network.messages.first { $0.message.kind == .timeoutNow && $0.message.to == id && $0.message.term == cluster.running(id)?.term }
  }

  /// If leadership is being transferred to this node, adds the transfer to the findings.
  ///
  /// - Returns: True if the transfer can finish without further commands, in which case the answer is complete.
  private func addTransfer(to findings: inout Findings) -> Bool {
    let leader: NodeID? = timeoutNow?.sender ?? cluster.leader
    guard let leader, timeoutNow != nil || cluster.replica(of: leader)?.transferee == id else { return false }
    findings.rule = .leadershipTransfer
    findings.summary += transfer(at: leader) + (timeoutNow.map(claims(about:)) ?? facts(.timeoutNowLost(leader: leader, node: id)))
    if let timeoutNow, cluster.network.linkStatus(of: timeoutNow) == .inFlight { return false }
    let search: SearchResult = goal.search(in: cluster)
    let isEnough: Bool = !search.ways.isEmpty || search.wait?.ticks ?? .max <= cluster.settings.electionTicks
    if isEnough { findings.search = search }
    addRows(for: [id], .acknowledgements(index: cluster.node(leader)?.lastLogIndex ?? 0), at: leader, to: &findings)
    return isEnough
  }

  /// The inputs that make the node become a candidate and send its vote requests. A node with a slow disk sends the requests only after it
  /// has persisted its own vote (rule R18).
  private var opening: Rehearsal {
    var script = Rehearsal(cluster)
    if cluster.running(id)?.role == .follower {
      let request: InFlightMessage? = timeoutNow.flatMap { cluster.network.linkStatus(of: $0) == .inFlight ? $0 : nil }
      let start: Input = request.map { .deliver($0.number) } ?? .campaign(id)
      // A node may have to finish writing, for example a snapshot, before it can campaign.
      if cluster.applying([start]).running(id)?.role == .follower { script.flushDisk(of: id) }
      script.take(start)
    }
    while script.state.canWrite(id), script.state.running(id)?.role != .leader { script.take(.persist(id)) }
    return script
  }

  /// Adds a prediction of the election's result if messages are delivered in order and the user does nothing else.
  private func addPrediction(to findings: inout Findings) {
    let isRunning: Bool = cluster.running(id)?.role != .follower
    let script: Rehearsal = isRunning ? Rehearsal(cluster) : opening
    func afterOpening(_ claim: Claim) -> Claim { isRunning ? claim : .after(inputs: script.inputs, claim: claim) }
    findings.summary += facts(
      .notCampaigning(node: id), .campaigning(nodes: [id], isPreVote: false), .campaigning(nodes: [id], isPreVote: true),
      .ownVoteUnwritten(node: id))
    let playout = Playout(script.state)
    let opponents: [NodeID] = script.state.opponents(of: id)
    if !opponents.isEmpty, let term = script.state.running(id)?.term {
      findings.summary.append(afterOpening(.cannotWin(node: id, term: term, opponents: opponents)))
      findings.rule = nil
    } else if playout.isComplete && script.state.running(id)?.role != .leader {
      findings.summary.append(afterOpening(.wouldWin(candidates: [id], winner: playout.winner(among: [id]))))
    }
    // A candidate that hears from a leader of its own term gives up, even if every voter would have granted its vote.
    if playout.winner(among: [id]) == nil, let term = script.state.running(id)?.term {
      for case .follows(let leader, term) in playout.verdicts(of: id).filter({ !$0.isAboutProposal }).prefix(1) {
        findings.add([afterOpening(.wouldRespond(node: id, verdict: .follows(leader: leader, term: term), overtaking: nil))], to: id)
      }
    }
    // A successful campaign can overwrite entries that the candidate lacks.
    if let outcome = goal.outcome(from: script.state, to: playout.end), outcome.severity > 0 {
      return findings.summary.append(afterOpening(.wouldEnd(goal: goal, outcome: outcome)))
    }
    guard !isRunning, let leader = cluster.actingLeader.flatMap(cluster.node), let node = cluster.node(id),
      let entry = leader.logEntries(from: cluster.commits.lastIndex + 1).first(where: {
        !$0.data.isEmpty && node.entry(at: $0.index)?.data != $0.data
      }),
      let commits = playout.commits(entry)
    else { return }
    findings.summary.append(afterOpening(.wouldCommit(entry: entry, commits: commits)))
  }

  /// Adds the candidate's vote count to `findings`, and how each remaining voter would respond to a vote request. If the node is still a
  /// follower, the findings describe what would happen if it campaigned now.
  func addBallots(to findings: inout Findings) {
    let isRunning: Bool = cluster.running(id)?.role != .follower
    let script: Rehearsal = opening
    let state: Cluster = isRunning ? cluster : script.state
    func afterOpening(_ claim: Claim) -> Claim { isRunning ? claim : .after(inputs: script.inputs, claim: claim) }
    findings.add(pendingWrites(of: id) + claims(cluster.faults(of: id).filter { $0 != .pausedApplication(id) }), to: id)
    guard let candidate = state.replica(of: id), candidate.role == .candidate || candidate.role == .preCandidate else { return }
    let counts: [Quorum.Count] = Quorum.votes.counts(at: id, in: state)
    findings.needs += counts.map { afterOpening(.count(receiver: id, count: $0)) }
    let voters = candidate.tracker.config.voters.voters.ids
    let outdated = cluster.nodes.map { Claim.olderConfiguration(node: id, voters: voters, viewer: $0.id) }
    if let claim = outdated.first(where: { $0.holds(in: cluster) }) { findings.add([claim], to: id) }
    if candidate.tracker.config.voters.isJoint && findings.rule == .r1 { findings.rule = .jointQuorums }
    let term: Term = candidate.role == .preCandidate ? candidate.term + 1 : candidate.term
    let playout = Playout(state)
    for voter in Set(counts.flatMap { $0.voters }).sorted() where voter != id && candidate.campaignVote(of: voter) != true {
      let messages: [InFlightMessage] = state.network.messages.filter {
        $0.link.joins(voter, id) && ($0.sender == id ? Quorum.votes.requests : Quorum.votes.replies).contains($0.message.kind)
          && $0.message.term >= ($0.message.reject ? candidate.term : term)
          && (candidate.role == .preCandidate) == [.preVote, .preVoteResponse].contains($0.message.kind)
      }
      let reply: InFlightMessage? = isRunning ? messages.first { $0.sender == voter } : nil
      if let reply, !reply.message.reject, cluster.network.linkStatus(of: reply) == .inFlight {
        findings.add([.inFlight(message: reply)], to: voter)
        continue
      }
      let verdicts: [Claim] =
        reply == nil ? verdicts(of: voter, term: term, in: state, playout, request: messages.first { $0.sender == id }) : []
      var row: [Claim] = facts(.refused(node: voter, candidate: id)) + (reply.map(claims(about:)) ?? []) + verdicts.map(afterOpening)
      if verdicts.isEmpty { row += reasonsToRefuse(voter, term: term) }
      row += obstacles(at: voter, .votes, receiver: id, term: term)
      if row.isEmpty && isRunning && !Claim.ownVoteUnwritten(node: id).holds(in: cluster) {
        row = messages.first.map(claims(about:)) ?? facts(.nothingInFlight(node: voter, receiver: id, quorum: .votes))
      }
      findings.add(row, to: voter)
    }
  }

  /// Predicts the voter's response to the vote request if messages arrive in order. Adds a second prediction if the voter would grant its
  /// vote only when the request overtakes the other messages.
  private func verdicts(of voter: NodeID, term: Term, in state: Cluster, _ playout: Playout, request: InFlightMessage?) -> [Claim] {
    func responses(_ playout: Playout) -> [Verdict] {
      playout.verdicts(of: voter).filter {
        switch $0 {
        // A pre-candidate is counting pre-votes, so leave out the votes that would follow them.
        case .grants(id, term, let isPreVote): isPreVote == (state.running(id)?.role == .preCandidate)
        case .refuses(id, term, _, _, _): true
        default: false
        }
      }
    }
    // A refusal that follows a granted pre-vote is about the vote.
    let answers: [Verdict] = responses(playout)
    let inOrder: Verdict? = answers.first { $0.isGrant } ?? answers.last
    var claims: [Claim] = inOrder.map { [$0.claim(about: voter, in: state)] } ?? []
    // If the voter's log is already newer, say so, instead of suggesting that the refusal depends on messages still in flight.
    if case .wouldRespondLater(_, .refuses(_, _, .logNotUpToDate, let last, _))? = claims.first,
      let own = state.node(voter)?.lastLogPosition,
      case let newer = Claim.newerLog(node: voter, last: own, candidate: id, candidateLast: last), newer.holds(in: state)
    {
      return [newer]
    }
    if inOrder?.isGrant != true, let request, state.network.linkStatus(of: request) == .inFlight,
      state.nextStepInput != .deliver(request.number),
      let first = responses(Playout(state, first: request.number)).first, first.isGrant
    {
      claims.append(.wouldRespond(node: voter, verdict: first, overtaking: request.number))
    }
    return claims
  }

  private func reasonsToRefuse(_ voter: NodeID, term: Term) -> [Claim] {
    guard let node = cluster.node(voter), !node.isUnknown, let last = cluster.node(id)?.lastLogPosition else { return [] }
    let summary: NodeStateSummary? = node.raft.map { NodeStateSummary($0.replica) }
    return facts(
      node.currentHardState.vote.flatMap { $0 == id ? nil : .votedFor(node: voter, candidate: $0, term: term) },
      node.isAlive ? .newerLog(node: voter, last: node.lastLogPosition, candidate: id, candidateLast: last) : nil,
      summary.flatMap { summary in summary.leaseTicks.map { .lease(node: voter, leader: summary.leader, ticks: $0) } })
  }
}

/// Strategies for electing the node when a simple campaign would fail or lose entries.
extension ElectQuestion {
  private struct Approach {
    var isTransfer: Bool = false
    /// Whether to first release the messages that the user is holding back between the leader and the node.
    var releasesHeld: Bool = false
    /// Whether to first deliver the appends in flight to the node, so that its log is as up to date as the other nodes' logs.
    var deliversAppends: Bool = false
    /// Whether to wait for the other nodes' leases to expire before campaigning.
    var waitsForLeases: Bool = false
    var campaignCount: Int = 0

    var maySaveEntries: Bool { deliversAppends || campaignCount == 0 }
  }

  /// Tries several ways to elect the node, and returns the successful one that is least likely to lose entries.
  private func safestSearch(_ opening: [Input]) -> SearchResult {
    var best: SearchResult = leastHarmful(goal.ways(in: cluster, after: opening, candidates: ballotSteps))
    // Work out how many times the node must campaign to reach a term in which no node has voted yet.
    let highest: UInt64 = cluster.nodes.map { $0.currentHardState.term.value }.max() ?? 0
    let fresh = Int(min(max(highest + 1 - (cluster.running(id)?.term.value ?? 0), 2), 9))
    func attempt(_ approaches: [Approach]) {
      guard cluster.isQuorumAlive && !cluster.isTooBusyToSearch else { return }
      for approach in approaches where best.ways.isEmpty || best.severity > 0 && approach.maySaveEntries {
        guard let script = script(for: approach), script.inputs != opening else { continue }
        // Check whether the node wins if all messages arrive in order. If it doesn't, limit the search to vote messages.
        let wins: Bool = goal.isReached(in: Playout(script.state).end)
        if approach.campaignCount == 0 && !wins { continue }
        let other: SearchResult = goal.ways(in: cluster, after: script.inputs, isBroad: wins) {
          approach.campaignCount == 0 ? [] : ballotSteps(in: $0)
        }
        if !other.ways.isEmpty && (best.ways.isEmpty || other.severity < best.severity) { best = leastHarmful(other) }
      }
    }
    attempt([
      Approach(), Approach(isTransfer: true), Approach(isTransfer: true, releasesHeld: true),
      Approach(deliversAppends: true, campaignCount: 1),
      Approach(campaignCount: 1), Approach(campaignCount: fresh), Approach(deliversAppends: true, campaignCount: fresh),
    ])
    if best.ways.isEmpty { best.wait = goal.wait(in: cluster) }
    guard best.isStuck else { return best }
    attempt([
      Approach(waitsForLeases: true, campaignCount: 1), Approach(deliversAppends: true, waitsForLeases: true, campaignCount: 1),
      Approach(waitsForLeases: true, campaignCount: fresh),
    ])
    return best
  }

  /// Searches for an election that leads to the expected entry being committed. Only nodes that have the entry, or are about to receive it,
  /// are tried as candidates.
  static func electionThatCommits(_ goal: Goal, in cluster: Cluster) -> SearchResult? {
    guard cluster.isQuorumAlive, let expected = goal.expected else { return nil }
    for approach in [Approach(campaignCount: 1), Approach(deliversAppends: true, campaignCount: 1)] {
      for id in cluster.nodes.map({ $0.id }) where cluster.isVoter(id, at: id) {
        guard let script = ElectQuestion(cluster: cluster, id: id).script(for: approach),
          script.state.node(id)?.entry(at: expected.index)?.data == expected.data, goal.isReached(in: Playout(script.state).end)
        else { continue }
        let result: SearchResult = goal.ways(in: cluster, after: script.inputs)
        if !result.ways.isEmpty { return result }
      }
    }
    return nil
  }

  /// Returns the inputs that carry out the approach, or nil if it does not apply to the current state.
  private func script(for approach: Approach) -> Rehearsal? {
    var script = Rehearsal(cluster)
    if approach.isTransfer {
      guard let leader = cluster.actingLeader, leader != id, cluster.replica(of: leader)?.transferee != id else { return nil }
      for item in cluster.network.messages where approach.releasesHeld && item.isHeld && item.link.joins(leader, id) {
        script.take(.release(item.number))
      }
      if approach.releasesHeld && script.inputs.isEmpty { return nil }
      script.take(.transfer(to: id))
      return script.state.replica(of: leader)?.transferee == id ? script : nil
    }
    if approach.deliversAppends {
      for item in cluster.network.messages where item.message.to == id && [.append, .snapshot].contains(item.message.kind) {
        let after: EntryPosition? = script.state.applying([.deliver(item.number)]).node(id)?.lastLogPosition
        if after != script.state.node(id)?.lastLogPosition { script.take(.deliver(item.number)) }
      }
      if script.inputs.isEmpty { return nil }
      script.flushDisk(of: id)
    }
    if approach.waitsForLeases {
      let leases: [Int] = cluster.nodes.filter { $0.id != id }.compactMap { $0.raft.flatMap { NodeStateSummary($0.replica).leaseTicks } }
      guard let ticks = leases.max() else { return nil }
      for _ in 0..<ticks { script.take(.tick(nil)) }
    }
    for _ in 0..<approach.campaignCount {
      script.take(.campaign(id))
      script.flushDisk(of: id)
    }
    return script
  }

  /// Keeps only the solutions that are least likely to lose entries, and removes duplicates caused by retransmission. Two solutions are
  /// duplicates if each delivers a single message, and the two messages have the same kind and link.
  private func leastHarmful(_ result: SearchResult) -> SearchResult {
    var kept: SearchResult = result
    kept.ways = []
    for way in result.ways where way.result.severity == result.severity {
      let isRepeat: Bool = kept.ways.contains {
        $0.steps.count == 1 && way.steps.count == 1 && $0.steps[0].kind != nil && $0.steps[0].kind == way.steps[0].kind
          && $0.steps[0].link == way.steps[0].link
      }
      if !isRepeat { kept.ways.append(way) }
    }
    return kept
  }

  private func ballotSteps(in state: Cluster) -> [WhyNot.Step] {
    CandidateSteps(
      cluster: state, receiver: id, direct: Quorum.votes.replies, answered: Quorum.votes.requests,
      includesCascade: state.running(id)?.role == .preCandidate
    ).steps { next in
      guard let replica = next.replica(of: id) else { return [] }
      let votes: [UInt64] = replica.tracker.voterNodes.map { voter in replica.campaignVote(of: voter).map { $0 ? 2 : 1 } ?? 0 }
      return votes + [UInt64(replica.role.rawValue), replica.term.value]
    }
  }
}
