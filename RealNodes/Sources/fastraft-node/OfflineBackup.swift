import Foundation
import Raft
import RaftServer
import RaftStorage

/// `--backup` and `--restore`, which work on the directory of a stopped node.
struct OfflineBackup {
  let id: NodeID
  let directory: String

  func write(to path: String) throws {
    guard FileManager.default.fileExists(atPath: "\(directory)/log") else {
      throw NodeError("\(directory): contains no Raft log to back up")
    }
    let log: WriteAheadLog = try WriteAheadLog(directory: directory, node: id)
    if log.truncatedByteCount > 0 { print("truncated \(log.truncatedByteCount) bytes of an incomplete last record") }
    let bytes: [UInt8] = try Backup(salvaging: log, stateMachine: KeyValueMachine()).encoded
    let descriptor: Int32 = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
    if descriptor < 0 { throw NodeError("\(path): \(String(cString: strerror(errno)))") }
    let file: FileHandle = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
    try file.write(contentsOf: bytes)
    try file.synchronize()
    print("wrote \(path) from a log that ends at index \(log.lastIndex()) in term \(try log.term(at: log.lastIndex()))")
  }

  func restore(from path: String, members: [NodeID: String]) throws {
    guard let data: Data = FileManager.default.contents(atPath: path) else { throw NodeError("\(path): cannot be read") }
    let backup: Backup
    do { backup = try Backup(decoding: Array(data)) } catch { throw NodeError("\(path): \(error)") }
    var log: WriteAheadLog = try WriteAheadLog(directory: directory, node: id)
    do { try backup.restore(into: &log, members: members) } catch { throw NodeError("\(directory): \(error)") }
    print("restored \(path) into \(directory); start the node without --restore")
  }
}
