extension Node {
  /// Advances the node's logical clock by one tick. Call this at regular intervals.
  public func tick() {
    change { $0.tick() }
    tickWaiters()
  }

  /// Advances the logical clock by one tick without triggering any timeouts. Use this only while the cluster is quiesced, that is, idle and
  /// sending no heartbeats.
  public func tickQuiesced() {
    change { $0.tickQuiesced() }
    tickWaiters()
  }

  /// Retries the reads that are unanswered, and ends the `commit` calls whose time is up.
  private func tickWaiters() {
    if !waitingReads.isEmpty { tickReads() }
    for id in commits.tick() { waitingProposals[id] = nil }
  }

  /// Starts an election. With ``ReadOnlyOption/leaseBased``, it does nothing while a leader's lease may depend on this node.
  ///
  /// - Throws: ``RaftError/halted(_:)``, ``RaftError/stopped``.
  public func campaign() throws(RaftError) { try attempt { node throws(RaftError) in try node.campaign() } }

  /// Processes a message from a peer or a local storage thread.
  ///
  /// Unlike ``propose(_:)``, this method never waits for a leader: it rejects a forwarded proposal if no leader is known. Waiting would
  /// block the task that receives messages, so the node would never learn of a leader.
  ///
  /// - Throws: ``RaftError`` if the message is rejected, which leaves the node usable, or ``RaftError/stopped``.
  public func step(_ message: Message) throws(RaftError) {
    if let end { throw end }
    defer { resumeWaiters() }
    try stepOrHold(message)
  }

  /// Processes several messages in order with a single actor hop.
  ///
  /// - Returns: The position and error of each rejected message. The other messages are still processed.
  /// - Throws: ``RaftError/halted(_:)``, ``RaftError/stopped``.
  @discardableResult
  public func step(batch messages: [Message]) throws(RaftError) -> [(position: Int, error: RaftError)] {
    var refused: [(position: Int, error: RaftError)] = []
    if let end { throw end }
    defer { resumeWaiters() }
    for position in messages.indices {
      do throws(RaftError) { try stepOrHold(messages[position]) } catch { refused.append((position, error)) }
    }
    return refused
  }

  /// Steps a message, unless it is a snapshot that would overtake a configuration change (``RawNode/isApplyingConfChange``).
  private func stepOrHold(_ message: Message) throws(RaftError) {
    if message.kind == .snapshot && raw.isApplyingConfChange {
      heldSnapshot = message
    } else {
      try raw.step(message)
    }
  }

  /// Steps the snapshot message that was held back, once the application has applied the configuration change before it.
  func releaseHeldSnapshot() {
    guard let message: Message = heldSnapshot, !isStopped, !raw.isApplyingConfChange else { return }
    heldSnapshot = nil
    // A rejected message counts as lost, and the leader sends another.
    try? raw.step(message)
  }

  /// Reports that a message could not be delivered to a peer.
  public func reportUnreachable(_ id: NodeID) { change { $0.reportUnreachable(id) } }

  /// Reports whether a snapshot was delivered to a peer. Without a report, the leader finds out by itself after ten election timeouts.
  public func reportSnapshot(_ id: NodeID, succeeded: Bool) { change { $0.reportSnapshot(id, succeeded: succeeded) } }

  /// Requests a leadership transfer. The transfer is aborted if it doesn't complete within an election timeout.
  ///
  /// - Throws: ``RaftError/transferRefused(_:)`` if the request is rejected locally (the leader may still reject a forwarded request),
  ///   ``RaftError/halted(_:)``, or ``RaftError/stopped``.
  public func transferLeader(to id: NodeID) throws(RaftError) {
    try attempt { node throws(RaftError) in try node.requestLeaderTransfer(to: id) }
  }

  /// Forgets the current leader, so that the node can vote for another candidate before the leader's lease expires. It does nothing if
  /// reads use leases.
  ///
  /// - Throws: ``RaftError/halted(_:)``, ``RaftError/stopped``.
  public func forgetLeader() throws(RaftError) { try attempt { node throws(RaftError) in try node.forgetLeader() } }

