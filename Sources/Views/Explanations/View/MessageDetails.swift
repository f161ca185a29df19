import Raft
import Simulation

/// A message in flight, prepared for display.
package struct MessageDetails: Hashable, Sendable {
  package var item: InFlightMessage
  /// A summary of the message's contents.
  package var text: String
  /// Whether the message can be delivered.
  package var status: MessageStatus
  /// The status that the message would have if the user weren't holding it back.
  package var statusIfReleased: MessageStatus

  package var number: MessageNumber { item.number }
  package var from: NodeID { item.sender }
  package var to: NodeID { item.message.to }
  package var kind: MessageKind { item.message.kind }

  /// Why the message can't be delivered, such as `held`, `S4 is down` or `link cut`. Nil if it can be.
  package var statusText: String? { text(of: status) }

  /// Why the message couldn't be delivered even if the user weren't holding it back, or nil if it could be. Compare ``statusText``.
  package var obstacleText: String? { text(of: statusIfReleased) }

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
