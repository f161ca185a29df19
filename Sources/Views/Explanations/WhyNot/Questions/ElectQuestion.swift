import Raft
import Runs
import Simulation

/// Explains why a node is not the leader.
struct ElectQuestion: Question {
  let cluster: Cluster
  let id: NodeID

  var goal: Goal { Goal(subject: .elect(id)) }

  func investigate(_ findings: inout Findings) {
    guard let node = cluster.node(id) else { return findings.conclude(.impossible, [.noSuchNode(node: id)]) }
    guard let replica = node.raft?.replica else {
      findings.summary += absence(of: id)
      return
    }
    if replica.role == .leader {
      return findings.conclude(.happened, [.leads(node: id, term: replica.term)] + lostLeadership(of: id), rule: .r1)
    }
    if replica.role == .follower && !cluster.isVoter(id, at: id) {
      addNonVoter(replica, to: &findings)
    } else if replica.role == .follower, let leader = cluster.leader, cluster.replica(of: leader)?.transferee == id {
      findings.rule = .leadershipTransfer
      let timeoutNow = cluster.network.messages.first { $0.message.kind == .timeoutNow && $0.message.to == id }
      findings.summary += transfer(at: leader) + (timeoutNow.map(claims(about:)) ?? [])
      addRows(for: [id], .acknowledgements(index: cluster.node(leader)?.lastLogIndex ?? 0), at: leader, to: &findings)
    } else {
      addCampaign(replica, to: &findings)
    }
    addMembershipDeadlock(to: &findings)
  }

  func action(in state: Cluster) -> Input? {
    guard let leader = state.leader, state.node(id)?.isAlive == true else { return nil }
    if state.isVoter(id, at: leader) { return .transfer(to: id) }
    return state.replica(of: leader)?.tracker.config.voters.isJoint == true ? .leaveJoint : .member(MemberChange(kind: .add, node: id))
  }

  private func addNonVoter(_ replica: Replica, to findings: inout Findings) {
    findings.rule = replica.isLearner ? .learners : nil
    if let viewer = nodesAhead.first(where: { cluster.isVoter(id, at: $0) }) {
      return findings.summary.append(.voterElsewhere(node: id, viewer: viewer))
    }
    findings.summary += (replica.isLearner ? [.learner(node: id)] : nonMembership(of: id, at: id))
    findings.summary += pendingChange(at: cluster.referenceNode) { $0.changesMembership(of: id) && $1.voters.contains(id) }
  }

  /// The running nodes that have applied more of the log.
  private var nodesAhead: [NodeID] {
    let applied: LogIndex = cluster.replica(of: id)?.log.applied ?? 0
    return cluster.nodes.filter { $0.raft?.replica.log.applied ?? 0 > applied }.map { $0.id }
  }

  // MARK: The campaign

  /// The inputs that make a follower a candidate. Empty if the node is campaigning already.
  private var opening: [Input] { cluster.running(id)?.role == .follower ? [.campaign(id)] : [] }

  private func afterOpening(_ claim: Claim) -> Claim { opening.isEmpty ? claim : .after(inputs: opening, claim: claim) }

  /// Says how the node's campaign goes or, for a follower, would go.
  private func addCampaign(_ replica: Replica, to findings: inout Findings) {
    findings.summary += nonMembership(of: id, at: cluster.leader)
    if replica.role == .follower, let denial = replica.campaignRejectionReason() {
      findings.summary.append(.cannotCampaign(node: id, denial: denial))
      return findings.add(pendingWrites(of: id) + claims(cluster.faults(of: id)), to: id)
    }
    findings.rule = .r1
    findings.shortcuts = shortcuts
    findings.summary.append(
      opening.isEmpty ? .campaigning(nodes: [id], isPreVote: replica.role == .preCandidate) : .notCampaigning(node: id))
    let isVoteUnwritten: Bool = replica.role == .candidate && cluster.node(id)?.disk.hardState.term ?? 0 < replica.term
    if isVoteUnwritten { findings.summary.append(.ownVoteUnwritten(node: id)) }
    addBallots(to: &findings)
    guard let (events, end) = findings.finder.experiment.deliveries(after: opening) else { return }
    // A sole voter wins in the opening itself.
    let winner: NodeID? = end.running(id)?.role == .leader ? id : events.winner(among: [id])
    findings.summary.append(afterOpening(.wouldWin(candidates: [id], winner: winner)))
    // A successful campaign can overwrite entries that the candidate lacks.
    if let outcome = goal.outcome(from: cluster, to: end), outcome.harm > 0 {
      findings.summary.append(afterOpening(.wouldEnd(goal: goal, outcome: outcome)))
    }
    guard winner == nil else { return }
    // The reason of a voter that is down or cut off is not what the candidate runs into.
    let reasons: [Claim] = cluster.reach(of: id).flatMap { findings.rows[$0] ?? [] }
    if let refusal = reasons.first(where: { Self.rule(behind: $0) != nil }) {
      findings.summary.append(refusal)
      findings.rule = Self.rule(behind: refusal)
    }
    // A candidate that hears from a leader of its own term gives up, even if every voter would have granted its vote.
    let term: Term? = cluster.applying(opening).running(id)?.term
    for case .decision(id, .roleChanged(.follower, let own, let leader?)) in events.flatMap({ $0.facts }) where own == term {
      findings.add([afterOpening(.wouldFollow(node: id, leader: leader, term: own))], to: id)
    }
  }

