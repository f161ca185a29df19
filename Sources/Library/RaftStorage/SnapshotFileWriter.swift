import Raft
import RaftCoding

/// Writes a ``SnapshotFile``, from one thread at a time. An unfinished file is removed when the writer is released.
package final class SnapshotFileWriter: @unchecked Sendable {
  private let index: LogIndex
  private let directory: String
  private let file: LogFile
  private var checksum: UInt32 = 0

  package init(index: LogIndex, directory: String) throws(SystemError) {
    (self.index, self.directory) = (index, directory)
    let name: String = SnapshotFile(index: index, byteCount: 0, checksum: .random(in: 0 ... .max)).name + SnapshotFile.temporarySuffix
    file = try LogFile("\(directory)/\(name)", isNew: true, calls: .system)
  }

  deinit { LogFile.remove(file.path) }

  /// The index, size and checksum of the data written so far.
  package var contents: SnapshotFile { SnapshotFile(index: index, byteCount: file.byteCount, checksum: checksum) }

  package func append(_ bytes: [UInt8]) throws(SystemError) {
    try file.appendPaced(bytes)
    checksum = bytes.withUnsafeBytes { CheckSum.sum(of: $0, after: checksum) }
  }

  /// Makes the file durable under its final name.
  package func finish() throws(SystemError) {
    try file.sync()
    try LogFile.move(file.path, to: "\(directory)/\(contents.name)")
    try LogDirectory.sync(directory: directory, .system)
  }
}
