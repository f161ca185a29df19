extension Node {
  /// A proposal that waits for a leader.
  struct WaitingProposal {
    let id: UInt64
    let payload: [UInt8]?
    let propose: Proposing
    let continuation: CheckedContinuation<Proposed, any Error>
  }

  typealias Proposing = @Sendable (inout RawNode<Store>) throws(RaftError) -> [ProposalReceipt]

  /// What was proposed, and the follower's number, if somebody waits for the outcome.
  struct Proposed: Sendable {
    var receipts: [ProposalReceipt]
    var number: UInt64 = 0
  }

  /// Proposes a payload. While there is no leader, or the node has left the membership, the call waits.
  ///
  /// A return says that the proposal is on its way, not that it is committed: it may still be lost. ``commit(_:ticksMax:)`` waits for that.
  ///
  /// - Returns: by what its outcome can be told.
  /// - Throws: ``RaftError/proposalDropped(_:)`` when the leader cannot take more; ``RaftError/halted(_:)``, ``RaftError/stopped``;
  ///   `CancellationError` when the task is cancelled while it waits, and then the proposal was not made.
  @discardableResult
  public func propose(_ data: [UInt8]) async throws -> ProposalReceipt {
    try await whenLed { node throws(RaftError) in [try node.propose(data)] }.receipts[0]
  }

  /// Proposes several payloads for consecutive indexes, as ``propose(_:)`` does one.
  ///
  /// - Throws: what ``propose(_:)`` throws.
  @discardableResult
  public func propose(batch: [[UInt8]]) async throws -> [ProposalReceipt] {
    try await whenLed { node throws(RaftError) in try node.propose(batch: batch) }.receipts
  }

  /// Proposes a configuration change. At most one may wait to be applied; the leader puts an empty entry in the place of any other.
  ///
  /// - Throws: what ``propose(_:)`` throws; ``RaftError/confChangeRefused(_:)`` when this node leads and does not want the change now. Another
  ///   node's leader does not say that; the change is then never applied.
  @discardableResult
  public func proposeConfChange(_ change: AnyConfChange) async throws -> ProposalReceipt {
    let receipt = try await whenLed { node throws(RaftError) in [try node.proposeConfChange(change)] }.receipts[0]
    if case .replaced(let refusal) = receipt { throw RaftError.confChangeRefused(refusal) }
    return receipt
  }

  /// Applies a committed configuration change; to be called when its entry is applied.
  ///
  /// - Throws: ``RaftError/invalidConfChange(_:)`` when it does not fit; the application then goes on without it. ``RaftError/stopped``.
  @discardableResult
  public func applyConfChange(_ change: AnyConfChange) throws(RaftError) -> ConfState {
    try requireRunning()
    let wasMember = isMember
    defer { resumeWaiters() }
    let state = try raw.applyConfChange(change)
    // Who was never a member may be about to become one: only leaving counts.
    if wasMember && !isMember { isRemoved = true }
    return state
  }

  private var isMember: Bool { raw.replica.tracker.progress.position(of: raw.replica.id) != nil }

  /// Whether a proposal has an answer at once: a leader to take it, or a node that has stopped itself and refuses it.
  private var answersProposals: Bool { (raw.replica.leader != noNode && !isRemoved) || raw.haltReason != nil }

  /// Makes a proposal as soon as there is a leader to take it.
  ///
  /// - Parameter payload: the payload, if somebody waits for the outcome.
  func whenLed(following payload: [UInt8]? = nil, _ propose: @escaping Proposing) async throws -> Proposed {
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
        // A cancellation before this point finds nobody to tell; one after it finds the waiter, because this part of the actor runs first.
        if Task.isCancelled { return continuation.resume(throwing: CancellationError()) }
        waitingProposals.append(WaitingProposal(id: id, payload: payload, propose: propose, continuation: continuation))
      }
    } onCancel: {
      Task { await self.cancelProposal(id) }
    }
  }

  /// Makes a proposal, and follows it from the same moment on, so that no ready comes in between.
  private func make(_ propose: Proposing, _ payload: [UInt8]?) throws(RaftError) -> Proposed {
    let receipts = try propose(&raw)
    guard let payload else { return Proposed(receipts: receipts) }
    let number = follower.follow(receipts[0], payload: payload)
    waitingOutcomes[number] = WaitingOutcome()
    return Proposed(receipts: receipts, number: number)
  }

  private func cancelProposal(_ id: UInt64) {
    guard let position = waitingProposals.firstIndex(where: { $0.id == id }) else { return }
    waitingProposals.remove(at: position).continuation.resume(throwing: CancellationError())
  }

  /// Makes the waiting proposals in the order in which they came, as long as there is a leader.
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

  /// A node that left the membership proposes again when it hears of another leader: then it may be back.
  private func noteLeader() {
    let leader = raw.replica.leader
    if leader != knownLeader && leader != noNode { isRemoved = false }
    knownLeader = leader
  }
}
