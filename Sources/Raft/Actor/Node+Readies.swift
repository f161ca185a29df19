/// What a node wants done, as it comes up: ends when the node is stopped or the task that asks is cancelled, and throws when the node has
/// stopped itself.
///
/// One task goes through them. A ready is taken from the node only when it is asked for, so that a slow application finds its work gathered
/// in fewer readies.
public struct Readies<Store: Storage>: AsyncSequence, Sendable {
  /// What is to be done.
  public typealias Element = Ready
  /// ``RaftError/halted(_:)``, with the reason why the node has stopped itself.
  public typealias Failure = RaftError

  let node: Node<Store>

  /// Goes through the readies of a node.
  public struct AsyncIterator: AsyncIteratorProtocol {
    let node: Node<Store>

    /// Waits for something to be done; nil once the node is stopped or the task is cancelled.
    ///
    /// - Throws: ``RaftError/halted(_:)``.
    public mutating func next() async throws(RaftError) -> Ready? { try await node.nextReady() }

    /// Waits for something to be done; nil once the node is stopped or the task is cancelled.
    ///
    /// - Throws: ``RaftError/halted(_:)``.
    public mutating func next(isolation actor: isolated (any Actor)?) async throws(RaftError) -> Ready? { try await node.nextReady() }
  }

  /// Starts going through the readies.
  public func makeAsyncIterator() -> AsyncIterator { AsyncIterator(node: node) }
}

extension Node {
  /// A task that waits for a ready.
  struct WaitingConsumer {
    let id: UInt64
    let continuation: CheckedContinuation<Result<Ready?, RaftError>, Never>
  }

  /// The readies, one at a time: the next one comes after ``advance()``, or, with asynchronous storage writes, as soon as there is one.
  public nonisolated var readies: Readies<Store> { Readies(node: self) }

  /// Confirms that the last ready was carried out. Not needed with asynchronous storage writes, and without effect when no ready is out.
  public func advance() {
    guard isReadyOutstanding, !isStopped else { return }
    isReadyOutstanding = false
    raw.advance()
    resumeWaiters()
  }

  /// Waits for the next ready.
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

  private func takeReady() -> Ready? {
    guard !isReadyOutstanding, raw.haltReason == nil, raw.hasReady() else { return nil }
    var ready = raw.ready()
    // A node that finds its storage unreadable stops itself here; nobody is to wait for it.
    if let end {
      resumeProposals()
      endWaits(end)
      return nil
    }
    isReadyOutstanding = !isAsync
    if !waitingOutcomes.isEmpty { tellOutcomes(in: ready) }
    takeReads(from: &ready)
    return ready
  }

  private func cancelConsumer(_ id: UInt64) {
    guard let position = waitingConsumers.firstIndex(where: { $0.id == id }) else { return }
    waitingConsumers.remove(at: position).continuation.resume(returning: .success(nil))
  }

  /// Gives what there is to do to whoever waits for it.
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
