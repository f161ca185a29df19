import Dispatch
import Raft

/// One node's rotating recording files. Their total size is bounded by deleting the oldest.
///
/// ```
/// node-1.000007.frlog   node-1.000008.frlog   node-1.000009.frlog
/// (removed next)                              (being written)
/// ```
struct RecordingRing {
  /// The file extension of recordings.
  static let ending = ".frlog"

  /// Frees the blocks of deleted files. That takes time in proportion to their size, so the node's thread must not do it.
  let discardQueue = DispatchQueue(label: "raft.recorder.discard")
  private let directory: String
  private let prefix: String
  private let bytesMax: Int
  private var files: [(number: Int, bytes: Int)] = []
  private var file: Int32?

  /// The size of the current file.
  var bytesInFile: Int { files.last?.bytes ?? 0 }

  /// The file size at which to start a new file. It is a quarter of the total size limit, so that several files are retained.
  var bytesInFileMax: Int { bytesMax / 4 }

  init(directory: String, node: NodeID, bytesMax: Int) throws(FileCalls.Failure) {
    self.directory = directory
    self.bytesMax = bytesMax
    prefix = "node-\(node)."
    try FileCalls.createDirectory(directory)
    for name in try FileCalls.names(in: directory) {
      guard name.hasPrefix(prefix), name.hasSuffix(Self.ending),
        let number = Int(name.dropFirst(prefix.count).dropLast(Self.ending.count))
      else { continue }
      files.append((number, FileCalls.size(of: path(of: number)) ?? 0))
    }
    files.sort { $0.number < $1.number }
  }

  private func path(of number: Int) -> String {
    let digits = String(number)
    return "\(directory)/\(prefix)\(String(repeating: "0", count: max(0, 6 - digits.count)))\(digits)\(Self.ending)"
  }

  /// Closes the current file and starts a new one that begins with `bytes`.
  mutating func begin(with bytes: [UInt8]) throws(FileCalls.Failure) {
    close()
    let number = (files.last?.number ?? 0) + 1
    // The directory may have been deleted since the last file.
    try FileCalls.createDirectory(directory)
    file = try FileCalls.create(path(of: number))
    files.append((number, 0))
    try append(bytes)
  }

  /// Appends to the current file, rolling back a partial write on failure. Then deletes the oldest files if the total size exceeds the
  /// limit.
  mutating func append(_ bytes: [UInt8]) throws(FileCalls.Failure) {
    guard let file, let last = files.indices.last else { return }
    do throws(FileCalls.Failure) { try FileCalls.append(bytes, to: file) } catch {
      FileCalls.cut(file, behind: files[last].bytes)
      if files[last].bytes == 0 { FileCalls.remove(path(of: files[last].number)) }
      close()
      throw error
    }
    files[last].bytes += bytes.count
    var total = files.reduce(0) { $0 + $1.bytes }
    while total > bytesMax && files.count > 1 { total -= removeOldest() }
  }

  /// Deletes the oldest files until `byteCount` bytes are gone. Returns false if that took all of them, or was not enough.
  mutating func free(byteCount: Int) -> Bool {
    var remaining: Int = byteCount
    while remaining > 0 && !files.isEmpty { remaining -= removeOldest() }
    if files.isEmpty { close() }
    // The next look at the free space must see the result.
    discardQueue.sync {}
    return !files.isEmpty
  }

  /// Returns the size of the deleted file.
  private mutating func removeOldest() -> Int {
    let oldest: (number: Int, bytes: Int) = files.removeFirst()
    if let deleted: Int32 = FileCalls.removeKeepingOpen(path(of: oldest.number)) { discardQueue.async { FileCalls.end(deleted) } }
    return oldest.bytes
  }

  mutating func close() {
    if let file { FileCalls.end(file) }
    file = nil
  }
}
