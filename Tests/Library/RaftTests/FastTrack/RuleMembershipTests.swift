import Raft
import Testing

/// Rules R13 and R14: how configuration changes interact with the fast track.
@Suite("Rules R13 and R14: configuration changes and the fast track") struct RuleMembershipTests {
  @Test("R13: a follower forwards a configuration change to the leader even if the fast track is open") func notProposedFast() throws {
    var script = try ScriptedCluster(3)
    try script.change(.b, .addLearnerNode, .d)
    #expect(script.sent.contains { $0.kind == .propose && $0.from == .b && $0.to == .a })
    #expect(!script.sent.contains { $0.kind == .fastProposal })
  }

  @Test("R13: a configuration change is rejected in fast proposals, fast votes and reports") func notOnTheFastTrack() throws {
    var script = try ScriptedCluster(3)
    var entry = ScriptedCluster.entry("2x")
    entry.kind = .confChange
    try script.campaign(.b)
    for (kind, term) in [(MessageKind.fastProposal, Term(0)), (.fastVote, 1), (.voteResponse, 2)] {
      let node: NodeID = kind == .voteResponse ? .b : .a
      let from: NodeID = kind == .fastProposal ? .client : .c
      let message = Message(kind: kind, to: node, from: from, term: term, entries: [entry], fastPath: true)
      #expect(throws: RaftError.self) { try script[node].step(message) }
    }
    #expect(script.role(.b) == .candidate && script[.a].fastStatus.tallies.isEmpty)
  }

  @Test("R13: a conflict drops a configuration change and demotes the entries around it") func notDemoted() throws {
    var script = try ScriptedCluster(3)
    try script.lead(.a, appends: "2z")
    try script.lead(.a, appends: "3z")
    try script.change(.a, .addLearnerNode, .d)
    try script.lead(.a, appends: "5z")
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    try script.win(.b, with: .c)
    try script.append(term: 2, through: 2, to: .a)
    #expect(script.log(.a) == "1:N 2:N" && script.slots(.a) == "3z 5z")
  }

  @Test("R14.1: no configuration change is accepted before the leader's no-op commits, or while another is unapplied") func admission()
    throws
  {
    var script = try ScriptedCluster(3)
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    try script.win(.b, with: .c)
    try script.change(.b, .addLearnerNode, .d)
    #expect(script.log(.b) == "1:N 2:N 3:N")
    try script.append(term: 2, through: 3, to: .c)
    try script.acknowledge(from: .c, to: .b)
    try script.change(.b, .addLearnerNode, .d)
    try script.change(.b, .addLearnerNode, .e)
    #expect(script.log(.b) == "1:N 2:N 3:N 4:C 5:N")
    #expect(script.decisions(.b).count { if case .confChangeRefused = $0 { true } else { false } } == 2)
  }

  @Test("R14.2: with an unapplied configuration change in the log, proposals are appended at once and nothing commits fast") func closed()
    throws
  {
    var script = try ScriptedCluster(3)
    try script.change(.a, .addLearnerNode, .d)
    #expect(script[.a].fastStatus.closedReason == .confChangePending(2))
    try script.propose("3x", to: .a, .b, .c)
    #expect(script.log(.a) == "1:N 2:C 3x")
    try script.votes(from: .b, .c, to: .a)
    #expect(script.fast(.a) == 0)
    #expect(script.slots(.b) == "3x")
  }

  @Test("R14.3: the fast track reopens once a no-op after the applied change is committed") func barrier() throws {
    var script = try ScriptedCluster(3)
    try script.change(.a, .addLearnerNode, .d)
    try script.append(term: 1, through: 2, to: .b)
    try script.acknowledge(from: .b, to: .a)
    #expect(script.log(.a) == "1:N 2:C 3:N")
    #expect(script[.a].fastStatus.barrier == 3)
    #expect(script[.a].fastStatus.closedReason == .barrierUncommitted(barrier: 3, commit: 2))
    try script.append(term: 1, through: 3, to: .b, commit: 2)
    try script.append(term: 1, through: 3, to: .c, commit: 2)
    try script.propose("4x", to: .b, .c)
    try script.votes(from: .b, .c, to: .a)
    #expect(script.log(.a) == "1:N 2:C 3:N 4x" && script.fast(.a) == 0)
    try script.acknowledge(from: .b, to: .a)
    #expect(script[.a].fastStatus.closedReason == nil && script.commit(.a) == 3 && script.fast(.a) == 4)
  }

