import Raft
import Simulation

/// Why a node made a choice on the fast track that its `Decision` does not explain.
enum ChoiceReason: Hashable, Sendable {
  // MARK: Avoiding the fast track

  case leaderProposes
  case staleEntry(index: LogIndex)
  case removed
  /// A rejection has reported that the indexes up to `taken` are in use, while the node's log ends at `last`.
  case behind(taken: LogIndex, last: LogIndex)
  case missedHeartbeats(ticks: Int)
  case noMoveOffer

  // MARK: Skipping indexes

  case ownProposal(index: LogIndex)
  case selfApproved(index: LogIndex, content: ContentID)
  case reportedTaken(index: LogIndex)
  /// The node leaves one index for each proposal that it has forwarded and does not count as appended.
  case roomForForwarded(first: LogIndex, last: LogIndex)
  /// The node expects the leader to move its earlier proposals up to this index.
  case roomForMoved(index: LogIndex)
  case aimsAhead(losses: Int)

  // MARK: Waiting, or not waiting

  case lacksPayload(index: LogIndex, content: ContentID)
  case payloadRequested(voter: NodeID, message: MessageNumber, status: MessageStatus)
  case payloadSent(sender: NodeID, message: MessageNumber, status: MessageStatus)
  case payloadNotInFlight(index: LogIndex, content: ContentID)
  case transferring(to: NodeID)
  /// The leader cannot store a proposal, because it has a stale self-approved entry at that index.
  case decidesOverStaleEntry(index: LogIndex)
  /// The leader had been holding the read for this released index.
  case heldRead(index: LogIndex)
  /// A rejection did not say which value won the index, and the proposer keeps waiting (rule E7.3).
  case outlastsCompaction(index: LogIndex)

  // MARK: Putting off or dropping a proposal

  case lostIndex(index: LogIndex, content: ContentID)
  case backsOff
  case withholdsStaleVote(index: LogIndex)
  case forgetsProposals(contents: [ContentID])

  /// The kinds and field names are part of the output of `why --json`.
  func statement(about id: NodeID) -> Statement {
    let node = Statement.Value.node(id)
    return switch self {
    case .leaderProposes: Statement("leaderProposes", ["node": node])
    case .staleEntry(let index): Statement("forwardsWithStaleEntry", ["node": node, "index": .number(index)])
    case .removed: Statement("forwardsAsNonMember", ["node": node])
    case .behind(let taken, let last): Statement("forwardsWhileBehind", ["node": node, "taken": .number(taken), "last": .number(last)])
    case .missedHeartbeats(let ticks): Statement("missedHeartbeats", ["node": node, "ticks": .count(ticks)])
    case .noMoveOffer: Statement("forwardsWithoutMoveOffer", ["node": node])
    case .ownProposal(let index): Statement("skipsOwnProposal", ["node": node, "index": .number(index)])
    case .selfApproved(let index, _): Statement("skipsSelfApproved", ["node": node, "index": .number(index)])
    case .reportedTaken(let index): Statement("skipsReportedIndex", ["node": node, "index": .number(index)])
    case .roomForForwarded(let first, let last):
      Statement("roomForForwarded", ["node": node, "first": .number(first), "last": .number(last)])
    case .roomForMoved(let index): Statement("roomForMoved", ["node": node, "index": .number(index)])
    case .aimsAhead(let losses): Statement("aimsAhead", ["node": node, "losses": .count(losses)])
    case .lacksPayload(let index, _): Statement("knowsOnlyID", ["node": node, "index": .number(index)])
    case .payloadRequested(let voter, let message, _):
      Statement("payloadRequested", ["node": node, "voter": .node(voter), "message": .count(message)])
    case .payloadSent(let sender, let message, _):
      Statement("payloadSent", ["node": node, "sender": .node(sender), "message": .count(message)])
    case .payloadNotInFlight(let index, _): Statement("payloadNotInFlight", ["node": node, "index": .number(index)])
    case .transferring(let successor): Statement("waitsForTransfer", ["node": node, "to": .node(successor)])
    case .decidesOverStaleEntry(let index): Statement("decidesOverStaleEntry", ["node": node, "index": .number(index)])
    case .lostIndex(let index, _): Statement("proposalLostIndex", ["node": node, "index": .number(index)])
    case .heldRead(let index): Statement("readResumed", ["node": node, "index": .number(index)])
    case .outlastsCompaction(let index): Statement("waitsDespiteCompaction", ["node": node, "index": .number(index)])
    case .backsOff: Statement("backsOff", ["node": node])
    case .withholdsStaleVote(let index): Statement("withholdsStaleVote", ["node": node, "index": .number(index)])
    case .forgetsProposals(let contents): Statement("forgetsProposals", ["node": node, "count": .count(contents.count)])
    }
  }
}
