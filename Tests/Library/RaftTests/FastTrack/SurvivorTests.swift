import Raft
import Testing

/// Covers safety checks that could be removed without failing any other test. The first four checks are necessary, as the `break-…`
/// scenarios show. The last check has no effect if all peers behave correctly.
@Suite("Safety checks whose mutants survived other tests") struct SurvivorTests {
  @Test("R9: a repeated grant to the same candidate repeats its reports") func repeatedGrant() throws {
    var script = try ScriptedCluster(4)
    try script.propose("2x", to: .b, .c)
    try script.campaign(.d)
    try script.ask(.b, for: .d)
    try script.ask(.c, for: .d)
    let first = script.sent.count
    try script.ask(.b, for: .d)
    try script.ask(.c, for: .d)
    let grants = script.sent[first...].filter { $0.kind == .voteResponse && !$0.reject }
    #expect(grants.map { ScriptedCluster.text($0.entries) } == ["2x", "2x"])
    // Deliver only the repeated vote responses, as if the first ones were lost.
    for grant in grants { try script.step(grant, at: .d) }
    #expect(script.log(.d) == "1:N 2x 3:N")
  }

  @Test("R7: a leader that decided against its own vote demotes the decided value after a conflict") func decidedAgainstOwnVote() throws {
    var script = try ScriptedCluster(4)
    try script.propose("2x", to: .a, .b, .c, .d)
    try script.propose("3x", to: .b, .c)
    try script.propose("3y", to: .a, .d)
    try script.votes(from: .b, .c, to: .a)
    #expect(script.log(.a) == "1:N 2x 3x" && script.fast(.a) == 3)
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    try script.ask(.d, for: .b)
    try script.win(.b, with: .c, .d)
    try script.append(term: 2, through: 2, to: .a)
    try script.append(term: 2, through: 2, to: .c)
    #expect(script.log(.a) == "1:N 2x" && script.slots(.a) == "3x")
    try script.campaign(.c)
    try script.ask(.a, for: .c)
    try script.ask(.d, for: .c)
    #expect(script.hints(of: .a, to: .c) == "3x" && script.hints(of: .d, to: .c) == "3y")
    try script.win(.c, with: .a, .d)
    #expect(script.log(.c) == "1:N 2x 3x 4:N")
  }

  @Test("R14.2: a new leader stays off the fast track until an inherited configuration change is applied") func inheritedConfChange() throws
  {
    var disk = try SlowDisk(2, of: 4)
    disk.holdsApplication = true
    let noop = Entry(term: 1, index: 1, insertedBy: .leader, content: ContentID(node: 1, incarnation: 1, sequence: 1))
    let change = AnyConfChange.v1(ConfChange(kind: .removeNode, node: 1)).encoded()
    let inherited = Entry(term: 1, index: 2, kind: change.kind, insertedBy: .leader, data: change.data)
    try disk.step(Message(kind: .append, from: 1, term: 1, entries: [noop, inherited], commit: 1))
    try disk.writeAll()
    try disk.node.campaign()
    disk.collect()
    try disk.writeAll()
    for voter: NodeID in [3, 4] { try disk.step(Message(kind: .voteResponse, from: voter, term: 2)) }
    try disk.writeAll()
    for voter: NodeID in [3, 4] { try disk.step(Message(kind: .appendResponse, from: voter, term: 2, index: 3)) }
    try disk.writeAll()
    #expect(disk.node.basicStatus.softState.role == .leader && disk.node.basicStatus.hardState.commit == 3)
    #expect(disk.node.fastStatus.closedReason == .confChangePending(2))
  }

  @Test("R11: completing an older term's write does not mark its replacement as stable") func olderWrite() throws {
    var disk = try SlowDisk(3, of: 3)
    try disk.writeAll()
    func entry(_ index: LogIndex, _ term: Term, by leader: NodeID) -> Entry {
      Entry(term: term, index: index, insertedBy: .leader, content: ContentID(node: leader, incarnation: 1, sequence: index))
    }
    try disk.step(Message(kind: .append, from: 1, term: 1, entries: [entry(1, 1, by: 1), entry(2, 1, by: 1)]))
    try disk.step(Message(kind: .append, from: 2, term: 2, logTerm: 1, index: 1, entries: [entry(2, 2, by: 2)]))
    try disk.writeOne()
    #expect(disk.node.storage.lastIndex() == 2)
    #expect(disk.node.replica.log.entry(at: 2)?.content.node == 2)
    try disk.writeAll()
    #expect(disk.node.replica.log.entry(at: 2)?.content.node == 2)
  }

  @Test("R15: both commit indexes are capped at the last index that an append shows to match, even if the log is longer") func clamp()
    throws
  {
    var script = try ScriptedCluster(3)
    try script.lead(.a, appends: "2x")
    try script.deliver(.append, from: .a, to: .b)
    #expect(script.log(.b) == "1:N 2x")
    // This append matches the log only up to index 1, but its commit index is 2. A correct leader never sends such a message, so the test
    // has to construct it.
    try script.step(Message(kind: .append, from: .c, term: 2, logTerm: 1, index: 1, commit: 2, fastCommit: 2), at: .b)
    #expect(script.commit(.b) == 1 && script.fast(.b) <= 1)
  }
}
