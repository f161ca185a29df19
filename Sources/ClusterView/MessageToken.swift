import Raft

/// The messages on one direction of a link, which the picture of the cluster draws as one token.
public struct MessageToken: Hashable, Sendable {
  /// The message that the token shows.
  public var message: MessageView
  /// The number of other messages on the link, not counting heartbeats.
  public var otherCount: Int = 0

  /// The text that follows the token's word if there are other messages, such as ` +1`.
  public var countText: String { otherCount > 0 ? " +\(otherCount)" : "" }
}

extension ClusterView {
  /// One token for each link that carries a message or has just lost one, oldest first.
  public var tokens: [MessageToken] {
    var tokens: [NodeLink: MessageToken] = [:]
    for message in messages + lostMessages where message.from != message.to {
      let link = NodeLink(from: message.from, to: message.to)
      guard var token = tokens[link] else {
        tokens[link] = MessageToken(message: message)
        continue
      }
      if !message.isRoutine && !token.message.isRoutine && message.status != .lost { token.otherCount += 1 }
      if message.tokenRank < token.message.tokenRank { token.message = message }
      tokens[link] = token
    }
    return tokens.values.sorted { $0.message.number < $1.message.number }
  }
}

extension MessageView {
  /// Of the messages on a link, the first with the lowest rank is shown.
  fileprivate var tokenRank: Int { (isRoutine ? 3 : 0) + (status == .inFlight ? 0 : status == .lost ? 2 : 1) }
}

/// One direction of the link between two nodes.
public struct NodeLink: Hashable, Sendable {
  public var from: NodeID
  public var to: NodeID

  public init(from: NodeID, to: NodeID) {
    self.from = from
    self.to = to
  }
}
