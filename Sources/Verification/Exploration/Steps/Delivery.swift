import Raft
import Simulation

/// The delivery of one previously sent message.
package struct Delivery: Sendable {
  /// The low 48 bits of the message's fingerprint, which are enough to identify it among the messages in flight.
  let fingerprint: UInt64
  /// The message, or nil if this step was restored from its packed form and the schedule has not been replayed yet.
  let message: Message?
  /// The display names of the message's entries.
  let names: [String]

  init(fingerprint: UInt64, message: Message? = nil, names: [String] = []) {
    self.fingerprint = fingerprint
    self.message = message
    self.names = names
  }
}

extension Delivery: Hashable {
  /// Two deliveries are equal if their messages have the same fingerprint.
  package static func == (left: Delivery, right: Delivery) -> Bool { left.fingerprint == right.fingerprint }

  /// Hashes the message's fingerprint, consistent with ``==(_:_:)``.
  package func hash(into hasher: inout Hasher) { hasher.combine(fingerprint) }
}

extension Delivery: CustomStringConvertible {
  /// The sender, receiver, kind and key fields, such as `S2→S1 MsgFastVote 2x of term 1`.
  package var description: String {
    guard let message else { return "message \(String(fingerprint, radix: 16))" }
    var text = "\(nodeName(message.from))→\(nodeName(message.to)) \(message.kind)"
    if message.reject { text += " refused" }
    switch message.kind {
    case .append: text += " >\(message.index)"
    case .appendResponse: text += " \(message.index)"
    default: break
    }
    if !names.isEmpty { text += " " + names.joined(separator: " ") }
    text += " of term \(message.term)"
    if message.commit > 0 { text += ", commit \(message.commit)" }
    if message.fastCommit > message.commit { text += ", fast \(message.fastCommit)" }
    return text
  }
}
