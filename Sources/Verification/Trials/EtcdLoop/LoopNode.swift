import Raft

/// An application around a `RawNode`, whose loop proceeds in small steps, so that anything can happen between them.
struct LoopNode {
  private enum ApplyWork {
    case snapshot(Snapshot)
    case entry(Entry)
    case responses([Message])
  }

  /// The context of a membership change that every application rejects.
  static let rejection: [UInt8] = [1]

  private(set) var config: Config
  private(set) var habits: LoopHabits
  /// Whether the state machine survives a crash. If not, it restarts from the latest snapshot.
  private let isDurable: Bool
  /// Nil while the node is down.
  var raw: RawNode<MemoryStorage>?
  /// A node that was started on an empty disk while this one is down. Nobody hears from it, since its votes could lose a write.
  private var nodeWithoutDisk: RawNode<MemoryStorage>?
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
  /// The messages to the append thread.
  private var appends: [Message] = []

  /// Whether a crash would now interrupt a write.
  var isWriting: Bool { !unwritten.isEmpty || !appends.isEmpty }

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
    appends = []
    nodeWithoutDisk = nil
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

  /// Crashes the node, and starts it like a new one. Its next start finds the real disk again.
  mutating func startWithoutDisk(founders: [Peer]) throws {
    crash()
    nodeWithoutDisk = try RawNode(config: config, storage: MemoryStorage())
    if founders.contains(where: { $0.id == config.id }) { try nodeWithoutDisk?.bootstrap(peers: founders) }
  }

  mutating func receive(_ message: Message) throws(LoopFailure) {
    try? raw?.step(message)
    guard nodeWithoutDisk != nil, message.kind == .heartbeat, message.commit > 0 else { return }
    try? nodeWithoutDisk?.step(message)
    if nodeWithoutDisk?.haltReason == nil {
      throw LoopFailure("node \(config.id) runs on after a heartbeat has proved that its disk is lost")
    }
  }

  mutating func read(_ record: LoopRecord) {
    // An answer in the current `Ready` belongs to the earlier read.
    let reuses: Bool = habits.reusesReadContexts && ready == nil
    let context: [UInt8] = clients.beginRead(at: config.id, reusingContext: reuses, record)
    raw?.readIndex(context: context)
  }
}

/// The steps of the loop. Each returns false if it cannot be taken now.
extension LoopNode {
  mutating func takeReady(sending network: inout [Message], _ record: inout LoopRecord) throws -> Bool {
    guard ready == nil, raw?.hasReady() == true, let taken: Ready = raw?.ready() else { return false }
    if config.asyncStorageWrites {
      try dispatch(taken, sending: &network, &record)
      return true
    }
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
    if config.asyncStorageWrites { return try appendOne(sending: &network) }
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
    if ready.snapshotRequest != nil { try draftSnapshot() }
    return true
  }

  mutating func applyOne(_ record: inout LoopRecord) throws -> Bool {
    guard let work: ApplyWork = unapplied.first, !isWriting || mayApplyWhileWriting(work) else { return false }
    unapplied.removeFirst()
    switch work {
    case .snapshot(let snapshot): if snapshot.index > machine.index { machine = snapshot }
    case .entry(let entry): try apply(entry, &record)
    case .responses(let responses): for response in responses { try raw?.step(response) }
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
    if config.asyncStorageWrites { return true }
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
    guard let change: AnyConfChange = try entry.confChange() else { return }
    let former: ConfState = machine.confState
    if change.asV2.context == Self.rejection { raw?.rejectConfChange() } else { try apply(change) }
    record.noteChange(from: former, to: machine.confState)
    // A founder knows all the founders before it applies the entries that name them.
    if entry.term > 1 { try record.noteMembers(machine.confState, at: entry.index, of: config.id) }
  }

  private mutating func apply(_ change: AnyConfChange) throws(RaftError) {
    do throws(RaftError) {
      if let members: ConfState = try raw?.applyConfChange(change) { machine.confState = members }
    } catch {
      guard case .invalidConfChange = error else { throw error }
    }
  }
}

/// Asynchronous storage writes.
extension LoopNode {
  private mutating func dispatch(_ ready: Ready, sending network: inout [Message], _ record: inout LoopRecord) throws {
    for message in ready.messages {
      switch message.to {
      case .localAppendThread: appends.append(message)
      case .localApplyThread:
        let entries: [ApplyWork] = message.entries.map { .entry($0) }
        let responses: [ApplyWork] = [.responses(message.responses)]
        unapplied += habits.advancesEarly ? responses + entries : entries + responses
      default: network.append(message)
      }
    }
    try clients.answer(from: ready, &record)
    if ready.snapshotRequest != nil { try draftSnapshot() }
  }

  private mutating func appendOne(sending network: inout [Message]) throws -> Bool {
    if appends.isEmpty { return false }
    let message: Message = appends.removeFirst()
    try raw?.storage.write(message.storageWrite)
    if message.mustSync, let raw { disk = raw.storage }
    if let snapshot: Snapshot = message.snapshot { unapplied.append(.snapshot(snapshot)) }
    for response in message.responses {
      if response.to == config.id { try? raw?.step(response) } else { network.append(response) }
    }
    return true
  }
}

/// Snapshots.
extension LoopNode {
  mutating func draftSnapshot() throws {
    guard machine.index > 0, let raw else { return }
    drafts.keep([], at: machine.index, members: machine.confState)
    // Earlier rules do not tell the node at which index a change is.
    guard config.rules == Config(id: config.id).rules, try raw.membership(at: machine.index) != machine.confState else { return }
    throw LoopFailure("node \(config.id) names other members at index \(machine.index) than its state machine")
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
