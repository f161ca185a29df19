import Raft

extension InteractionEnvironment {
  /// `deliver-msgs 1 2 drop=(3) type=MsgApp from=(4) count=1`: delivers or drops the messages addressed to the given nodes. `type` and
  /// `from` filter the messages, and `count` selects only the oldest ones for each recipient.
  mutating func deliverMessages(_ directive: Directive) throws(DirectiveFailure) {
    var recipients: [Recipient] = []
    var selection = MessageSelection()
    for argument in directive.arguments {
      switch (argument.key, argument.values) {
      case (let id, nil): recipients.append(try recipient(id, directive))
      case ("drop", .some(let ids)): recipients += try dropped(ids, recipients, directive)
      case ("type", .some(let names)): for name in names { selection.kind = try messageKind(name, directive) }
      case ("from", .some(let ids)):
        for id in ids { selection.senders.append(NodeID(try position(of: id, directive, mayBeDown: true) + 1)) }
      case ("count", .some(let values)):
        let count: UInt32 = try parsing { () throws(TranscriptError) in try directive.number(values[0], of: "count") }
        selection.countMax = Int(count)
      // Unknown arguments are ignored, as in etcd/raft's tests.
      default: break
      }
    }
    if try deliver(selection, to: recipients) == 0 { output.write("no messages\n") }
  }

  /// Parses a recipient. The node need not exist if there are no messages for it.
  private func recipient(_ text: String, _ directive: Directive) throws(DirectiveFailure) -> Recipient {
    let id = try parsing { () throws(TranscriptError) in try directive.node(text, of: "a node") }
    if !messages.contains(where: { $0.to == id }) && !nodes.indices.contains(where: { nodes[$0].id == id }) { return Recipient(id: id) }
    return Recipient(id: NodeID(try position(of: text, directive) + 1))
  }

  private func dropped(_ ids: [String], _ recipients: [Recipient], _ directive: Directive) throws(DirectiveFailure) -> [Recipient] {
    var result: [Recipient] = []
    for text in ids {
      // Messages can be dropped even if their recipient does not exist.
      let id = try parsing { () throws(TranscriptError) in try directive.node(text, of: "drop") }
      if recipients.contains(where: { $0.id == id }) { throw .malformed(directive.error("can't both deliver and drop msgs to \(id)")) }
      result.append(Recipient(id: id, drops: true))
    }
    return result
  }

  private func messageKind(_ name: String, _ directive: Directive) throws(DirectiveFailure) -> MessageKind {
    guard let kind = MessageKind(name: name) else {
      throw .malformed(directive.error("expected the name of a message type, not \(name)"))
    }
    return kind
  }

  /// Delivers or drops the selected messages.
  ///
  /// - Returns: The number of messages delivered or dropped.
  @discardableResult
  mutating func deliver(_ selection: MessageSelection = MessageSelection(), to recipients: [Recipient]) throws(DirectiveFailure) -> Int {
    var count = 0
    for recipient in recipients {
      let taken = messages.indices.filter { selection.contains(messages[$0], for: recipient) }.prefix(selection.countMax)
      let delivered = taken.map { messages[$0] }
      for position in taken.reversed() { messages.remove(at: position) }
      count += delivered.count
      for message in delivered {
        output.write((recipient.drops ? "dropped: " : "") + message.describe() + "\n")
        if !recipient.drops { step(message) }
      }
    }
    return count
  }

  private mutating func step(_ message: Message) {
    do throws(RaftError) {
      try nodes[Int(message.to) - 1].raft.step(message)
    } catch {
      output.write("\(error.etcdDescription)\n")
    }
  }
}
