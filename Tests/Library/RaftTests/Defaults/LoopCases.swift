import Raft

/// The leader sends a Ready's messages while it writes, as etcd's server does (Raft thesis 10.2.1), and crashes before the write ends.
func leaderSendsEarly(_ start: StartingPoint) throws -> Verdict {
  let net = try Net(start, voters: 3)
  net.propose(2, "warm-up")
  try net.ticks(3)
  net.propose(2, "x")
  try net.drain()
  for message in net.flight.map(\.message) where message.to == 1 { try net.nodes[1]!.step(message) }
  net.flight = net.nodes[1]!.ready().messages.map { (0, $0) }
  net.down = [1]
  net.passes = { $0.to == 2 }
  try net.settle()
  let first = net.applied[2]!.first { $0.text == "x" }
  net.nodes[1] = try RawNode(config: start.make(1), storage: net.nodes[1]!.storage)
  net.applied[1] = []
  net.down = [2]
  net.heal()
  _ = try net.ticksUntilWrite(at: [1, 3])
  guard let first else { return (true, "node 2 had not applied x") }
  let second = net.applied[3]!.first { $0.index == first.index }?.text
  return (second == "x", "index \(first.index): node 2 applied \"x\", node 3 applied \"\(second ?? "nothing")\"")
}

/// A restart from a snapshot, with trailing entries in the log and no `Config.applied`. The state machine is a counter.
func restartRepeats(_ start: StartingPoint) throws -> Verdict {
  let net = try Net(start, voters: 1)
  for _ in 0..<10 { net.propose(1, "+1") }
  try net.ticks(1)
  var storage = net.nodes[1]!.storage
  try storage.createSnapshot(at: net.appliedIndex[1]!, confState: net.members[1], data: [10])
  try storage.compact(to: net.appliedIndex[1]! - 5)
  net.applied[1] = []
  net.nodes[1] = try RawNode(config: start.make(1), storage: storage)
  try net.ticks(30)
  let counter = Int(storage.snapshot().data[0]) + net.values(1).count
  return (counter == 10, "the counter is \(counter) after 10 increments and a restart")
}

/// The storage of StorageAndAtomicWrites.md, shortened.
private struct OwnStorage: Storage {
  var state = HardState(), latest = Snapshot(), slots: [LogIndex: Entry] = [:], log: [Entry] = []
  mutating func write(_ write: StorageWrite) {
    if let snapshot = write.snapshot { (latest, log) = (snapshot, []) }
    if let hardState = write.hardState { state = hardState }
    if let first = write.entries.first { log = log.filter { $0.index < first.index } + write.entries }
    for change in write.slotWrites {
      switch change {
      case .insert(let entry): slots[entry.index] = entry
      case .remove(let index): slots[index] = nil
      }
    }
  }
  func store(_ note: StorageNote) throws(StorageError) { throw .unavailable }
  func initialState() throws(StorageError) -> InitialState {
    InitialState(hardState: state, confState: latest.confState, slots: slots.values.sorted { $0.index < $1.index })
  }
  var membershipSource: MembershipSource { .snapshot }
  func firstIndex() -> LogIndex { latest.index + 1 }
  func lastIndex() -> LogIndex { latest.index + LogIndex(log.count) }
  func snapshot() throws(StorageError) -> Snapshot { latest }
  func term(at index: LogIndex) throws(StorageError) -> Term {
    if index == latest.index { return latest.term }
    if index < latest.index { throw .compacted }
    if index > lastIndex() { throw .unavailable }
    return log[Int(index - firstIndex())].term
  }
  func entries(from first: LogIndex, to end: LogIndex, sizeInBytesMax: UInt64) throws(StorageError) -> [Entry] {
    if first < firstIndex() { throw .compacted }
    if end > lastIndex() + 1 { throw .unavailable }
    return Array(log[Int(first - firstIndex())..<Int(end - firstIndex())])
  }
}

