#if RealNodes
  import Raft
  import Synchronization

  /// What is wrong with the disk below a ``FaultyStorage``. It may be changed from any thread.
  public final class DiskFaults: Sendable {
    private struct Fault: Error, CustomStringConvertible {
      let description: String
    }

    private let stalled = Atomic(false)
    private let failed = Atomic(false)

    /// A disk that works.
    public init() {}

    /// Whether the disk takes nothing for now. The node stands still from its next write on, and continues afterwards.
    public var isStalled: Bool {
      get { stalled.load(ordering: .relaxed) }
      set { stalled.store(newValue, ordering: .relaxed) }
    }

    /// Lets the disk fail for good. The node ends at its next write.
    public func fail() { failed.store(true, ordering: .relaxed) }

    var hasFailed: Bool { failed.load(ordering: .relaxed) }

    func requireWorking() throws(StorageError) {
      if hasFailed || isStalled { throw .failed(Fault(description: "the disk was told to \(hasFailed ? "fail" : "stall")")) }
    }
  }
#endif
