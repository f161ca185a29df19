import Raft
import Testing

/// Tests when reads may be served (rule R16), and that all members must agree on whether the fast track is enabled (rule R17).
@Suite("Rules R16 and R17: reads and the cluster-wide setting") struct RuleReadTests {
  /// Returns a cluster in which B leads term 2 and has recovered x at indexes 2 and 3. Only index 2 is committed on the classic track.
  private func recovering(_ option: ReadOnlyOption) throws -> ScriptedCluster {
    var script = try ScriptedCluster(3) {
      $0.readOnlyOption = option
      $0.checkQuorum = option == .leaseBased
    }
    try script.propose("2x", "3x", to: .a, .b, .c)
    try script.votes(from: .b, .c, to: .a)
    #expect(script.fast(.a) == 3)
    for node in [NodeID.b, .c] { for _ in 0..<10 { script[node].tick() } }
    try script.observe()
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    try script.win(.b, with: .c)
    try script.append(term: script[.b].basicStatus.hardState.term, through: 2, to: .c)
    try script.acknowledge(from: .c, to: .b)
    #expect(script.commit(.b) == 2 && script[.b].replica.log.entry(at: 2)?.term == script[.b].basicStatus.hardState.term)
    return script
  }

  @Test("R16: a read waits for the leader's no-op, not for any entry of its term", arguments: [ReadOnlyOption.safe, .leaseBased])
  func waitsForNoop(_ option: ReadOnlyOption) throws {
    var script = try recovering(option)
    script[.b].readIndex(context: [1])
    try script.observe()
    try script.deliver(.heartbeat, from: .b, to: .c)
    try script.deliver(.heartbeatResponse, from: .c, to: .b)
    #expect(script.cluster.readStates[1].isEmpty)
    try script.append(term: script[.b].basicStatus.hardState.term, through: 4, to: .c)
    try script.acknowledge(from: .c, to: .b)
    try script.deliver(.heartbeat, from: .b, to: .c)
    try script.deliver(.heartbeatResponse, from: .c, to: .b)
    #expect(script.cluster.readStates[1].map(\.index) == [4])
  }

  @Test("R16: a single node waits for its no-op too") func singleNode() throws {
    var disk = try SlowDisk(1, of: 1)
    try disk.node.campaign()
    disk.collect()
    while disk.node.basicStatus.softState.role != .leader { try disk.writeOne() }
    disk.node.readIndex(context: [1])
    disk.collect()
    #expect(disk.readStates.isEmpty)
    try disk.writeAll()
    #expect(disk.readStates == [ReadState(index: 1, requestContext: [1])])
  }

  @Test("R16: the read index is the higher of the two commit indexes") func readsSeeFastCommits() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", to: .a, .b, .c)
    try script.votes(from: .b, .c, to: .a)
    #expect(script.fast(.a) == 2 && script.commit(.a) == 1)
    script[.a].readIndex(context: [7])
    try script.observe()
    try script.deliver(.heartbeat, from: .a, to: .b)
    try script.deliver(.heartbeatResponse, from: .b, to: .a)
    #expect(script.cluster.readStates[0] == [ReadState(index: 2, requestContext: [7])])
  }

  @Test(
    "R17: messages from a member with the fast track disabled are ignored, including their term",
    arguments: [
      MessageKind.append, .appendResponse, .vote, .voteResponse, .preVote, .preVoteResponse, .snapshot, .heartbeat, .heartbeatResponse,
      .timeoutNow, .fastProposal, .fastVote,
    ])
  func refused(_ kind: MessageKind) throws {
    var script = try ScriptedCluster(3)
    let before = script[.b].replica.hardState
    var message = Message(kind: kind, to: .b, from: .c, term: 8, logTerm: 7, index: 5)
    message.snapshot = Snapshot(confState: ConfState(voters: [1, 2, 3]), index: 5, term: 7)
    let isFromLeader = [.append, .heartbeat, .snapshot].contains(kind)
    let errors = script[.b].step(batch: [message])
    #expect(errors.count == (isFromLeader ? 1 : 0))
    try script.observe()
    #expect(script[.b].replica.hardState == before && script.role(.b) == .follower && script.slots(.b) == "")
    #expect(script.decisions(.b).contains { if case .messageIgnored(kind, .c, _) = $0 { true } else { false } })
  }

  @Test("R17: suspending fast proposals affects nothing else") func liveSwitch() throws {
    var script = try ScriptedCluster(3)
    for node in [NodeID.a, .b, .c] { script[node].fastProposalsSuspended = true }
    try script[.b].propose([1])
    try script.observe()
    #expect(script.sent.contains { $0.kind == .propose && $0.from == .b } && !script.sent.contains { $0.kind == .fastProposal })
    try script.propose("2x", to: .a, .b, .c)
    try script.votes(from: .b, .c, to: .a)
    #expect(script.fast(.a) == 2)
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    #expect(script.hints(of: .c, to: .b) == "2x")
  }
}
