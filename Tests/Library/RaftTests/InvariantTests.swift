import Raft
import Testing

/// Checks the error message that each type produces for a broken invariant, including the offending values. The tests build the invalid
/// states directly or with a mutant.
@Suite("Invariant checks", .enabled(if: BrokenRules.underTest.isEmpty)) struct InvariantTests {
  private func violation(_ check: () throws(BrokenInvariant) -> Void) -> String? {
    do throws(BrokenInvariant) { try check() } catch { return error.description }
    return nil
  }

  private func entry(_ index: LogIndex, _ term: Term = 1, by inserter: InsertedBy = .self) -> Entry {
    Entry(term: term, index: index, insertedBy: inserter, content: ContentID(node: 1, incarnation: 1, sequence: index))
  }

  @Test("The unstable tail") func unstable() {
    var unstable = Unstable(offset: 5)
    unstable.entries = [entry(5, 2), entry(6, 2)]
    #expect(violation(unstable.checkInvariants) == nil)
    unstable.offsetInProgress = 8
    #expect(violation(unstable.checkInvariants) == "entries before index 8 are being written, but those in memory are from 5 to before 7")
    unstable.offsetInProgress = 5
    unstable.entries[1].index = 9
    #expect(violation(unstable.checkInvariants) == "the entry at index 6 claims to be at index 9")
    unstable.entries[1] = entry(6, 1)
    #expect(violation(unstable.checkInvariants) == "the entry at index 6 has term 1, below that of the entry before it")
    unstable.entries = []
    unstable.snapshotInProgress = true
    #expect(violation(unstable.checkInvariants) == "a snapshot is being written, but there is none")
    unstable.snapshot = Snapshot(confState: ConfState(), index: 7, term: 1)
    #expect(violation(unstable.checkInvariants) == "the entry at index 5 is in memory but precedes the snapshot at index 7")
  }

  @Test("The log's commit indexes") func log() throws {
    var log = try Classic.led(3)[1].replica.log
    #expect(violation(log.checkInvariants) == nil)
    log.committed = 9
    #expect(violation(log.checkInvariants) == "index 9 is committed, but the log ends at 2")
    log.committed = 0
    #expect(violation(log.checkInvariants) == "the log begins at index 2, but only 0 is committed (R12)")
    log.committed = 2
    log.applying = 1
    #expect(violation(log.checkInvariants) == "index 2 is applied, but only 1 was handed to the application")
  }

  @Test("Slots") func slots() {
    #expect(violation(SelfApprovedSlots(stored: [entry(2), entry(4)]).checkInvariants) == nil)
    #expect(violation(SelfApprovedSlots(stored: [entry(4), entry(2)]).checkInvariants) == "the slot at index 2 comes after the one at 4")
    let approved = SelfApprovedSlots(stored: [entry(2, by: .leader)])
    #expect(violation(approved.checkInvariants) == "the slot at index 2 holds an entry that a leader has approved")
    let change = SelfApprovedSlots(stored: [Entry(term: 1, index: 2, kind: .confChange, insertedBy: .self)])
    #expect(violation(change.checkInvariants) == "the slot at index 2 holds a configuration change (R13)")
    let unnamed = SelfApprovedSlots(stored: [Entry(term: 1, index: 2, insertedBy: .self)])
    #expect(violation(unnamed.checkInvariants) == "the slot at index 2 holds an entry without a content identifier")
  }

  @Test("Inflights") func inflights() {
    var inflights = Inflights(messagesMax: 4)
    inflights.add(index: 5, bytes: 1)
    #expect(violation(inflights.checkInvariants) == nil)
    inflights.add(index: 3, bytes: 1)
    #expect(violation(inflights.checkInvariants) == "the message up to index 3 was sent after the one up to 5")
  }

  @Test("Progress") func progress() {
    var progress = PeerProgress(match: 3, next: 4, inflights: Inflights(messagesMax: 4))
    #expect(violation(progress.checkInvariants) == nil)
    progress.match = 4
    #expect(violation(progress.checkInvariants) == "the follower matches up to index 4, but 4 is sent next")
    progress.next = 9
    progress.inflights.add(index: 6, bytes: 1)
    #expect(violation(progress.checkInvariants) == "1 messages are in flight to a follower in StateProbe")
    progress.becomeReplicate()
    progress.inflights.add(index: 4, bytes: 1)
    #expect(violation(progress.checkInvariants) == "the follower matches up to index 4, but the message up to 4 counts as in flight")
    progress.becomeReplicate()
    progress.inflights.add(index: 6, bytes: 1)
    #expect(violation(progress.checkInvariants) == "the message up to index 6 is in flight, but 5 is sent next")
  }

  @Test("The progress tracker") func tracker() throws {
    var tracker = try Changer(tracker: ProgressTracker(inflightMessagesMax: 8), lastIndex: 4).restore(ConfState(voters: [1, 2]))
    #expect(violation(tracker.checkInvariants) == nil)
    tracker.withProgress(2) { $0.match = 7 }
    #expect(violation(tracker.checkInvariants) == "of node 2: the follower matches up to index 7, but 4 is sent next")
    tracker.config.learners.insert(2)
    #expect(violation(tracker.checkInvariants)?.contains("2 is in Learners and Voters[0]") == true)
  }

  @Test("A node halts with a reason when an invariant fails") func halts() throws {
    var cluster = try Classic.led(3)
    #expect(cluster[1].replica.checksItself)
    cluster[1].replica.log.committed = 1
    cluster[1].tick()
    #expect(cluster[1].haltReason == "index 2 was handed out to be applied, but only 1 is committed")
    #expect(throws: RaftError.self) { try cluster[1].propose([1]) }
    cluster[2].replica.log.committed = 1
    cluster[2].replica.log.applying = 1
    cluster[2].replica.log.applied = 1
    cluster[2].tick()
    #expect(cluster[2].haltReason == "its commit index fell from 2 to 1")
  }

  @Test("Nodes created through the public API skip the checks") func checksAreOffByDefault() throws {
    #expect(try !RawNode(config: Config.published(id: 1), storage: MemoryStorage()).replica.checksItself)
  }

  @Test("R2: a slot at an index that the log already covers") func coveredSlot() throws {
    var script = try ScriptedCluster(3, mutants: [.coveredSlotFilled])
    try script.propose("1x", to: .b)
    #expect(script[.b].haltReason == "the slot at index 1 is filled, but the log covers it up to 1")
  }

  @Test("R4: a voter's second vote") func secondVote() throws {
    var script = try ScriptedCluster(5, mutants: [.repeatedVoteCounts])
    try script.propose("2x", to: .b)
    try script.votes(from: .b, to: .a)
    try script.votes(from: .b, to: .a)
    #expect(script[.a].haltReason == "node 2 has two votes at index 2 (R4)")
  }

  @Test("R5: a fast commit out of order") func order() throws {
    var script = try ScriptedCluster(3, mutants: [.fastCommitOutOfOrder])
    try script.propose("2x", to: .b)
    try script.propose("2y", to: .c)
    try script.propose("3x", to: .b, .c, .a)
    try script.votes(from: .b, .c, to: .a)
    #expect(script[.a].haltReason == "commits index 3 fast, but the one before it is not committed (R5)")
  }

  @Test("R10: recovery ignores the value that a majority reported") func majority() throws {
    var script = try ScriptedCluster(5, mutants: [.ownSlotWins])
    try script.propose("2x", to: .b, .c)
    try script.propose("2y", to: .d)
    try script.campaign(.d)
    for voter in [NodeID.b, .c] {
      try script.ask(voter, for: .d)
      try script.deliver(.voteResponse, from: voter, to: .d)
    }
    #expect(script[.d].haltReason?.contains("but more than half of the 3 voters that granted report") == true)
  }

  @Test("R15: the fast commit index moves backwards") func commitIndexFalls() throws {
    var script = try ScriptedCluster(3, mutants: [.fastFrontierFalls])
    try script.propose("2x", to: .a, .b, .c)
    try script.votes(from: .b, .c, to: .a)
    try script.deliver(.append, from: .a, to: .b)
    try script.step(Message(kind: .heartbeat, from: .a, term: 1), at: .b)
    #expect(script[.b].haltReason == "its fast commit index fell from 2 to 0 (R15)")
  }
}
