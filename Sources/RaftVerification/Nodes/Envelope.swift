import Raft

/// What a search asks again and again of a message. Unlike the message it is copied without counting references.
struct Envelope: Sendable {
  let kind: MessageKind
  let reject: Bool
  let from: NodeID
  let to: NodeID
  let term: Term
  let index: LogIndex

  init(_ message: Message) {
    (kind, reject, from, to, term, index) = (message.kind, message.reject, message.from, message.to, message.term, message.index)
  }
}
