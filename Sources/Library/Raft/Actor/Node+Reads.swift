extension Node {
  /// A task waiting for a read index.
  struct WaitingRead {
    /// The number of ticks since the call began.
    var ticks: UInt64 = 0
    let continuation: CheckedContinuation<LogIndex, any Error>
  }

  /// Waits for a linearizable read index. Once the application has applied that index, it can serve any read that began before this call.
  ///
  /// Requests can be lost and leaders can change, so the node retries after each election timeout until the task is cancelled.
  ///
  /// - Throws: `CancellationError`, ``RaftError/halted(_:)``, ``RaftError/stopped``.
  public func readIndex() async throws -> LogIndex {
    try Task.checkCancellation()
    if let end { throw end }
    let number = nextWaiter()
    return try await withTaskCancellationHandler {
      try await withCheckedThrowingContinuation { continuation in
        if Task.isCancelled { return continuation.resume(throwing: CancellationError()) }
        waitingReads[number] = WaitingRead(continuation: continuation)
        raw.readIndex(context: context(of: number, attempt: 0))
        resumeWaiters()
      }
    } onCancel: {
      Task { await self.cancelRead(number) }
    }
  }

  private func cancelRead(_ number: UInt64) {
    waitingReads.removeValue(forKey: number)?.continuation.resume(throwing: CancellationError())
  }

  /// Retries the read requests that have gone unanswered for an election timeout.
  func tickReads() {
    for (number, read) in waitingReads.sorted(by: { $0.key < $1.key }) {
      waitingReads[number]?.ticks += 1
      let timeouts = (read.ticks + 1).quotientAndRemainder(dividingBy: UInt64(config.electionTicks))
      if timeouts.remainder == 0 { raw.readIndex(context: context(of: number, attempt: timeouts.quotient)) }
    }
    resumeWaiters()
  }

  /// Removes the responses to `readIndex()` calls from `ready` and resumes the callers. Responses to cancelled calls are discarded.
  func takeReads(from ready: inout Ready) {
    if ready.readStates.isEmpty { return }
    let prefix = context(of: 0, attempt: 0).dropLast(16)
    ready.readStates.removeAll { state in
      guard state.requestContext.count == prefix.count + 16, state.requestContext.starts(with: prefix) else { return false }
      let number = state.requestContext.suffix(8).reduce(0) { $0 << 8 | UInt64($1) }
      waitingReads.removeValue(forKey: number)?.continuation.resume(returning: state.index)
      return true
    }
  }

  /// Returns the context for a read request. Each attempt has its own, so that the answer to an earlier one still counts.
  private func context(of number: UInt64, attempt: UInt64) -> [UInt8] {
    [readNonce, attempt, number].flatMap { part in
      (0..<8).map { UInt8(truncatingIfNeeded: part >> (56 - 8 * UInt64($0))) }
    }
  }
}
