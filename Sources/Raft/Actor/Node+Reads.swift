extension Node {
  /// Somebody who waits for a read index.
  struct WaitingRead {
    /// Ticks since the last request.
    var ticks = 0
    let continuation: CheckedContinuation<LogIndex, any Error>
  }

  /// Waits for a linearizable read index: once the application has applied everything up to it, it may answer a read that began before this call.
  ///
  /// Requests are lost and leaders change, so the node asks again after each election timeout, for as long as the task is not cancelled.
  ///
  /// - Throws: `CancellationError`; ``RaftError/halted(_:)``, ``RaftError/stopped``.
  public func readIndex() async throws -> LogIndex {
    try Task.checkCancellation()
    if let end { throw end }
    let number = nextWaiter()
    return try await withTaskCancellationHandler {
      try await withCheckedThrowingContinuation { continuation in
        if Task.isCancelled { return continuation.resume(throwing: CancellationError()) }
        waitingReads[number] = WaitingRead(continuation: continuation)
        raw.readIndex(context: context(of: number))
        resumeWaiters()
      }
    } onCancel: {
      Task { await self.cancelRead(number) }
    }
  }

  private func cancelRead(_ number: UInt64) {
    waitingReads.removeValue(forKey: number)?.continuation.resume(throwing: CancellationError())
  }

  /// Asks again where no answer has come.
  func tickReads() {
    for (number, read) in waitingReads.sorted(by: { $0.key < $1.key }) {
      let ticks = read.ticks + 1
      waitingReads[number]?.ticks = ticks % config.electionTicks
      if ticks == config.electionTicks { raw.readIndex(context: context(of: number)) }
    }
    resumeWaiters()
  }

  /// Takes the answers to this node's own questions out of a ready, those that nobody waits for any more included.
  func takeReads(from ready: inout Ready) {
    if ready.readStates.isEmpty { return }
    let prefix = context(of: 0).dropLast(8)
    ready.readStates.removeAll { state in
      guard state.requestContext.count == prefix.count + 8, state.requestContext.starts(with: prefix) else { return false }
      let number = state.requestContext.suffix(8).reduce(0) { $0 << 8 | UInt64($1) }
      waitingReads.removeValue(forKey: number)?.continuation.resume(returning: state.index)
      return true
    }
  }

  /// A name that no other request has, of whichever node and whichever life of it: an answer to an older one would say too little. Lives differ in
  /// their seed, and on the fast track in their incarnation.
  private func context(of number: UInt64) -> [UInt8] {
    [config.id.value, config.seed, raw.replica.proposer.incarnation, number].flatMap { part in
      (0..<8).map { UInt8(truncatingIfNeeded: part >> (56 - 8 * UInt64($0))) }
    }
  }
}
