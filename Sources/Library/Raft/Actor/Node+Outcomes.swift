extension Node {
  /// Proposes a payload and waits for its outcome. While there is no leader or the node has been removed, the proposal waits too.
  ///
  /// ``ProposalOutcome/committed(_:)`` can be returned before this node has applied the entry; see ``waitUntilApplied(_:)``.
  ///
  /// - Parameters:
  ///   - data: The payload.
  ///   - ticksMax: The number of ticks after this call at which to give up. The outcome is then ``ProposalOutcome/lost`` if the proposal
  ///     is still waiting for a leader, and otherwise ``ProposalOutcome/unknown``. Defaults to ten election timeouts.
  /// - Throws: The same errors as ``propose(_:)``. If the task is cancelled or the node stops while waiting, the outcome is unknown.
  public func commit(_ data: [UInt8], ticksMax: Int? = nil) async throws -> ProposalOutcome {
    try Task.checkCancellation()
    try requireRunning()
    let id: UInt64 = nextWaiter()
    return try await withTaskCancellationHandler {
      try await withCheckedThrowingContinuation { (continuation: WaitingCommits.Continuation) in
        if Task.isCancelled { return continuation.resume(throwing: CancellationError()) }
        commits.add(id, ticksMax: ticksMax ?? 10 * config.electionTicks, continuation)
        waitingProposals[id] = .commit(data)
        resumeWaiters()
      }
    } onCancel: {
      Task { await self.cancelCommit(id) }
    }
  }

  /// Proposes the payload of the waiting `commit` call `id`, and tracks its outcome. If the proposal is refused, the call throws.
  func submitCommit(_ id: UInt64, payload: [UInt8]) {
    do throws(RaftError) {
      try requireRunning()
      commits.follow(id, try raw.propose(payload), payload: payload)
    } catch { commits.fail(id, with: error) }
  }

  private func cancelCommit(_ id: UInt64) {
    waitingProposals[id] = nil
    commits.fail(id, with: CancellationError())
  }
}
