import Raft
import Testing

/// Replays the mutants' counterexamples on the correct implementation. After each step, `observe()` checks that no index is committed with
/// two values. Each test also asserts that the mutant's mistake does not happen.
@Suite("The mutants' counterexamples are safe with all rules on") struct ScheduleTests {
  @Test("M1: two of four are not a quorum") func halfIsNoMajority() throws {
    var script = try ScriptedCluster(4)
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    try script.lead(.a, appends: "2x")
    try script.append(term: 1, through: 2, to: .d)
    try script.acknowledge(from: .d, to: .a)
    #expect(script.commit(.a) == 1)
    try script.deliver(.voteResponse, from: .c, to: .b)
    #expect(script.role(.b) == .candidate)
  }

  @Test("M2: a classic quorum of votes commits nothing fast") func fastQuorumIsLarger() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", to: .b)
    try script.propose("2y", to: .c)
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    #expect(script.hints(of: .c, to: .b) == "2y")
    try script.propose("2x", to: .a)
    try script.votes(from: .b, to: .a)
    #expect(script.log(.a) == "1:N 2x")
    #expect(script.fast(.a) == 0)
    try script.win(.b, with: .c)
    #expect(script.log(.b) == "1:N 2y 3:N")
    try script.append(term: 2, through: 2, to: .a)
    #expect(script.log(.a) == "1:N 2y")
  }

  @Test("M4: entries truncated by a conflict are demoted and reported") func demotion() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", "3x", to: .b, .c)
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    #expect(script.hints(of: .c, to: .b) == "2x 3x")
    try script.propose("2x", to: .a)
    try script.votes(from: .b, .c, to: .a)
    try script.propose("3x", to: .a)
    try script.votes(from: .b, .c, to: .a)
    #expect(script.fast(.a) == 3)
    try script.win(.b, with: .c)
    #expect(script.log(.b) == "1:N 2x 3x 4:N")
    try script.append(term: 2, through: 2, to: .a)
    #expect(script.log(.a) == "1:N 2x" && script.slots(.a) == "3x")
    try script.propose("3y", to: .a)
    #expect(script.slots(.a) == "3x")
    try script.campaign(.a)
    try script.ask(.c, for: .a)
    #expect(script.hints(of: .c, to: .a) == "3x")
    try script.win(.a, with: .c)
    #expect(script.log(.a) == "1:N 2x 3x 4:N")
    try script.append(term: 3, through: 3, to: .b)
    #expect(script.log(.b) == "1:N 2x 3x")
  }

  /// Runs the schedule up to the point where C, which has part of term 2's log, requests a vote from the deposed leader A.
  private func staleLeaderIsAsked() throws -> ScriptedCluster {
    var script = try ScriptedCluster(4)
    try script.propose("2x", to: .b, .c, .d)
    try script.propose("3x", to: .b, .c)
    try script.propose("3y", to: .d)
    try script.campaign(.b)
    try script.ask(.d, for: .b)
    try script.ask(.c, for: .b)
    #expect(script.hints(of: .d, to: .b) == "2x 3y" && script.hints(of: .c, to: .b) == "2x 3x")
    try script.propose("3x", to: .a)
    try script.votes(from: .b, .c, .d, to: .a)
    #expect(script.log(.a) == "1:N 2x 3x" && script.fast(.a) == 3)
    try script.win(.b, with: .c, .d)
    #expect(script.log(.b) == "1:N 2x 3x 4:N")
    try script.append(term: 2, through: 2, to: .c)
    try script.campaign(.c)
    return script
  }

  @Test("M5: a deposed leader reports the entries that it appended") func staleLeaderApprovedHints() throws {
    var script = try staleLeaderIsAsked()
    try script.ask(.a, for: .c)
    try script.ask(.d, for: .c)
    #expect(script.hints(of: .a, to: .c) == "3x" && script.hints(of: .d, to: .c) == "3y")
    try script.win(.c, with: .a, .d)
    #expect(script.log(.c) == "1:N 2x 3x 4:N")
    try script.append(term: 3, through: 3, to: .b)
    try script.append(term: 3, through: 3, to: .d)
    #expect(script.log(.b) == "1:N 2x 3x" && script.log(.d) == "1:N 2x 3x")
  }

  @Test("M16: entries that are only fast-committed cannot be compacted") func compaction() throws {
    var script = try staleLeaderIsAsked()
    #expect(script[.a].compactionIndexMax == 1 && script[.a].basicStatus.applied == 3)
    #expect(throws: StorageError.beyondCommit(index: 3, commit: 1)) { try script[.a].storage.compact(to: 3) }
    #expect(throws: StorageError.beyondCommit(index: 3, commit: 1)) {
      try script[.a].storage.createSnapshot(at: 3, confState: nil, data: [])
    }
    try script.ask(.a, for: .c)
    #expect(script.hints(of: .a, to: .c) == "3x")
  }

  @Test("M8: a candidate recovers the entries that its voters report") func hints() throws {
    var script = try ScriptedCluster(4)
    try script.propose("2x", to: .b, .c)
    try script.campaign(.d)
    try script.ask(.b, for: .d)
    try script.ask(.c, for: .d)
    try script.propose("2x", to: .a)
    try script.votes(from: .b, .c, to: .a)
    #expect(script.fast(.a) == 2)
    try script.win(.d, with: .b, .c)
    #expect(script.log(.d) == "1:N 2x 3:N")
    try script.append(term: 2, through: 2, to: .a)
    try script.append(term: 2, through: 2, to: .b)
    #expect(script.log(.a) == "1:N 2x" && script.log(.b) == "1:N 2x")
  }

  @Test("M12: recovered entries get the new term") func newTerm() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", to: .b)
    try script.campaign(.c)
    try script.ask(.b, for: .c)
    #expect(script.hints(of: .b, to: .c) == "2x")
    try script.lead(.a, appends: "2y")
    try script.win(.c, with: .b)
    #expect(script[.c].replica.log.entry(at: 2)?.term == 2)
    try script.append(term: 2, through: 3, to: .a)
    #expect(script.log(.a) == "1:N 2x 3:N")
    try script.acknowledge(from: .a, to: .c)
    #expect(script.commit(.c) == 3)
    try script.campaign(.a)
    try script.ask(.b, for: .a)
    try script.win(.a, with: .b)
    #expect(script.log(.a) == "1:N 2x 3:N 4:N")
    try script.append(term: 3, through: 4, to: .c)
    try script.acknowledge(from: .c, to: .a)
    #expect(script.commit(.a) == 4)
  }

  @Test("M22: a fast commit does not advance the classic commit index, below which entries are immutable") func twoCommitIndexes() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", to: .b, .c)
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    try script.propose("2x", to: .a)
    try script.votes(from: .b, .c, to: .a)
    #expect(script.fast(.a) == 2 && script.commit(.a) == 1)
    try script.win(.b, with: .c)
    #expect(script.log(.b) == "1:N 2x 3:N")
    try script.deliver(.append, from: .b, to: .a)
    let answer = script.sent.last { $0.kind == .appendResponse && $0.from == .a && $0.to == .b }
    #expect(answer?.reject == false && answer?.index == 3)
    #expect(script[.a].replica.log.entry(at: 2)?.term == 2)
    try script.acknowledge(from: .a, to: .b)
    try script.lead(.b, appends: "4z")
    try script.deliver(.append, from: .b, to: .a)
    #expect(script.log(.a) == "1:N 2x 3:N 4z")
  }

  @Test("M21: a stale configuration change is neither demoted nor reported") func confChanges() throws {
    var script = try ScriptedCluster(3)
    try script.lead(.a, appends: "2x")
    try script.lead(.a, appends: "3x")
    try script.change(.a, .addNode, .d)
    #expect(script.log(.a) == "1:N 2x 3x 4:C")
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    try script.win(.b, with: .c)
    try script.append(term: 2, through: 2, to: .c)
    try script.acknowledge(from: .c, to: .b)
    try script.change(.b, .removeNode, .a)
    try script.append(term: 2, through: 3, to: .c)
    #expect(script.log(.b) == "1:N 2:N 3:C" && script.log(.c) == "1:N 2:N 3:C")
    try script.campaign(.c)
    try script.ask(.a, for: .c)
    #expect(script.hints(of: .a, to: .c) == "")
    try script.win(.c, with: .a)
    #expect(script.log(.c) == "1:N 2:N 3:C 4:N")
    try script.append(term: 3, through: 4, to: .a)
    #expect(script.log(.a) == "1:N 2:N 3:C 4:N" && script.slots(.a) == "")
    try script.acknowledge(from: .a, to: .c)
    #expect(script.commit(.c) == 4 && script[.c].replica.tracker.voterNodes == [.b, .c])
    try script.campaign(.a)
    try script.ask(.b, for: .a)
    try script.win(.a, with: .b)
    try script.append(term: 4, through: 5, to: .b)
    try script.lead(.c, appends: "6x")
    try script.deliver(.append, from: .c, to: .b)
    #expect(script.log(.b) == "1:N 2:N 3:C 4:N 5:N" && script.commit(.c) == 4)
  }
}
