import Raft
import Testing

/// Equivalents of other implementations' fast-track tests that involve membership and term changes.
@Suite("Cases from other implementations' fast-track tests: membership and terms") struct MembershipEquivalentTests {
  @Test("The quorum changes when a configuration change is applied, not before") func quorumSwitches() throws {
    var script = try ScriptedCluster(4)
    try script.propose("2x", to: .a, .b, .c)
    try script.votes(from: .b, to: .a)
    #expect(script[.a].fastStatus.tallies.first?.fastQuorum == 3 && script[.a].fastStatus.tallies.first?.voterCount == 4)
    try script.votes(from: .c, to: .a)
    #expect(script.fast(.a) == 2)
    try script.change(.a, .removeNode, .d)
    #expect(script[.a].replica.tracker.voterNodes.count == 4)
    for node in [NodeID.b, .c] { try script.append(term: 1, through: 3, to: node) }
    try script.acknowledge(from: .b, .c, to: .a)
    #expect(script[.a].replica.tracker.voterNodes == [1, 2, 3])
    for node in [NodeID.b, .c] { try script.append(term: 1, through: 4, to: node) }
    try script.acknowledge(from: .b, to: .a)
    #expect(script[.a].fastStatus.closedReason == nil)
    try script.propose("5x", to: .a, .b, .c)
    try script.votes(from: .b, to: .a)
    #expect(script[.a].fastStatus.tallies.map(\.voterCount) == [3] && script.fast(.a) == 2)
    try script.votes(from: .c, to: .a)
    #expect(script.fast(.a) == 5)
  }

  @Test("A learner's votes count once it is promoted") func promotion() throws {
    var script = try ScriptedCluster(3, learners: 1)
    try script.propose("2x", to: .d)
    try script.votes(from: .d, to: .a)
    #expect(script[.a].fastStatus.tallies.isEmpty)
    try script.change(.a, .addNode, .d)
    for node in [NodeID.b, .d] { try script.append(term: 1, through: 2, to: node, commit: 2) }
    try script.acknowledge(from: .b, to: .a)
    for node in [NodeID.b, .d] { try script.append(term: 1, through: 3, to: node) }
    try script.acknowledge(from: .b, .d, to: .a)
    #expect(script[.a].fastStatus.closedReason == nil)
    try script.propose("4x", to: .a, .c, .d)
    try script.votes(from: .d, to: .a)
    #expect(script[.a].fastStatus.tallies.last?.candidates.first?.voters == [.a, .d])
  }

