import Foundation
import Raft
import Synchronization
import Testing

@testable import RaftStorage

/// A page cache as Linux has it: a failed sync marks the dirty bytes as clean, although they have not reached the disk.
private final class PageCache: Sendable {
  private struct State {
    var dirty = IndexSet()
    var unwritten = IndexSet()
    var failsToSync = false
  }

  private let state = Mutex(State())

  var calls: DiskCalls {
    var calls = DiskCalls.system
    calls.write = { file, bytes, offset in
      self.state.withLock { $0.dirty.insert(integersIn: offset..<offset + bytes.count) }
      return DiskCalls.system.write(file, bytes, offset)
    }
    calls.sync = { _ in
      self.state.withLock { state in
        defer { state.dirty = IndexSet() }
        if state.failsToSync { state.unwritten.formUnion(state.dirty) } else { state.unwritten.subtract(state.dirty) }
        errno = EIO
        return state.failsToSync ? -1 : 0
      }
    }
    return calls
  }

  func failSyncs(_ fails: Bool) { state.withLock { $0.failsToSync = fails } }

  /// Leaves in the file only what has reached the disk.
  func evict(_ file: URL) throws {
    var bytes = try Data(contentsOf: file)
    for position in state.withLock({ $0.unwritten }) { bytes[position] = 0 }
    try bytes.write(to: file)
  }
}

@Suite("A log that is reopened after a failed sync") struct FailedSyncTests {
  private func write(_ index: LogIndex) -> StorageWrite {
    StorageWrite(entries: [Entry(term: 1, index: index, data: [UInt8](repeating: 7, count: 3000))])
  }

  @Test("keeps the records that it served, once the page cache is gone", arguments: [0, 2])
  func reopened(failedStartCount: Int) throws {
    let directory = try TemporaryDirectory()
    let cache = PageCache()
    var log = try WriteAheadLog(directory: directory.path, node: 1, calls: cache.calls)
    try log.write(write(1), mustSync: true)
    try log.write(write(2), mustSync: false)
    cache.failSyncs(true)
    #expect(throws: StorageError.self) { try log.write(write(3), mustSync: true) }
    log.close()
    for _ in 0..<failedStartCount {
      #expect(throws: SystemError.self) { try WriteAheadLog(directory: directory.path, node: 1, calls: cache.calls) }
    }

    cache.failSyncs(false)
    log = try WriteAheadLog(directory: directory.path, node: 1, calls: cache.calls)
    try #require(log.lastIndex() == 3)
    for index: LogIndex in 4...5 { try log.write(write(index), mustSync: true) }
    log.close()
    try cache.evict(URL(filePath: "\(directory.path)/log"))
    #expect(try WriteAheadLog(directory: directory.path, node: 1).lastIndex() == 5)
  }
}
