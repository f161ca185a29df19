extension Node {
  /// Somebody who waits for the outcome of a proposal.
  struct WaitingOutcome {
    /// The outcome, if it came before anybody asked for it.
    var outcome: ProposalOutcome?
    /// After how many ticks the outcome is unknown; 0 before anybody has asked.
    var ticksLeft = 0
    var continuation: CheckedContinuation<ProposalOutcome, any Error>?
  }

  /// Proposes a payload, and waits until it is known how that ends. While there is no leader, or the node has left the membership, the call waits.
  ///
  /// ``ProposalOutcome/committed(_:)`` comes with the ready that hands the entry out, a moment before it is applied. A proposal that was passed
  /// on to another node, the leader, is told by its payload; see ``ProposalFollower``.
  ///
  /// - Parameters:
  ///   - data: the payload.
  ///   - ticksMax: after how many ticks, counted from when it was proposed, the outcome is ``ProposalOutcome/unknown``; nil stands for ten
  ///     election timeouts.
  /// - Throws: what ``propose(_:)`` throws. When the task is cancelled or the node ends meanwhile, the outcome is unknown too.
  public func commit(_ data: [UInt8], ticksMax: Int? = nil) async throws -> ProposalOutcome {
    let proposed = try await whenLed(following: data) { node throws(RaftError) in [try node.propose(data)] }
    let number = proposed.number
    return try await withTaskCancellationHandler {
      try await withCheckedThrowingContinuation { (continuation: CheckedContinuation<ProposalOutcome, any Error>) in
        guard let waiting = waitingOutcomes[number], waiting.outcome == nil, !Task.isCancelled else {
          let outcome = waitingOutcomes.removeValue(forKey: number)?.outcome
          follower.forget(number)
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

  /// Tells those who wait what a ready says of their proposals.
  func tellOutcomes(in ready: Ready) {
    for (number, outcome) in follower.outcomes(in: ready) { tell(outcome, of: number) }
  }

  private func tell(_ outcome: ProposalOutcome, of number: UInt64) {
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
    follower.forget(number)
    waiting.continuation?.resume(throwing: CancellationError())
  }

  /// Lets a unit of time pass for those who wait for an answer.
  func tickWaits() {
    if !waitingReads.isEmpty { tickReads() }
    for number in waitingOutcomes.keys.sorted() {
      guard let ticks = waitingOutcomes[number]?.ticksLeft, ticks > 0 else { continue }
      waitingOutcomes[number]?.ticksLeft = ticks - 1
      if ticks > 1 { continue }
      follower.forget(number)
      tell(.unknown, of: number)
    }
  }

  /// Tells those who wait that there will be no answer any more.
  func endWaits(_ error: RaftError) {
    for number in waitingOutcomes.keys.sorted() {
      guard let continuation = waitingOutcomes[number]?.continuation else { continue }
      waitingOutcomes[number] = nil
      continuation.resume(throwing: error)
    }
    for number in waitingReads.keys.sorted() { waitingReads.removeValue(forKey: number)?.continuation.resume(throwing: error) }
  }
}
