#if RealNodes
  import Raft

  /// Judges whether a message proves that its sender's log and this node's have diverged in a way that Raft cannot repair. The rules are
  /// under "Setting data aside" in Documentation/Internals/NodeIdentity.md.
  struct ConflictCheck {
    /// How a node catches up again after it has set a contradicted log aside.
    struct Restart: Equatable {
      /// The position in the sender's log that contradicts this node's log.
      let position: EntryPosition
      /// A new term makes the leader forget what this node has acknowledged, and keeps the node's ``Watermark`` from going back.
      let term: Term
    }

    enum Verdict: Equatable {
      case noConflict
      case startOver(Restart)
      /// A follower has had another leader in this leader's term, and only an election can decide between the two logs.
      case stepDown
    }

    let log: MemoryStorage
    let terms: TermHistory
    let term: Term
    let softState: SoftState
    let storedCommit: LogIndex
    /// The term in which the commit index last rose, or a later one.
    let commitTerm: Term
    let appliedIndex: LogIndex

    func verdict(on message: Message) -> Verdict {
      guard message.term >= term else { return .noConflict }
      if softState.role == .leader && message.term == term {
        // A follower answers an append below its commit index with that index.
        let isAcknowledgement: Bool = message.kind == .appendResponse && !message.reject
        return isAcknowledgement && message.index > log.lastIndex() ? .stepDown : .noConflict
      }
      return conflict(with: message).map { .startOver(Restart(position: $0, term: message.term + 1)) } ?? .noConflict
    }

    /// Raft compares only the term of the entry before an append. So while a leader looks for the point at which a follower's log
    /// matches, it also describes its own entry there. If it has compacted that one, it describes the first entries of that term.
    func descriptions(ofEntryAt index: LogIndex, from leader: NodeID, to follower: NodeID) -> [Message] {
      let firstOfTerm: [LogIndex] = terms.start(covering: index)?.digestedIndexes.filter { $0 <= index } ?? []
      return (log.entry(at: index) == nil ? firstOfTerm : [index]).compactMap { knownEntry(at: $0) }.map { entry in
        var message: Message = PeerSignal.entry(entry.position, digest: entry.digest).message(from: leader, to: follower)
        message.term = term
        return message
      }
    }

    private func conflict(with message: Message) -> EntryPosition? {
      let previous = EntryPosition(term: message.logTerm, index: message.index)
      switch message.kind {
      case .append:
        if contradictsCommittedTerm(previous) { return previous }
        let overlap: ArraySlice<Entry> = message.entries.prefix { [last = log.lastIndex()] in $0.index <= last }
        if let entry: Entry = overlap.first(where: { contradictsCommittedTerm($0.position) || contradictsData($0) }) {
          return entry.position
        }
        return log.rivalSlots(of: message.entries).first { $0.own.content == $0.other.content }?.other.position
      case .snapshot: return message.snapshot.map(\.position).flatMap { contradictsCommittedTerm($0) ? $0 : nil }
      case .vote, .preVote:
        // This node may not vote for a log that ends before its snapshot (rule R12), and the candidate will not vote for an older log.
        let isDeadlocked: Bool = message.index + 1 < log.firstIndex() && message.logTerm > lastTerm
        // An entry from before this node's last commit proves nothing. It may be one that the cluster has rightly discarded.
        return isDeadlocked && message.logTerm >= commitTerm && softState.leader == nil ? previous : nil
      default:
        guard case .entry(let position, let digest)? = PeerSignal(message), let own = knownEntry(at: position.index) else { return nil }
        return own.position == position && own.digest != digest ? position : nil
      }
    }

    /// An entry of the log, or a compacted one that the ``TermHistory`` has.
    private func knownEntry(at index: LogIndex) -> (position: EntryPosition, digest: UInt32)? {
      if let entry: Entry = leadersEntry(at: index) { return (entry.position, entry.digest) }
      guard index < log.firstIndex(), let start: TermHistory.Start = terms.start(covering: index) else { return nil }
      return terms.digest(at: index).map { (EntryPosition(term: start.position.term, index: index), $0) }
    }

    /// Each founder writes the entries of term 1 for itself, and their bytes may depend on its release.
    private func leadersEntry(at index: LogIndex) -> Entry? { log.entry(at: index).flatMap { $0.term > 1 ? $0 : nil } }

    private var lastTerm: Term { (try? log.term(at: log.lastIndex())) ?? 0 }

    private func contradictsCommittedTerm(_ position: EntryPosition) -> Bool {
      let comparable: LogIndex = max(position.index, log.firstIndex() - 1)
      guard position.index <= storedCommit, let own: Term = try? log.term(at: comparable) else { return false }
      return comparable == position.index ? position.term != own : position.term > own
    }

    /// A fast commit fixes an entry's data, but not its term.
    private func contradictsData(_ entry: Entry) -> Bool {
      guard let own: Entry = leadersEntry(at: entry.index), own.data != entry.data else { return false }
      let hasSameID: Bool = own.content == entry.content && !own.content.isNone
      return own.term == entry.term || hasSameID || entry.index <= appliedIndex
    }
  }
#endif
