import Raft
import RaftSimulation

/// A message in flight, prepared for display.
public struct MessageDetails: Hashable, Sendable {
  public var item: InFlightMessage
  /// A summary of the message's contents.
  public var text: String
  /// Whether the message can be delivered.
  public var status: MessageStatus
  /// The status that the message would have if the user weren't holding it back.
  public var statusIfReleased: MessageStatus

  public var number: MessageNumber { item.number }
  public var from: NodeID { item.sender }
  public var to: NodeID { item.message.to }
  public var kind: MessageKind { item.message.kind }

  /// Why the message can't be delivered, such as `held`, `S4 is down` or `link cut`. Nil if it can be.
  public var statusText: String? { text(of: status) }

  /// Why the message couldn't be delivered even if the user weren't holding it back, or nil if it could be. Compare ``statusText``.
  public var obstacleText: String? { text(of: statusIfReleased) }

  private func text(of status: MessageStatus) -> String? {
    switch status {
    case .inFlight: nil
    case .held: "held"
    case .cutOff: "link cut"
    case .swallowed: "dropped by a lossy link"
    case .receiverDown: "\(nodeName(to)) is down"
    }
  }
}
