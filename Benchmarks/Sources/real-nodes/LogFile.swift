import Foundation
import Raft
import RaftCoding

/// A storage that appends every write to a file and syncs it when required. Reads are served from memory.
struct LogFile: DurableStorage {
  private var memory: MemoryStorage
  private let file: Int32

  /// Creates an empty log file for a node in a new cluster.
  init(at path: String, snapshot: Snapshot) throws {
    memory = MemoryStorage(snapshot: snapshot, hardState: HardState(term: snapshot.term, commit: snapshot.index))
    file = open(path, O_WRONLY | O_CREAT | O_TRUNC, 0o600)
    if file < 0 { throw SystemError("open \(path)") }
  }

  mutating func write(_ write: StorageWrite, mustSync: Bool) throws(StorageError) {
    let record = write.encoded()
    let count = UInt32(record.count)
    let bytes = (0..<4).map { UInt8(truncatingIfNeeded: count >> ($0 * 8)) } + record
    guard Foundation.write(file, bytes, bytes.count) == bytes.count else { throw .failed(SystemError("write")) }
    if mustSync && fdatasync(file) != 0 { throw .failed(SystemError("fdatasync")) }
    try memory.write(write)
  }

  func initialState() throws(StorageError) -> InitialState { memory.initialState() }

  func entries(from first: LogIndex, to end: LogIndex, sizeInBytesMax: UInt64) throws(StorageError) -> [Entry] {
    try memory.entries(from: first, to: end, sizeInBytesMax: sizeInBytesMax)
  }

  func term(at index: LogIndex) throws(StorageError) -> Term { try memory.term(at: index) }

  func firstIndex() -> LogIndex { memory.firstIndex() }

  func lastIndex() -> LogIndex { memory.lastIndex() }

  func snapshot() throws(StorageError) -> Snapshot { memory.snapshot() }
}
