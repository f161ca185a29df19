import Raft

/// A message recipient, and whether its messages are dropped instead of delivered.
struct Recipient {
  var id: NodeID
  var drops = false
}

/// A filter for in-flight messages.
struct MessageSelection {
  /// The kind to match, or nil for any kind.
  var kind: MessageKind?
  /// The senders to match, or empty for any sender.
  var senders: [NodeID] = []
  /// The maximum number of messages per recipient, oldest first.
  var countMax = Int.max

  /// Returns whether the message matches the selection. If the recipient's messages are being dropped, local messages never match. A local
  /// message is one that a node sends to itself or exchanges with a storage thread.
  func contains(_ message: Message, for recipient: Recipient) -> Bool {
    let isLocal = message.from == message.to || message.from.isLocalThread || message.to.isLocalThread
    if message.to != recipient.id || (recipient.drops && isLocal) { return false }
    return (kind == nil || message.kind == kind) && (senders.isEmpty || senders.contains(message.from))
  }
}
