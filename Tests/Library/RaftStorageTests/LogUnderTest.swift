import Foundation
import Raft
import RaftTesting

@testable import RaftStorage

/// A log in a directory of its own, on a disk that can fail.
struct LogUnderTest: DurableStorage {
  var log: WriteAheadLog
  let disk: FaultyDisk
  let directory: TemporaryDirectory

  init(log: WriteAheadLog, disk: FaultyDisk, directory: TemporaryDirectory) {
    (self.log, self.disk, self.directory) = (log, disk, directory)
  }

  init() throws {
    (disk, directory) = (FaultyDisk(), try TemporaryDirectory())
    log = try WriteAheadLog(directory: directory.path, node: 1, calls: disk.calls)
  }

  /// Reopens the log as a restarted process would.
  func reopened() throws -> LogUnderTest {
    log.close()
    disk.revive()
    return LogUnderTest(log: try WriteAheadLog(directory: directory.path, node: 1, calls: disk.calls), disk: disk, directory: directory)
  }

  mutating func write(_ write: StorageWrite, mustSync: Bool) throws(StorageError) { try log.write(write, mustSync: mustSync) }
  mutating func store(_ note: StorageNote) throws(StorageError) { try log.store(note) }
  func initialState() throws(StorageError) -> InitialState { try log.initialState() }
  func entries(from first: LogIndex, to end: LogIndex, sizeInBytesMax: UInt64) throws(StorageError) -> [Entry] {
    try log.entries(from: first, to: end, sizeInBytesMax: sizeInBytesMax)
  }
  func term(at index: LogIndex) throws(StorageError) -> Term { try log.term(at: index) }
  func firstIndex() -> LogIndex { log.firstIndex() }
  func lastIndex() -> LogIndex { log.lastIndex() }
  func snapshot() throws(StorageError) -> Snapshot { try log.snapshot() }
}

extension LogUnderTest: StorageUnderTest {
  static func create() throws -> LogUnderTest { try LogUnderTest() }

  static func reopen(_ storage: LogUnderTest, crash: StorageCrash) throws -> LogUnderTest {
    if crash == .power { try storage.losePower() }
    return try storage.reopened()
  }

  static func reopen(_ storage: LogUnderTest, killedWriting write: StorageWrite, permille: Int) throws -> LogUnderTest? {
    var copy = storage
    storage.disk.kill(after: write.encoded().count * permille / 1000)
    try? copy.write(write, mustSync: true)
    return try storage.reopened()
  }

  static func breakDisk(of storage: inout LogUnderTest, _ isBroken: Bool) -> Bool {
    storage.disk.fill(isBroken)
    return true
  }

  /// Keeps half of the unsynced bytes and zeroes the rest.
  private func losePower() throws {
    let path = "\(directory.path)/log"
    let file = try FileHandle(forUpdating: URL(filePath: path))
    let (synced, end) = (UInt64(try disk.syncedByteCount(of: path)), try file.seekToEnd())
    try file.truncate(atOffset: synced + (end - synced) / 2)
    try file.truncate(atOffset: end)
    try file.close()
  }
}
