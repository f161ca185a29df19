#if RealNodes
  import Dispatch

  /// A serial queue for blocking work, which must not occupy the node's thread or the cooperative pool.
  struct Worker: Sendable {
    static let releasing = DispatchQueue(label: "raft.release")

    private let queue: DispatchQueue

    init(_ name: String) { queue = DispatchQueue(label: "raft.\(name)") }

    func run<Value: Sendable>(
      isolation: isolated (any Actor)? = #isolation, _ body: @escaping @Sendable () throws -> Value
    ) async throws -> Value {
      try await withCheckedThrowingContinuation { waiter in queue.async { waiter.resume(with: Result(catching: body)) } }
    }

    func start(_ body: @escaping @Sendable () -> Void) { queue.async(execute: body) }

    /// Blocks the caller until `body` has run.
    func wait(for body: () -> Void) { queue.sync(execute: body) }

    /// Keeps a large value alive briefly on a background queue, so that it is freed there rather than on the caller's thread.
    static func release(_ value: some Sendable) {
      releasing.asyncAfter(deadline: .now() + .milliseconds(50)) { withExtendedLifetime(value) {} }
    }
  }
#endif
