extension Node {
  /// A task waiting for the application to apply an index.
  struct WaitingApply {
    let index: LogIndex
    let continuation: CheckedContinuation<Void, any Error>
  }

  /// Waits until the application has applied `index`, such as a read index or the index at which a proposal committed.
  ///
  /// An entry counts as applied once ``advance()`` is called or the apply thread has responded. So this method does not suit an application
  /// that calls ``advance()`` while it is still applying.
  ///
  /// - Throws: `CancellationError`, ``RaftError/halted(_:)``, ``RaftError/stopped``.
  public func waitUntilApplied(_ index: LogIndex) async throws {
    try Task.checkCancellation()
    if let end { throw end }
    if raw.replica.log.applied >= index { return }
    let id: UInt64 = nextWaiter()
    try await withTaskCancellationHandler {
      try await withCheckedThrowingContinuation { (continuation: CheckedContinuation<Void, any Error>) in
        if Task.isCancelled { return continuation.resume(throwing: CancellationError()) }
        waitingApplies[id] = WaitingApply(index: index, continuation: continuation)
      }
    } onCancel: {
      Task { await self.cancelApply(id) }
    }
  }

  private func cancelApply(_ id: UInt64) { waitingApplies.removeValue(forKey: id)?.continuation.resume(throwing: CancellationError()) }

  /// Resumes the tasks in ``waitUntilApplied(_:)`` whose indexes have now been applied.
  func resumeApplies() {
    let applied: LogIndex = raw.replica.log.applied
    if applied == knownApplied { return }
    knownApplied = applied
    for (id, waiting) in waitingApplies.filter({ $0.value.index <= applied }) {
      waitingApplies[id] = nil
      waiting.continuation.resume()
    }
  }
}
