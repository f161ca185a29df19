import Foundation
import Raft
import Testing

@testable import RaftStorage

@Suite("Files that someone has moved") struct MisplacedFileTests {
  private let directory: TemporaryDirectory
  private let earlyLog: Data
  private let snapshotName: String

  /// Writes a log with five entries and a snapshot file, and keeps a copy of the log from before the last two entries.
  init() throws {
    directory = try TemporaryDirectory()
    var log = try WriteAheadLog(directory: directory.path, node: 1)
    try log.write(StorageWrite(entries: (1...3).map { Entry(term: 1, index: $0) }), mustSync: true)
    earlyLog = try Data(contentsOf: URL(filePath: "\(directory.path)/log"))
    try log.write(StorageWrite(entries: (4...5).map { Entry(term: 1, index: $0) }), mustSync: true)
    let writer = try SnapshotFileWriter(index: 5, directory: directory.path)
    try writer.append([1, 2, 3])
    try writer.finish()
    try log.keep(Snapshot(data: writer.contents.reference, index: 5, term: 1), leadingEntries: 0)
    log.close()
    snapshotName = writer.contents.name
  }

  private func url(_ name: String) -> URL { URL(filePath: "\(directory.path)/\(name)") }

  private func contents() throws -> [String: Data] {
    let names = try FileManager.default.contentsOfDirectory(atPath: directory.path)
    return Dictionary(uniqueKeysWithValues: try names.map { ($0, try Data(contentsOf: url($0))) })
  }

  @Test("Any file of a node shows that its log is missing", arguments: ["lock", "snapshot", "log.old"])
  func missingLog(witness: String) throws {
    try FileManager.default.moveItem(at: url("log"), to: url("log.old"))
    for name in try contents().keys where name != (witness == "snapshot" ? snapshotName : witness) {
      try FileManager.default.removeItem(at: url(name))
    }
    let before = try contents()
    #expect { try WriteAheadLog(directory: directory.path, node: 1) } throws: { "\($0)".contains("/log: the log is missing") }
    #expect(try contents() == before)
  }

  @Test("An open log rejects writes once it is deleted or replaced, and leaves its replacement alone", arguments: [false, true])
  func displacedLog(isReplaced: Bool) throws {
    var log = try WriteAheadLog(directory: directory.path, node: 1)
    try FileManager.default.removeItem(at: url("log"))
    if isReplaced { try earlyLog.write(to: url("log")) }
    let before = try contents()
    let writes = [StorageWrite(entries: [Entry(term: 1, index: 6)]), StorageWrite(snapshot: Snapshot(data: [1], index: 9, term: 1))]
    for write in writes {
      #expect { try log.write(write, mustSync: true) } throws: { "\($0)".contains("deleted, moved or replaced") }
    }
    #expect(try log.isBroken && contents() == before)
  }

  @Test("Any changed byte of an open log is found, and the next write repairs the file") func alteredLog() throws {
    var log = try WriteAheadLog(directory: directory.path, node: 1)
    for offset in try Data(contentsOf: url("log")).indices {
      var bytes = try Data(contentsOf: url("log"))
      try log.checkLocation()
      bytes[offset % bytes.count] ^= 1
      try bytes.write(to: url("log"))
      #expect(throws: StorageError.self, "byte \(offset)") { try log.checkLocation() }
      #expect { try log.write(StorageWrite(), mustSync: false) } throws: { "\($0)".contains("writes it again from memory") }
    }
    log.close()
    #expect(try WriteAheadLog(directory: directory.path, node: 1).lastIndex() == 5)
  }

  @Test("A long log is read back in steps, whatever the size of its records") func longLog() throws {
    var log = try WriteAheadLog(directory: directory.path, node: 1)
    for (position, size) in [100_000, 700_000, 10, 200_000, 200_000, 10].enumerated() {
      let entry = Entry(term: 1, index: LogIndex(6 + position), data: [UInt8](repeating: 7, count: size))
      try log.write(StorageWrite(entries: [entry]), mustSync: false)
    }
    for _ in 1...20 { try log.checkLocation() }
    var bytes = try Data(contentsOf: url("log"))
    bytes[bytes.count - 1000] ^= 1
    try bytes.write(to: url("log"))
    #expect(throws: StorageError.self) { for _ in 1...10 { try log.checkLocation() } }
  }

