import Raft

/// The elections in a run so far, built from its event records.
package struct ElectionHistory: Sendable {
  /// The elections, in the order in which the campaigns began.
  package private(set) var elections = PagedArray<Election>()
  /// The positions of the elections that have no outcome yet, in order.
  private var runningPositions: [Int] = []
  /// The nodes that have restarted and have not learned of a leader since then.
  private var forgetful: Set<NodeID> = []

  /// Updates the history from an event.
  mutating func note(_ record: EventRecord) {
    guard record.facts.contains(where: Self.isRelevant) else { return }
    var arrived: InFlightMessage?
    for fact in record.facts {
      switch fact {
      case .delivered(let item) where item.message.kind == .voteResponse:
        arrived = item
        noteAnswer(item, event: record.number)
      case .decision(let node, let decision):
        note(decision, of: node, arrived: arrived, event: record.number)
        if case .campaignStarted(_, preVote: false, _) = decision { elections[elections.count - 1].isTransfer = record.isTransfer }
      case .restarted(let node, _): forgetful.insert(node)
      case .crashed(let node, _): end(of: node, .lost(event: record.number, reason: .crashed))
      default: break
      }
    }
  }

  /// Returns whether the node won the election for `term`.
  func hasLed(_ node: NodeID, _ term: Term) -> Bool {
    elections.reversed().contains { election in
      if case .won = election.outcome { election.candidate == node && election.term == term } else { false }
    }
  }

  private static func isRelevant(_ fact: Fact) -> Bool {
    switch fact {
    case .delivered(let item): item.message.kind == .voteResponse
    case .crashed, .decision(_, .campaignStarted), .decision(_, .roleChanged), .decision(_, .voteRefused), .decision(_, .voteGranted),
      .restarted:
      true
    default: false
    }
  }

  private mutating func note(_ decision: Decision, of node: NodeID, arrived: InFlightMessage?, event: Int) {
    switch decision {
    case .campaignStarted(let term, preVote: false, let last):
      runningPositions.append(elections.count)
      elections.append(Election(candidate: node, term: term, event: event, logEnd: last))
    case .pollCounted(let voter, let granted, preVote: false, let count):
      noteBallot(of: node, voter: voter, isGrant: granted, count: count, event: event)
    case .voteGranted(let candidate, let term, preVote: false, _, _, _) where candidate != node && forgetful.contains(node):
      guard let position = elections.lastIndex(where: { $0.candidate == candidate && $0.term == term }) else { return }
      elections[position].forgetfulVoters.append(node)
    case .voteRefused(let candidate, let term, preVote: false, let reason, _, _):
      guard let position = elections.lastIndex(where: { $0.candidate == candidate && $0.term == term }) else { return }
      elections[position].refusalReasons.append(Election.RefusalReason(voter: node, reason: reason))
    case .recovered(let index, let content, let reports, _, let byMajority):
      change(node) { election in
        election.recoveries.append(Election.Recovery(index: index, content: content, reports: reports, isByMajority: byMajority))
      }
    case .recoveryEnded(let index, _): change(node) { $0.endIndex = index }
    case .roleChanged(let role, let term, let leader): noteRole(of: node, role, term, leader ?? noNode, event: event)
    default: break
    }
  }

  private mutating func noteBallot(of node: NodeID, voter: NodeID, isGrant: Bool, count: QuorumCount, event: Int) {
    change(node) { election in
      election.quorum = count.incoming.needed
      election.count = count
      if voter == node {
        let own = Election.Answer(voter: node, message: nil, event: event, isGrant: isGrant, entries: [], isLate: false)
        election.answers.append(own)
      }
      if election.grants.contains(voter) || election.refusals.contains(voter) { return }
      if isGrant { election.grants.append(voter) } else { election.refusals.append(voter) }
    }
  }

  private mutating func noteAnswer(_ item: InFlightMessage, event: Int) {
    let message = item.message
    guard let position = elections.lastIndex(where: { $0.candidate == message.to && $0.term == message.term }) else { return }
    let isLate = !elections[position].isRunning
    elections[position].answers.append(
      Election.Answer(
        voter: message.from, message: item.number, event: event, isGrant: !message.reject, entries: message.entries,
        isLate: isLate))
  }

  private mutating func noteRole(of node: NodeID, _ role: Role, _ term: Term, _ leader: NodeID, event: Int) {
    if leader != noNode { forgetful.remove(node) }
    guard let position = running(node) else { return }
    switch role {
    case .leader: end(of: node, .won(event: event))
    case .candidate, .preCandidate: end(of: node, .lost(event: event, reason: .campaignedAgain))
    case .follower where term > elections[position].term: end(of: node, .lost(event: event, reason: .higherTerm(term)))
    case .follower where leader != noNode: end(of: node, .lost(event: event, reason: .otherLeader(leader)))
    case .follower: end(of: node, .lost(event: event, reason: .refused))
    }
  }

  private mutating func end(of node: NodeID, _ outcome: Election.Outcome) {
    guard let position = running(node) else { return }
    elections[position].outcome = outcome
    runningPositions.removeAll { $0 == position }
  }

  private func running(_ node: NodeID) -> Int? {
    runningPositions.last { elections[$0].candidate == node }
  }

  private mutating func change(_ node: NodeID, _ body: (inout Election) -> Void) {
    if let position = running(node) { body(&elections[position]) }
  }
}

extension EventRecord {
  /// Whether the event delivered a TimeoutNow message.
  fileprivate var isTransfer: Bool {
    if case .delivered(let item)? = facts.first { item.message.kind == .timeoutNow } else { false }
  }
}