  @Test("Removing a node under contention loses no other node's proposal and duplicates none") func removal() throws {
    var cluster = try TestCluster(4)
    try cluster[1].campaign()
    try cluster.settle()
    try cluster[1].proposeConfChange(.v1(ConfChange(kind: .removeNode, node: 4)))
    for id in NodeID(2)...4 { try cluster[id].propose([UInt8(id.value)]) }
    try cluster.settle()
    try cluster.tick(40)
    #expect(cluster[1].replica.tracker.voterNodes == [1, 2, 3])
    let applied = cluster.applied[0].compactMap(\.data.first).filter { [2, 3, 4].contains($0) }
    #expect(Set(applied).isSuperset(of: [2, 3]) && applied.count == Set(applied).count)
    for id in 2...3 { #expect(cluster.applied[id - 1].map(\.content) == cluster.applied[0].map(\.content)) }
  }

  @Test("Votes from unknown and removed nodes are not counted") func nonMembers() throws {
    var script = try ScriptedCluster(3)
    let vote = { (from: NodeID) in
      Message(kind: .fastVote, to: .a, from: from, term: 1, entries: [ScriptedCluster.entry("2x")], fastPath: true)
    }
    #expect(throws: RaftError.stepPeerNotFound) { try script[.a].step(vote(77)) }
    var five = try ScriptedCluster(5)
    try five.propose("4x", to: .b, .c)
    try five.change(.a, .removeNode, .e)
    for node in [NodeID.b, .c] { try five.append(term: 1, through: 2, to: node) }
    try five.acknowledge(from: .b, .c, to: .a)
    #expect(throws: RaftError.stepPeerNotFound) { try five[.a].step(vote(.e)) }
    #expect(five[.a].fastStatus.tallies.isEmpty)
  }

  @Test("a joint configuration needs both halves") func jointNeedsBoth() throws {
    var script = try ScriptedCluster(3, learners: 2)
    let change = ConfChangeV2(
      transition: .jointExplicit,
      changes: [
        ConfChangeSingle(kind: .addNode, node: .d), ConfChangeSingle(kind: .addNode, node: .e),
        ConfChangeSingle(kind: .removeNode, node: .b), ConfChangeSingle(kind: .removeNode, node: .c),
      ])
    try script[.a].proposeConfChange(.v2(change))
    try script.observe()
    for node in [NodeID.b, .d] { try script.append(term: 1, through: 2, to: node, commit: 2) }
    try script.acknowledge(from: .b, to: .a)
    #expect(script[.a].replica.tracker.config.voters.isJoint && script.log(.a) == "1:N 2:C 3:N")
    // The incoming voters alone can neither commit nor elect a leader, and the fast track is closed.
    for node in [NodeID.d, .e] { try script.append(term: 1, through: 3, to: node, commit: 2) }
    try script.acknowledge(from: .d, .e, to: .a)
    #expect(script.commit(.a) == 2)
    try script.propose("4x", to: .a, .d, .e)
    try script.votes(from: .d, .e, to: .a)
    #expect(script.fast(.a) == 0 && script[.a].fastStatus.closedReason == .jointConfiguration)
    try script.campaign(.d)
    try script.ask(.e, for: .d)
    try script.deliver(.voteResponse, from: .e, to: .d)
    #expect(script.role(.d) == .candidate)
    // Votes from the outgoing voters complete the joint quorum. Recovery counts the entries reported by both incoming and outgoing voters.
    for node in [NodeID.b, .c] { try script.ask(node, for: .d) }
    try script.win(.d, with: .b, .c)
    #expect(script.log(.d).hasPrefix("1:N 2:C 3:N 4x"))
  }

  @Test("A committed entry is never overwritten, even by a leader that lacks it") func neverOverwritten() throws {
    var script = try ScriptedCluster(3)
    try script.lead(.a, appends: "2z")
    try script.append(term: 1, through: 2, to: .b, commit: 2)
    var other = ScriptedCluster.entry("2x")
    other.term = 5
    other.insertedBy = .leader
    let message = Message(kind: .append, to: .b, from: .c, term: 5, logTerm: 1, index: 1, entries: [other], fastPath: true)
    try script[.b].step(message)
    try script.observe()
    #expect(script.log(.b) == "1:N 2z")
    #expect(script.sent.last { $0.kind == .appendResponse && $0.from == .b && $0.to == .c }?.index == 2)
    var behind = message
    behind.index = 2
    behind.logTerm = 1
    behind.entries[0].index = 3
    try script[.b].step(behind)
    #expect(script.log(.b) == "1:N 2z 2x", "an entry named 2x, at index 3")
  }

  @Test("Votes from an old term never commit, however late they arrive") func oldVotes() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", to: .a, .b, .c)
    try script.campaign(.b)
    try script.ask(.a, for: .b)
    try script.win(.b, with: .a)
    try script.append(term: 2, through: 3, to: .a)
    try script.campaign(.a)
    try script.ask(.b, for: .a)
    try script.win(.a, with: .b)
    try script.votes(from: .b, .c, to: .a)
    #expect(script.fast(.a) == 0 && script.commit(.a) == 1 && script[.a].fastStatus.tallies.isEmpty)
  }

  @Test("The leader's decision replaces only the slot at its own index") func onlyTheChosenIndex() throws {
    var script = try ScriptedCluster(5)
    try script.propose("2y", "3y", "4y", to: .b)
    try script.propose("2x", to: .a, .c, .d)
    try script.votes(from: .c, .d, to: .a)
    #expect(script.log(.a) == "1:N 2x")
    try script.append(term: 1, through: 2, to: .b)
    #expect(script.log(.b) == "1:N 2x" && script.slots(.b) == "3y 4y")
    #expect(script[.b].storage.slots.map(\.index) == [3, 4])
  }
}
