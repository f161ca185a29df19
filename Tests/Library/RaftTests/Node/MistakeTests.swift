import Raft
import Testing

@Suite("Plausible mistakes are loud") struct MistakeTests {
  private typealias Store = (inout MemoryStorage, StorageWrite) throws -> Void

  /// What an application ported from etcd/raft stores.
  private static func storeWithoutSlots(_ storage: inout MemoryStorage, _ write: StorageWrite) throws {
    if let snapshot = write.snapshot { try storage.applySnapshot(snapshot) }
    if let state = write.hardState { storage.setHardState(state) }
    try storage.append(write.entries)
  }

  private func bootstrapped(_ count: Int, _ configure: (inout Config) -> Void) throws -> [RawNode<MemoryStorage>] {
    let peers = (1...count).map { Peer(id: NodeID($0)) }
    return try peers.map { peer in
      var config = Config.published(id: peer.id)
      configure(&config)
      var node = try RawNode(config: config, storage: MemoryStorage())
      try node.bootstrap(peers: peers)
      return node
    }
  }

  /// Delivers messages, one hop at a time, and returns all that were sent.
  @discardableResult
  private func settle(_ nodes: inout [RawNode<MemoryStorage>], store: Store = { try $0.write($1) }) throws -> [Message] {
    var sent: [Message] = []
    while true {
      var messages: [Message] = []
      for place in nodes.indices {
        while nodes[place].hasReady() { messages += try process(&nodes[place], store: store) }
      }
      if messages.isEmpty { return sent }
      for message in messages { try? nodes[Int(message.to) - 1].step(message) }
      sent += messages
    }
  }

  private func process(_ node: inout RawNode<MemoryStorage>, store: Store) throws -> [Message] {
    let ready = node.ready()
    try store(&node.storage, ready.storageWrite)
    for entry in ready.committedEntries {
      if let change = try entry.confChange() { try node.applyConfChange(change) }
    }
    if !node.replica.config.asyncStorageWrites { node.advance() }
    return ready.messages.flatMap { $0.to.isLocalThread ? $0.responses : [$0] }
  }

  private func proposeFast(isAsync: Bool, store: Store) throws -> (nodes: [RawNode<MemoryStorage>], votes: [Message]) {
    var nodes = try bootstrapped(5) {
      $0.enableFastPath = true
      $0.rules.yieldsUnderContention = false
      $0.asyncStorageWrites = isAsync
    }
    try settle(&nodes, store: store)
    try nodes[0].campaign()
    try settle(&nodes, store: store)
    try nodes[1].propose([7])
    let votes = try settle(&nodes, store: store).filter { $0.kind == .fastVote && $0.to != $0.from }
    return (nodes, votes)
  }

  @Test("etcd/raft's loop halts at the first fast proposal, before any vote leaves", arguments: [false, true])
  func slotsNotStored(isAsync: Bool) throws {
    let (nodes, votes) = try proposeFast(isAsync: isAsync, store: Self.storeWithoutSlots)
    #expect(votes.isEmpty)
    #expect(nodes.allSatisfy { $0.haltReason?.contains("write the whole Ready.storageWrite") == true })
  }

  @Test("A loop that stores the slots commits its first fast proposal on the fast track", arguments: [false, true])
  func slotsStored(isAsync: Bool) throws {
    let (nodes, votes) = try proposeFast(isAsync: isAsync) { try $0.write($1) }
    #expect(votes.count == 4)
    #expect(nodes.allSatisfy { $0.haltReason == nil })
    #expect(nodes[0].fastStatus.fast == 7)
  }

  @Test("A node halts at the first write that its storage lacks", arguments: [false, true], [false, true])
  func nothingStored(isFast: Bool, isAsync: Bool) throws {
    var nodes = try bootstrapped(3) {
      $0.enableFastPath = isFast
      $0.asyncStorageWrites = isAsync
    }
    try settle(&nodes)
    try nodes[0].campaign()
    try settle(&nodes)
    try nodes[0].propose([7])
    try settle(&nodes) { _, _ in }
    for node in nodes {
      #expect(node.haltReason?.hasPrefix("the stored log ends at index 4, although the write of index 5") == true)
      #expect(node.basicStatus.applied == 4)
    }
  }

