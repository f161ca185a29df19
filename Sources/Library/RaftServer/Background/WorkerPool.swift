#if RealNodes
  import Synchronization

  /// Runs blocking work for clients on a limited number of threads. Dispatch has about 255 threads for the whole process, and the disk and
  /// the timers need some of them however many clients there are.
  actor WorkerPool {
    private final class Cancellation: Sendable {
      let isRequested: Atomic<Bool> = Atomic(false)
    }

    static let shared = WorkerPool()

    private var freeCount: Int = 16
    private var waiters: ArraySlice<CheckedContinuation<Void, Never>> = []

    /// Runs `body` with a version of `source` that throws once the calling task is cancelled.
    func read<Value: Sendable>(_ source: ByteSource, _ body: @escaping @Sendable (ByteSource) throws -> Value) async throws -> Value {
      let cancellation = Cancellation()
      let cancellable = ByteSource { sink in
        try source.write { piece in
          if cancellation.isRequested.load(ordering: .relaxed) { throw CancellationError() }
          try sink(piece)
        }
      }
      return try await withTaskCancellationHandler {
        try await run { try body(cancellable) }
      } onCancel: {
        cancellation.isRequested.store(true, ordering: .relaxed)
      }
    }

    private func run<Value: Sendable>(_ body: @escaping @Sendable () throws -> Value) async throws -> Value {
      if freeCount > 0 { freeCount -= 1 } else { await withCheckedContinuation { waiters.append($0) } }
      defer { if let next: CheckedContinuation<Void, Never> = waiters.popFirst() { next.resume() } else { freeCount += 1 } }
      try Task.checkCancellation()
      return try await Worker("client").run(body)
    }
  }
#endif
