#if RealNodes
  import Raft
  import Synchronization

  /// Controls the faults of a ``FaultyStorage``. It is thread-safe.
  public final class DiskFaults: Sendable {
    private struct Fault: Error, CustomStringConvertible {
      let description: String
    }

    private let stalled = Atomic(false)
    private let failed = Atomic(false)

    /// A healthy disk.
    public init() {}

    /// Whether the disk temporarily rejects writes. The node pauses at its next write, and resumes when this is cleared.
    public var isStalled: Bool {
      get { stalled.load(ordering: .relaxed) }
      set { stalled.store(newValue, ordering: .relaxed) }
    }

    /// Fails the disk permanently. The node stops at its next write.
    public func fail() { failed.store(true, ordering: .relaxed) }

    var hasFailed: Bool { failed.load(ordering: .relaxed) }

    func requireWorking() throws(StorageError) {
      if hasFailed || isStalled { throw .failed(Fault(description: "injected disk \(hasFailed ? "failure" : "stall")")) }
    }
  }
#endif
