import Raft
import Testing

@Suite("An application that follows the articles loses no data") struct LostDataTests {
  @Test("A cluster that a snapshot at index 0 has founded keeps its voters", arguments: [false, true], [false, true])
  func foundedBySnapshot(fast: Bool, usesDrafts: Bool) throws {
    let pond = try Pond(fast: fast, elects: false)
    var founded = MemoryStorage()
    try founded.applySnapshot(Snapshot(confState: ConfState(voters: [1, 2, 3])))
    for peer in pond.peers { try pond.start(peer.id, founded) }
    try pond.run(40)
    try #require(pond.leader).propose("x")
    try pond.run(3)
    for peer in pond.peers {
      let member = pond[peer.id]
      #expect(try member.node.membership(at: member.applied).voters == [1, 2, 3])
      if usesDrafts {
        var drafts = SnapshotDrafts()
        drafts.keep(member.data, at: member.applied, members: member.members)
        try member.node.storage.write(StorageWrite(snapshot: drafts.publish(in: member.node.storage)))
      } else {
        try member.compact()
      }
      try pond.start(peer.id, member.node.storage)
    }
    try pond.run(40)
    #expect(pond.leader?.lines == ["x"])
  }

  @Test("A snapshot without voters is refused at the start, until the storage names them", arguments: [0, 6] as [LogIndex])
  func storedWithoutVoters(applied: LogIndex) throws {
    var storage = MemoryStorage(snapshot: Snapshot(index: 5, term: 1), hardState: HardState(term: 1, commit: 6))
    let change = AnyConfChange.v1(ConfChange(kind: .addNode, node: 1)).encoded()
    try storage.append([Entry(term: 1, index: 6, kind: change.kind, data: change.data)])
    var config = Config(id: 1)
    config.applied = applied
    let error = #expect(throws: RaftError.self) { try RawNode(config: config, storage: storage) }
    #expect(error?.description.contains("names no voters") == true)
    storage.appliedConfState = ConfState(voters: [1, 2, 3])
    #expect(try RawNode(config: config, storage: storage).status.config.voters.voters == [1, 2, 3])
  }

  /// Node 2 has a snapshot with a, and has applied b and c since.
  private func withOldSnapshot(fast: Bool, at id: NodeID = 2) throws -> Pond {
    let pond = try Pond(fast: fast)
    if id == 1 { pond.isolate(3) }
    try pond[1].propose("a")
    try pond.run(2)
    try pond[id].compact()
    for text in ["b", "c"] { try pond[1].propose(text) }
    try pond.run(2)
    return pond
  }

  @Test("Compacting beyond the snapshot keeps the entries after it", arguments: [false, true]) func compactsTooFar(fast: Bool) throws {
    let pond = try withOldSnapshot(fast: fast)
    try pond[2].node.storage.compact(to: pond[2].node.compactionIndexMax)
    try pond.start(2, pond[2].node.storage)
    try pond[1].propose("d")
    try pond.run(5)
    #expect(pond[2].lines == ["a", "b", "c", "d"])
  }

  @Test("A storage that has lost those entries starts only with a state machine that has them", arguments: [false, true])
  func gapAfterSnapshot(fast: Bool) throws {
    let pond = try withOldSnapshot(fast: fast)
    try pond[2].node.storage.discardEntries(through: pond[2].node.compactionIndexMax)
    var config = pond.config(2)
    let error = #expect(throws: RaftError.self) { try RawNode(config: config, storage: pond[2].node.storage) }
    #expect(error?.description.contains("the entries 6 to 7 are compacted, but no snapshot has them") == true)
    config.applied = pond[2].applied
    #expect(try RawNode(config: config, storage: pond[2].node.storage).basicStatus.applied == 7)
  }

  @Test("A leader with such a storage asks for a new snapshot", arguments: [false, true]) func leaderWithGap(fast: Bool) throws {
    let pond = try withOldSnapshot(fast: fast, at: 1)
    try pond[1].node.storage.discardEntries(through: pond[1].applied)
    pond.heal()
    try pond.run(3)
    #expect(pond[1].log.all.count { $0.contains("needs a new snapshot") } == 1)
    try pond[1].node.storage.createSnapshot(at: pond[1].applied, confState: pond[1].members, data: pond[1].data)
    try pond.run(3)
    #expect(pond[3].lines == ["a", "b", "c"])
  }

  @Test("A node on a lost disk halts at the first heartbeat, and votes no write away", arguments: [false, true], [false, true])
  func lostDisk(fast: Bool, isAsync: Bool) throws {
    let pond = try Pond(fast: fast, isAsync: isAsync)
    pond.isolate(3)
    try pond[1].propose("x")
    try pond.run(2)
    try pond.start(2).node.bootstrap(peers: pond.peers)
    // The cluster comes to rest, although node 2 rejects this append.
    try pond[1].propose("y")
    try pond.run(1)
    #expect(pond[2].node.haltReason?.contains("add it again under a new ID") == true)
    pond[1].isUp = false
    pond.heal()
    try pond.run(100)
    #expect(pond.leader == nil)
  }