  /// A campaign, a transfer, and as many campaigns as reach a term in which nobody has voted.
  private var shortcuts: [[Input]] {
    let highest: UInt64 = cluster.nodes.map { $0.currentHardState.term.value }.max() ?? 0
    let freshCount = Int(min(highest + 1 - (cluster.running(id)?.term.value ?? 0), Self.campaignCountMax))
    let transfer: [[Input]] = cluster.actingLeader == nil ? [] : [[.transfer(to: id)]]
    return [[.campaign(id)]] + transfer + [Array(repeating: .campaign(id), count: freshCount)]
  }

  private static let campaignCountMax: UInt64 = 9

  /// The rule under which a voter withholds its vote.
  private static func rule(behind claim: Claim) -> Rule? {
    switch claim.predicted {
    case .wouldVote(_, let vote): vote.refusal?.rule
    case .newerLog: .r8
    case .lease: .leaderLease
    case .votedFor: .oneVote
    case .higherTerm: .terms
    default: nil
    }
  }

  // MARK: The voters

  /// Adds the candidate's count, and how each other voter responds. For a follower, that is after it has started a campaign.
  func addBallots(to findings: inout Findings) {
    let state: Cluster = cluster.applying(opening)
    findings.add(pendingWrites(of: id) + claims(cluster.faults(of: id).filter { $0 != .pausedApplication(id) }), to: id)
    guard let candidate = state.replica(of: id), candidate.role == .candidate || candidate.role == .preCandidate else { return }
    let counts: [Quorum.Count] = Quorum.votes.counts(at: id, in: state)
    findings.needs += counts.map { afterOpening(.count(receiver: id, count: $0)) }
    let voters: JointConfig = candidate.tracker.config.voters
    if let viewer = nodesAhead.first(where: { cluster.replica(of: $0)?.tracker.config.voters != voters }) {
      findings.add([.olderConfiguration(node: id, voters: voters.voters.ids, viewer: viewer)], to: id)
    }
    if voters.isJoint && findings.rule == .r1 { findings.rule = .jointQuorums }
    let events: [EventRecord] = findings.finder.experiment.deliveries(after: opening)?.events ?? []
    for voter in Set(counts.flatMap { $0.voters }).sorted() where voter != id && candidate.campaignVote(of: voter) != true {
      findings.add(row(of: voter, for: candidate, foreseeing: events), to: voter)
    }
  }

  private func row(of voter: NodeID, for candidate: Replica, foreseeing events: [EventRecord]) -> [Claim] {
    let isPreVote: Bool = candidate.role == .preCandidate
    let term: Term = isPreVote ? candidate.term + 1 : candidate.term
    let kinds: [MessageKind] = isPreVote ? [.preVote, .preVoteResponse] : [.vote, .voteResponse]
    let messages: [InFlightMessage] = cluster.network.messages.filter { item in
      let isOwn: Bool = item.link.joins(voter, id) && item.message.kind == (item.sender == id ? kinds[0] : kinds[1])
      return opening.isEmpty && isOwn && item.message.term >= (item.message.reject ? candidate.term : term)
    }
    let reply: InFlightMessage? = messages.first { $0.sender == voter }
    if let reply, !reply.message.reject, cluster.network.linkStatus(of: reply) == .inFlight { return [.inFlight(message: reply)] }
    var row: [Claim] = candidate.campaignVote(of: voter) == false ? [.refused(node: voter, candidate: id)] : []
    row += reply.map(claims(about:)) ?? []
    let vote: ForeseenVote? = reply == nil ? vote(of: voter, in: term, isPreVote: isPreVote, among: events) : nil
    // A reason that holds already says more than a prediction.
    let isGranted: Bool = vote != nil && vote?.refusal == nil
    let reasons: [Claim] = isGranted ? [] : reasonsToRefuse(voter, term: term)
    if let vote, reasons.isEmpty { row.append(afterOpening(.wouldVote(node: voter, vote))) }
    row += reasons + obstacles(at: voter, .votes, receiver: id, term: term)
    guard row.isEmpty, opening.isEmpty, !cluster.hasWaitingWrites(id) else { return row }
    return messages.first.map(claims(about:)) ?? [.nothingInFlight(node: voter, receiver: id, quorum: .votes)]
  }

  private func vote(of voter: NodeID, in term: Term, isPreVote: Bool, among events: [EventRecord]) -> ForeseenVote? {
    // A crash or a stalled disk can keep a vote from being sent.
    let isSent: Bool = events.contains { event in
      event.context.sent.contains { $0.link == Link(from: voter, to: id) && Quorum.votes.replies.contains($0.kind) }
    }
    var refusal: VoteRefusal?
    for case .decision(voter, let decision) in events.flatMap({ $0.facts }) {
      if case .voteRefused(id, term, isPreVote, let reason, _, _) = decision { refusal = reason }
      guard isSent, case .voteGranted(id, term, isPreVote, _, _, _) = decision else { continue }
      return ForeseenVote(candidate: id, term: term, isPreVote: isPreVote, refusal: nil)
    }
    return refusal.map { ForeseenVote(candidate: id, term: term, isPreVote: isPreVote, refusal: $0) }
  }

  private func reasonsToRefuse(_ voter: NodeID, term: Term) -> [Claim] {
    guard let node = cluster.node(voter), !node.isUnknown, let last = cluster.node(id)?.lastLogPosition else { return [] }
    var reasons: [Claim] = []
    if let vote = node.currentHardState.vote, vote != id, node.currentHardState.term == term {
      reasons.append(.votedFor(node: voter, candidate: vote, term: term))
    }
    if !last.isUpToDate(with: node.lastLogPosition) {
      reasons.append(.newerLog(node: voter, last: node.lastLogPosition, candidate: id, candidateLast: last))
    }
    guard let replica = node.raft?.replica else { return reasons }
    if let ticks = NodeStateSummary(replica).leaseTicks { reasons.append(.lease(node: voter, leader: replica.leader, ticks: ticks)) }
    return reasons
  }
}
