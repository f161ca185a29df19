import Raft

/// Asynchronous storage writes. The node keeps running while a write, and the responses that depend on it, wait for the disk.
extension NodeRunner {
  /// Processes a `Ready`. If the disk is slow, its write is queued instead of performed.
  mutating func processReadyAsync(_ ready: Ready) {
    keep(ready.messages.filter { !$0.to.isLocalThread })
    for message in ready.messages {
      switch message.kind {
      case .storageAppend: write(message)
      // The entries to apply are already durable, so the application need not wait for the disk.
      case .storageApply: if node.isApplicationSlow { node.waitingApplies.append(message) } else { apply(message) }
      default: break
      }
    }
  }

  /// Applies all queued committed entries.
  mutating func applyWaiting() {
    while !node.waitingApplies.isEmpty { apply(node.waitingApplies.removeFirst()) }
    drainReadys()
  }

  private mutating func apply(_ message: Message) {
    // Skip entries that are already applied. The node may have installed a snapshot that covers them while they were queued.
    let applied = raft.replica.log.applied
    for entry in message.entries where entry.kind.isConfChange && entry.index > applied { applyConfChange(entry) }
    setNextContentID()
    for response in message.responses { try? raft.step(response) }
  }

  private mutating func write(_ message: Message) {
    var message = message
    message.responses.removeAll { $0.to != raft.replica.id && !matters($0) }
    if !node.isDiskSlow { return handleStorageMessage(message) }
    guard message.storageWrite.isEmpty else { return node.waitingWrites.append(message) }
    guard let last = node.waitingWrites.indices.last else { return answer(message.responses) }
    let known = node.waitingWrites[last].responses
    node.waitingWrites[last].responses = known + message.responses.filter { !known.contains($0) }
  }

  /// Persists the oldest pending write and sends its responses.
  mutating func persist() {
    if node.waitingWrites.isEmpty { return }
    handleStorageMessage(node.waitingWrites.removeFirst())
    drainReadys()
  }

  private mutating func handleStorageMessage(_ message: Message) {
    do { try raft.storage.write(message.storageWrite) } catch { preconditionFailure("the disk rejected a write: \(error)") }
    answer(message.responses)
  }

  /// Delivers the storage thread's responses: those addressed to this node are stepped locally, and the rest are sent.
  private mutating func answer(_ responses: [Message]) {
    for response in responses where response.to == raft.replica.id {
      setNextContentID()
      try? raft.step(response)
    }
    keep(responses.filter { $0.to != raft.replica.id })
  }
}
