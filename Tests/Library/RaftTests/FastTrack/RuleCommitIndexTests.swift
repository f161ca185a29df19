import Raft
import Testing

/// Rules R12 and R15: the classic and fast commit indexes, compaction and snapshots.
@Suite("Rules R12 and R15, commit indexes and snapshots") struct RuleCommitIndexTests {
  /// Returns a cluster in which A has fast-committed and applied x at indexes 2 and 3, and B has recovered both entries in term 2.
  private func restamped() throws -> ScriptedCluster {
    var script = try ScriptedCluster(3)
    try script.propose("2x", "3x", to: .a, .b, .c)
    try script.votes(from: .b, .c, to: .a)
    #expect(script.fast(.a) == 3 && script.commit(.a) == 1 && script[.a].basicStatus.applied == 3)
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    try script.win(.b, with: .c)
    #expect(script.log(.b) == "1:N 2x 3x 4:N")
    return script
  }

  private func snapshot(at index: LogIndex, term: Term) -> Message {
    var message = Message(kind: .snapshot, from: .b, term: 2)
    message.snapshot = Snapshot(confState: ConfState(voters: [1, 2, 3]), index: index, term: term)
    return message
  }

  @Test("R15: the persisted commit index is the classic commit index") func hardState() throws {
    let script = try restamped()
    #expect(script[.a].storage.hardState.commit == 1)
  }

  @Test("R15: an append carries the fast commit index, which the follower caps at the last new entry") func clampedByLastNew() throws {
    var script = try restamped()
    try script.append(term: 2, through: 2, to: .c, commit: 1, fast: 9)
    #expect(script.fast(.c) == 2 && script.slots(.c) == "3x")
    #expect(script.cluster.applied[2].map(\.index) == [1, 2])
  }

  @Test("R15: a late message whose fast commit index is at or below the commit index reports no progress") func nothingLearned() throws {
    var script = try restamped()
    try script.append(term: 2, through: 4, to: .c, commit: 4)
    let before = script.decisions(.c).count
    try script.append(term: 2, through: 4, to: .c, commit: 1, fast: 3)
    let late = script.decisions(.c)[before...]
    #expect(script.commit(.c) == 4 && script.fast(.c) == 3)
    #expect(!late.contains { if case .frontiersLearned = $0 { true } else { false } }, "\(late)")
    // A node records `frontiersLearned` only if the leader's message commits something new on that node.
    try script.append(term: 2, through: 4, to: .a, commit: 1, fast: 2)
    #expect(script.decisions(.a).last { if case .frontiersLearned = $0 { true } else { false } } == nil)
    try script.append(term: 2, through: 4, to: .a, commit: 1, fast: 4)
    #expect(script.decisions(.a).contains(.frontiersLearned(leader: .b, commit: 1, fast: 4)))
  }

