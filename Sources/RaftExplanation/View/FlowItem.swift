import Raft
import RaftSimulation

/// A message in flight, as a screen lists it.
public struct FlowItem: Hashable, Sendable {
  /// The message with all that is known of it.
  public var item: InFlightMessage
  /// What it says: `7 holds e, term 2`.
  public var text: String
  /// Whether it can be delivered.
  public var status: MessageStatus
  /// Whether it would arrive if a person delivered it, held or not.
  public var passage: MessageStatus

  /// Its number in the run.
  public var number: MessageNumber { item.number }
  /// The sender.
  public var from: NodeID { item.sender }
  /// The receiver.
  public var to: NodeID { item.message.to }
  /// Its kind.
  public var kind: MessageKind { item.message.kind }
  /// Whether a list folds it.
  public var isHeartbeat: Bool { item.isHeartbeat }
  /// Which message delay it is, such as `2nd delay`.
  public var delayText: String { "\(ordinal(item.delay)) delay" }

  /// Why it cannot be delivered: `held`, `S4 is down`, `link cut`; nil when it can.
  public var statusText: String? { text(of: status) }

  /// Why it would not arrive, held or not: `S4 is down`, `link cut`; nil when it would.
  public var obstacleText: String? { text(of: passage) }

  private func text(of status: MessageStatus) -> String? {
    switch status {
    case .inFlight: nil
    case .held: "held"
    case .cutOff: "link cut"
    case .swallowed: "lost by its link"
    case .receiverDown: "\(nodeName(to)) is down"
    }
  }
}
