import Raft
import Runs
import Simulation
import TestSupport
import Testing
import TextFormats

@testable import Explanations

@Suite("Claims about events") struct EventClaimTests {
  /// Checks every claim that the explanations of the current event make, and returns descriptions of the false ones.
  static func falseClaims(in run: Run, before: Cluster, kinds: inout [String: Int]) -> [String] {
    guard let record = run.record(of: run.cursor) else { return ["the event has no record"] }
    let transition = Transition(run: run, record: record, before: before, after: run.cluster)
    return run.lines(of: record).flatMap { line -> [String] in
      guard let why = run.explainWhy(event: line.event, part: line.part) else { return ["\(line.plainText) has no explanation"] }
      // Classifying claims by kind is slow, so do it only for seeds up to 20. For higher seeds, count every claim as "other".
      for kind in run.settings.seed <= 20 ? why.statements.map(\.kind) : why.claims.map({ _ in "other" }) { kinds[kind, default: 0] += 1 }
      return why.claims.filter { !transition.holds($0) }.map {
        "\(line.plainText) [\("\($0)".replacing(/Raft\w*\.(\w+\.)?/, with: "").prefix(150))]"
      }
    }
  }

  static func falseClaims(inWhole whole: Run, kinds: inout [String: Int]) -> [String] {
    var run = whole
    run.seek(to: 0)
    return (0..<whole.cursor).flatMap { _ in
      let before = run.cluster
      _ = run.stepForward()
      return falseClaims(in: run, before: before, kinds: &kinds)
    }
  }

