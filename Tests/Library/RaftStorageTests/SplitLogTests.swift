import Foundation
import Raft
import TestSupport
import Testing

@testable import RaftStorage

@Suite("Splitting the log before a snapshot") struct SplitLogTests {
  private let members = ConfState(voters: [1])

  private func append(_ count: LogIndex, to log: inout LogUnderTest) throws {
    let first = log.lastIndex() + 1
    let entries = (first..<first + count).map { Entry(term: 1, index: $0, data: Array("value \($0)".utf8)) }
    try log.write(StorageWrite(hardState: HardState(term: 1, commit: first + count - 1), entries: entries), mustSync: true)
  }

  private func snapshot(_ index: LogIndex) -> Snapshot {
    Snapshot(data: Array("state \(index)".utf8), confState: members, index: index, term: 1)
  }

  /// A log of 30 entries that was split at index 18, after a snapshot at index 5.
  private func splitLog() throws -> LogUnderTest {
    var log = try LogUnderTest()
    try append(20, to: &log)
    try log.log.keep(snapshot(5), leadingEntries: 0)
    try append(5, to: &log)
    try log.log.prepareToSplit(at: snapshot(18), trailingEntries: 2)()
    try log.log.split(at: 18)
    try append(5, to: &log)
    return log
  }

  private func files(of log: LogUnderTest) throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: log.directory.path).sorted()
  }

  @Test("The snapshot deletes the first part without rewriting the second") func completes() throws {
    var log = try splitLog()
    let url = URL(filePath: "\(log.directory.path)/log")
    let before = try Data(contentsOf: url)
    #expect(try files(of: log) == ["lock", "log", "log.previous"] && before.starts(with: "fastraft log 3, node 1\n".utf8))
    #expect(log.log.byteCount > before.count)
    try log.log.prepareToKeep(snapshot(18), leadingEntries: 2)()
    try log.log.keep(snapshot(18), leadingEntries: 2)
    #expect(try files(of: log) == ["lock", "log"])
    #expect(try Data(contentsOf: url).starts(with: before))
    let found = try LogUnderTest.reopen(log, crash: .power)
    #expect(try found.snapshot() == snapshot(18) && found.firstIndex() == 17 && found.lastIndex() == 30)
  }

  @Test("A missing, truncated or damaged first part is refused, and nothing is changed") func damage() throws {
    let log = try splitLog()
    let url = URL(filePath: "\(log.directory.path)/log.previous")
    let intact = try Data(contentsOf: url)
    for offset in intact.indices {
      var bytes = intact
      bytes[offset] ^= 4
      try bytes.write(to: url)
      #expect(throws: LogFileError.self, "byte \(offset)") { try log.reopened() }
      try intact.prefix(offset).write(to: url)
      #expect(throws: LogFileError.self, "\(offset) bytes") { try log.reopened() }
    }
    try FileManager.default.removeItem(at: url)
    #expect { try log.reopened() } throws: { "\($0)".contains("the first part of the log is missing") }
    try intact.write(to: url)
    let found = try log.reopened()
    #expect(try found.snapshot() == snapshot(5) && found.firstIndex() == 6 && found.lastIndex() == 30)
  }

  @Test("A truncated second part never opens with a snapshot that has no data") func truncated() throws {
    let log = try splitLog()
    let (url, previous) = (URL(filePath: "\(log.directory.path)/log"), URL(filePath: "\(log.directory.path)/log.previous"))
    let (intact, firstPart) = (try Data(contentsOf: url), try Data(contentsOf: previous))
    var openedCount = 0
    // Start at 60 bytes. A shorter file ends within its first record, and looks like a new log whose first write was torn.
    for count in 60...intact.count {
      try intact.prefix(count).write(to: url)
      try firstPart.write(to: previous)
      guard let found = try? log.reopened() else { continue }
      #expect(try found.snapshot() == snapshot(5) && found.lastIndex() >= 25, "\(count) bytes")
      found.log.close()
      openedCount += 1
    }
    #expect((1..<intact.count - 100).contains(openedCount))
  }

  @Test("After a failed sync of the snapshot record, the log is rewritten before its first part is deleted") func failedSync() throws {
    var log = try splitLog()
    let path = "\(log.directory.path)/log"
    let handle = try FileHandle(forReadingFrom: URL(filePath: path))
    log.disk.failSyncs(true)
    #expect(throws: StorageError.self) { try log.log.keep(snapshot(18), leadingEntries: 2) }
    #expect(try files(of: log).contains("log.previous"))
    let found = try log.reopened()
    #expect(try found.snapshot() == snapshot(18) && found.lastIndex() == 30)
    #expect(try files(of: log) == ["lock", "log"])
    let (old, new) = (try handle.readToEnd(), try Data(contentsOf: URL(filePath: path)))
    #expect(old != new)
  }

  @Test("A damaged snapshot record is refused once the first part is gone") func damagedSnapshot() throws {
    var log = try splitLog()
    try log.log.keep(snapshot(18), leadingEntries: 2)
    let url = URL(filePath: "\(log.directory.path)/log")
    try Data(contentsOf: url).dropLast().write(to: url)
    #expect(throws: LogFileError.self) { try log.reopened() }
  }

  @Test("Splits, snapshots, disk faults and power failures in any order lose nothing", arguments: Sample.take(5, of: Array(UInt64(1)...40)))
  func randomSteps(seed: UInt64) throws {
    var (log, expected, state) = (try LogUnderTest(), MemoryStorage(), seed)
    var (draft, preparation): (Snapshot?, (@Sendable () throws -> Void)?) = (nil, nil)
    var splitCount = 0
    func draw(_ count: UInt64) -> UInt64 {
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      return (state >> 33) % count
    }
    for step in UInt64(1)...400 {
      let (commit, isFull) = (expected.hardState.commit, draw(8) == 0)
      log.disk.fill(isFull)
      do {
        switch draw(16) {
        case 0...5:
          let first = commit + 1 + draw(expected.lastIndex() - commit + 1)
          let write = StorageWrite(
            hardState: HardState(term: Term(step), commit: first - 1),
            entries: (first...first + 2).map { Entry(term: Term(step), index: $0) },
            slotWrites: [.remove(1000 + step % 3), .insert(Entry(term: Term(step), index: 1000 + step % 5))])
          try log.write(write, mustSync: true)
          try expected.write(write)
        case 6...11 where draft == nil && commit > expected.snapshot().index:
          draft = snapshot(commit)
          preparation = try log.log.prepareToSplit(at: snapshot(commit), trailingEntries: 2)
        case 6...11:
          guard let prepare = preparation.take() else {
            try draft.map { try log.log.split(at: $0.index) }
            if try Data(contentsOf: URL(filePath: "\(log.directory.path)/log")).starts(with: "fastraft log 3".utf8) { splitCount += 1 }
            break
          }
          try prepare()
        case 12, 13:
          guard let taken = draft.take() else { break }
          preparation = nil
          if draw(2) == 0 { try log.log.prepareToKeep(taken, leadingEntries: 2)() }
          try log.log.keep(taken, leadingEntries: 2)
          try expected.keep(taken, trailingEntries: 2)
        case 14 where draw(3) == 0:
          let write = StorageWrite(hardState: HardState(term: Term(step), commit: commit + 5), snapshot: snapshot(commit + 5))
          try log.write(write, mustSync: true)
          try expected.write(write)
          draft = nil
        default:
          (draft, preparation) = (nil, nil)
          log = try LogUnderTest.reopen(log, crash: .power)
        }
      } catch { try #require(isFull, "step \(step): \(error)") }
      let (saved, initial) = (try log.snapshot(), try log.initialState())
      try #require(saved == expected.snapshot() && initial == expected.initialState(), "step \(step)")
      let (first, end) = (expected.firstIndex(), expected.lastIndex() + 1)
      try #require(log.firstIndex() == first && log.lastIndex() + 1 == end, "step \(step)")
      if first == end { continue }
      let stored = try [log, expected].map { (storage: any Storage) in try storage.entries(from: first, to: end, sizeInBytesMax: .max) }
      try #require(stored[0] == stored[1], "step \(step)")
    }
    #expect(splitCount > 0)
  }
}
