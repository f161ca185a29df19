/// What ``RawNode/advance()`` has to tell the node about the outstanding ``Ready``, in this order.
///
/// With asynchronous writes, all of these steps are messages. Here the two acknowledgements are plain values, because nearly every `Ready`
/// has them and messages cost more.
struct StepsOnAdvance: Sendable {
  /// The messages that the node sent to itself, and those of a leader that wait for its write (rule D5).
  var messages: [Message] = []
  var write: WriteAcknowledgement?
  /// The entries that the application has applied.
  var applied: [Entry] = []

  var isEmpty: Bool { messages.isEmpty && write == nil && applied.isEmpty }

  /// All steps as messages to node `id`, which is how fingerprints and archives have them.
  func allMessages(to id: NodeID, fastPath: Bool) -> [Message] {
    var all = messages
    if let write { all.append(write.message(to: id, fastPath: fastPath)) }
    if !applied.isEmpty { all.append(Message(acknowledgingApplied: applied, to: id, fastPath: fastPath)) }
    return all
  }

  /// Steps the node's messages to itself, queues those for peers, and then acknowledges the write and the applied entries.
  @inline(__always)
  mutating func drain(into replica: inout Replica) {
    if !messages.isEmpty {
      for position in messages.indices {
        if messages[position].to == replica.id {
          try? replica.step(messages[position])
        } else {
          replica.messages.append(messages[position])
        }
      }
      messages.removeAll(keepingCapacity: true)
    }
    if let write {
      replica.step(write)
      self.write = nil
    }
    if !applied.isEmpty {
      replica.step(applied: applied)
      applied = []
    }
  }
}

extension StepsOnAdvance {
  /// Restores the result of ``allMessages(to:fastPath:)``.
  init(archived: [Message]) {
    messages = archived
    if messages.last?.kind == .storageApplyResponse { applied = messages.removeLast().entries }
  }
}

extension Message {
  /// Creates the response that acknowledges applied entries. It needs no term, because an applied entry is never rolled back.
  init(acknowledgingApplied entries: [Entry], to id: NodeID, fastPath: Bool) {
    self.init(kind: .storageApplyResponse, to: id, from: .localApplyThread, entries: entries, fastPath: fastPath)
  }
}