  @Test("A log that was set aside stays as it was, and opens only for reading") func setAside() throws {
    var log = try WriteAheadLog(directory: directory.path, node: 1)
    try log.write(StorageWrite(entries: [Entry(term: 1, index: 6, data: [1])]), mustSync: true)
    let folder = SetAsideFolder(in: directory.path)
    let file = try #require(SnapshotFile(reference: log.snapshot().data))
    try folder.add(1, snapshot: file, note: [42])
    try log.write(StorageWrite(entries: [Entry(term: 2, index: 6, data: [2])]), mustSync: true)
    try log.clear(keeping: HardState(term: 3))
    SnapshotFile.removeAll(before: .max, in: directory.path)

    let copy = try #require(try WriteAheadLog.openReadOnly(directory: folder.path(of: 1), node: 1))
    #expect(try copy.entries(from: 6, to: 7, sizeInBytesMax: .max).map(\.data) == [[1]] && copy.truncatedByteCount == 0)
    try file.verify(in: folder.path(of: 1))
    copy.close()
    #expect(throws: LogFileError.self) { try WriteAheadLog(directory: folder.path(of: 1), node: 1) }
    #expect(try folder.notes() == [1: [42]])
    try folder.remove(1)
    log.close()
    #expect(try contents().keys.sorted() == ["lock", "log"])
    let cleared = try WriteAheadLog(directory: directory.path, node: 1)
    #expect(try cleared.lastIndex() == 0 && cleared.initialState().hardState.term == 3)
  }

  @Test("Other files, and a first start that crashed, do not keep a new node from starting") func foreignFiles() throws {
    for name in try contents().keys { try FileManager.default.removeItem(at: url(name)) }
    try Data("node 1 is starting".utf8).write(to: url("log.txt"))
    try Data("fastraft log 1, node 1\n".utf8).write(to: url("log.new"))
    #expect(try WriteAheadLog.examine(directory: directory.path, node: 1) == nil)
    #expect(try WriteAheadLog(directory: directory.path, node: 1).lastIndex() == 0)
  }

  @Test("An emptied or older log never costs the snapshot") func olderLog() throws {
    try Data("fastraft log 1, node 1\n".utf8).write(to: url("log"))
    #expect(throws: LogFileError.self) { try WriteAheadLog(directory: directory.path, node: 1) }
    try earlyLog.write(to: url("log"))
    #expect(try WriteAheadLog(directory: directory.path, node: 1).lastIndex() == 3)
    #expect(try contents()[snapshotName] == Data([1, 2, 3]))
  }

  @Test("Examining a log changes nothing, and the first write repairs it") func examining() throws {
    try (Data(contentsOf: url("log")) + [9, 0, 0]).write(to: url("log"))
    for name in ["log.new", "2-ab.frsnap", "6-cd.frsnap.tmp"] { try Data([1]).write(to: url(name)) }
    try FileManager.default.removeItem(at: url("lock"))
    let before = try contents()
    var log = try #require(try WriteAheadLog.examine(directory: directory.path, node: 1))
    #expect(try log.lastIndex() == 5 && log.truncatedByteCount == 3 && contents() == before)
    #expect(throws: LogFileError.inUse(directory: directory.path)) { try WriteAheadLog(directory: directory.path, node: 1) }
    try log.write(StorageWrite(entries: [Entry(term: 1, index: 6)]), mustSync: true)
    log.close()
    #expect(try contents().keys.sorted() == [snapshotName, "lock", "log"])
    #expect(try WriteAheadLog(directory: directory.path, node: 1).lastIndex() == 6)
  }
}
