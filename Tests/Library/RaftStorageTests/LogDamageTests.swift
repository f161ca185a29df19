import Foundation
import Platform
import Raft
import TestSupport
import Testing

@testable import RaftStorage

@Suite("Damaged logs", .ownThread) struct LogDamageTests {
  enum Shape: CaseIterable {
    case appended, unsyncedCommits, snapshotOnly, snapshotWithEntries, receivedSnapshot, appendedAfterSnapshot, metadata
  }

  /// All the readable contents of a log.
  private struct Contents: Equatable {
    let state: InitialState
    let snapshot: Snapshot
    let entries: [Entry]
    let metadata: [UInt8]

    init(_ log: WriteAheadLog) throws {
      (state, snapshot, metadata) = (try log.initialState(), try log.snapshot(), log.metadata)
      entries =
        log.lastIndex() < log.firstIndex() ? [] : try log.entries(from: log.firstIndex(), to: log.lastIndex() + 1, sizeInBytesMax: .max)
    }
  }

  private static let withoutSync = DiskCalls(write: DiskCalls.system.write, sync: { _ in 0 }, truncate: DiskCalls.system.truncate)

  private func file(shaped shape: Shape) throws -> [UInt8] {
    var subject = try LogUnderTest()
    func append(_ index: LogIndex) throws {
      try subject.write(StorageWrite(entries: [Entry(term: 1, index: index, data: Array("value \(index)".utf8))]), mustSync: true)
      try subject.write(StorageWrite(hardState: HardState(term: 1, commit: index)), mustSync: shape != .unsyncedCommits)
    }
    for index: LogIndex in 1...3 { try append(index) }
    let snapshot = Snapshot(data: Array("state".utf8), confState: ConfState(voters: [1]), index: 3, term: 1)
    switch shape {
    case .appended, .unsyncedCommits: break
    case .snapshotOnly: try subject.log.keep(snapshot, leadingEntries: 0)
    case .snapshotWithEntries: try subject.log.keep(snapshot, leadingEntries: 2)
    case .receivedSnapshot: try subject.write(StorageWrite(snapshot: Snapshot(data: [7], index: 9, term: 1)), mustSync: true)
    case .appendedAfterSnapshot:
      try subject.log.keep(snapshot, leadingEntries: 2)
      try append(4)
    case .metadata:
      try subject.log.saveMetadata([1, 2, 3], mustSync: true)
      try subject.log.keep(snapshot, leadingEntries: 0)
    }
    return Array(try Data(contentsOf: URL(filePath: "\(subject.directory.path)/log")))
  }

  /// The offset and the `synced` field of each record.
  private func records(in bytes: [UInt8]) -> [(offset: Int, synced: Int)] {
    var (records, offset): ([(offset: Int, synced: Int)], Int) = ([], bytes.prefix { $0 != 10 }.count + 1)
    while let record = bytes.withUnsafeBytes({ LogFormat.read($0, at: offset) }) {
      records.append((offset, record.synced))
      offset = record.payload.upperBound
    }
    return records
  }

  /// Writes `bytes` to a log file and opens the log. If the file is rejected, checks that it was not modified and returns nil.
  private func open(_ bytes: [UInt8], node: NodeID = 1, in directory: TemporaryDirectory) throws -> WriteAheadLog? {
    let url = URL(filePath: "\(directory.path)/log")
    try Data(bytes).write(to: url)
    do {
      let log = try WriteAheadLog(directory: directory.path, node: node, calls: Self.withoutSync)
      log.close()
      return log
    } catch is LogFileError {
      #expect(Array(try Data(contentsOf: url)) == bytes)
      return nil
    }
  }

  private func flipEveryByte(of bytes: [UInt8], node: NodeID = 1, masks: [UInt8]) throws {
    let directory = try TemporaryDirectory()
    let whole = try Contents(try #require(try open(bytes, node: node, in: directory)))
    let last = try #require(records(in: bytes).last)
    for position in bytes.indices {
      for mask in masks {
        var damaged = bytes
        damaged[position] ^= mask
        guard let log = try open(damaged, node: node, in: directory), try Contents(log) != whole else { continue }
        // Recovery may drop only the last record, and only if that record was appended after the file was created.
        try #require(position >= last.offset && last.synced > 0, "byte \(position) ^ \(mask)")
        try #require(log.truncatedByteCount == bytes.count - last.offset)
      }
    }
  }

  @Test("A flipped byte is refused, unless it is in the last appended record", arguments: Shape.allCases)
  func flips(shape: Shape) throws { try flipEveryByte(of: file(shaped: shape), masks: Sample.take(1, of: [0x01, 0x03, 0x80, 0xFF])) }

  @Test("The same holds for a log written by f82a46a, and for its image alone", .fullRunOnly) func released() throws {
    let directory = try TemporaryDirectory()
    let archive = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "../../Compatibility/f82a46a/cluster.tar.gz").path
    try #require(try Subprogram.run("tar", ["xzf", archive, "-C", directory.path]).status == 0)
    let bytes = Array(try Data(contentsOf: URL(filePath: "\(directory.path)/fastraft-data/4/log")))
    try flipEveryByte(of: bytes, node: 4, masks: [0x01])
    let imageEnd = try #require(records(in: bytes).first { $0.synced > 0 }).offset
    try #require(records(in: bytes).first?.synced == 0)
    try flipEveryByte(of: Array(bytes[..<imageEnd]), node: 4, masks: [0x01])
  }

