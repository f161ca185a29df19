import Raft

/// Identifies a message within a run. Messages are numbered from 1 in the order they are sent.
package typealias MessageNumber = Int

/// A message that has been sent but not yet delivered.
package struct InFlightMessage: Hashable, Sendable {
  /// How the screen numbers a message.
  package enum Count: Hashable, Sendable {
    /// A client was waiting for the message, which is this delay of its request.
    case sinceRequest(Int)
    /// The message belongs to an exchange that serves no client, such as an election of an idle cluster.
    case sinceInput
    /// The message follows from a request that no longer waits for it.
    case unnumbered
  }

  package var number: MessageNumber
  /// Boxed, because the network and the records of events copy it many times.
  var box: Boxed<Message>
  /// The send time, in microseconds.
  package var sentAt: UInt64
  /// The simulated time at which the message is scheduled to arrive, in microseconds.
  package var dueAt: UInt64
  package var sentByEvent: Int
  /// The length of the message chain from the original input to this message. It is 1 if the input caused this message directly. Otherwise
  /// it is one more than the `delay` of the message that triggered this one.
  package var delay: Int
  /// The client request that led to this message, if any.
  package var request: RequestID?
  package internal(set) var count: Count = .unnumbered
  /// Whether the message is held back until released.
  package var isHeld = false
  /// Whether a lossy link dropped the message, so that it will never arrive.
  package var isDroppedByLink = false
  /// Whether the receiver's restart will discard the message; see ``ClusterSettings/dropsWhenDown``.
  var isLostAtRestart: Bool = false
  /// The number of the original message, if this message is a duplicate.
  package var copyOf: MessageNumber?
  /// The actual sender, if that is not `message.from`. The two can differ because `message.from` is the original requester in a forwarded
  /// request, and the transferee in a leadership transfer request.
  package var forwardedBy: NodeID?

  package var message: Message {
    _read { yield box.wrappedValue }
    _modify { yield &box.wrappedValue }
  }

  /// The node that actually sent the message.
  package var sender: NodeID { forwardedBy ?? message.from }

  /// Whether the message can never arrive, although it is still in the picture.
  package var isDoomed: Bool { isDroppedByLink || isLostAtRestart }

  package var link: Link { Link(from: sender, to: message.to) }

  /// The number of the delay, as the screen shows it.
  ///
  /// - Parameter hasSlowDisks: If so, ``delay`` starts afresh after each write, and so is too low.
  package func shownDelay(hasSlowDisks: Bool) -> Int? {
    switch count {
    case .sinceRequest(let number): number
    case .sinceInput: hasSlowDisks ? nil : delay
    case .unnumbered: nil
    }
  }

  /// Whether this is a routine heartbeat or heartbeat response, which the UI collapses. Heartbeats that confirm a read are not routine.
  package var isHeartbeat: Bool { (message.kind == .heartbeat || message.kind == .heartbeatResponse) && message.context.isEmpty }
}

extension InFlightMessage: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(message)
    encoder.encode(isHeld)
    encoder.encode(isDroppedByLink)
    if isLostAtRestart { encoder.encode(isLostAtRestart) }
    if let forwardedBy { encoder.encode(forwardedBy) }
    if encoder.omits(.arrivals) { return }
    encoder.encode(number)
    encoder.encode(dueAt)
  }
}
