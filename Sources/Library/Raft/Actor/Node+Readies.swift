/// An asynchronous sequence of a node's ``Ready`` values. It finishes when the node is stopped or the consuming task is cancelled, and
/// throws if the node halts.
///
/// Iterate it from a single task. Each value is produced on demand, so a slow application receives its work in fewer, larger batches.
public struct Readies<Store: Storage>: AsyncSequence, Sendable {
  /// A batch of work for the application.
  public typealias Element = Ready
  /// The error type. The sequence throws ``RaftError/halted(_:)`` if the node halts.
  public typealias Failure = RaftError

  let node: Node<Store>

  /// An iterator over a node's ``Ready`` values.
  public struct AsyncIterator: AsyncIteratorProtocol {
    let node: Node<Store>

    /// Waits for the next ``Ready``. Returns nil once the node is stopped or the task is cancelled.
    ///
    /// - Throws: ``RaftError/halted(_:)``.
    public mutating func next() async throws(RaftError) -> Ready? { try await node.nextReady() }

    /// Waits for the next ``Ready``. Returns nil once the node is stopped or the task is cancelled.
    ///
    /// - Throws: ``RaftError/halted(_:)``.
    public mutating func next(isolation actor: isolated (any Actor)?) async throws(RaftError) -> Ready? { try await node.nextReady() }
  }

  /// Creates an iterator over the node's ``Ready`` values.
  public func makeAsyncIterator() -> AsyncIterator { AsyncIterator(node: node) }
}

extension Node {
  /// A task waiting for a `Ready`.
  struct WaitingConsumer {
    let id: UInt64
    let continuation: CheckedContinuation<Result<Ready?, RaftError>, Never>
  }

  /// The node's ``Ready`` values. The next one is delivered after ``advance()`` or, with asynchronous storage writes, as soon as it is
  /// available.
  public nonisolated var readies: Readies<Store> { Readies(node: self) }

  /// Notifies the node that the last ``Ready`` has been processed. Does nothing if none is outstanding, and is not needed with asynchronous
  /// storage writes.
  public func advance() {
    guard isReadyOutstanding, !isStopped else { return }
    isReadyOutstanding = false
    raw.advance()
    resumeWaiters()
  }

  package func nextReady() async throws(RaftError) -> Ready? {
    if Task.isCancelled || isStopped { return nil }
    if waitingConsumers.isEmpty, let ready = takeReady() { return ready }
    if let reason = raw.haltReason { throw .halted(reason) }
    let id = nextWaiter()
    let result = await withTaskCancellationHandler {
      await withCheckedContinuation { (continuation: CheckedContinuation<Result<Ready?, RaftError>, Never>) in
        if Task.isCancelled { return continuation.resume(returning: .success(nil)) }
        waitingConsumers.append(WaitingConsumer(id: id, continuation: continuation))
      }
    } onCancel: {
      Task { await self.cancelConsumer(id) }
    }
    return try result.get()
  }

  /// Takes the next `Ready` if there is one, and first answers the `commit` and `readIndex` calls that it settles.
  private func takeReady() -> Ready? {
    guard raw.haltReason == nil, !isReadyOutstanding, raw.hasReady() else { return nil }
    var ready = raw.ready()
    // `ready()` halts the node if storage is unreadable. Fail all waiters so that they don't hang.
    if let end {
      resumeProposals()
      failWaiters(end)
      return nil
    }
    isReadyOutstanding = !isAsync
    commits.deliverOutcomes(in: ready)
    takeReads(from: &ready)
    return ready
  }

  private func cancelConsumer(_ id: UInt64) {
    guard let position = waitingConsumers.firstIndex(where: { $0.id == id }) else { return }
    waitingConsumers.remove(at: position).continuation.resume(returning: .success(nil))
  }

  /// Delivers a pending `Ready`, or the end of the sequence, to the waiting consumers.
  func resumeConsumers() {
    while let consumer = waitingConsumers.first {
      let ready = isStopped ? nil : takeReady()
      let reason = isStopped ? nil : raw.haltReason
      if ready == nil && reason == nil && !isStopped { return }
      waitingConsumers.removeFirst()
      consumer.continuation.resume(returning: reason.map { .failure(.halted($0)) } ?? .success(ready))
    }
  }
}
