import Raft

extension InteractionEnvironment {
  /// `send-snapshot 1 3`: sends an unsolicited snapshot from node 1 to node 3. The recipient need not exist.
  mutating func sendSnapshot(_ directive: Directive) throws(DirectiveFailure) {
    let words = directive.arguments.filter { $0.values == nil }.map(\.key)
    guard words.count == 2 else { throw .malformed(directive.error("expected the sender and the receiver")) }
    let from = nodes[try position(of: words[0], directive)]
    let to: Int = try understanding { () throws(TranscriptError) in try directive.number(words[1], of: "a node") }
    var message = Message(
      kind: .snapshot, to: NodeID(UInt64(bitPattern: Int64(to))), from: from.id, term: from.raft.basicStatus.hardState.term)
    message.snapshot = try refusing { try from.raft.storage.snapshot() }
    messages.append(message)
    output.write(message.describe())
  }
}
