#if RealNodes
  import Raft

  /// What a leader is known to have of the log that it is about to replace.
  enum Coverage {
    /// It has another entry in place of a committed one, which proves that a voter has lost state.
    case contradicted
    /// Its snapshot does not say whether it has the committed entries.
    case unconfirmed
    /// It has every entry that this node knows to be committed.
    case committedEntries
    case wholeLog
  }

  /// Compares a leader's snapshot with the log that it is about to replace. Raft compares nothing here, since without a loss of state a
  /// leader has every committed entry.
  struct SnapshotCheck<Log: Storage> {
    private let log: Log
    private let appliedIndex: LogIndex
    private let ownTerms: TermHistory
    private let snapshot: EntryPosition
    private var leadersTerms: TermHistory

    init(log: Log, appliedIndex: LogIndex, ownTerms: TermHistory, snapshot: EntryPosition, leadersTerms: TermHistory) {
      self.log = log
      self.appliedIndex = appliedIndex
      self.ownTerms = ownTerms
      self.snapshot = snapshot
      self.leadersTerms = leadersTerms
      self.leadersTerms.beginIfEmpty(at: snapshot)
    }

    func coverage() throws(StorageError) -> Coverage {
      let state: InitialState = try log.initialState()
      let last: EntryPosition = try position(at: log.lastIndex())
      let classicCommit: EntryPosition = try position(at: min(max(state.hardState.commit, log.firstIndex() - 1), last.index))
      let commit: LogIndex = max(classicCommit.index, appliedIndex)
      let differences: [LogIndex] = leadersTerms.starts.flatMap(\.digestedIndexes).filter { index in
        ownDigest(at: index).map { $0 != leadersTerms.digest(at: index) } ?? false
      }
      // Only a classic commit fixes an entry's term.
      let hasLaterTerm: Bool = leadersTerms.start(covering: classicCommit.index)?.position.term ?? 0 > classicCommit.term
      if hasLaterTerm || differences.contains(where: { $0 <= commit }) { return .contradicted }
      guard commit <= last.index, includes(try position(at: commit)) else { return .unconfirmed }
      let hasSlots: Bool = state.slots.contains { !$0.data.isEmpty }
      return differences.isEmpty && !hasSlots && includes(last) && hasComparedLeader(of: last.term) ? .wholeLog : .committedEntries
    }

    /// Whether the snapshot has the entry: its term reaches at least as far there, or a later leader has recovered it.
    private func includes(_ entry: EntryPosition) -> Bool {
      if entry.term <= 1 { return true }
      guard entry.index <= snapshot.index else { return false }
      let isInSameTerm: Bool =
        leadersTerms.starts.contains { $0.position.term == entry.term }
        && leadersTerms.start(covering: entry.index)?.position.term ?? 0 <= entry.term
      return isInSameTerm || leadersTerms.digest(at: entry.index).map { $0 == ownDigest(at: entry.index) } ?? false
    }

    /// Whether the digests would have shown that the two logs had different leaders in `term`.
    private func hasComparedLeader(of term: Term) -> Bool {
      guard let start: TermHistory.Start = leadersTerms.starts.first(where: { $0.position.term == term }) else { return false }
      return !start.digests.isEmpty && start.digestedIndexes.allSatisfy { $0 > log.lastIndex() || ownDigest(at: $0) != nil }
    }

    private func position(at index: LogIndex) throws(StorageError) -> EntryPosition {
      EntryPosition(term: try log.term(at: index), index: index)
    }

    private func ownDigest(at index: LogIndex) -> UInt32? {
      guard index >= log.firstIndex(), index <= log.lastIndex() else { return ownTerms.digest(at: index) }
      return try? log.entries(from: index, to: index + 1, sizeInBytesMax: .max).first?.digest
    }
  }
#endif
