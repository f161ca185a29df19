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

  /// Boxed, because the network shifts its messages to keep them in order, and checkpoints and the records of events copy them.
  struct Fields: Hashable, Sendable {
    var number: MessageNumber
    var message: Message
    let sentAt: UInt64
    var dueAt: UInt64
    let sentByEvent: Int
    let cause: Cause
    let forwardedBy: NodeID?
    var count: Count
    var isHeld: Bool = false
    var isDroppedByLink: Bool
    let isLostAtRestart: Bool
    var copyOf: MessageNumber?
  }

  @Boxed private var fields: Fields

  init(
    _ message: Message, number: MessageNumber, from sender: NodeID, sentAt: UInt64, dueAt: UInt64, event: Int, cause: Cause,
    isDroppedByLink: Bool, isLostAtRestart: Bool
  ) {
    let fields = Fields(
      number: number, message: message, sentAt: sentAt, dueAt: dueAt, sentByEvent: event, cause: cause,
      forwardedBy: sender == message.from ? nil : sender, count: cause.count, isDroppedByLink: isDroppedByLink,
      isLostAtRestart: isLostAtRestart)
    _fields = Boxed(wrappedValue: fields)
  }

  package var number: MessageNumber { fields.number }
  /// The send time, in microseconds.
  package var sentAt: UInt64 { fields.sentAt }
  package var sentByEvent: Int { fields.sentByEvent }
  /// The length of the message chain from the original input to this message. It is 1 if the input caused this message directly. Otherwise
  /// it is one more than the `delay` of the message that triggered this one.
  package var delay: Int { fields.cause.delay + 1 }
  /// The client request that led to this message, if any.
  package var request: RequestID? { fields.cause.request }
  /// Whether a lossy link dropped the message, so that it will never arrive.
  package var isDroppedByLink: Bool { fields.isDroppedByLink }
  /// Whether the receiver's restart will discard the message; see ``ClusterSettings/dropsWhenDown``.
  var isLostAtRestart: Bool { fields.isLostAtRestart }
  /// The number of the original message, if this message is a duplicate.
  package var copyOf: MessageNumber? { fields.copyOf }
  /// The actual sender, if that is not `message.from`. The two can differ because `message.from` is the original requester in a forwarded
  /// request, and the transferee in a leadership transfer request.
  package var forwardedBy: NodeID? { fields.forwardedBy }

  package var message: Message {
    _read { yield fields.message }
    _modify { yield &fields.message }
  }

  /// The simulated time at which the message is scheduled to arrive, in microseconds.
  package internal(set) var dueAt: UInt64 {
    get { fields.dueAt }
    set { fields.dueAt = newValue }
  }

  package internal(set) var count: Count {
    get { fields.count }
    set { fields.count = newValue }
  }

  /// Whether the message is held back until released.
  package internal(set) var isHeld: Bool {
    get { fields.isHeld }
    set { fields.isHeld = newValue }
  }

  func duplicate(number: MessageNumber) -> InFlightMessage {
    var copy = self
    copy.fields.copyOf = copyOf ?? self.number
    copy.fields.number = number
    copy.fields.isHeld = false
    copy.fields.isDroppedByLink = false
    return copy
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
  package func encode(into encoder: inout StateEncoder) { fields.encode(into: &encoder) }
}

extension InFlightMessage.Fields: StateEncodable {
  func encode(into encoder: inout StateEncoder) {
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
