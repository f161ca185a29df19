#if RealNodes
  import Raft

  /// Decides when a node makes a ``SetAsideCopy``, and when it deletes one. The rules are under "Setting data aside" in
  /// Documentation/Internals/NodeIdentity.md.
  struct SetAsideLedger: Equatable {
    enum Event {
      /// A leader is about to replace entries or the snapshot.
      case replacement(by: SetAsideCopy.Leader, voters: Set<NodeID>, coverage: Coverage)
      /// This node is about to clear its log, because a leader's log proves a loss.
      case conflict(voters: Set<NodeID>)
      case admission(NodeID)
      /// A voter has answered a ping that was sent after these copies were made.
      case answer(NodeID, copies: [Int])
    }

    /// The copies by number. A later one has a higher number.
    var copies: [Int: SetAsideCopy] = [:]
    /// The paths of the copies that have a hard link to a file that the node still uses.
    var sharingPaths: [String] = []
    /// The size of the copies' files.
    var byteCount: Int = 0

    var awaitedVoters: Set<NodeID> { Set(copies.values.flatMap(\.awaited)) }
    var oldestFirst: [SetAsideCopy] { copies.sorted { $0.key < $1.key }.map(\.value) }

    /// - Parameters:
    ///   - event: what has happened.
    ///   - end: the last entry of the node's log.
    ///   - path: the directory for a copy with a given number.
    mutating func handle(_ event: Event, end: EntryPosition, path: (Int) -> String) {
      let next: Int = (copies.keys.max() ?? 0) + 1
      // The voters that have admitted a loss, and have not answered since.
      var admitted: Set<NodeID> = Set(copies.values.flatMap { $0.votersWithLostState.intersection($0.awaited) })
      func add(awaiting voters: Set<NodeID>) {
        if end.index > 0 { copies[next] = SetAsideCopy(path: path(next), end: end, awaited: voters) }
      }
      switch event {
      case .replacement(let leader, let voters, let coverage):
        guard needsCopy(for: leader, coverage: coverage) else { return }
        add(awaiting: voters)
        copies[next]?.leader = leader
        copies[next]?.hasConflict = coverage == .contradicted
        copies[next]?.isUnconfirmed = coverage == .unconfirmed
      case .conflict(let voters):
        add(awaiting: voters)
        copies[next]?.hasConflict = true
      case .admission(let voter):
        if admitted.insert(voter).inserted { add(awaiting: [voter]) }
      case .answer(let voter, let numbers):
        for number in numbers { copies[number]?.awaited.remove(voter) }
      }
      for (number, copy) in copies { copies[number]?.votersWithLostState.formUnion(admitted.intersection(copy.awaited)) }
      copies = copies.filter { $0.value.isKept || !$0.value.awaited.isEmpty }
    }

    private func needsCopy(for leader: SetAsideCopy.Leader, coverage: Coverage) -> Bool {
      // Only an election can lose a write. A leader has everything that this node has stored since it first replaced something here.
      let earlier: [SetAsideCopy] = copies.values.filter { $0.leader == leader }
      return switch coverage {
      case .contradicted: !earlier.contains(where: \.hasConflict)
      case .unconfirmed, .committedEntries: earlier.isEmpty
      // Such copies hold nothing that the snapshot lacks, so they must not pile up while a voter is silent.
      case .wholeLog: copies.isEmpty
      }
    }
  }
#endif
