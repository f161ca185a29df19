import Raft

/// Identifies a message within a run. Messages are numbered from 1 in the order they are sent.
public typealias MessageNumber = Int

/// A message that has been sent but not yet delivered.
public struct InFlightMessage: Hashable, Sendable {
  public var number: MessageNumber
  public var message: Message
  /// The send time, in microseconds.
  public var sentAt: UInt64
  /// The delivery time in play mode, in microseconds.
  public var dueAt: UInt64
  public var sentByEvent: Int
  /// The message's depth in its causal chain: 1 if an input caused it directly, otherwise one more than that of the message that caused it.
  public var delay: Int
  /// The client request that started the causal chain, if any.
  public var request: RequestID?
  /// Whether the message is held back until released.
  public var isHeld = false
  /// Whether a lossy link dropped the message, so that it will never arrive.
  public var isSwallowed = false
  /// The original message, if this one is a duplicate.
  public var copyOf: MessageNumber?
  /// The actual sender, if it differs from `message.from`. In a forwarded request `from` is the original requester, and in a leadership
  /// transfer it is the transferee.
  public var passedOnBy: NodeID?

  /// The node that actually sent the message.
  public var sender: NodeID { passedOnBy ?? message.from }

  public var link: Link { Link(from: sender, to: message.to) }

  /// Whether this is a routine heartbeat or heartbeat response, which the UI collapses. Heartbeats that confirm a read are not routine.
  public var isHeartbeat: Bool { (message.kind == .heartbeat || message.kind == .heartbeatResponse) && message.context.isEmpty }
}

extension InFlightMessage: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(message)
    encoder.encode(isHeld)
    encoder.encode(isSwallowed)
    if let passedOnBy { encoder.encode(passedOnBy) }
    if encoder.omits(.arrivals) { return }
    encoder.encode(number)
    encoder.encode(dueAt)
  }
}
