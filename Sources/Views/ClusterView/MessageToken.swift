import Raft

/// The messages on one direction of a link, which the picture of the cluster draws as one token.
package struct MessageToken: Hashable, Sendable {
  /// The message that the token shows.
  package var message: MessageView
  /// The number of other messages on the link, not counting heartbeats.
  package var otherCount: Int = 0

  /// The text that follows the token's word if there are other messages, such as ` and 1 more`.
  package var countText: String { otherCount > 0 ? " and \(otherCount) more" : "" }
}

extension ClusterView {
  /// One token for each link that carries a message or has just lost one, oldest first.
  package var tokens: [MessageToken] {
    var tokens: [MessageToken] = []
    var positions: [NodeLink: Int] = [:]
    for message in messages + lostMessages where message.from != message.to {
      let link = NodeLink(from: message.from, to: message.to)
      guard let position = positions[link] else {
        positions[link] = tokens.count
        tokens.append(MessageToken(message: message))
        continue
      }
      if !message.isRoutine && !tokens[position].message.isRoutine && message.status != .lost { tokens[position].otherCount += 1 }
      if message.tokenRank < tokens[position].message.tokenRank { tokens[position].message = message }
    }
    return tokens.sorted { $0.message.number < $1.message.number }
  }
}

extension MessageView {
  /// Of the messages on a link, the first with the lowest rank is shown.
  fileprivate var tokenRank: Int {
    let rank: Int =
      switch status {
      case .inFlight: 0
      case .lost: 2
      default: 1
      }
    return isRoutine ? rank + 3 : rank
  }
}

/// One direction of the link between two nodes.
package struct NodeLink: Hashable, Sendable {
  package var from: NodeID
  package var to: NodeID

  package init(from: NodeID, to: NodeID) {
    self.from = from
    self.to = to
  }
}
