#if RealNodes
  import Raft

  /// Everything that is replicated: the state machine, the membership and the ``ClusterInfo``.
  struct ReplicatedState<Machine: StateMachine>: Sendable {
    private(set) var machine: Machine
    private(set) var appliedIndex: LogIndex = 0
    /// The membership as of `appliedIndex`, which is the one that a snapshot must carry.
    private(set) var members = ConfState()
    /// The index of the last membership change. If the state was restored from a snapshot since that change, this is the snapshot's index.
    private(set) var membershipIndex: LogIndex = 0
    private(set) var cluster = ClusterInfo()

    init(_ machine: Machine) { self.machine = machine }

    /// Restores the state from a snapshot. The serialized state has three parts: a four-byte length, an encoded ``ClusterInfo`` of that
    /// length, and the state machine's snapshot.
    init(restoring snapshot: Snapshot, from store: SnapshotStore) throws {
      let reader: ByteReader = try store.reader(of: snapshot)
      cluster = try ClusterInfo(snapshotHeaderIn: reader)
      cluster.terms.beginIfEmpty(at: snapshot.position)
      machine = try Machine(readingSnapshot: reader)
      (appliedIndex, membershipIndex, members) = (snapshot.index, snapshot.index, snapshot.confState)
    }

    func captureSnapshot() -> ByteSource { machine.captureSnapshot().prefixed(with: cluster.snapshotHeader) }

    /// Adds an entry of any kind to the ``TermHistory``, before it is applied.
    mutating func noteTerm(of entry: Entry) { cluster.terms.add(entry) }

    /// Applies the entry's command. The entry's data consists of a request ID followed by the command.
    mutating func apply(_ entry: Entry) -> Machine.Answer {
      appliedIndex = entry.index
      return machine.apply(sharing: entry.data[RequestID.byteCount...])
    }

    /// Skips an entry without a command.
    mutating func skip(_ index: LogIndex) { appliedIndex = index }

    /// Returns the state machine version that an upgrade entry switches to, or nil if the entry has no effect.
    func upgradeVersion(in data: [UInt8]) -> UInt16? {
      UpgradeEntry.version(in: data, members: members).flatMap { $0 > cluster.stateMachineVersion ? $0 : nil }
    }

    mutating func upgrade(to version: UInt16) {
      cluster.stateMachineVersion = version
      machine.upgrade(to: version)
    }

    /// Applies `data` if it is the first ``GenerationEntry`` of a restored cluster, and returns whether it was.
    mutating func beginGeneration(in data: [UInt8]) -> Bool {
      guard cluster.generation == 0, let generation: UInt64 = GenerationEntry.generation(in: data) else { return false }
      cluster.generation = generation
      machine.beginGeneration(generation)
      return true
    }

    /// Applies `data` if it is the first ``Origin``, or a late one.
    mutating func takeOrigin(in data: [UInt8]) {
      guard let origin = Origin(entryData: data), cluster.origin == nil || origin.isLate else { return }
      cluster.origin = origin
    }

    mutating func changeMembers(to members: ConfState, by change: ConfChangeV2, _ update: ClusterInfo, at index: LogIndex) {
      (appliedIndex, membershipIndex, self.members) = (index, index, members)
      cluster.apply(update, of: change, members: members)
    }
  }
#endif