  @Test("R14.3: pending slots are appended before the no-op that follows a change") func heldBeforeBarrier() throws {
    var script = try ScriptedCluster(3)
    try script.change(.a, .removeNode, .c)
    script[.a].transferLeader(to: .c)
    try script.propose("3x", to: .a)
    #expect(script.log(.a) == "1:N 2:C" && script.slots(.a) == "3x")
    try script.append(term: 1, through: 2, to: .b)
    try script.acknowledge(from: .b, to: .a)
    #expect(script.log(.a) == "1:N 2:C 3x 4:N" && script[.a].fastStatus.barrier == 4)
  }

  @Test("R14.3: a leader that steps down after its removal appends no no-op") func stepsDown() throws {
    var script = try ScriptedCluster(3) { $0.stepDownOnRemoval = true }
    try script.change(.a, .removeNode, .a)
    try script.append(term: 1, through: 2, to: .b)
    try script.acknowledge(from: .b, to: .a)
    #expect(script.role(.a) == .follower && script.log(.a) == "1:N 2:C")
  }

  @Test("R14.4: the commit index is persisted in the same write as the entries that it arrived with") func commitWithItsEntries() throws {
    var script = try ScriptedCluster(3)
    let entry = Entry(term: 1, index: 2, insertedBy: .leader, content: ContentID(node: .a, incarnation: 1, sequence: 7))
    let message = Message(
      kind: .append, to: .b, from: .a, term: 1, logTerm: 1, index: 1, entries: [entry], commit: 2, fastPath: true)
    try script[.b].step(message)
    let ready = script[.b].ready()
    #expect(ready.storageWrite.entries == [entry] && ready.storageWrite.hardState?.commit == 2)
    #expect(ready.messages.contains { $0.kind == .appendResponse && $0.index == 2 })
  }

  @Test("R14.5: a node with a committed but unapplied configuration change does not campaign, even after a restart")
  func noCampaign() throws {
    var script = try ScriptedCluster(3)
    try script.change(.a, .addLearnerNode, .d)
    let message = try #require(script.sent.last { $0.kind == .append && $0.to == .b && $0.entries.last?.kind == .confChange })
    var commit = message
    commit.commit = 2
    var node = script[.b]
    try node.step(commit)
    let ready = node.ready()
    try node.storage.write(ready.storageWrite)
    try node.campaign()
    #expect(node.basicStatus.softState.role == .follower)

    var config = Config.published(id: .b)
    config.enableFastPath = true
    var restarted = try RawNode(underTest: config, storage: node.storage)
    try restarted.campaign()
    #expect(restarted.basicStatus.softState.role == .follower)
    while restarted.hasReady() {
      let ready = restarted.ready()
      try restarted.storage.write(ready.storageWrite)
      for entry in ready.committedEntries {
        if let change = try entry.confChange() { try restarted.applyConfChange(change) }
      }
      restarted.advance()
    }
    try restarted.campaign()
    #expect(restarted.basicStatus.softState.role == .candidate)
  }

  @Test("R14.6: a learner fills slots, but its fast votes, grants and reports don't count") func learners() throws {
    var script = try ScriptedCluster(3, learners: 1)
    try script.propose("2x", to: .b, .d)
    #expect(script.slots(.d) == "2x")
    try script.votes(from: .d, .b, to: .a)
    #expect(script.log(.a) == "1:N" && script[.a].fastStatus.tallies.map(\.voteCount) == [1])
    try script.campaign(.c)
    let term = script[.c].basicStatus.hardState.term
    try script.step(Message(kind: .voteResponse, from: .d, term: term, entries: [ScriptedCluster.entry("2x")]), at: .c)
    #expect(script.role(.c) == .candidate)
    try script.ask(.a, for: .c)
    try script.win(.c, with: .a)
    #expect(script.log(.c) == "1:N 2:N")
  }

  @Test("R14: the fast track requires configuration change validation") func validationStaysOn() {
    var config = Config.published(id: 1)
    config.enableFastPath = true
    config.disableConfChangeValidation = true
    #expect { try RawNode(underTest: config, storage: MemoryStorage()) } throws: {
      ($0 as? ConfigError)?.field == "disableConfChangeValidation"
    }
  }
}