  @Test("R15: a heartbeat's fast commit index is capped at the follower's match index") func clampedByMatch() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", to: .a, .b, .c)
    try script.votes(from: .b, .c, to: .a)
    script[.a].tick()
    try script.observe()
    let heartbeat = script.sent.last { $0.kind == .heartbeat && $0.to == .b }
    #expect(script.fast(.a) == 2 && heartbeat?.fastCommit == 1)
    try script.append(term: 1, through: 2, to: .b)
    try script.acknowledge(from: .b, to: .a)
    script[.a].tick()
    try script.observe()
    #expect(script.sent.last { $0.kind == .heartbeat && $0.to == .b }?.fastCommit == 2)
  }

  @Test("R15: a recovered batch may arrive in parts without applying anything twice or moving backwards") func partialBatch() throws {
    var script = try restamped()
    try script.append(term: 2, through: 2, to: .a)
    #expect(script.log(.a) == "1:N 2x" && script.slots(.a) == "3x")
    #expect(script.fast(.a) == 3 && script[.a].basicStatus.applied == 3)
    try script.append(term: 2, through: 4, to: .a, commit: 4)
    #expect(script.log(.a) == "1:N 2x 3x 4:N" && script.commit(.a) == 4)
    #expect(script.cluster.applied[0].map(\.index) == [1, 2, 3, 4])
  }

  @Test("R15: a node may restart with an applied index beyond its commit index and its log") func restartAhead() throws {
    var script = try restamped()
    try script.append(term: 2, through: 2, to: .a)
    try script.cluster.restart(0, keepsApplied: true)
    try script.observe()
    #expect(script[.a].basicStatus.applied == 3 && script.commit(.a) == 1 && script.log(.a) == "1:N 2x" && script.slots(.a) == "3x")
    #expect(script[.a].compactionIndexMax == 1)
    var campaigning = script
    try campaigning.campaign(.a)
    #expect(campaigning.role(.a) == .candidate)
    try script.append(term: 2, through: 4, to: .a, commit: 4)
    #expect(script.cluster.applied[0].map(\.index) == [1, 2, 3, 4])
  }

  @Test("R15: a snapshot below the applied index rebases the log and leaves the application unchanged") func rebasing() throws {
    var script = try restamped()
    try script[.a].step(with(snapshot(at: 2, term: 2), to: .a))
    let ready = script[.a].ready()
    #expect(ready.snapshot?.index == 2 && ready.slotWrites == script[.a].fastStatus.slots.map(SlotWrite.insert))
    try script[.a].storage.write(ready.storageWrite)
    script[.a].advance()
    #expect(ready.messages.contains { $0.kind == .appendResponse && $0.index == 2 && !$0.reject })
    #expect(script.log(.a) == "" && script[.a].replica.log.lastIndex == 2 && script.slots(.a) == "3x")
    #expect(script[.a].basicStatus.applied == 3 && script.fast(.a) == 3 && script.commit(.a) == 2)
    try script.append(term: 2, through: 4, to: .a, commit: 4)
    #expect(script.cluster.applied[0].map(\.index) == [1, 2, 3, 4])
  }

  @Test("R12: restoring a snapshot demotes the entries above it and keeps the slots above it") func restoring() throws {
    var script = try ScriptedCluster(3)
    for name in ["2z", "3z"] { try script.lead(.a, appends: name) }
    try script.propose("4x", "6x", to: .a)
    try script.step(snapshot(at: 2, term: 2), at: .a)
    #expect(script.slots(.a) == "3z 4x 6x" && script[.a].replica.log.lastIndex == 2)
    #expect(script[.a].storage.slots.count == 3 && script[.a].storage.firstIndex() == 3)
  }

  @Test("R15: a matching snapshot only advances the commit index, an old one is ignored, and both are acknowledged")
  func otherSnapshots() throws {
    var script = try restamped()
    try script.append(term: 2, through: 4, to: .a)
    try script.step(snapshot(at: 3, term: 2), at: .a)
    #expect(script.commit(.a) == 3 && script.log(.a) == "1:N 2x 3x 4:N")
    #expect(script.sent.last { $0.kind == .appendResponse && $0.from == .a }?.index == 3)
    try script.step(snapshot(at: 1, term: 1), at: .a)
    #expect(script.commit(.a) == 3)
    #expect(script.sent.last { $0.kind == .appendResponse && $0.from == .a }?.index == 3)
  }

  @Test("R12: a candidate whose log ends below the compaction point gets no vote or pre-vote") func safetyNet() throws {
    var script = try ScriptedCluster(3)
    for name in ["2z", "3z"] { try script.lead(.a, appends: name) }
    try script.append(term: 1, through: 3, to: .b)
    try script.acknowledge(from: .b, to: .a)
    #expect(script.commit(.a) == 3)
    try script[.a].storage.createSnapshot(at: 3, confState: nil, data: [])
    try script[.a].storage.compact(to: 3)
    for kind in [MessageKind.preVote, .vote] {
      for (last, isGranted) in [(LogIndex(2), false), (3, true)] {
        var node = script[.a]
        try node.step(Message(kind: kind, to: .a, from: .c, term: 9, logTerm: 8, index: last, fastPath: true))
        var messages = node.ready().messages
        // A leader's answer waits for its write.
        node.advance()
        messages += node.ready().messages
        let answer = messages.last { $0.to == .c }
        #expect(answer?.reject == !isGranted, "\(kind) with a log up to \(last)")
      }
    }
  }

  @Test("R12: compaction cannot go beyond the classic commit index") func compactionLimit() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", "3x", to: .a, .b, .c)
    try script.votes(from: .b, .c, to: .a)
    try script.append(term: 1, through: 2, to: .b)
    try script.acknowledge(from: .b, to: .a)
    #expect(script.commit(.a) == 2 && script.fast(.a) == 3 && script[.a].compactionIndexMax == 2)
    #expect(throws: StorageError.beyondCommit(index: 3, commit: 2)) { try script[.a].storage.compact(to: 3) }
    try script[.a].storage.compact(to: 2)
  }

  private func with(_ message: Message, to node: NodeID) -> Message {
    var message = message
    message.to = node
    message.fastPath = true
    return message
  }
}
