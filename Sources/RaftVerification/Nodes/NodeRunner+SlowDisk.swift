import Raft

/// Asynchronous storage writes: what a node wants written waits for its disk while the node goes on, and so does what it promises by it.
extension NodeRunner {
  /// Carries out what a ready asks for, but for the write, which waits where the disk is slow.
  mutating func carryOutBesideDisk(_ ready: Ready) {
    keep(ready.messages.filter { !$0.to.isLocalThread })
    for message in ready.messages {
      switch message.kind {
      case .storageAppend: write(message)
      // What is applied is on disk already, so the application need not wait for the disk.
      case .storageApply: if node.isApplicationSlow { node.waitingApplies.append(message) } else { apply(message) }
      default: break
      }
    }
  }

  /// The application applies everything that waits for it.
  mutating func applyWaiting() {
    while !node.waitingApplies.isEmpty { apply(node.waitingApplies.removeFirst()) }
    settle()
  }

  private mutating func apply(_ message: Message) {
    // A snapshot may have brought some of them while they waited.
    let applied = raft.replica.log.applied
    for entry in message.entries where entry.kind.isConfChange && entry.index > applied { applyConfChange(entry) }
    nameNext()
    for response in message.responses { try? raft.step(response) }
  }

  private mutating func write(_ message: Message) {
    var message = message
    message.responses.removeAll { $0.to != raft.replica.id && !matters($0) }
    if !node.isDiskSlow { return carryOut(message) }
    guard message.storageWrite.isEmpty else { return node.waitingWrites.append(message) }
    guard let last = node.waitingWrites.indices.last else { return answer(message.responses) }
    let known = node.waitingWrites[last].responses
    node.waitingWrites[last].responses = known + message.responses.filter { !known.contains($0) }
  }

  /// The oldest write that waits becomes durable, and what it promises leaves.
  mutating func persist() {
    if node.waitingWrites.isEmpty { return }
    carryOut(node.waitingWrites.removeFirst())
    settle()
  }

  private mutating func carryOut(_ message: Message) {
    do { try raft.storage.write(message.storageWrite) } catch { preconditionFailure("the disk refuses a write: \(error)") }
    answer(message.responses)
  }

  /// Hands a storage thread's answers to the node itself, and lets those to others leave.
  private mutating func answer(_ responses: [Message]) {
    for response in responses where response.to == raft.replica.id {
      nameNext()
      try? raft.step(response)
    }
    keep(responses.filter { $0.to != raft.replica.id })
  }
}
