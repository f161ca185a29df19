/// The term and index of an entry, which uniquely identify a leader-approved entry (etcd/raft's `entryID`).
public struct EntryPosition: Hashable, Sendable {
  /// The term in which a leader appended the entry.
  public var term: Term
  /// The entry's index in the log.
  public var index: LogIndex

  /// Creates a position. Term 0 and index 0 denote the position before the first entry.
  public init(term: Term, index: LogIndex) {
    self.term = term
    self.index = index
  }

  /// Whether a log that ends here is at least as up to date as one that ends at `other` (Raft thesis, section 3.6.1).
  public func isUpToDate(with other: EntryPosition) -> Bool {
    term > other.term || (term == other.term && index >= other.index)
  }
}
