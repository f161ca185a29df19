/// An error from reading or writing storage. It covers etcd/raft's storage errors and I/O failures.
public enum StorageError: Error, Sendable {
  /// The requested entries have been compacted.
  case compacted
  /// The index is past the end of the log.
  case unavailable
  /// The snapshot is no newer than the stored one.
  case snapshotOutOfDate
  /// The snapshot is still being prepared. Try again later.
  case snapshotTemporarilyUnavailable
  /// Appending the entries would leave a gap in the log.
  case gap(last: LogIndex, first: LogIndex)
  /// A snapshot or compaction would go beyond the classic commit index of a fast-track log (rule R12).
  case beyondCommit(index: LogIndex, commit: LogIndex)
  #if hasFeature(Embedded)
    /// The underlying disk or file system failed. Embedded Swift has no `any Error`, so the cause is given as text.
    case failed(String)
  #else
    /// The underlying disk or file system failed. After a failed read, the node backs off and retries. The application decides how to
    /// handle a failed write (<doc:StorageAndAtomicWrites>).
    case failed(any Error)
  #endif
}

extension StorageError: CustomStringConvertible {
  /// A description of the error, using etcd/raft's wording where it exists.
  public var description: String {
    switch self {
    case .compacted: "requested index is unavailable due to compaction"
    case .unavailable: "requested entry at index is unavailable"
    case .snapshotOutOfDate: "requested index is older than the existing snapshot"
    case .snapshotTemporarilyUnavailable: "snapshot is temporarily unavailable"
    case .gap(let last, let first): "missing log entry [last: \(last), append at: \(first)]"
    case .beyondCommit(let index, let commit): "index \(index) is beyond the classic commit index \(commit) (R12)"
    case .failed(let cause): "storage failed: \(cause)"
    }
  }

  /// Whether a retry may succeed.
  var isTransient: Bool {
    if case .failed = self { true } else { false }
  }
}

extension StorageError {
  /// A placeholder for a failure that was restored from an archive, since errors are not archived.
  static var earlierFailure: StorageError {
    #if hasFeature(Embedded)
      .failed("EarlierFailure()")
    #else
      .failed(EarlierFailure())
    #endif
  }
}

private struct EarlierFailure: Error {}

extension StorageError: Hashable {
  /// Compares errors by description, since the underlying errors are not `Equatable`.
  public static func == (left: StorageError, right: StorageError) -> Bool { left.description == right.description }

  /// Hashes the description, consistent with ``==(_:_:)``.
  public func hash(into hasher: inout Hasher) { hasher.combine(description) }
}
