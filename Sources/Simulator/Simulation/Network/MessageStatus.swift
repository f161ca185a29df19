/// Whether a message can be delivered now.
package enum MessageStatus: UInt8, Hashable, Sendable, CaseIterable {
  /// The message is deliverable.
  case inFlight
  /// The message is held back until released.
  case held
  /// The link is cut. The message is lost at the first tick after it is due, unless the link heals first.
  case cutOff
  /// The receiver is down. The message is lost at the first tick after it is due, unless the receiver restarts first.
  case receiverDown
  /// A lossy link dropped the message. It is removed at the first tick after it is due.
  case swallowed
}
