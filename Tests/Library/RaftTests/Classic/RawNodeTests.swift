import Raft
import Testing

@Suite("RawNode") struct RawNodeTests {
  @Test("Local messages are rejected unless they come from a storage thread", arguments: MessageKind.allCases.filter(\.isLocal))
  func local(_ kind: MessageKind) throws {
    var cluster = try Classic.led(3)
    #expect(throws: RaftError.stepLocalMessage) { try cluster[1].step(Message(kind: kind, to: 1, from: 2, term: 2)) }
    #expect(throws: Never.self) { try cluster[1].step(Message(kind: kind, to: 1, from: .localAppendThread)) }
  }

  @Test("Responses from unknown peers are rejected", arguments: MessageKind.allCases.filter { $0.isResponse && !$0.isLocal })
  func unknownPeers(_ kind: MessageKind) throws {
    var cluster = try Classic.led(3)
    #expect(throws: RaftError.stepPeerNotFound) { try cluster[1].step(Message(kind: kind, to: 1, from: 9, term: 2)) }
  }

  @Test("Requests from unknown peers are accepted, since this node's configuration may be out of date")
  func requestsFromUnknownPeers() throws {
    var cluster = try Classic.led(3)
    try cluster.receive(.append, from: 9, to: 2, term: 5) {
      $0.logTerm = 2
      $0.index = 2
    }
    #expect(cluster.leader(2) == 9 && cluster.term(2) == 5)
  }

  @Test("Implausibly large terms and indexes are rejected without changing any state", arguments: [1 << 62, 1 << 63, .max] as [UInt64])
  func hugeNumbers(_ number: UInt64) throws {
    var cluster = try Classic.led(3)
    let fields: [WritableKeyPath<Message, UInt64>] = [\.term.value, \.logTerm.value, \.index, \.commit, \.rejectHint]
    for kind in MessageKind.allCases where !kind.isLocal && kind != .fastProposal && kind != .fastVote {
      for field in fields {
        for id in [1, 2] as [NodeID] {
          var message = Message(kind: kind, to: id, from: 3, term: 2, entries: kind == .propose || kind == .readIndex ? [Entry()] : [])
          message[keyPath: field] = number
          #expect(throws: RaftError.self) { try cluster[id].step(message) }
        }
      }
    }
    #expect(cluster.term(1) == 2 && cluster.role(1) == .leader && !cluster[1].hasReady() && !cluster[2].hasReady())
  }

  @Test("A node keeps working at the largest accepted term and index") func largestNumbers() throws {
    let edge: UInt64 = (1 << 62) - 1
    var cluster = try Classic.led(3)
    try cluster.receive(.snapshot, from: 3, to: 2, term: Term(edge)) {
      $0.snapshot = Snapshot(confState: ConfState(voters: [1, 2, 3]), index: edge, term: Term(edge))
    }
    try cluster.drain()
    #expect(cluster.term(2) == Term(edge) && cluster.commit(2) == edge)
    for kind in [MessageKind.append, .heartbeat, .vote] {
      try cluster.receive(kind, from: 3, to: 2, term: Term(edge)) {
        $0.logTerm = Term(edge)
        $0.index = edge
        $0.commit = edge
      }
    }
    for _ in 0..<100 { cluster[2].tick() }
    try cluster.settle()
    #expect(cluster.term(2) > Term(edge) && cluster[2].haltReason == nil)
  }

  @Test("After a restart, a Ready contains only the unapplied entries") func restarts() throws {
    let snapshot = Snapshot(confState: ConfState(voters: [1, 2]), index: 2, term: 1)
    let storage = MemoryStorage(snapshot: snapshot, hardState: HardState(term: 1, commit: 2))
    #expect(try !RawNode(underTest: Config.published(id: 1), storage: storage).hasReady())
    var longer = storage
    try longer.append([Entry(term: 1, index: 3, data: [3]), Entry(term: 1, index: 4, data: [4])])
    longer.setHardState(HardState(term: 1, commit: 3))
    var config = Config.published(id: 1)
    config.applied = 2
    var node = try RawNode(underTest: config, storage: longer)
    let ready = node.ready()
    #expect(ready.committedEntries.map(\.data) == [[3]] && ready.hardState == nil && ready.entries.isEmpty && !ready.mustSync)
    node.advance()
    #expect(!node.hasReady() && node.basicStatus.applied == 3)
    config.applied = 3
    #expect(try !RawNode(underTest: config, storage: longer).hasReady())
  }

  @Test("New entries require a sync; a new commit index does not") func mustSync() throws {
    var cluster = try Classic.led(1)
    try cluster[1].propose([7])
    let append = cluster[1].ready()
    #expect(append.mustSync)
    try cluster[1].storage.write(append.storageWrite)
    cluster[1].advance()
    let commit = cluster[1].ready()
    #expect(commit.hardState?.commit == 3 && !commit.mustSync)
    cluster[1].advance()
  }

  @Test("A membership change keeps the version that it was proposed in") func versions() throws {
    var cluster = try Classic.led(1)
    let first = AnyConfChange.v1(ConfChange(kind: .addLearnerNode, node: 2, context: [5]))
    let second = AnyConfChange.v2(ConfChangeV2(changes: [ConfChangeSingle(kind: .addLearnerNode, node: 3)], context: [6]))
    for change in [first, second] {
      try cluster[1].proposeConfChange(change)
      try cluster.drain()
    }
    let applied = cluster.applied[0].filter(\.kind.isConfChange)
    #expect(applied.map(\.kind) == [.confChange, .confChangeV2])
    #expect(try applied.map { try $0.confChange() } == [first, second])
    #expect(cluster[1].replica.tracker.learnerNodes == [2, 3])
  }
}

@Suite("Random membership changes") struct RandomChangesTests {
  @Test("Single and joint changes reach the same configuration, which can be restored from its ConfState")
  func sameMembers() throws {
    for seed in UInt64(0)..<300 {
      var random = SeededRandom(seed: seed)
      func change(_ kinds: [ConfChangeKind]) -> ConfChangeSingle {
        ConfChangeSingle(kind: random.pick(kinds), node: NodeID(1 + random.below(6)))
      }
      var start = Changer(tracker: ProgressTracker(inflightMessagesMax: 10), lastIndex: 10)
      start.tracker = try start.simple(changes: [ConfChangeSingle(kind: .addNode, node: 1)])
      for _ in 0..<random.below(8) {
        let next = change(ConfChangeKind.allCases)
        if let tracker = try? start.simple(changes: [next]) { start.tracker = tracker }
      }
      // Change each node at most once, so that the order does not matter, and leave node 1 alone, so that there is always a voter.
      var named: [NodeID] = [1]
      let changes = (0..<random.below(6)).map { _ in change(ConfChangeKind.allCases) }.filter { step in
        defer { named.append(step.node) }
        return !named.contains(step.node)
      }
      guard start.tracker.config.voters.contains(1) else { continue }
      var single = start
      for step in changes { single.tracker = try single.simple(changes: [step]) }
      var joint = start
      joint.tracker = try joint.enterJoint(autoLeave: random.chance(50), changes: changes)
      let empty = Changer(tracker: ProgressTracker(inflightMessagesMax: 10), lastIndex: 10)
      #expect(try empty.restore(joint.tracker.confState).confState == joint.tracker.confState, "seed \(seed)")
      joint.tracker = try joint.leaveJoint()
      #expect(joint.tracker.confState == single.tracker.confState, "seed \(seed)")
      #expect(try empty.restore(joint.tracker.confState).confState == joint.tracker.confState, "seed \(seed)")
    }
  }
}