  private static func transition(_ cluster: String, _ lines: String) throws -> Transition {
    let run = try Story(cluster, lines.replacing("; ", with: "\n")).run
    return Transition(
      run: run, record: try #require(run.record(of: run.cursor)), before: run.at(run.cursor - 1).cluster, after: run.cluster)
  }

  @Test("Wrong claims about an append are caught, and their correct twins are accepted") func wrongAppend() throws {
    let event = try Self.transition("nodes=3 classic", "campaign 1; settle; propose 1 a; deliver 1>2 MsgApp")
    let previous = EntryPosition(term: 1, index: 1)
    Self.expect(
      event,
      [
        (
          .fact(.decision(2, .appendAccepted(leader: 1, previous: previous, last: 2, entries: 1))),
          .fact(.decision(3, .appendAccepted(leader: 1, previous: previous, last: 2, entries: 1)))
        ),
        (.sent(node: 2, kind: .appendResponse, to: [1]), .sent(node: 2, kind: .appendResponse, to: [1, 3])),
        (.afterwards(.leads(node: 1, term: 1)), .formerLeader(node: 1, term: 1)),
        (.appliedBefore(node: 2, index: 1), .appliesNow(node: 2, index: 2)),
        (.alreadyCommitted(index: 1), .alreadyCommitted(index: 2)),
        (.resetsTimer(node: 2), .resetsTimer(node: 1)),
      ])
    let wrong: [EventClaim] = [
      .nothingSent, .alreadyHad(node: 2, last: 2), .nonVoter(node: 2, isLearner: false), .replaced(node: 1, by: 2, term: 2),
      .fact(.crashed(2, .now)), .fact(.decision(2, .appendRejected(leader: 1, previous: previous, ownTerm: 0, hint: 0))),
      .fact(.decision(2, .roleChanged(role: .leader, term: 1, leader: 2))), .fact(.denied(2, .noLeader(term: 1))),
    ]
    let accepted = wrong.filter(event.holds)
    #expect(accepted.isEmpty)
  }

  @Test("Wrong claims about fast votes are caught, and their correct twins are accepted") func wrongVotes() throws {
    let event = try Self.transition(
      "nodes=5 fast", "campaign 1; settle; propose 2 x; deliver 2>3 MsgFastProp; deliver 2>4 MsgFastProp; deliver all MsgFastVote")
    let content = try #require(event.after.node(1)?.logEntry(at: 2)?.content)
    func counted(voter: NodeID = 4, votes: Int = 3, voters: Int = 5) -> EventClaim {
      .fact(.decision(1, .fastVoteCounted(index: 2, voter: voter, content: content, votesForContent: votes, votes: votes, voters: voters)))
    }
    func decided(_ cause: DecisionCause) -> EventClaim {
      .fact(.decision(1, .decided(index: 2, content: content, votesForContent: 3, votes: 3, ownSlot: .none, voters: 5, cause: cause)))
    }
    let voter = try #require(event.message?.from)
    let commit = Decision.committedFast(index: 2, content: content, holders: [1, 2, 3, 4], votesForContent: 3, quorum: 4, voters: 5)
    let padded = Decision.committedFast(index: 2, content: content, holders: [1, 2, 3, 5], votesForContent: 3, quorum: 4, voters: 5)
    Self.expect(
      event,
      [
        (counted(voter: voter), counted(voter: 5)), (counted(), counted(voters: 3)), (counted(), counted(votes: 2)),
        (counted(), counted(votes: 4)), (decided(.quorum(3)), decided(.eager)), (decided(.quorum(3)), decided(.fastTrackClosed)),
      ])
    Self.expect(event, [(.fact(.decision(1, commit)), .fact(.decision(1, padded)))])
  }

  @Test("A vote that waits for a write is not reported as sent", arguments: [false, true]) func queuedVote(isSlow: Bool) throws {
    let event = try Self.transition(
      "nodes=3 fast\(isSlow ? " slow-disks" : "")",
      "campaign 1; settle; propose 2 x; \(isSlow ? "persist 2; " : "")drop all; propose 2 y; \(isSlow ? "persist 2; " : "")drop all; "
        + "propose 1 z; deliver 1>2 MsgApp")
    let texts = event.run.lines(of: event.record).map(\.text)
    #expect(texts.contains("\(isSlow ? "prepares to send" : "sends") its vote for index 3 to S1"), "\(texts)")
    let isUnsent = event.holds(.voteNotSent(node: 2))
    #expect(isUnsent == isSlow)
  }

  @Test("A guarantee no longer holds once its rule is disabled or a disk that it relies on loses data") func assumptions() throws {
    let claim = EventClaim.guaranteed(assumptions: Assumptions(.oneVote, disks: .of(2)))
    #expect(try Self.transition("nodes=3 classic", "campaign 1").holds(claim))
    #expect(try !Self.transition("nodes=3 classic break=voteForgotten", "campaign 1").holds(claim))
    #expect(try !Self.transition("nodes=3 classic", "campaign 1; settle; crash 2; wipe 2").holds(claim))
  }

  private static func expect(_ event: Transition, _ pairs: [(right: EventClaim, wrong: EventClaim)]) {
    for (right, wrong) in pairs {
      let results = [right, wrong].map(event.holds)
      #expect(results == [true, false], "\(right), \(wrong)")
    }
  }

  /// These scenarios cover faults and refusals that do not occur in random runs.
  @Test("Every claim holds in the scenarios of the other tests") func scenarios() throws {
    let scenarios: [(cluster: String, lines: String)] =
      (EventContextTests.cases + EventContextTests.circumstances + EventContextTests.moments).map { ($0.cluster, $0.lines) }
      + RefusalTests.cases.map { ($0.cluster, $0.lines) } + EventReasonTests.cases.map { ($0.cluster, $0.lines) }
      + KnownCauseTests.cases.map { ($0.cluster, $0.lines) } + [
        (
          "nodes=3 fast",
          "campaign 1; delay 1 by 5; hold 2; release 2; settle; clock 2 300; clock 3 50; tick 2; clock 2 100; configure 3 prevote=on; fast off; "
            + "propose 2 a; fast on; loss 1>2 100; block 1>3 MsgApp; propose 1 b; tick 3; heal; settle; backup 2; crash 2; rollback 2"
        )
      ]
    var kinds: [String: Int] = [:]
    for (cluster, lines) in Sample.take(30, of: scenarios) where !cluster.contains("break=") {
      let run = try Story(cluster, lines.replacing("; ", with: "\n")).run
      for problem in Self.falseClaims(inWhole: run, kinds: &kinds).prefix(2) { Issue.record("\(problem) in \(cluster); \(lines)") }
    }
    #expect(kinds.count > Sample.size(40, full: 100), "\(kinds.count) kinds of claim")
  }

  @Test("Claims are exported with their kind and their fields") func statements() throws {
    let run = try Story("nodes=3 classic", "campaign 1\nsettle\npropose 1 a\ndeliver 1>2 MsgApp").run
    let statements = try #require(run.explainWhy(event: run.cursor, part: 1)).statements
    #expect(statements.map(\.kind) == ["appendAccepted", "guaranteed", "cause"])
    #expect(statements[0].fields == ["node": .number(2), "leader": .number(1), "last": .number(2), "entries": .number(1)])
    #expect(statements[0].text == "S2 accepts index 2 from S1")
  }

  @Test(
    "A handover, an expiry and a recovery that stops early are explained",
    arguments: [
      ("propose 1 a\npropose 2 x\nsettle", "forwards ‘x’ to S1 on the classic track, because another value won index 2", Rule.e4),
      ("isolate 2\npropose 2 x\nplay 300", "gives up on its proposal ‘x’ for index 2 after two election timeouts", .e4),
      ("propose 2 x\ndrop all\ntransfer 2\nsettle", "proposes ‘x’ again on the classic track, because another value won index 2", .e4),
      (
        "propose 2 x\ndrop all\ntransfer 2\nsettle",
        "ends recovery at index 2: no value has a majority of the reports, so it appends its no-op", .e5
      ),
    ])
  func bounded(lines: String, text: String, rule: Rule) throws {
    let story = try Story("nodes=3 prevote tuned", "campaign 1\nsettle\n\(lines)")
    #expect(try story.line { $0 == text }.rule == rule)
    var kinds: [String: Int] = [:]
    #expect(Self.falseClaims(inWhole: story.run, kinds: &kinds).isEmpty)
  }

  @Test(
    "A leader that does not wait for votes says why",
    arguments: [
      (
        "eager", "deliver 2>1 MsgFastProp 2",
        "puts ‘x’ at index 2 without waiting for a quorum of votes. S1's own vote goes to ‘x’",
        Rule.e1
      ),
      (
        "avoid-stalls", "deliver 2>1 MsgFastProp 3",
        "puts the no-op at index 2 immediately, to fill the gap below a later proposal. There are no votes", .l3
      ),
    ])
  func eager(option: String, delivery: String, text: String, rule: Rule) throws {
    let story = try Story("nodes=5 fast \(option)", "campaign 1\nsettle\npropose 2 x\npropose 2 y\n\(delivery)")
    let line = try story.line { $0.hasPrefix("puts ") }
    #expect(line.text == text && line.rule == rule)
    var kinds: [String: Int] = [:]
    #expect(Self.falseClaims(inWhole: story.run, kinds: &kinds).isEmpty)
  }
}
