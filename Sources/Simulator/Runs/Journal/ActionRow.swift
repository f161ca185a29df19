import Raft
import Simulation

/// An action as the user thinks of it. A staged proposal or election includes the drops and deliveries that stage it.
package struct ActionRow: Sendable {
  package let action: RunAction
  /// The nodes whose copies of the request were dropped, in order.
  package fileprivate(set) var missedNodes: [NodeID] = []
  fileprivate var lastEvent: Int

  /// The messages that carry the request.
  fileprivate var requestKinds: [MessageKind] {
    switch action.input {
    case .propose: [.propose, .fastProposal, .append]
    case .campaign: [.preVote, .vote]
    default: []
    }
  }
}

extension Run {
  /// The ``actions``, with one row for each that was staged.
  package var actionRows: [ActionRow] {
    var rows: [ActionRow] = []
    for action in actions {
      guard let row = rows.last, stages(action, row) else {
        rows.append(ActionRow(action: action, lastEvent: action.event))
        continue
      }
      rows[rows.count - 1].lastEvent = action.event
      if let node = action.link?.to { rows[rows.count - 1].missedNodes = Set(row.missedNodes + [node]).sorted() }
    }
    return rows
  }

  /// Staging drops copies of the request as soon as they are sent, and then delivers the others. Nothing else happens meanwhile.
  private func stages(_ action: RunAction, _ row: ActionRow) -> Bool {
    guard let kind = action.message?.kind, !row.requestKinds.isEmpty else { return false }
    var deliveryCount = 0
    for event in row.lastEvent + 1..<action.event {
      switch input(of: event) {
      case .deliver?: deliveryCount += 1
      case .persist?: break
      default: return false
      }
    }
    let hasBegun = !row.missedNodes.isEmpty
    // A follower first forwards a classic proposal to the leader.
    let isAtOnce = deliveryCount <= (kind == .append ? 1 : 0)
    switch action.input {
    case .drop: return row.requestKinds.contains(kind) && (isAtOnce || (hasBegun && kind == .vote))
    case .deliver: return hasBegun
    default: return false
    }
  }
}
