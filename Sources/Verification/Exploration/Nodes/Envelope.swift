import Raft

/// The message fields that the search reads most often. Unlike a `Message`, it can be copied without reference counting.
struct Envelope: Sendable {
  let kind: MessageKind
  let reject: Bool
  let from: NodeID
  let to: NodeID
  let term: Term
  let index: LogIndex
  /// The commit index that the message carries under rule E8, or 0.
  let sharedCommit: LogIndex

  init(_ message: Message) {
    kind = message.kind
    reject = message.reject
    from = message.from
    to = message.to
    term = message.term
    index = message.index
    sharedCommit = message.commitPosition?.index ?? 0
  }
}
