import Foundation
import Synchronization

@testable import RaftStorage

/// A disk that can fill up or crash in the middle of a write, and that tracks which bytes were synced.
final class FaultyDisk: Sendable {
  private struct State {
    var isFull = false
    /// The number of bytes that can still be written before the simulated crash.
    var bytesLeft: Int?
    /// The durable length of each file, by inode.
    var synced: [UInt64: Int] = [:]
    var failsToSync = false
  }

  private let state = Mutex(State())

  var calls: DiskCalls {
    DiskCalls(
      write: { file, bytes, offset in self.write(file, bytes, offset) }, sync: { file in self.sync(file) },
      truncate: { file, count in self.isDead ? Self.failure(EIO) : DiskCalls.system.truncate(file, count) })
  }

  func fill(_ isFull: Bool) { state.withLock { $0.isFull = isFull } }

  func failSyncs(_ fails: Bool) { state.withLock { $0.failsToSync = fails } }

  /// Simulates a crash once `count` more bytes have been written.
  func kill(after count: Int) { state.withLock { $0.bytesLeft = count } }

  /// Clears all injected faults, as if the process had restarted.
  func revive() { state.withLock { ($0.isFull, $0.bytesLeft, $0.failsToSync) = (false, nil, false) } }

  /// The length of the file that is guaranteed to survive a power failure.
  func syncedByteCount(of path: String) throws -> Int {
    let number = try FileManager.default.attributesOfItem(atPath: path)[.systemFileNumber] as? Int
    return state.withLock { $0.synced[UInt64(number ?? 0)] ?? 0 }
  }

  func hasSynced(_ path: String) throws -> Bool {
    let number = try FileManager.default.attributesOfItem(atPath: path)[.systemFileNumber] as? Int
    return state.withLock { $0.synced[UInt64(number ?? 0)] != nil }
  }

  private var isDead: Bool { state.withLock { $0.bytesLeft == 0 } }

  private static func failure(_ number: Int32) -> Int32 {
    errno = number
    return -1
  }

  private func write(_ file: Int32, _ bytes: UnsafeRawBufferPointer, _ offset: Int) -> Int {
    // Inode numbers are reused.
    if offset == 0, let number = Self.number(of: file) { state.withLock { $0.synced[number] = 0 } }
    let (isFull, left) = state.withLock { ($0.isFull, $0.bytesLeft) }
    // A full disk accepts a partial write.
    if isFull || left == 0 {
      if isFull && bytes.count > 1 {
        _ = DiskCalls.system.write(file, UnsafeRawBufferPointer(rebasing: bytes[..<(bytes.count / 2)]), offset)
      }
      return Int(Self.failure(ENOSPC))
    }
    guard let left, left < bytes.count else {
      if let left { state.withLock { $0.bytesLeft = left - bytes.count } }
      return DiskCalls.system.write(file, bytes, offset)
    }
    state.withLock { $0.bytesLeft = 0 }
    return DiskCalls.system.write(file, UnsafeRawBufferPointer(rebasing: bytes[..<left]), offset)
  }

  private func sync(_ file: Int32) -> Int32 {
    if isDead || state.withLock({ $0.failsToSync }) { return Self.failure(EIO) }
    guard let number = Self.number(of: file) else { return -1 }
    let end = lseek(file, 0, SEEK_END)
    state.withLock { $0.synced[number] = Int(end) }
    return 0
  }

  private static func number(of file: Int32) -> UInt64? {
    var status = stat()
    return fstat(file, &status) == 0 ? UInt64(status.st_ino) : nil
  }
}