  @Test("An old copy of a disk is found out by its term, even if its log is long enough") func oldCopy() throws {
    var storage = MemoryStorage(snapshot: Snapshot(confState: ConfState(voters: [1, 2, 3]), index: 1, term: 1), hardState: HardState())
    try storage.write(StorageWrite(hardState: HardState(term: 2, commit: 1), entries: [Entry(term: 2, index: 2, data: [7])]))
    var node = try RawNode(config: Config(id: 2), storage: storage)
    try node.step(Message(kind: .heartbeat, to: 2, from: 1, term: 3))
    try node.step(Message(kind: .heartbeat, to: 2, from: 3, term: 2, commit: 9))
    #expect(throws: RaftError.self) { try node.step(Message(kind: .heartbeat, to: 2, from: 1, term: 4, commit: 2)) }
    #expect(node.ready().committedEntries.isEmpty)
    node.advance()
    #expect(node.haltReason?.contains("runs on an old copy") == true)
  }

  @Test("A forwarded proposal that the network repeats is applied once", arguments: [false, true]) func repeatedForward(fast: Bool) throws {
    let pond = try Pond(fast: fast)
    pond[2].node.fastProposalsSuspended = true
    try pond[2].propose("pay")
    try pond.drain(pond[2])
    let copies = pond.queue.filter { $0.kind == .propose }
    try #require(copies.count == 1)
    try pond.run(2)
    try pond[2].propose("later")
    try pond.run(2)
    pond.queue += copies
    try pond.run(2)
    #expect(pond[1].lines == ["pay", "later"])
  }

  @Test("The proposals of a restarted node, or a new one with its ID, are no repeats", arguments: [false, true])
  func newNumbers(fast: Bool) throws {
    let pond = try Pond(fast: fast)
    func forward(_ text: String) throws {
      try pond.run(3)
      pond[2].node.fastProposalsSuspended = true
      try pond[2].propose(text)
      try pond.run(3)
    }
    try forward("first")
    try pond.start(2, pond[2].node.storage)
    try forward("restarted")
    try pond[1].change(.removeNode, 2)
    try pond.run(3)
    try pond.start(2)
    try pond[1].change(.addNode, 2)
    try forward("new")
    #expect(pond[1].lines == ["first", "restarted", "new"])
  }

  @Test("Founders whose first write stored only the entries elect a leader") func entriesWithoutHardState() throws {
    let pond = try Pond(fast: false, elects: false)
    for peer in pond.peers {
      var storage = MemoryStorage()
      try storage.append(pond[peer.id].node.ready().entries)
      try pond.start(peer.id, storage)
    }
    try pond.run(40)
    #expect(pond.leader?.voters == [1, 2, 3])
  }

  @Test("A founder that stored only some of them founds no smaller cluster, and catches up") func tornBootstrap() throws {
    let pond = try Pond(fast: false, elects: false)
    var storage = MemoryStorage()
    try storage.append([pond[1].node.ready().entries[0]])
    try pond.start(1, storage)
    pond.isolate(1)
    try pond.run(60)
    #expect(pond[1].applied == 0)
    pond.heal()
    try pond.run(3)
    #expect(pond[1].voters == [1, 2, 3])
  }

  @Test("One founder that stored them all is enough", arguments: 0...2) func mostlyTornBootstrap(storedCount: Int) throws {
    let pond = try Pond(fast: false, elects: false)
    for peer in pond.peers {
      var storage = MemoryStorage()
      let entries = pond[peer.id].node.ready().entries
      try storage.append(peer.id == 3 ? entries : Array(entries.prefix(storedCount)))
      try pond.start(peer.id, storage)
    }
    try pond.run(40)
    #expect(pond[3].leads)
    #expect(pond.all.map(\.voters) == Array(repeating: [1, 2, 3], count: 3))
  }

  @Test("The first Ready delivers nothing that a crash could take back, and the node can campaign after it", arguments: [false, true])
  func firstReady(fast: Bool) throws {
    let pond = try Pond(fast: fast, elects: false)
    let ready = pond[1].node.ready()
    #expect(ready.committedEntries.isEmpty)
    try pond[1].node.storage.write(ready.storageWrite)
    pond[1].node.advance()
    try pond[1].node.campaign()
    try pond.settle()
    #expect(pond[1].leads)
  }

  @Test("A snapshot that is lost without a report is sent again, less and less often", arguments: [false, true])
  func lostSnapshot(fast: Bool) throws {
    let pond = try Pond(fast: fast)
    pond.isolate(3)
    try pond[1].propose("x")
    try pond.run(2)
    try pond[1].compact()
    pond.holds = { $0.kind == .snapshot }
    var counts: [Int] = []
    for ticks in [90, 20, 180, 20] {
      try pond.run(ticks)
      counts.append(pond.held.count { $0.kind == .snapshot })
    }
    #expect(counts == [1, 2, 2, 3])
    pond.heal()
    try pond.run(400)
    #expect(pond[3].lines == ["x"])
  }

  @Test("A late answer does not serve a later read with the same context", arguments: [false, true], [false, true])
  func reusedContext(fast: Bool, restarts: Bool) throws {
    let pond = try Pond(fast: fast)
    pond.holds = { $0.kind == .readIndexResponse }
    pond[2].node.readIndex(context: [7])
    try pond.settle()
    try pond[1].propose("x")
    if restarts { try pond.start(2, pond[2].node.storage) }
    try pond.run(2)
    pond[2].node.readIndex(context: [7])
    try pond.settle()
    try #require(pond.held.count == 2)
    pond.heal()
    pond.queue = pond.held + pond.held
    try pond.settle()
    #expect(pond[2].reads == [ReadState(index: pond[1].applied, requestContext: [7])])
  }
}