  /// Requests a linearizable read index, which is delivered as a ``ReadState`` with the same context. The request can be lost to a dropped
  /// message or a leader change. Use ``readIndex()`` to retry automatically.
  ///
  /// A request replaces any unanswered one with the same context, and its answer is valid for both.
  ///
  /// - Throws: ``RaftError/readRefused(_:)``, ``RaftError/halted(_:)``, ``RaftError/stopped``.
  public func readIndex(context: [UInt8]) throws(RaftError) {
    try attempt { node throws(RaftError) in try node.requestReadIndex(context: context) }
  }

  /// Sets whether new proposals are forced onto the classic track. The node still votes on other nodes' fast proposals (rule R17).
  public func suspendFastProposals(_ suspends: Bool) { change { $0.fastProposalsSuspended = suspends } }

  /// Stops or resumes asking for direct commits; see ``RawNode/directCommitsSuspended``.
  public func suspendDirectCommits(_ suspends: Bool) { change { $0.directCommitsSuspended = suspends } }

  /// Returns and clears the decisions recorded since the last call. Requires ``Config/recordsDecisions``.
  public func takeDecisions() -> [Decision] { raw.takeDecisions() }

  /// Runs `body` on the node unless it is stopped, and then resumes the tasks that can make progress.
  private func change(_ body: (inout RawNode<Store>) -> Void) {
    if isStopped { return }
    body(&raw)
    resumeWaiters()
  }

  /// Like `change`, but throws if the node is stopped or halted, or if `body` does.
  private func attempt(_ body: (inout RawNode<Store>) throws(RaftError) -> Void) throws(RaftError) {
    try requireRunning()
    if let reason = raw.haltReason { throw .halted(reason) }
    // Even a rejected message may have changed the term and produced a `Ready`.
    defer { resumeWaiters() }
    try body(&raw)
  }
}

extension Node {
  /// The node's status, including per-peer progress.
  public var status: Status { raw.status }

  /// The node's status, without per-peer progress.
  public var basicStatus: BasicStatus { raw.basicStatus }

  /// The node's fast-track status.
  public var fastStatus: FastStatus { raw.fastStatus }

  /// The highest index at which a snapshot may be stored; see ``RawNode/compactionIndexMax``.
  public var compactionIndexMax: LogIndex { raw.compactionIndexMax }

  /// Returns the membership as of an applied index, which a snapshot at that index must carry.
  ///
  /// - Throws: ``RaftError/membershipUnknown(_:)`` if the application cannot have applied that index, or the log is compacted beyond it.
  public func membership(at index: LogIndex) throws(RaftError) -> ConfState { try raw.membership(at: index) }

  /// The reason the node halted, or nil if it is running.
  public var haltReason: String? { raw.haltReason }

  /// A copy of the node's storage.
  public var storage: Store { raw.storage }

  /// Provides in-place access to the node's storage, for example to persist a ``Ready/storageWrite``, create a snapshot or compact the log.
  ///
  /// - Throws: Any error thrown by `body`.
  public func withStorage<Result: Sendable, Failure: Error>(
    _ body: @Sendable (inout Store) throws(Failure) -> Result
  ) throws(Failure) -> Result {
    try body(&raw.storage)
  }
}

extension Node where Store: DurableStorage {
  /// Persists the ``Ready/storageWrite`` of `ready` atomically.
  ///
  /// - Throws: Any storage error. Storage is left unchanged.
  public func persist(_ ready: Ready) throws(StorageError) {
    let write = ready.storageWrite
    if !write.isEmpty { try raw.storage.write(write, mustSync: ready.mustSync) }
  }

  /// Atomically persists the write carried by a message to the append thread.
  ///
  /// - Throws: Any storage error. Storage is left unchanged.
  public func persist(_ message: Message) throws(StorageError) {
    let write = message.storageWrite
    if !write.isEmpty { try raw.storage.write(write, mustSync: message.mustSync) }
  }
}

extension Node {
  /// Starts recording the node's inputs to `recorder`, or stops if it is nil.
  package func record(to recorder: (any InputRecorder)?) { raw.record(to: recorder) }
}
