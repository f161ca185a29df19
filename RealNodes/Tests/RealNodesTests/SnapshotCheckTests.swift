import Raft
import Testing

@testable import RaftServer

@Suite("Comparing a leader's snapshot with the log that it replaces") struct SnapshotCheckTests {
  /// Reads a log such as `2 2a 3`: each word is an entry's term, and its command unless it is a no-op.
  private func entries(_ text: String) -> [Entry] {
    text.split(separator: " ").enumerated().map { position, word in
      Entry(term: Term(UInt64(word.prefix(1)) ?? 0), index: LogIndex(position + 1), data: Array(word.dropFirst().utf8))
    }
  }

  private func history(of entries: some Sequence<Entry>) -> TermHistory { entries.reduce(into: TermHistory()) { $0.add($1) } }

  private func coverage(
    of own: String, commit: LogIndex, applied: LogIndex? = nil, compacted: LogIndex = 0, by leader: String, hasHistory: Bool = true
  ) throws -> Coverage {
    var log = MemoryStorage()
    try log.write(StorageWrite(hardState: HardState(term: 9, commit: commit), entries: entries(own)))
    if compacted > 0 {
      try log.createSnapshot(at: compacted, confState: nil, data: [])
      try log.compact(to: compacted)
    }
    let applied = applied ?? commit
    return try SnapshotCheck(
      log: log, appliedIndex: applied, ownTerms: history(of: entries(own).prefix(Int(applied))),
      snapshot: try #require(entries(leader).last).position, leadersTerms: hasHistory ? history(of: entries(leader)) : TermHistory()
    ).coverage()
  }

  @Test("A node that has only fallen behind loses nothing that is committed") func behind() throws {
    #expect(try coverage(of: "2 2a 2b", commit: 2, by: "2 2a 2b 2c 3 3d") == .wholeLog)
    #expect(try coverage(of: "2 2a 2b", commit: 2, by: "2 2a 3 3d") == .committedEntries)
  }

  @Test("A later leader may have recovered a fast commit in its own term") func recovered() throws {
    #expect(try coverage(of: "2 2a 2b", commit: 1, applied: 3, by: "2 3a 3b 3 3c") == .wholeLog)
    #expect(try coverage(of: "2 2a 2b", commit: 1, applied: 3, by: "2 3a 3x 3 3c") == .contradicted)
    // The leader has applied the entries before they got their final term.
    #expect(try coverage(of: "2 3a 3b", commit: 3, by: "2 2a 2b 3 3c") != .contradicted)
  }

  @Test("Another committed entry proves a loss, even after compaction and within one term", arguments: [0, 3] as [LogIndex])
  func lost(compacted: LogIndex) throws {
    for leader in ["2 2a 3 3c 3d", "2 2x 2y 2z"] {
      #expect(try coverage(of: "2 2a 2b", commit: 3, compacted: compacted, by: leader) == .contradicted)
    }
    let long = "2" + String(repeating: " 2a", count: 30)
    #expect(try coverage(of: long + " 2b", commit: 32, compacted: compacted > 0 ? 32 : 0, by: long + " 3 3c") == .contradicted)
  }

  /// Shrunk from seed 282 of the operators' sequences. The follower's log ends just where the leader's begins, so it gets no snapshot.
  @Test("The history also exposes a second leader of one term that has compacted the probed entry", arguments: ["2 2a", "2 2x"])
  func compactedProbe(own: String) throws {
    func check(_ text: String, role: Role) throws -> ConflictCheck {
      var log = MemoryStorage(snapshot: Snapshot(index: 2, term: 2), hardState: HardState(term: 2, commit: 2))
      try log.append(entries(text))
      return ConflictCheck(
        log: log, terms: history(of: entries(text)), term: 2, softState: SoftState(role: role), storedCommit: 2, commitTerm: 2,
        appliedIndex: 2)
    }
    let follower = try check(own, role: .follower)
    let verdicts = try check("2 2x 2y", role: .leader).descriptions(ofEntryAt: 2, from: 3, to: 1).map { follower.verdict(on: $0) }
    let restart = ConflictCheck.Restart(position: EntryPosition(term: 2, index: 2), term: 3)
    #expect(verdicts == [.noConflict, own == "2 2x" ? .noConflict : .startOver(restart)])
  }

  @Test("A snapshot without a history confirms only entries of its own term") func noHistory() throws {
    #expect(try coverage(of: "2 2a", commit: 2, by: "2 2a 2b 2c", hasHistory: false) == .committedEntries)
    #expect(try coverage(of: "2 2a", commit: 2, by: "2 2a 3 3c", hasHistory: false) == .unconfirmed)
  }

  @Test("The history keeps only the latest terms, and an older log is then unconfirmed") func bounded() throws {
    let leader = (1...1000).map { Entry(term: Term(UInt64($0 + 1)), index: LogIndex($0)) }
    var header = ClusterInfo()
    header.terms = history(of: leader)
    #expect(header.encoded.count < 5000 && ClusterInfo(decoding: header.encoded) == header)
    let log = MemoryStorage(snapshot: Snapshot(index: 1, term: 2), hardState: HardState(term: 2, commit: 1))
    let check = SnapshotCheck(
      log: log, appliedIndex: 1, ownTerms: TermHistory(), snapshot: leader[999].position, leadersTerms: header.terms)
    #expect(try check.coverage() == .unconfirmed)
  }

  @Test("While a voter is silent, only copies that may hold a last copy add up, and an unconfirmed one stays") func ledger() {
    var ledger = SetAsideLedger()
    let coverages: [Coverage] = [.wholeLog, .wholeLog, .committedEntries, .wholeLog, .unconfirmed]
    for (term, coverage) in zip(UInt64(2)..., coverages) {
      let event = SetAsideLedger.Event.replacement(by: .init(term: Term(term), id: 2), voters: [3], coverage: coverage)
      ledger.handle(event, end: EntryPosition(term: 2, index: 9)) { "\($0)" }
    }
    #expect(ledger.oldestFirst.map(\.leader?.term) == [2, 4, 6])
    ledger.handle(.answer(3, copies: [1, 2, 3]), end: EntryPosition(term: 2, index: 9)) { "\($0)" }
    #expect(ledger.oldestFirst.map { SetAsideCopy(path: $0.path, note: $0.note).isUnconfirmed } == [true])
  }
}
