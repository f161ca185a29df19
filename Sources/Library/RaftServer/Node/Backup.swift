#if RealNodes
  import Raft
  import RaftCoding

  /// A copy of the state machine, from which a new cluster can be bootstrapped.
  ///
  /// The encoding is the line `fastraft backup 1, version V, crc32c SUM`, followed by the state machine's snapshot.
  public struct Backup: Sendable {
    /// A backup that cannot be read or restored.
    public struct Unusable: Error, CustomStringConvertible {
      /// The cause in one sentence.
      public let description: String
    }

    /// A command that a node has received on the fast track, without learning whether the leader chose it.
    public struct SelfApprovedCommand: Hashable, Sendable {
      /// The index that it was proposed for.
      public let index: LogIndex
      /// The bytes that were passed to ``ReplicatedNode/propose(_:)``.
      public let bytes: [UInt8]
    }

    private let version: UInt16
    private let snapshot: [UInt8]

    fileprivate init(version: UInt16, snapshot: [UInt8]) { (self.version, self.snapshot) = (version, snapshot) }

    /// Decodes the bytes that ``encoded`` produces.
    ///
    /// - Throws: ``Unusable``.
    public init(decoding bytes: [UInt8]) throws {
      let line: ArraySlice<UInt8> = bytes.prefix(100).prefix { $0 != UInt8(ascii: "\n") }
      let words: [String] = line.split { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: ",") }.map { String(decoding: $0, as: UTF8.self) }
      guard words.count == 7, words.starts(with: ["fastraft", "backup", "1"]), let version = UInt16(words[4]) else {
        throw Unusable(description: "expected \"fastraft backup 1, …\", found \(quotedText(Array(line)))")
      }
      (self.version, snapshot) = (version, Array(bytes.dropFirst(line.count + 1)))
      if !bytes.starts(with: firstLine) { throw Unusable(description: "the backup is damaged or incomplete: its checksum is wrong") }
    }

    /// Creates a backup from the storage of a stopped node. Use this when the cluster has permanently lost its quorum.
    ///
    /// The backup includes all of the node's entries, even those not known to be committed, because they may have been acknowledged.
    ///
    /// - Parameters:
    ///   - storage: the node's log.
    ///   - stateMachine: the initial state, used only if the storage has no snapshot.
    /// - Throws: ``Unusable`` if the storage is empty, or has ``selfApprovedCommands(in:)``, about which an operator must decide; any error
    ///   from the storage or the state machine.
    public init<Machine: StateMachine>(salvaging storage: some Storage, stateMachine: Machine) throws {
      guard try Self.selfApprovedCommands(in: storage).isEmpty else {
        throw Unusable(description: "the log has self-approved commands; pass includingSelfApproved to say whether to apply them")
      }
      try self.init(salvaging: storage, stateMachine: stateMachine, includingSelfApproved: false)
    }

    /// Like ``init(salvaging:stateMachine:)``, but says whether to apply the ``selfApprovedCommands(in:)``.
    public init<Machine: StateMachine>(salvaging storage: some Storage, stateMachine: Machine, includingSelfApproved: Bool) throws {
      if storage.lastIndex() == 0 { throw Unusable(description: "the log is empty") }
      let latest: Snapshot = try storage.snapshot()
      let files = SnapshotStore(directory: (storage as? any ServerStorage)?.snapshotDirectory)
      var state: ReplicatedState<Machine> =
        try latest.isEmpty ? ReplicatedState(stateMachine) : ReplicatedState(restoring: latest, from: files)
      var entries: [Entry] = []
      if storage.lastIndex() > latest.index {
        entries = try storage.entries(from: latest.index + 1, to: storage.lastIndex() + 1, sizeInBytesMax: .max)
      }
      if includingSelfApproved { entries += try Self.slotsBeyondLog(in: storage) }
      // Track the membership with a temporary Raft node, because an upgrade of the state machine version takes effect only if the
      // membership has not changed since the upgrade was proposed.
      let start = Snapshot(confState: latest.confState, index: latest.index, term: latest.term)
      var scratch: RawNode<MemoryStorage> = try RawNode(
        config: Config(id: 1), storage: MemoryStorage(snapshot: start, hardState: HardState()))
      for entry in entries {
        if let change: AnyConfChange = try entry.confChange() {
          guard let members: ConfState = try? scratch.applyConfChange(change) else { continue }
          state.changeMembers(to: members, by: change.asV2, ClusterInfo(), at: entry.index)
        } else if entry.data.count >= RequestID.byteCount {
          _ = state.apply(entry)
        } else if let version: UInt16 = state.upgradeVersion(in: entry.data) {
          state.upgrade(to: version)
        } else {
          _ = state.beginGeneration(in: entry.data)
        }
      }
      self.init(version: state.cluster.stateMachineVersion, snapshot: state.machine.snapshot)
    }

    /// The self-approved commands that a backup can apply after the log, in order. Their indexes may have gaps.
    ///
    /// One node's storage cannot tell their outcome. Each may have been committed on the fast track and acknowledged. Or its client may have
    /// given up, and applying it may then overwrite a newer write.
    ///
    /// - Throws: any error from the storage.
    public static func selfApprovedCommands(in storage: some Storage) throws -> [SelfApprovedCommand] {
      let commands: [Entry] = try slotsBeyondLog(in: storage).filter { $0.kind == .normal && $0.data.count >= RequestID.byteCount }
      return commands.map { SelfApprovedCommand(index: $0.index, bytes: Array($0.data[RequestID.byteCount...])) }
    }

    /// An entry behind a gap counts too. The other nodes may have committed the missing index, and then this entry with this node's vote.
    private static func slotsBeyondLog(in storage: some Storage) throws -> [Entry] {
      try storage.initialState().slots.filter { $0.index > storage.lastIndex() }
    }

    /// Restores the state machine that the backup holds, for example to print it.
    ///
    /// - Throws: any error from the state machine.
    public func stateMachine<Machine: StateMachine>(as type: Machine.Type) throws -> Machine {
      try Machine(readingSnapshot: ByteReader(snapshot))
    }

    /// The backup as bytes.
    public var encoded: [UInt8] { firstLine + snapshot }

    private var firstLine: [UInt8] {
      Self.firstLine(version: version, checksum: snapshot.withUnsafeBytes { CheckSum.sum(of: $0, after: UInt32(version)) })
    }

    fileprivate static func firstLine(version: UInt16, checksum: UInt32) -> [UInt8] {
      Array("fastraft backup 1, version \(version), crc32c \(String(checksum, radix: 16))\n".utf8)
    }

    /// Initializes empty storage from this backup, for a founding member of a new cluster. Restore the same backup, with the same
    /// `members`, on every founding member.
    ///
    /// The cluster gets a new ID, so nodes of the old one are refused. Its first leader adds a random number to that ID, so nodes of
    /// another restore of the same backup are refused too. The old log entries are not copied, so their content IDs cannot collide with
    /// those of new proposals.
    ///
    /// - Throws: ``Unusable`` if the storage is not empty; ``ServerError/invalidAddress(_:)``; any error from the storage.
    public func restore(into storage: inout some ServerStorage, members: [NodeID: String]) throws {
      if try storage.isInitialized {
        throw Unusable(description: "a backup can only be restored into an empty directory")
      }
      if members.isEmpty { throw Unusable(description: "a new cluster needs at least one member") }
      for address in members.values { _ = try NetworkAddress(address) }
      // The extra byte keeps out nodes that were restored by a release without generations.
      var cluster = ClusterInfo(members, founders: ClusterInfo.founders(members, salt: firstLine + [1]))
      (cluster.stateMachineVersion, cluster.generation) = (version, 0)
      let data: [UInt8] = try SnapshotStore(directory: storage.snapshotDirectory).save(
        ByteSource(snapshot).prefixed(with: cluster.snapshotHeader), at: 1, inlineByteCountMax: SnapshotStore.inlineByteCountMax)
      let first = Snapshot(data: data, confState: ConfState(voters: members.keys.sorted()), index: 1, term: 1)
      try storage.write(StorageWrite(hardState: HardState(term: 1, commit: 1), snapshot: first), mustSync: true)
      var identity = StorageIdentity()
      identity.isRestored = true
      try storage.saveMetadata(identity.encoded, mustSync: true)
    }
  }

  extension ReplicatedNode {
    /// A backup that includes every write that completed before the call.
    ///
    /// - Throws: the same errors as ``read(_:)``.
    public nonisolated func backup() async throws -> Backup {
      let (version, source): (UInt16, ByteSource) = try await captureBackup()
      return Backup(version: version, snapshot: try await WorkerPool.shared.read(source) { try $0.collect() })
    }

    /// The ``Backup/encoded`` bytes of ``backup()``, without holding them in memory.
    ///
    /// - Throws: the same errors as ``read(_:)``.
    public nonisolated func backupSource() async throws -> ByteSource {
      let (version, source): (UInt16, ByteSource) = try await captureBackup()
      return try await WorkerPool.shared.read(source) { cancellable in
        var sum = UInt32(version)
        try cancellable.write { piece in sum = piece.withUnsafeBytes { [sum] in CheckSum.sum(of: $0, after: sum) } }
        return source.prefixed(with: Backup.firstLine(version: version, checksum: sum))
      }
    }

    private func captureBackup() async throws -> (version: UInt16, source: ByteSource) {
      try await read { _ in }
      return (state.cluster.stateMachineVersion, state.machine.captureSnapshot())
    }
  }
#endif
