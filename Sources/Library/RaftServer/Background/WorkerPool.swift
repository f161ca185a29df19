#if RealNodes
  /// Runs blocking work for clients on a limited number of threads. Dispatch has about 255 threads for the whole process, and the disk and
  /// the timers need some of them however many clients there are.
  actor WorkerPool {
    static let shared = WorkerPool()

    private var freeCount: Int = 16
    private var waiters: ArraySlice<CheckedContinuation<Void, Never>> = []

    func run<Value: Sendable>(_ body: @escaping @Sendable () throws -> Value) async throws -> Value {
      if freeCount > 0 { freeCount -= 1 } else { await withCheckedContinuation { waiters.append($0) } }
      defer { if let next: CheckedContinuation<Void, Never> = waiters.popFirst() { next.resume() } else { freeCount += 1 } }
      try Task.checkCancellation()
      return try await Worker("client").run(body)
    }
  }
#endif
