import Raft
import Simulation
import TextFormats

/// An election in which only chosen nodes hear the candidate, held message by message on a copy of a cluster.
package struct StagedElection: Sendable {
  /// Without pre-vote, a candidate catches up with its voters' terms by one campaign for each.
  private static let campaignCountMax: Int = 200

  package private(set) var rehearsal: Rehearsal
  private let ballot: Ballot
  private var refusals: [(voter: NodeID, reason: VoteRefusal)] = []
  private var tickCount: Int = 0
  private var firstMembership: ConfState?

  /// Holds the election, which the candidate may lose.
  ///
  /// - Throws: If one of the nodes cannot take part.
  package init(_ ballot: Ballot, in cluster: Cluster) throws(CommandFailure) {
    self.ballot = ballot
    rehearsal = Rehearsal(cluster)
    try checkCandidate()
    for voter in ballot.supporters { try check(voter) }
    tickCount = rehearsal.prepareToVote(ballot.voters)
    // Completing its writes can give the candidate another configuration.
    for voter in ballot.supporters { try checkMembership(of: voter) }
    firstMembership = membership
    var campaignCount = 0
    while !isWon {
      guard campaignCount < Self.campaignCountMax else { throw cannotCampaign("its term is too far behind those of its voters") }
      let wasBehind = ballot.supporters.contains { term(of: $0) > term(of: ballot.candidate) }
      try campaign()
      campaignCount += 1
      if !wasBehind || !opponents.isEmpty || hasLearnedMembership { break }
    }
  }

  package var isWon: Bool { rehearsal.state.running(ballot.candidate)?.role == .leader }

  /// The record of the election, if the candidate won.
  package var victory: Election? { isWon ? rehearsal.state.elections.elections.last { $0.candidate == ballot.candidate } : nil }

  /// Whether a reply has told the candidate of a membership change, which ends its campaign.
  package var hasLearnedMembership: Bool { !isWon && membership != firstMembership }

  private var membership: ConfState? { rehearsal.state.node(ballot.candidate)?.confState }

  /// The nodes that refused because of the candidate's log. They would do so in any term.
  package var opponents: [NodeID] { refusals.filter { $0.reason.isAboutLog }.map { $0.voter } }

  /// The result, followed by what became of each vote that did not count.
  package var note: String {
    let name = nodeName(ballot.candidate)
    let uncounted = ballot.supporters.compactMap(uncountedVote)
    if hasLearnedMembership {
      return (uncounted + ["\(name) learned of a membership change, which ended its campaign"]).joined(separator: "; ")
    }
    guard isWon else {
      return uncounted.isEmpty ? "\(name) did not win: \(shortfall)" : (uncounted + ["\(name) did not win"]).joined(separator: "; ")
    }
    let wait = tickCount == 0 ? "" : ", after \(counted(tickCount, "tick")) for leases to expire"
    return (["\(name) won term \(term(of: ballot.candidate))" + wait] + uncounted).joined(separator: "; ")
  }

  private var shortfall: String {
    guard let replica = rehearsal.state.running(ballot.candidate)?.replica else { return "it crashed" }
    let count = replica.count { ballot.voters.contains($0) ? true : nil }
    if count.isReached { return "a request or a reply was lost or blocked" }
    return count.outgoing == nil
      ? "it needs \(counted(count.incoming.needed, "vote"))" : "it needs a majority of the old and of the new voters"
  }

  private func uncountedVote(of voter: NodeID) -> String? {
    let name = nodeName(voter)
    if let refusal = refusals.last(where: { $0.voter == voter }) { return "\(name) refused: \(refusal.reason.words)" }
    if rehearsal.state.running(voter) == nil { return "\(name) crashed" }
    guard let victory, !victory.grants.contains(voter) else { return nil }
    return victory.answers.contains { $0.voter == voter } ? "\(name)'s vote came too late to count" : "\(name)'s vote was lost"
  }

  private func term(of node: NodeID) -> Term { rehearsal.state.running(node)?.term ?? 0 }

  private func cannotCampaign(_ reason: String) -> CommandFailure {
    CommandFailure(.impossible, "\(nodeName(ballot.candidate)) cannot campaign: \(reason)")
  }

  private func cannotVote(_ voter: NodeID, _ reason: String) -> CommandFailure {
    CommandFailure(.impossible, "\(nodeName(voter)) cannot vote: \(reason)")
  }

  private func checkCandidate() throws(CommandFailure) {
    if let obstacle = rehearsal.obstacle(at: ballot.candidate, over: []) ?? stall(at: ballot.candidate) { throw cannotCampaign(obstacle) }
    if isWon { throw cannotCampaign("it still acts as the leader of term \(term(of: ballot.candidate))") }
  }

  private func check(_ voter: NodeID) throws(CommandFailure) {
    guard let obstacle = rehearsal.obstacle(at: voter, over: Link.both(ballot.candidate, voter)) ?? stall(at: voter) else { return }
    // A repair would be in vain for a node that has no vote.
    try checkMembership(of: voter)
    throw cannotVote(voter, obstacle)
  }

  private func checkMembership(of voter: NodeID) throws(CommandFailure) {
    guard rehearsal.state.running(ballot.candidate)?.replica.tracker.config.voters.contains(voter) == false else { return }
    throw cannotVote(voter, "it is not a voter in \(nodeName(ballot.candidate))'s configuration")
  }

  private func stall(at node: NodeID) -> String? {
    rehearsal.state.node(node)?.isDiskStalled == true ? "its disk is stalled; resume it with stall \(node) off" : nil
  }

  private mutating func campaign() throws(CommandFailure) {
    let sentCount = rehearsal.state.network.sentCount
    refusals = []
    for case .denied(_, let reason) in rehearsal.apply(.campaign(ballot.candidate)).facts { throw cannotCampaign(reason.campaignWords) }
    poll(.preVote, answeredBy: .preVoteResponse, after: sentCount)
    poll(.vote, answeredBy: .voteResponse, after: sentCount)
  }

  /// Delivers one round of requests to the supporters, and then their replies.
  private mutating func poll(_ request: MessageKind, answeredBy reply: MessageKind, after sentCount: MessageNumber) {
    rehearsal.finishWrites(of: ballot.candidate)
    let requests = rehearsal.messages(after: sentCount).filter { $0.message.kind == request }
    if requests.isEmpty { return }
    let isHopeless = request == .vote && ballot.supporters.contains(where: hasUsedTerm)
    let wanted = requests.filter { !isHopeless && ballot.supporters.contains($0.message.to) && rehearsal.canArrive($0) }
    rehearsal.drop(requests.filter { item in !wanted.contains { $0.number == item.number } })
    for item in wanted {
      for case .decision(let voter, .voteRefused(_, _, _, let reason, _, _)) in rehearsal.apply(.deliver(item.number)).facts {
        refusals.append((voter, reason))
      }
      rehearsal.finishWrites(of: item.message.to)
    }
    let replies = rehearsal.messages(after: sentCount).filter { $0.message.kind == reply }
    for voter in ballot.supporters {
      for item in replies where item.sender == voter {
        rehearsal.apply(rehearsal.canArrive(item) ? .deliver(item.number) : .drop(item.number))
      }
    }
  }

  /// Whether the voter can no longer vote in the candidate's term.
  private func hasUsedTerm(_ voter: NodeID) -> Bool {
    guard let node = rehearsal.state.running(voter) else { return false }
    let hasChosen = node.basicStatus.hardState.vote != nil || node.replica.leader != noNode
    let campaignTerm = term(of: ballot.candidate)
    return node.term > campaignTerm || (node.term == campaignTerm && hasChosen)
  }
}

extension VoteRefusal {
  fileprivate var isAboutLog: Bool {
    switch self {
    case .logNotUpToDate, .belowCompacted: true
    case .votedFor, .leaderKnown, .leaseNotExpired, .staleTerm: false
    }
  }

  fileprivate var words: String {
    switch self {
    case .logNotUpToDate: "its log is more up to date"
    case .belowCompacted: "it has compacted entries that the candidate lacks"
    case .votedFor(let other): "it has voted for \(nodeName(other))"
    case .leaderKnown(let leader): "it follows \(nodeName(leader))"
    case .leaseNotExpired: "a lease binds it"
    case .staleTerm: "its term is higher"
    }
  }
}

extension RejectionReason {
  fileprivate var campaignWords: String {
    switch self {
    case .learner: "it is a learner"
    case .stranger: "it is not in its own configuration"
    case .unappliedChange, .promotionUnapplied: "it has yet to apply a membership change"
    case .installing: "it is installing a snapshot"
    case .halted: "it has halted"
    default: "it ignores the request"
    }
  }
}
