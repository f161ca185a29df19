import Raft

/// One server in a conformance test: a Raft node, its storage, and a state machine that is persisted only through snapshots.
struct TrialNode<Machine: StateMachineUnderTest, Subject: StorageUnderTest> {
  let id: NodeID
  private var config: Config
  var raw: RawNode<Subject.Store>
  private var machine = Machine()
  private(set) var appliedIndex: LogIndex = 0
  private var drafts = SnapshotDrafts()

  init(id: NodeID, seed: UInt64, fast: Bool) throws {
    self.id = id
    config = Config(id: id)
    config.enableFastPath = fast
    config.seed = seed &* 100 &+ id.value
    raw = try Self.start(config, Subject.create())
  }

  private static func start(_ config: Config, _ storage: Subject.Store) throws -> RawNode<Subject.Store> {
    var raw = try RawNode(config: config, storage: storage)
    // A node that crashed before its first write has acknowledged nothing, so it can safely bootstrap again.
    if storage.lastIndex() == 0 { try raw.bootstrap(peers: (1...3).map { Peer(id: $0) }) }
    return raw
  }

  /// Crashes the server and restarts it from storage.
  mutating func restart(after crash: StorageCrash, _ record: inout AppliedRecord) throws {
    let storage = try Subject.reopen(raw.storage, crash: crash)
    config.seed &+= 1_000_000
    do { raw = try Self.start(config, storage) } catch {
      throw AppliedRecord.Flaw(kind: .nodeStopped, node: id, detail: "it failed to start \(crash.words): \(error)")
    }
    machine = Machine()
    appliedIndex = 0
    drafts = SnapshotDrafts()
    let latest = try storage.snapshot()
    if !latest.isEmpty { try install(latest, record) }
  }

  /// Captures the state machine's state at its applied index. The snapshot is written later, once the stored commit index has reached
  /// that index.
  mutating func captureSnapshotDraft() throws {
    if appliedIndex > 0 { drafts.keep(machine.snapshot, at: appliedIndex, members: try raw.membership(at: appliedIndex)) }
  }

  /// Processes every pending `Ready`.
  ///
  /// - Returns: The messages to send to other nodes.
  mutating func processReadies(_ record: inout AppliedRecord) throws -> [Message] {
    var messages: [Message] = []
    while raw.hasReady() {
      let ready = raw.ready()
      if !ready.storageWrite.isEmpty { try raw.storage.write(ready.storageWrite, mustSync: ready.mustSync) }
      messages += ready.messages
      if let snapshot = ready.snapshot, snapshot.index > appliedIndex { try install(snapshot, record) }
      for entry in ready.committedEntries { try apply(entry, &record) }
      if let snapshot = try drafts.publish(in: raw.storage) { try write(snapshot) }
      raw.advance()
    }
    if let reason = raw.haltReason { throw AppliedRecord.Flaw(kind: .nodeStopped, node: id, detail: reason) }
    return messages
  }

  private mutating func apply(_ entry: Entry, _ record: inout AppliedRecord) throws {
    appliedIndex = entry.index
    if let change = try entry.confChange() {
      try raw.applyConfChange(change)
    } else if !entry.data.isEmpty {
      machine.apply(entry.data)
    }
    try record.note(entry, state: machine.snapshot, by: id)
  }

  private mutating func install(_ snapshot: Snapshot, _ record: AppliedRecord) throws {
    machine = try Machine(restoring: snapshot.data)
    appliedIndex = snapshot.index
    try record.compareRestored(machine.snapshot, at: snapshot.index, by: id)
  }

  /// Atomically writes a snapshot together with the log entries after it.
  private mutating func write(_ snapshot: Snapshot) throws {
    let (first, end) = (snapshot.index + 1, raw.storage.lastIndex() + 1)
    let entries = first < end ? try raw.storage.entries(from: first, to: end, sizeInBytesMax: .max) : []
    try raw.storage.write(StorageWrite(snapshot: snapshot, entries: entries), mustSync: true)
  }
}
