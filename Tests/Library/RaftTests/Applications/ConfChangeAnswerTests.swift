import Raft
import Testing

@Suite("Answering a membership change") struct ConfChangeAnswerTests {
  private static let replacement = [ConfChangeSingle(kind: .addNode, node: 4), ConfChangeSingle(kind: .removeNode, node: 3)]

  private func commit(_ change: ConfChangeV2, rejecting: Bool, in pond: Pond) throws {
    for member in pond.all {
      member.answer = { node, change in
        guard rejecting else { return try? node.applyConfChange(change) }
        node.rejectConfChange()
        return nil
      }
    }
    try pond[1].node.proposeConfChange(.v2(change))
    try pond.run(3)
  }

  @Test("Any change can be rejected, and the next one takes effect", arguments: [false, true], [false, true])
  func rejected(fast: Bool, isAsync: Bool) throws {
    let pond = try Pond(fast: fast, isAsync: isAsync)
    func expectMembers(_ members: ConfState) throws {
      for member in pond.all {
        #expect(try member.node.membership(at: member.applied) == members)
        #expect(member.node.basicStatus.applied == pond[1].node.storage.lastIndex())
      }
    }
    for changes in [[Self.replacement[0]], Self.replacement] {
      try commit(ConfChangeV2(changes: changes), rejecting: true, in: pond)
      try expectMembers(ConfState(voters: [1, 2, 3]))
    }
    try commit(ConfChangeV2(transition: .jointExplicit, changes: Self.replacement), rejecting: false, in: pond)
    try commit(ConfChangeV2(), rejecting: true, in: pond)
    try expectMembers(ConfState(voters: [1, 2, 4], votersOutgoing: [1, 2, 3]))
    try commit(ConfChangeV2(), rejecting: false, in: pond)
    #expect(pond[1].voters == [1, 2, 4])
  }

  @Test("An unanswered change halts nobody, and shows in the status, the log and the next error", arguments: [false, true], [false, true])
  func unanswered(fast: Bool, isAsync: Bool) throws {
    let pond = try Pond(fast: fast, isAsync: isAsync)
    for member in pond.all { member.answer = { _, _ in nil } }
    try pond[1].change(.addLearnerNode, 4)
    try pond.run(1100)
    for member in pond.all {
      #expect(member.node.haltReason == nil)
      #expect(member.node.basicStatus.unansweredConfChange == 5)
      #expect(member.node.status.json.hasSuffix(#","unansweredConfChange":5}"#))
      #expect(member.log.all.count { $0.contains("index 5 is unanswered; call applyConfChange or rejectConfChange") } == 1)
      #expect(throws: RaftError.confChangeRefused(.changeUnanswered(index: 5))) { try member.change(.addNode, 4) }
      #expect(throws: RaftError.self) { try member.node.membership(at: 5) }
      try member.node.applyConfChange(.v1(ConfChange(kind: .addLearnerNode, node: 4)))
      #expect(member.node.basicStatus.unansweredConfChange == nil)
      #expect(member.node.basicStatus.applied == 5)
    }
  }

  @Test("The membership at an index is the one that the application had there") func membershipAtIndex() throws {
    let pond = try Pond(fast: false)
    pond.isolate(3)
    try pond[1].change(.addLearnerNode, 4)
    try pond.run(2)
    #expect(try [4, 5].map { try pond[1].node.membership(at: $0).learners } == [[], [4]])
    #expect(throws: RaftError.membershipUnknown("no Ready has delivered index 6 yet")) { try pond[1].node.membership(at: 6) }
    try pond[1].compact()
    pond.heal()
    try pond.run(3)
    #expect(try [4, 5].map { try pond[3].node.membership(at: $0).learners } == [[], [4]])
    try pond.start(3, pond[3].node.storage)
    #expect(try pond[3].node.membership(at: 5).learners == [4])
    #expect(throws: RaftError.self) { try pond[3].node.membership(at: 4) }
  }

  @Test("A snapshot's membership stays known when a newer snapshot arrives during its write") func overtakenSnapshot() throws {
    let storage = MemoryStorage(snapshot: Snapshot(confState: ConfState(voters: [1, 2]), index: 1, term: 1), hardState: HardState(term: 1))
    var node = try RawNode(config: Config(id: 2), storage: storage)
    func receiveSnapshot(at index: LogIndex, voters: [NodeID]) throws {
      var message = Message(kind: .snapshot, to: 2, from: 1, term: 1, fastPath: node.replica.config.enableFastPath)
      message.snapshot = Snapshot(confState: ConfState(voters: voters), index: index, term: 1)
      try node.step(message)
    }
    try receiveSnapshot(at: 5, voters: [1, 2, 3])
    #expect(node.ready().snapshot?.index == 5)
    try receiveSnapshot(at: 9, voters: [1, 2, 4])
    #expect(try node.membership(at: 5).voters == [1, 2, 3])
    #expect(throws: RaftError.self) { try node.membership(at: 9) }
  }
}
