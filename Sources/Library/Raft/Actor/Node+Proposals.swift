extension Node {
  /// A proposal waiting for a leader.
  struct WaitingProposal {
    let id: UInt64
    let payload: [UInt8]?
    let propose: Proposing
    let continuation: CheckedContinuation<Proposed, any Error>
  }

  typealias Proposing = @Sendable (inout RawNode<Store>) throws(RaftError) -> [ProposalReceipt]

  /// The result of submitting a proposal: its receipts and, if the caller waits for the outcome, the number used to track the proposal.
  struct Proposed: Sendable {
    var receipts: [ProposalReceipt]
    var number: UInt64 = 0
  }

  /// Proposes a payload. The call waits while there is no leader or the node has been removed.
  ///
  /// Returning means that the proposal was submitted, not that it committed: it may still be lost. Use ``commit(_:ticksMax:)`` to wait for
  /// the outcome.
  ///
  /// - Returns: A receipt for tracking the outcome.
  /// - Throws: ``RaftError/proposalDropped(_:)`` if the leader cannot accept the proposal, ``RaftError/halted(_:)``, or
  ///   ``RaftError/stopped``. Throws `CancellationError` if the task is cancelled while waiting, in which case nothing was proposed.
  @discardableResult
  public func propose(_ data: [UInt8]) async throws -> ProposalReceipt {
    try await proposeWhenLeaderKnown { node throws(RaftError) in [try node.propose(data)] }.receipts[0]
  }

  /// Proposes several payloads at consecutive indexes. Otherwise behaves like ``propose(_:)``.
  ///
  /// - Throws: The same errors as ``propose(_:)``.
  @discardableResult
  public func propose(batch: [[UInt8]]) async throws -> [ProposalReceipt] {
    try await proposeWhenLeaderKnown { node throws(RaftError) in try node.propose(batch: batch) }.receipts
  }

  /// Proposes a configuration change. Only one unapplied change is allowed at a time; the leader replaces any other with an empty entry.
  ///
  /// - Throws: The same errors as ``propose(_:)``, or ``RaftError/confChangeRefused(_:)`` if this node is the leader and rejects the
  ///   change. A rejection by a remote leader is not reported; the change is simply never applied.
  @discardableResult
  public func proposeConfChange(_ change: AnyConfChange) async throws -> ProposalReceipt {
    let receipt = try await proposeWhenLeaderKnown { node throws(RaftError) in [try node.proposeConfChange(change)] }.receipts[0]
    if case .replaced(let refusal) = receipt { throw RaftError.confChangeRefused(refusal) }
    return receipt
  }

  /// Applies a committed configuration change. Call this for every such entry, in order. To cancel a change, set its node to 0 first.
  ///
  /// - Throws: ``RaftError/stopped``, or ``RaftError/invalidConfChange(_:)`` if the change is invalid for the current configuration, in
  ///   which case the application should skip it.
  @discardableResult
  public func applyConfChange(_ change: AnyConfChange) throws(RaftError) -> ConfState {
    try requireRunning()
    let wasMember = isMember
    defer { resumeWaiters() }
    let state = try raw.applyConfChange(change)
    // Mark the node as removed only if it was a member before this change. A node that was never a member may be about to join.
    if wasMember && !isMember { isRemoved = true }
    return state
  }

  private var isMember: Bool { raw.replica.tracker.progress.position(of: raw.replica.id) != nil }

  /// Whether a proposal can be handled without waiting. This is true if the node knows a leader and has not been removed, or if the node
  /// has halted and will reject the proposal.
  private var answersProposals: Bool { (raw.replica.leader != noNode && !isRemoved) || raw.haltReason != nil }

  /// Submits a proposal as soon as there is a leader.
  ///
  /// - Parameter payload: The payload to track, if the caller wants the outcome.
  func proposeWhenLeaderKnown(following payload: [UInt8]? = nil, _ propose: @escaping Proposing) async throws -> Proposed {
    try Task.checkCancellation()
    try requireRunning()
    noteLeader()
    if answersProposals && waitingProposals.isEmpty {
      defer { resumeWaiters() }
      return try make(propose, payload)
    }
    let id = nextWaiter()
    return try await withTaskCancellationHandler {
      try await withCheckedThrowingContinuation { (continuation: CheckedContinuation<Proposed, any Error>) in
        // If the task was already cancelled, the cancellation handler may have found no waiter, so check here. A later cancellation will
        // find the waiter, because this code runs on the actor before the handler's task does.
        if Task.isCancelled { return continuation.resume(throwing: CancellationError()) }
        waitingProposals.append(WaitingProposal(id: id, payload: payload, propose: propose, continuation: continuation))
      }
    } onCancel: {
      Task { await self.cancelProposal(id) }
    }
  }

  /// Submits a proposal and starts tracking it. There is no suspension point between the two steps, so the tracker cannot miss the `Ready`
  /// that contains the proposal's outcome.
  private func make(_ propose: Proposing, _ payload: [UInt8]?) throws(RaftError) -> Proposed {
    let receipts = try propose(&raw)
    guard let payload else { return Proposed(receipts: receipts) }
    let number = proposalTracker.follow(receipts[0], payload: payload)
    waitingOutcomes[number] = WaitingOutcome()
    return Proposed(receipts: receipts, number: number)
  }

  private func cancelProposal(_ id: UInt64) {
    guard let position = waitingProposals.firstIndex(where: { $0.id == id }) else { return }
    waitingProposals.remove(at: position).continuation.resume(throwing: CancellationError())
  }

  /// Submits the waiting proposals in FIFO order for as long as there is a leader.
  func resumeProposals() {
    noteLeader()
    while !waitingProposals.isEmpty && (isStopped || answersProposals) {
      let waiting = waitingProposals.removeFirst()
      do throws(RaftError) {
        try requireRunning()
        waiting.continuation.resume(returning: try make(waiting.propose, waiting.payload))
      } catch {
        waiting.continuation.resume(throwing: error)
      }
    }
  }

  /// Clears `isRemoved` when this node learns of a new leader. The node may have been added back, so it is allowed to propose again.
  private func noteLeader() {
    let leader = raw.replica.leader
    if leader != knownLeader && leader != noNode { isRemoved = false }
    knownLeader = leader
  }
}
