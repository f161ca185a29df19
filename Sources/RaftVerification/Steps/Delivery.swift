import Raft
import RaftSimulation

/// One of the messages that were sent, and arrives.
public struct Delivery: Sendable {
  /// A part of the fingerprint of everything in the message, 48 bits: it tells the message from the others of its state.
  let fingerprint: UInt64
  /// The message; nil in a schedule that was read from its packed form and not carried out yet.
  let message: Message?
  /// What its entries are called.
  let names: [String]

  init(fingerprint: UInt64, message: Message? = nil, names: [String] = []) {
    self.fingerprint = fingerprint
    self.message = message
    self.names = names
  }
}

extension Delivery: Hashable {
  /// Whether it is the same message.
  public static func == (left: Delivery, right: Delivery) -> Bool { left.fingerprint == right.fingerprint }

  /// Hashes what ``==(_:_:)`` compares.
  public func hash(into hasher: inout Hasher) { hasher.combine(fingerprint) }
}

extension Delivery: CustomStringConvertible {
  /// Its way and kind, and what matters of the rest, such as `S2→S1 MsgFastVote 2x of term 1`.
  public var description: String {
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
