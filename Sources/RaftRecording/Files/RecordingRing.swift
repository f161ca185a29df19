import Raft

/// The files of one node's recordings in a directory, oldest first, which together have a bounded size.
///
/// ```
/// node-1.000007.frlog   node-1.000008.frlog   node-1.000009.frlog
/// (removed next)                              (being written)
/// ```
struct RecordingRing {
  /// What the names of recordings end with.
  static let ending = ".frlog"

  private let directory: String
  private let prefix: String
  private let bytesMax: Int
  private var files: [(number: Int, bytes: Int)] = []
  private var file: Int32?

  /// How many bytes the file has that is being written.
  var bytesInFile: Int { files.last?.bytes ?? 0 }

  /// From how many bytes on a new file is begun: so that the ring has some.
  var bytesInFileMax: Int { bytesMax / 4 }

  init(directory: String, node: NodeID, bytesMax: Int) throws(FileCalls.Failure) {
    self.directory = directory
    self.bytesMax = bytesMax
    prefix = "node-\(node)."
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

  /// Begins a new file.
  mutating func begin(with bytes: [UInt8]) throws(FileCalls.Failure) {
    close()
    let number = (files.last?.number ?? 0) + 1
    file = try FileCalls.create(path(of: number))
    files.append((number, 0))
    try append(bytes)
  }

  /// Writes at the end of the file, whole records or nothing. The oldest files go when all together have become too large.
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
    while total > bytesMax && files.count > 1 {
      let oldest = files.removeFirst()
      FileCalls.remove(path(of: oldest.number))
      total -= oldest.bytes
    }
  }

  /// Closes the file that is being written.
  mutating func close() {
    if let file { FileCalls.end(file) }
    file = nil
  }
}
