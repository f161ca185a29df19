import Raft
import Testing

/// Rules R1 to R5: when a node may vote, how votes are counted, and when an entry is fast-committed.
@Suite("Rules R1 to R5, from a vote to a fast commit") struct RuleVotingTests {
  @Test("R1: the fast quorum is the smallest that has a strict majority in every classic quorum") func quorums() {
    for count in 1...200 {
      let classic = QuorumSize.classic(voters: count)
      let fast = QuorumSize.fast(voters: count)
      #expect(2 * classic > count && 2 * (classic - 1) <= count)
      #expect(classic > 2 * (count - fast) && fast <= count)
      #expect(fast == 1 || classic <= 2 * (count - fast + 1))
    }
  }

  @Test("R2: a node that does not share the log prefix of its term's leader neither fills slots nor votes") func voterGate() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", to: .c)
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    try script.propose("2x", "3x", to: .c)
    #expect(script.slots(.c) == "2x")
    #expect(!script.sent.contains { $0.kind == .fastVote && $0.from == .c && $0.term == 2 })
    try script.win(.b, with: .c)
    try script.deliver(.append, from: .b, to: .c)
    try script.propose("4x", to: .c)
    #expect(script.slots(.c) == "4x")
    #expect(script.sent.contains { $0.kind == .fastVote && $0.from == .c && $0.to == .b && $0.term == 2 && $0.index == 4 })
  }

  @Test("R2: a filled slot keeps its value, and the vote carries that whole entry and the term") func firstValueWins() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", to: .b)
    try script.propose("2y", to: .b)
    #expect(script.slots(.b) == "2x")
    let votes = script.sent.filter { $0.kind == .fastVote && $0.from == .b }
    #expect(votes.count == 2)
    for vote in votes {
      #expect(vote.to == .a && vote.term == 1 && !vote.reject)
      #expect(vote.entries.map(\.content) == [ScriptedCluster.entry("2x").content] && vote.entries[0].data == Array("2x".utf8))
    }
  }

  @Test("R2: nothing is inserted at or below the last leader-approved entry") func coveredIndex() throws {
    var script = try ScriptedCluster(3)
    try script.lead(.a, appends: "2z")
    try script.append(term: 1, through: 2, to: .b)
    try script.propose("1x", "2x", to: .b)
    #expect(script.slots(.b) == "" && script.log(.b) == "1:N 2z")
  }

  @Test("R2: votes from another term, or without one, are not counted") func votesOfOtherTerms() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", to: .b, .c)
    try script.campaign(.b)
    try script.ask(.c, for: .b)
    try script.win(.b, with: .c)
    #expect(script.log(.b) == "1:N 2x 3:N")
    for voter in [NodeID.a, .c] {
      var vote = Message(kind: .fastVote, from: voter, term: 1, entries: [ScriptedCluster.entry("4x")])
      try script.step(vote, at: .b)
      vote.term = 0
      vote.fastPath = true
      #expect(throws: RaftError.self) { try script[.b].step(vote) }
    }
    #expect(script[.b].fastStatus.tallies.isEmpty)
    try script.step(Message(kind: .fastVote, from: .c, term: 2, entries: [ScriptedCluster.entry("4x")]), at: .b)
    #expect(script.log(.b) == "1:N 2x 3:N 4x")
  }

  @Test("R2: a proposal carries no term, so that no proposer can depose a leader") func proposalsCarryNoTerm() throws {
    var script = try ScriptedCluster(3)
    var message = Message(kind: .fastProposal, from: .client, term: 7, entries: [ScriptedCluster.entry("2x")])
    message.fastPath = true
    #expect(throws: RaftError.self) { try script[.a].step(message) }
    #expect(script.role(.a) == .leader && script.slots(.a) == "")
  }

  @Test("R3: a leader commits nothing fast before its own no-op is classically committed") func leaderGate() throws {
    var script = try ScriptedCluster(3)
    try script.campaign(.b)
    try script.ask(.a, for: .b)
    try script.ask(.c, for: .b)
    try script.win(.b, with: .c)
    try script.append(term: 2, through: 2, to: .a)
    try script.append(term: 2, through: 2, to: .c)
    try script.propose("3x", to: .a, .b, .c)
    try script.votes(from: .a, .c, to: .b)
    #expect(script.log(.b) == "1:N 2:N 3x" && script.fast(.b) == 0)
    #expect(script[.b].fastStatus.closedReason == .noopUncommitted(noop: 2, commit: 1))
    try script.acknowledge(from: .c, to: .b)
    #expect(script.commit(.b) == 2 && script.fast(.b) == 3)
  }

  @Test("R4: with a classic quorum of votes, the leader appends the value with the most votes in its own term") func plurality() throws {
    var script = try ScriptedCluster(5)
    try script.propose("2x", to: .c, .d)
    try script.propose("2y", to: .b)
    try script.votes(from: .b, .c, to: .a)
    #expect(script.log(.a) == "1:N")
    try script.votes(from: .d, to: .a)
    #expect(script.log(.a) == "1:N 2x")
    #expect(script[.a].replica.log.entry(at: 2)?.term == 1 && script[.a].replica.log.entry(at: 2)?.insertedBy == .leader)
    #expect(script.sent.contains { $0.kind == .append && $0.entries.last?.data == Array("2x".utf8) })
  }

  @Test("R4: a tie goes to the lowest content ID, regardless of arrival order") func ties() throws {
    for order in [[NodeID.b, .c], [.c, .b]] {
      var script = try ScriptedCluster(3)
      try script.propose("2x", to: .b)
      try script.propose("2y", to: .c)
      for voter in order { try script.votes(from: voter, to: .a) }
      #expect(script.log(.a) == "1:N 2y")
    }
  }

  @Test("R4: later votes do not change a decision") func decisionIsFinal() throws {
    var script = try ScriptedCluster(5)
    try script.propose("2y", to: .b, .c)
    try script.propose("2x", to: .a, .d, .e)
    try script.votes(from: .b, .c, to: .a)
    #expect(script.log(.a) == "1:N 2y")
    try script.votes(from: .d, .e, to: .a)
    #expect(script.log(.a) == "1:N 2y" && script.fast(.a) == 0)
  }

  @Test("R5: an entry commits with exactly a fast quorum of votes, and not with one fewer", arguments: 2...7) func fastQuorum(_ count: Int)
    throws
  {
    var script = try ScriptedCluster(count)
    let others = (2...NodeID(count)).map { $0 }
    for voter in others { try script.propose("2x", to: voter) }
    let needed = QuorumSize.fast(voters: count)
    var votes = 0
    for voter in others {
      try script.votes(from: voter, to: .a)
      votes += 1
      // The leader counts its own vote once it has chosen the value, which requires votes from a classic quorum.
      let isDecided = votes >= QuorumSize.classic(voters: count)
      #expect(script.fast(.a) == (isDecided && votes + 1 >= needed ? 2 : 0), "\(votes) votes of \(count)")
    }
  }

  @Test("R5: fast commits happen in index order") func inOrder() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", to: .a, .b)
    try script.propose("3x", to: .a, .b, .c)
    try script.votes(from: .b, .c, to: .a)
    #expect(script.log(.a) == "1:N 2x 3x" && script.fast(.a) == 0)
    try script.append(term: 1, through: 2, to: .b)
    try script.acknowledge(from: .b, to: .a)
    #expect(script.commit(.a) == 2 && script.fast(.a) == 3)
  }

  @Test("R5: acknowledgements don't count as votes, and votes don't advance the match index") func votesAndAcknowledgements() throws {
    var script = try ScriptedCluster(5)
    try script.propose("2x", to: .a, .b, .c)
    try script.votes(from: .b, .c, to: .a)
    #expect(script.log(.a) == "1:N 2x" && script.fast(.a) == 0)
    #expect(script[.a].status.progress[.b]?.match == 1)
    try script.append(term: 1, through: 2, to: .d)
    try script.acknowledge(from: .d, to: .a)
    #expect(script.fast(.a) == 0 && script.commit(.a) == 1)
    try script.append(term: 1, through: 2, to: .e)
    try script.acknowledge(from: .e, to: .a)
    #expect(script.commit(.a) == 2 && script.fast(.a) == 0)
  }

  @Test("R5: the leader's slot and log count as one vote, and votes for another value don't count") func leaderCountsOnce() throws {
    var script = try ScriptedCluster(3)
    try script.propose("2x", to: .a, .b)
    try script.propose("2y", to: .c)
    try script.votes(from: .b, .c, to: .a)
    #expect(script.log(.a) == "1:N 2x" && script.fast(.a) == 0)
    #expect(script[.a].fastStatus.tallies.first?.candidates.first?.voters == [.a, .b])
  }
}