  @Test("A node whose track differs from the cluster's halts, and names the setting", arguments: [false, true])
  func otherTrack(isClusterFast: Bool) throws {
    var nodes = try bootstrapped(3) { $0.enableFastPath = ($0.id != 3) == isClusterFast }
    try settle(&nodes)
    try nodes[0].campaign()
    try settle(&nodes)
    #expect(nodes[2].haltReason?.contains("Config.enableFastPath must be the same on every node") == true)
    #expect(nodes[2].storage.lastIndex() == 3, "it has stored nothing that would forbid the right setting")
    #expect(nodes[1].basicStatus.applied == 4)
  }

  @Test("Founders on different tracks warn of each other", arguments: [false, true]) func foundersDiffer(preVote: Bool) throws {
    var nodes = try bootstrapped(2) {
      $0.enableFastPath = $0.id == 1
      $0.preVote = preVote
    }
    let lines = Lines()
    try settle(&nodes)
    for place in nodes.indices {
      nodes[place].logger = lines
      try nodes[place].campaign()
    }
    try settle(&nodes)
    let advice = "Config.enableFastPath must be the same on every node (R17)"
    let expected = [
      "node 1 campaigns with the fast track on, but node 2 has it off; \(advice)",
      "node 2 campaigns with the fast track off, but node 1 has it on; \(advice)",
    ]
    for warning in expected { #expect(lines.all.contains("\(LogLevel.warning) \(warning)")) }
  }

  @Test("A node that was refused for its track joins once the setting is corrected", arguments: [false, true], [false, true])
  func correctedTrack(isClusterFast: Bool, isFounder: Bool) throws {
    var nodes = try bootstrapped(3) { $0.enableFastPath = ($0.id != 3) == isClusterFast }
    var config = nodes[2].replica.config
    if !isFounder { nodes[2] = try RawNode(config: config, storage: MemoryStorage()) }
    try settle(&nodes)
    try nodes[0].campaign()
    try settle(&nodes)
    try #require(nodes[2].haltReason != nil)
    config.enableFastPath = isClusterFast
    nodes[2] = try RawNode(config: config, storage: nodes[2].storage)
    nodes[0].tick()
    try settle(&nodes)
    #expect(nodes[2].basicStatus.applied == 4)
    #expect(try RawNode(config: config, storage: nodes[2].storage).haltReason == nil)
    config.enableFastPath.toggle()
    #expect(throws: RaftError.self) { try RawNode(config: config, storage: nodes[2].storage) }
  }

  @Test("A corrected node clears its start count with its first write") func startCountCleared() throws {
    let snapshot = Snapshot(confState: ConfState(voters: [1, 2, 3]), index: 1, term: 1)
    let storage = MemoryStorage(snapshot: snapshot, hardState: HardState(term: 5, commit: 1, incarnation: 1))
    var node = try RawNode(config: Config.published(id: 1), storage: storage)
    #expect(node.ready().hardState == HardState(term: 5, commit: 1))
  }

  @Test("A snapshot that may hide a leader's entries keeps the fast track on", arguments: [(2, 1), (1, 2)] as [(LogIndex, Term)])
  func compactedFastLog(index: LogIndex, term: Term) throws {
    let snapshot = Snapshot(confState: ConfState(voters: [1, 2, 3]), index: index, term: term)
    let storage = MemoryStorage(snapshot: snapshot, hardState: HardState(term: term, commit: index, incarnation: 1))
    let error = #expect(throws: RaftError.self) { try RawNode(config: Config.published(id: 1), storage: storage) }
    #expect(error?.description.contains("enableFastPath must stay on") == true)
  }

  @Test("A node of a working cluster rejects a stray leader of the other track, and runs on", arguments: [false, true])
  func strayLeader(isClusterFast: Bool) throws {
    var nodes = try bootstrapped(3) { $0.enableFastPath = isClusterFast }
    try settle(&nodes)
    try nodes[0].campaign()
    try settle(&nodes)
    let stray = Message(kind: .heartbeat, to: 2, from: 9, term: 8, fastPath: !isClusterFast)
    #expect(throws: RaftError.self) { try nodes[1].step(stray) }
    #expect(nodes[1].haltReason == nil)
    #expect(nodes[1].basicStatus.softState.leader == 1)
  }

  /// A log that ends at index 2, in term 2.
  private func storage(slots: [(index: LogIndex, term: Term)]) throws -> MemoryStorage {
    func entry(_ index: LogIndex, _ term: Term) -> Entry {
      Entry(term: term, index: index, content: ContentID(node: 2, incarnation: 1, sequence: index), data: [7])
    }
    let snapshot = Snapshot(confState: ConfState(voters: [1, 2, 3]), index: 1, term: 1)
    var storage = MemoryStorage(snapshot: snapshot, hardState: HardState(term: 2, commit: 1, incarnation: 1))
    try storage.write(StorageWrite(entries: [entry(2, 2)], slotWrites: slots.map { .insert(entry($0.index, $0.term)) }))
    return storage
  }

  @Test("With the fast track, an old copy of the log does not start beside a current state machine") func oldLog() throws {
    var config = Config.recommended(id: 1)
    config.applied = 4
    for old in [try storage(slots: []), try storage(slots: [(3, 1)]), try storage(slots: [(4, 1)]), try storage(slots: [(3, 2), (4, 2)])] {
      let error = #expect(throws: RaftError.self) { try Node.restart(config: config, storage: old) }
      #expect(error?.description.contains("the log is older than the state machine") == true)
    }
  }

  @Test("R15: a log whose applied entries a new leader has demoted still starts") func demotedEntries() throws {
    var config = Config.recommended(id: 1)
    config.applied = 4
    let node = try RawNode(config: config, storage: try storage(slots: [(3, 1), (4, 1)]))
    #expect(node.basicStatus.applied == 4)
  }

  @Test("A sole voter answers reads in a joint configuration, while its learner is down", arguments: [false, true])
  func soleVoter(fast: Bool) throws {
    var cluster = try TestCluster(1, fast: fast)
    try cluster[1].campaign()
    try cluster.settle()
    let change = ConfChangeV2(transition: .jointExplicit, changes: [ConfChangeSingle(kind: .addLearnerNode, node: 2)])
    try cluster[1].proposeConfChange(.v2(change))
    try cluster.settle()
    cluster[1].readIndex(context: [7])
    try cluster.tick()
    #expect(cluster.readStates[0].map(\.requestContext) == [[7]])
  }

  @Test("A leader that is one of two voters does not answer reads alone") func twoVoters() throws {
    var cluster = try TestCluster(2)
    try cluster[1].campaign()
    try cluster.settle()
    cluster.isLost = { _ in true }
    cluster[1].readIndex(context: [7])
    try cluster.tick(3)
    #expect(cluster.readStates[0].isEmpty)
  }

  @Test("A dropped proposal's error gives the reason") func droppedProposal() throws {
    var nodes = try bootstrapped(3) { _ in }
    let error = #expect(throws: RaftError.self) { try nodes[0].propose([7]) }
    #expect(error?.description == "raft proposal dropped: there is no leader")
  }

  @Test("A tracker gives up on each proposal after its own time, and only once") func trackerExpires() {
    var tracker = ProposalTracker(ticksMax: 3)
    let first = tracker.follow(.forwarded(leader: 1, number: 0), payload: [1])
    var expired = [tracker.tick()]
    let second = tracker.follow(.appended(index: 5, term: 1, content: .none), payload: [2])
    for _ in 1...4 { expired.append(tracker.tick()) }
    #expect(expired.map { $0.map(\.0) } == [[], [], [first], [second], []])
    #expect(expired.joined().allSatisfy { $0.1 == .unknown })
  }
}
