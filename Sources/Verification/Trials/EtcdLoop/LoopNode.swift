import Raft

/// An application around a `RawNode`, whose loop proceeds in small steps, so that anything can happen between them.
struct LoopNode {
  private enum ApplyWork {
    case snapshot(Snapshot)
    case entry(Entry)
  }

  /// The context of a membership change that every application cancels.
  static let cancellation: [UInt8] = [1]

  private(set) var config: Config
  private var habits: LoopHabits
  /// Whether the state machine survives a crash. If not, it restarts from the latest snapshot.
  private let isDurable: Bool
  /// Nil while the node is down.
  var raw: RawNode<MemoryStorage>?
  /// What survives a crash.
  private var disk: MemoryStorage
  /// The state machine: only its index and its membership, because ``LoopRecord`` compares the entries.
  private(set) var machine = Snapshot()
  var clients = LoopClients()
  private var drafts = SnapshotDrafts()

  private var ready: Ready?
  private var unwritten: [LoopHabits.WritePart] = []
  private var unsent: [Message] = []
  private var unapplied: [ApplyWork] = []

  /// Whether a crash would now interrupt a write.
  var isWriting: Bool { !unwritten.isEmpty }

  init(config: Config, habits: LoopHabits, isDurable: Bool, disk: MemoryStorage) {
    self.config = config
    self.habits = habits
    self.isDurable = isDurable
    self.disk = disk
  }

  mutating func upgrade(to config: Config, habits: LoopHabits) {
    self.config = config
    self.habits = habits
  }

  mutating func crash() {
    raw = nil
    ready = nil
    unwritten = []
    unsent = []
    unapplied = []
    clients.forgetRequests()
    drafts = SnapshotDrafts()
  }

  /// Starts with the same seed as before, and sets `Config.applied` only for a state machine that is ahead of the snapshot.
  mutating func start() throws {
    var config: Config = config
    var storage: MemoryStorage = disk
    if isDurable && machine.index > storage.snapshot().index {
      config.applied = machine.index
      storage.appliedConfState = machine.confState
    } else {
      machine = storage.snapshot()
      storage.appliedConfState = nil
    }
    raw = try RawNode(config: config, storage: storage)
  }
}

/// The steps of the loop. Each returns false if it cannot be taken now.
extension LoopNode {
  mutating func takeReady(sending network: inout [Message], _ record: inout LoopRecord) throws(LoopFailure) -> Bool {
    guard ready == nil, raw?.hasReady() == true, let taken: Ready = raw?.ready() else { return false }
    ready = taken
    unwritten = habits.writeOrder
    unsent = taken.messages
    if let snapshot: Snapshot = taken.snapshot { unapplied.append(.snapshot(snapshot)) }
    unapplied += taken.committedEntries.map { .entry($0) }
    if habits.sendsWhileWriting && raw?.basicStatus.softState.role == .leader { send(to: &network) }
    if habits.appliesWhileWriting { try clients.answer(from: taken, &record) }
    return true
  }

  mutating func writeOnePart(sending network: inout [Message], _ record: inout LoopRecord) throws -> Bool {
    guard isWriting, let ready else { return false }
    switch unwritten.removeFirst() {
    case .whole: try raw?.storage.write(ready.storageWrite)
    case .entries: try raw?.storage.append(ready.entries)
    case .hardState: if let state: HardState = ready.hardState { raw?.storage.setHardState(state) }
    case .snapshot: if let snapshot: Snapshot = ready.snapshot { try raw?.storage.applySnapshot(snapshot) }
    }
    if ready.mustSync, let raw { disk = raw.storage }
    guard !isWriting else { return true }
    send(to: &network)
    if !habits.appliesWhileWriting { try clients.answer(from: ready, &record) }
    if ready.snapshotRequest != nil { draftSnapshot() }
    return true
  }

  mutating func applyOne(_ record: inout LoopRecord) throws -> Bool {
    guard let work: ApplyWork = unapplied.first, !isWriting || mayApplyWhileWriting(work) else { return false }
    unapplied.removeFirst()
    switch work {
    case .snapshot(let snapshot): if snapshot.index > machine.index { machine = snapshot }
    case .entry(let entry): try apply(entry, &record)
    }
    return true
  }

  mutating func advance() -> Bool {
    guard ready != nil, !isWriting, unapplied.isEmpty || habits.advancesEarly else { return false }
    ready = nil
    raw?.advance()
    return true
  }

  /// A state machine that saved a snapshot before the log did would be ahead of its log after a crash, and etcd/raft refuses that too.
  private func mayApplyWhileWriting(_ work: ApplyWork) -> Bool {
    if case .snapshot = work, isDurable { return false }
    return habits.appliesWhileWriting
  }

  private mutating func send(to network: inout [Message]) {
    network += unsent
    unsent = []
  }

  private mutating func apply(_ entry: Entry, _ record: inout LoopRecord) throws {
    guard entry.index == machine.index + 1 else { throw LoopFailure("node \(config.id) gets entry \(entry.index) after \(machine.index)") }
    try record.noteApplied(entry, by: config.id)
    machine.index = entry.index
    guard var change: AnyConfChange = try entry.confChange() else { return }
    if change.asV2.context == Self.cancellation { change = .v1(ConfChange(kind: .addNode, node: 0)) }
    do throws(RaftError) {
      if let members: ConfState = try raw?.applyConfChange(change) { machine.confState = members }
    } catch {
      guard case .invalidConfChange = error else { throw error }
    }
    // A founder knows all the founders before it applies the entries that name them.
    if entry.term > 1 { try record.noteMembers(machine.confState, at: entry.index, of: config.id) }
  }
}

/// Snapshots.
extension LoopNode {
  mutating func draftSnapshot() {
    if machine.index > 0 { drafts.keep([], at: machine.index, members: machine.confState) }
  }

  /// Stores a draft in a file of its own, so that a crash can still lose the commit index that covers it.
  mutating func storeSnapshot(trailingEntries: LogIndex) throws {
    guard !isWriting, var storage: MemoryStorage = raw?.storage, let snapshot: Snapshot = try drafts.publish(in: storage) else { return }
    try storage.createSnapshot(at: snapshot.index, confState: snapshot.confState, data: snapshot.data)
    if snapshot.index >= storage.firstIndex() + trailingEntries { try storage.compact(to: snapshot.index - trailingEntries) }
    raw?.storage = storage
    let syncedState: HardState = disk.hardState
    disk = storage
    if habits.writeOrder.count > 1 { disk.setHardState(syncedState) }
  }
}
