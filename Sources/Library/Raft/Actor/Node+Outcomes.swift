extension Node {
  /// A task waiting for the outcome of a proposal.
  struct WaitingOutcome {
    /// The outcome, if it arrived before the task began waiting.
    var outcome: ProposalOutcome?
    /// Ticks until the wait times out with an unknown outcome, or 0 if the task isn't waiting yet.
    var ticksLeft = 0
    var continuation: CheckedContinuation<ProposalOutcome, any Error>?
  }

  /// Proposes a payload and waits for its outcome. The call also waits while there is no leader or the node has been removed.
  ///
  /// ``ProposalOutcome/committed(_:)`` is returned when the entry is delivered in a ``Ready``, just before it is applied. On
  /// the fast track, a lagging or removed node can learn of the commit before it has the entry.
  ///
  /// - Parameters:
  ///   - data: The payload.
  ///   - ticksMax: The number of ticks after proposing at which to give up and return ``ProposalOutcome/unknown``. Defaults to ten election
  ///     timeouts.
  /// - Throws: The same errors as ``propose(_:)``. If the task is cancelled or the node stops while waiting, the outcome is unknown.
  public func commit(_ data: [UInt8], ticksMax: Int? = nil) async throws -> ProposalOutcome {
    let proposed = try await proposeWhenLeaderKnown(following: data) { node throws(RaftError) in [try node.propose(data)] }
    let number = proposed.number
    return try await withTaskCancellationHandler {
      try await withCheckedThrowingContinuation { (continuation: CheckedContinuation<ProposalOutcome, any Error>) in
        // A proposal that waited for a leader resumes in a later turn of the actor. The node may have ended by then.
        let canWait: Bool = end == nil && !Task.isCancelled
        guard let waiting = waitingOutcomes[number], waiting.outcome == nil, canWait else {
          let outcome = waitingOutcomes.removeValue(forKey: number)?.outcome
          proposalTracker.forget(number)
          if let outcome { continuation.resume(returning: outcome) } else { continuation.resume(throwing: end ?? CancellationError()) }
          return
        }
        waitingOutcomes[number] = WaitingOutcome(
          ticksLeft: max(ticksMax ?? 10 * config.electionTicks, 1), continuation: continuation)
      }
    } onCancel: {
      Task { await self.cancelOutcome(number) }
    }
  }

  /// Resumes the tasks whose proposals are resolved by `ready`.
  func deliverOutcomes(in ready: Ready) {
    for (number, outcome) in proposalTracker.outcomes(in: ready) { deliver(outcome, of: number) }
  }

  private func deliver(_ outcome: ProposalOutcome, of number: UInt64) {
    guard let waiting = waitingOutcomes[number] else { return }
    if let continuation = waiting.continuation {
      waitingOutcomes[number] = nil
      continuation.resume(returning: outcome)
    } else {
      waitingOutcomes[number]?.outcome = outcome
    }
  }

  private func cancelOutcome(_ number: UInt64) {
    guard let waiting = waitingOutcomes.removeValue(forKey: number) else { return }
    proposalTracker.forget(number)
    waiting.continuation?.resume(throwing: CancellationError())
  }

  /// Advances the timeouts of pending reads and proposals by one tick.
  func tickWaiters() {
    if !waitingReads.isEmpty { tickReads() }
    for number in waitingOutcomes.keys.sorted() {
      guard let ticks = waitingOutcomes[number]?.ticksLeft, ticks > 0 else { continue }
      waitingOutcomes[number]?.ticksLeft = ticks - 1
      if ticks > 1 { continue }
      proposalTracker.forget(number)
      deliver(.unknown, of: number)
    }
  }

  /// Throws `error` in every task that is waiting for a read index or for a proposal's outcome.
  func failWaiters(_ error: RaftError) {
    for number in waitingOutcomes.keys.sorted() {
      guard let continuation = waitingOutcomes[number]?.continuation else { continue }
      waitingOutcomes[number] = nil
      continuation.resume(throwing: error)
    }
    for number in waitingReads.keys.sorted() { waitingReads.removeValue(forKey: number)?.continuation.resume(throwing: error) }
  }
}
