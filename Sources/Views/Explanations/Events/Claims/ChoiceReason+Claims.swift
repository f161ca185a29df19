import Raft
import Simulation

extension EventRecord {
  /// The reasons that a node recorded for the choice that a fact reports.
  func reasons(for fact: Fact) -> [EventClaim] {
    var claims: [EventClaim] = []
    for given in context.reasons where given.reason.explains(fact, at: given.node) {
      let claim = EventClaim.reason(node: given.node, reason: given.reason)
      if !claims.contains(claim) { claims.append(claim) }
    }
    return claims
  }
}

extension ChoiceReason {
  fileprivate func explains(_ fact: Fact, at node: NodeID) -> Bool {
    switch (self, fact) {
    case (.staleEntry, .forwarded(node, _, _)), (.removed, .forwarded(node, _, _)), (.behind, .forwarded(node, _, _)),
      (.missedHeartbeats, .forwarded(node, _, _)), (.noMoveOffer, .forwarded(node, _, _)), (.steppedAside, .forwarded(node, _, _)):
      true
    case (.aimsAhead(let losses), .decision(node, .fastProposed(_, _, let attempt))): attempt == losses + 1
    case (_, .decision(node, .fastProposed(let index, _, _))): skippedIndex == index - 1
    case (.withholdsStaleVote(let index), .decision(node, .slotTaken(let other, _, _))),
      (.decidesOverStaleEntry(let index), .decision(node, .decided(let other, _, _, _, _, _, _))),
      (.heldRead(let index), .decision(node, .readIndexed(let other, _))):
      index == other
    case (.outlastsCompaction, .delivered): true
    default: false
    }
  }

  private var skippedIndex: LogIndex? {
    switch self {
    case .ownProposal(let index), .selfApproved(let index, _), .reportedTaken(let index), .roomForForwarded(_, let index),
      .roomForMoved(let index):
      index
    default: nil
    }
  }

  /// The kinds and field names are part of the output of `why --json`.
  func statement(about id: NodeID) -> Statement {
    let node = Statement.Value.node(id)
    return switch self {
    case .staleEntry(let index): Statement("forwardsWithStaleEntry", ["node": node, "index": .number(index)])
    case .removed: Statement("forwardsAsNonMember", ["node": node])
    case .behind(let taken, let last): Statement("forwardsWhileBehind", ["node": node, "taken": .number(taken), "last": .number(last)])
    case .missedHeartbeats(let ticks): Statement("missedHeartbeats", ["node": node, "ticks": .count(ticks)])
    case .noMoveOffer: Statement("forwardsWithoutMoveOffer", ["node": node])
    case .steppedAside(.acknowledgementsFirst): Statement("steppedAsideForAcknowledgements", ["node": node])
    case .steppedAside(.fewVoters): Statement("steppedAsideForFewVoters", ["node": node])
    case .steppedAside(.slowDisk): Statement("steppedAsideForDisk", ["node": node])
    case .ownProposal(let index): Statement("skipsOwnProposal", ["node": node, "index": .number(index)])
    case .selfApproved(let index, _): Statement("skipsSelfApproved", ["node": node, "index": .number(index)])
    case .reportedTaken(let index): Statement("skipsReportedIndex", ["node": node, "index": .number(index)])
    case .roomForForwarded(let first, let last):
      Statement("roomForForwarded", ["node": node, "first": .number(first), "last": .number(last)])
    case .roomForMoved(let index): Statement("roomForMoved", ["node": node, "index": .number(index)])
    case .aimsAhead(let losses): Statement("aimsAhead", ["node": node, "losses": .count(losses)])
    case .withholdsStaleVote(let index): Statement("withholdsStaleVote", ["node": node, "index": .number(index)])
    case .decidesOverStaleEntry(let index): Statement("decidesOverStaleEntry", ["node": node, "index": .number(index)])
    case .heldRead(let index): Statement("readResumed", ["node": node, "index": .number(index)])
    case .outlastsCompaction(let index): Statement("waitsDespiteCompaction", ["node": node, "index": .number(index)])
    }
  }
}