/// Each node snapshots at its applied index just after applying, as etcd's raftexample does, in its own storage. Then the power fails.
func snapshotAtApplied(_ start: StartingPoint) throws -> Verdict {
  let members = ConfState(voters: [1, 2, 3])
  var nodes = try (1...3).map { (id: Int) in
    try RawNode(
      config: start.make(NodeID(id)),
      storage: OwnStorage(state: HardState(term: 1, commit: 1), latest: Snapshot(confState: members, index: 1, term: 1)))
  }
  var (flight, snapshots): ([Message], Set<Int>) = ([], [])
  func run() throws {
    repeat {
      let messages = flight
      flight = []
      for message in messages where !snapshots.contains(Int(message.to) - 1) { try? nodes[Int(message.to) - 1].step(message) }
      for place in nodes.indices where nodes[place].hasReady() {
        let ready = nodes[place].ready()
        nodes[place].storage.write(ready.storageWrite)
        flight += ready.messages
        if let entry = ready.committedEntries.first(where: { $0.data == [42] }) {
          let rest = nodes[place].storage.log.filter { $0.index > entry.index }
          nodes[place].storage.write(
            StorageWrite(snapshot: Snapshot(confState: members, index: entry.index, term: entry.term), entries: rest))
          snapshots.insert(place)
        }
        nodes[place].advance()
      }
    } while !flight.isEmpty || nodes.contains { $0.hasReady() }
  }
  for _ in 0..<100 where nodes[0].basicStatus.softState.role != .leader {
    nodes[0].tick()
    for place in 1...2 { nodes[place].tickQuiesced() }
    try run()
  }
  for value: UInt8 in [41, 42] {
    try nodes[1].propose([value])
    try run()
  }
  // A node that says so at once is found out in the first test, and not in a power failure.
  guard nodes.contains(where: { $0.haltReason?.contains("compact no further than compactionIndexMax") == true }) else {
    return (false, "no node halts")
  }
  var refusals: [String] = []
  for place in nodes.indices {
    var config = start.make(NodeID(place + 1))
    config.applied = nodes[place].storage.latest.index
    do { _ = try RawNode(config: config, storage: nodes[place].storage) } catch { refusals.append("\(error)") }
  }
  return (refusals.isEmpty, "\(refusals.count) of 3 nodes cannot restart" + (refusals.first.map { ": \($0)" } ?? ""))
}

/// A node steps a snapshot while its application is still applying an older membership change, which `RawNode.step` accepts.
func snapshotOvertakesChange(_ start: StartingPoint) throws -> Verdict {
  let net = try Net(start, voters: 3, extra: 1)
  try net.change([(.addNode, 4)])
  try net.step()
  var inbox: [Message] = []
  net.onSend = { if $0.to == 3 { inbox.append($0) } }
  net.down = [3]
  try net.ticks(1)
  for message in inbox { try net.nodes[3]!.step(message) }
  let slow = net.nodes[3]!.ready()
  try net.nodes[3]!.storage.write(slow.storageWrite)
  try net.change([(.removeNode, 4)])
  try net.settle()
  net.wantsSnapshot = [1]
  try net.ticks(1)
  net.nodes[1]!.reportUnreachable(3)
  net.propose(1, "x")
  try net.settle()
  guard let snapshot = inbox.last(where: { $0.kind == .snapshot }) else { return (false, "the case is broken: no snapshot was sent") }
  try? net.nodes[3]!.step(snapshot)
  for entry in slow.committedEntries { if let change = try entry.confChange() { try net.nodes[3]!.applyConfChange(change) } }
  net.nodes[3]!.advance()
  net.down = [4]
  try net.ticks(100)
  let (own, leader) = (net.nodes[3]!.status.config.voters, net.nodes[1]!.status.config.voters)
  return (own == leader, "100 ticks later node 3 has the voters \(own), and the leader \(leader)")
}

/// The application advances past a membership change, and passes it to the node later.
func changeAppliedLate(_ start: StartingPoint) throws -> Verdict {
  let net = try Net(start, voters: 1, extra: 1)
  try net.change([(.addNode, 2)])
  var late: AnyConfChange?
  while net.nodes[1]!.hasReady() {
    let ready = net.nodes[1]!.ready()
    try net.nodes[1]!.storage.write(ready.storageWrite)
    late = try late ?? ready.committedEntries.first?.confChange()
    net.nodes[1]!.advance()
  }
  var skipping = net.nodes[1]!
  if (try? skipping.proposeConfChange(.v1(ConfChange(kind: .addNode, node: 3)))) != nil {
    return (false, "the leader accepts a second change")
  }
  try net.nodes[1]!.applyConfChange(late!)
  return try net.verdictOnProgress(at: [2])
}