  @Test("An image with an overwritten header or a missing end is refused") func overwrittenImage() throws {
    let (bytes, directory) = (try file(shaped: .snapshotOnly), try TemporaryDirectory())
    let start = records(in: bytes)[0].offset
    for filler: UInt8 in [0, 0x55] {
      var damaged = bytes
      damaged.replaceSubrange(start..<start + 24, with: repeatElement(filler, count: 24))
      #expect(try open(damaged, in: directory) == nil)
    }
    let imageEnd = try #require(records(in: bytes).first { $0.synced > 0 }).offset
    #expect(try open(Array(bytes[..<(imageEnd - 3)]), in: directory) == nil)
  }

  @Test("The first append after a compaction is truncated if a power failure loses only its first page", arguments: [false, true])
  func lostFirstPage(isInBackground: Bool) throws {
    var subject = try LogUnderTest()
    try subject.write(StorageWrite(hardState: HardState(term: 1, commit: 1), entries: [Entry(term: 1, index: 1)]), mustSync: true)
    let snapshot = Snapshot(data: [7], confState: ConfState(voters: [1]), index: 1, term: 1)
    if isInBackground { try subject.log.prepareToKeep(snapshot, leadingEntries: 0)() }
    try subject.log.keep(snapshot, leadingEntries: 0)
    let (start, compacted) = (subject.log.byteCount, try Contents(subject.log))
    try subject.write(StorageWrite(entries: [Entry(term: 1, index: 2, data: Array(repeating: 1, count: 10_000))]), mustSync: false)
    var bytes = Array(try Data(contentsOf: URL(filePath: "\(subject.directory.path)/log")))
    bytes.replaceSubrange(start..<4096, with: repeatElement(0, count: 4096 - start))
    let directory = try TemporaryDirectory()
    #expect(try Contents(try #require(try open(bytes, in: directory))) == compacted)
  }

  @Test("An append that is interrupted at any byte is truncated", arguments: [Shape.appended, .appendedAfterSnapshot])
  func interruptedAppends(shape: Shape) throws {
    let (bytes, directory) = (try file(shaped: shape), try TemporaryDirectory())
    let starts = records(in: bytes).filter { $0.synced > 0 }.map(\.offset)
    for (start, end) in zip(starts, starts.dropFirst() + [bytes.count]) {
      for cut in start..<end {
        #expect(try open(Array(bytes[..<cut]), in: directory)?.byteCount == start)
        #expect(try open(Array(bytes[..<cut]) + [UInt8](repeating: 0, count: end - cut), in: directory) != nil)
      }
    }
  }

  @Test("An unsynced page may be lost wherever it ends in a record, but a synced one may not", arguments: [false, true])
  func lostPage(isSynced: Bool) throws {
    let directory = try TemporaryDirectory()
    // The second record starts this many bytes before the end of the first page.
    for distance in Array(1...24) + [300] {
      var bytes = LogFormat.firstLine(of: 1, version: 1)
      func record(_ index: LogIndex, size: Int, synced: Int) -> [UInt8] {
        let entry = Entry(term: 1, index: index, data: Array(repeating: 7, count: size))
        return LogFormat.record(.write(StorageWrite(entries: [entry])), at: bytes.count, synced: synced)
      }
      let start = 4096 - distance
      bytes += record(1, size: 3000 + start - bytes.count - record(1, size: 3000, synced: 0).count, synced: bytes.count)
      try #require(bytes.count == start)
      bytes += record(2, size: 6000, synced: start)
      bytes += record(3, size: 10, synced: isSynced ? bytes.count : start)
      for lost in [start..<4096, 4096..<8192] {
        var damaged = bytes
        damaged.replaceSubrange(lost, with: repeatElement(0, count: lost.count))
        #expect(try open(damaged, in: directory)?.lastIndex() == (isSynced ? nil : 1), "\(lost)")
      }
    }
  }

  @Test("An unsynced record that a power failure zeroed is truncated, together with what follows") func hole() throws {
    let (bytes, directory) = (try file(shaped: .unsyncedCommits), try TemporaryDirectory())
    let offsets = records(in: bytes).map(\.offset)
    var damaged = Array(bytes[..<offsets[5]])
    damaged.replaceSubrange(offsets[3]..<offsets[4], with: repeatElement(0, count: offsets[4] - offsets[3]))
    #expect(try open(damaged, in: directory)?.lastIndex() == 2)
  }
}
