import Raft

/// Tests that a storage implementation provides the guarantees that a node relies on. It applies realistic random writes to both the
/// storage and a model, and compares everything readable after each write and each crash.
public enum StorageConformance {
  /// Runs the tests and returns the first failure for each seed. An empty result means that all of them passed.
  ///
  /// - Parameters:
  ///   - seeds: The seeds to run. Each one determines a reproducible sequence of writes and crashes.
  ///   - writes: The number of writes per seed.
  /// - Throws: Any unexpected storage error.
  public static func flaws<Subject: StorageUnderTest>(
    of subject: Subject.Type, seeds: ClosedRange<UInt64> = 1...50, writes: Int = 60
  ) throws -> [ConformanceFailure] {
    try seeds.compactMap { seed in
      var trial = StorageTrial<Subject>(seed: seed, storage: try Subject.create())
      return try trial.run(writes: writes)
    }
  }
}

/// A failure found by ``StorageConformance``.
public struct ConformanceFailure: Hashable, Sendable, CustomStringConvertible {
  /// The kinds of failure.
  public enum Kind: String, Hashable, Sendable, CaseIterable {
    /// A read did not return what was written.
    case wrongRead = "a read is wrong"
    /// A crash or failed write left a write partially applied.
    case tornWrite = "a write is torn"
    /// A crash lost a synced write.
    case lostWrite = "a synced write is lost"
    /// A failed write was reported as successful.
    case hiddenFailure = "a failed write is not told"
    /// A read succeeded when it should have failed, or vice versa.
    case wrongError = "an error is wrong"

    /// The wording used in failure descriptions. It is separate from the raw values, which are public API and cannot be reworded.
    fileprivate var summary: String {
      switch self {
      case .wrongRead: "incorrect read"
      case .tornWrite: "torn write"
      case .lostWrite: "lost synced write"
      case .hiddenFailure: "unreported write failure"
      case .wrongError: "incorrect error"
      }
    }
  }

  /// The kind of failure.
  public var kind: Kind
  /// The seed that reproduces the failure.
  public var seed: UInt64
  /// The number of writes completed before the failure was detected.
  public var writeCount: Int
  /// The expected and actual results.
  public var detail: String

  /// A one-sentence description of the failure.
  public var description: String { "\(kind.summary) after \(writeCount) writes with seed \(seed): \(detail)" }
}
