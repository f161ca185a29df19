import Raft
import Simulation

/// How a proposal stands after an event, where the event's line would leave the reader wondering.
enum ProposalRemark: Hashable, Sendable {
  case leaderProposes
  case lacksPayload(index: LogIndex, content: ContentID)
  case payloadRequested(voter: NodeID, message: MessageNumber, status: MessageStatus)
  case payloadSent(sender: NodeID, message: MessageNumber, status: MessageStatus)
  case payloadNotInFlight(index: LogIndex, content: ContentID)
  case transferring(to: NodeID)
  case lostIndex(index: LogIndex, content: ContentID)
  case backsOff
  case forgetsProposals(contents: [ContentID])

  /// The kinds and field names are part of the output of `why --json`.
  func statement(about id: NodeID) -> Statement {
    let node = Statement.Value.node(id)
    return switch self {
    case .leaderProposes: Statement("leaderProposes", ["node": node])
    case .lacksPayload(let index, _): Statement("knowsOnlyID", ["node": node, "index": .number(index)])
    case .payloadRequested(let voter, let message, _):
      Statement("payloadRequested", ["node": node, "voter": .node(voter), "message": .count(message)])
    case .payloadSent(let sender, let message, _):
      Statement("payloadSent", ["node": node, "sender": .node(sender), "message": .count(message)])
    case .payloadNotInFlight(let index, _): Statement("payloadNotInFlight", ["node": node, "index": .number(index)])
    case .transferring(let successor): Statement("waitsForTransfer", ["node": node, "to": .node(successor)])
    case .lostIndex(let index, _): Statement("proposalLostIndex", ["node": node, "index": .number(index)])
    case .backsOff: Statement("backsOff", ["node": node])
    case .forgetsProposals(let contents): Statement("forgetsProposals", ["node": node, "count": .count(contents.count)])
    }
  }
}
