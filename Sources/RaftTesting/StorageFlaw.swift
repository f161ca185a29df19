/// A failure found by ``StorageConformance``.
public struct StorageFlaw: Hashable, Sendable, CustomStringConvertible {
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
  public var description: String { "\(kind.rawValue) after \(writeCount) writes of seed \(seed): \(detail)" }
}
