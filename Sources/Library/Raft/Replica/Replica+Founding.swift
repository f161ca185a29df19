/// A *founder* is one of the initial members that `bootstrap(peers:)` names. It may crash at any point of its first `Ready` (rule D7).
extension Replica {
  /// The entries of a bootstrap: one membership change for each founder.
  ///
  /// Without the fast track, the entries may be stored without the hard state that commits them, so the last change has its index as its
  /// ID. That tells a complete list from one that a crash has cut short, whose nodes would found a smaller cluster.
  func foundingEntries(of peers: [Peer]) -> [Entry] {
    // Founders must write the same bytes, so the mark depends only on what they all share.
    let dependsOnWrites: Bool = config.rules.legacy.foundsUnchecked || broken.contains(.bootstrapDependsOnWrites)
    let marksLast: Bool = !config.rules.legacy.foundsInOneReady && (dependsOnWrites ? allowsPartialWrites : !fastPath)
    return peers.enumerated().map { position, peer in
      let index = LogIndex(position + 1)
      let isMarked: Bool = marksLast && position == peers.count - 1
      let change = AnyConfChange.v1(ConfChange(id: isMarked ? index : 0, kind: .addNode, node: peer.id, context: peer.context)).encoded()
      return Entry(term: 1, index: index, kind: change.kind, insertedBy: fastPath ? .leader : .unknown, data: change.data)
    }
  }

  /// At a restart, commits the bootstrap's membership changes if a crash lost the hard state that committed them. It does so only if all
  /// are stored, which the last one shows by having its index as its ID.
  mutating func commitCompleteBootstrap() throws(RaftError) {
    guard !config.rules.legacy.foundsInOneReady, log.committed == 0, log.lastPosition.term == 1 else { return }
    let changes: [Entry] = try log.storage.confChanges(after: 0, through: log.lastIndex)
    guard LogIndex(changes.count) == log.lastIndex, case .v1(let last)? = try? changes.last?.confChange() else { return }
    if last.id == log.lastIndex || broken.contains(.tornBootstrapCommitted) { log.commit(to: log.lastIndex) }
  }

  /// Whether an entry is one of a bootstrap's. Those have term 1, in which such a cluster has no leader. In any other cluster, the first
  /// entry is a leader's no-op.
  func isFounding(_ entry: Entry) -> Bool { entry.term == 1 && (entry.index == 1 ? entry : log.entry(at: 1))?.kind.isConfChange == true }

  /// Whether more founders may follow `index`. A follower commits all of them or none, because a part would form a smaller cluster.
  @inline(never)
  func mayBeInsideBootstrap(_ index: LogIndex) -> Bool {
    guard !config.rules.legacy.foundsUnchecked, log.firstIndex == 1, index >= 1, index <= log.lastIndex else { return false }
    // An entry that cannot be read now may be a founder's.
    guard let entry: Entry = log.entry(at: index), let first: Entry = log.entry(at: 1) else { return true }
    return entry.term == 1 && first.kind.isConfChange && log.termOrZero(at: index + 1) <= 1
  }

  /// Whether the log holds only the stored membership changes of `bootstrap(peers:)`, which are in effect before they are applied. As in
  /// etcd/raft, such a node can campaign after its first `Ready`, although only the second delivers them.
  var hasOnlyFoundingChanges: Bool {
    guard !config.rules.legacy.foundsInOneReady, !config.asyncStorageWrites, term == 1, durableTerm == 1 else { return false }
    return LogIndex(tracker.voterNodes.count) == log.lastIndex && log.entry(at: 1)?.kind.isConfChange == true
  }
}
