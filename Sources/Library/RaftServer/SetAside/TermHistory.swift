#if RealNodes
  import Raft
  import RaftCoding

  /// Where each recent term began among the applied entries, and how. A snapshot carries this, so that its receiver can tell whether the
  /// snapshot continues its own log. Two logs can diverge only where one of them begins a term.
  ///
  /// An entry that was committed on the fast track counts with the term in which it was applied. A later leader may give it a higher one.
  struct TermHistory: Hashable {
    struct Start: Hashable {
      /// The first entry of the term. Without ``digests``, it is only the first that is known.
      let position: EntryPosition
      /// The digests of the term's first entries: those that the leader recovered, its no-op, and commands that tell it from any other
      /// leader of the same term.
      fileprivate(set) var digests: [UInt32] = []

      var digestedIndexes: Range<LogIndex> { position.index..<position.index + LogIndex(digests.count) }

      /// `TERM:INDEX:DIGEST:DIGEST…`, in hexadecimal.
      var text: String {
        ([position.term.value, position.index] + digests.map { UInt64($0) }).map { String($0, radix: 16) }.joined(separator: ":")
      }
    }

    private static let termCountMax: Int = 256
    private static let digestCountMax: Int = 16

    /// Oldest first.
    private(set) var starts: [Start] = []

    /// Adds the next applied entry. Each founder writes the entries of term 1 for itself, so those are left out.
    mutating func add(_ entry: Entry) {
      guard entry.term > 1 else { return }
      guard let last: Start = starts.last, entry.term <= last.position.term else {
        return add(Start(position: entry.position, digests: [entry.digest]))
      }
      guard last.digests.count < Self.digestCountMax, entry.index == last.digestedIndexes.upperBound else { return }
      starts[starts.count - 1].digests.append(entry.digest)
    }

    /// Adds a ``Start/text``, unless it is malformed.
    mutating func add(decoding text: String) {
      let numbers: [UInt64] = text.split(separator: ":").compactMap { UInt64($0, radix: 16) }
      guard numbers.count >= 2, numbers[1] <= LogIndex.max - LogIndex(numbers.count) else { return }
      add(Start(position: EntryPosition(term: Term(numbers[0]), index: numbers[1]), digests: numbers[2...].map { UInt32(clamping: $0) }))
    }

    /// A snapshot of release 0.13 or earlier has no history, so only its own position is known.
    mutating func beginIfEmpty(at snapshot: EntryPosition) { if starts.isEmpty && snapshot.term > 1 { add(Start(position: snapshot)) } }

    private mutating func add(_ start: Start) { starts = starts.suffix(Self.termCountMax - 1) + [start] }

    /// The term that covers `index`, or nil if the history begins later.
    func start(covering index: LogIndex) -> Start? { starts.last { $0.position.index <= index } }

    func digest(at index: LogIndex) -> UInt32? {
      guard let start: Start = start(covering: index), start.digestedIndexes.contains(index) else { return nil }
      return start.digests[Int(index - start.position.index)]
    }
  }

  extension Entry {
    /// Tells one command from another, since each begins with a ``RequestID``.
    var digest: UInt32 { data.prefix(RequestID.byteCount).withUnsafeBytes { CheckSum.sum(of: $0) } }
  }
#endif
