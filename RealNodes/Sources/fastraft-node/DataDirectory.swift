import Platform
import Raft
import RaftStorage

/// The directory of one node.
struct DataDirectory {
  let path: String
  let node: NodeID

  /// The subdirectory in which `--restore` builds the log. While it exists, the node does not start as a new one.
  var restorePath: String { "\(path)/unfinished-restore" }
  var recordingsPath: String { "\(path)/recordings" }
  var hasUnfinishedRestore: Bool { SystemFile.isDirectory(restorePath) != nil }
  var hasLogFile: Bool { SystemFile.isDirectory("\(path)/log") != nil }

  /// Opens the log without changing anything. Returns nil if the directory is fit for a new node.
  func examine() throws -> WriteAheadLog? {
    let log: WriteAheadLog? = hasUnfinishedRestore && !hasLogFile ? nil : try WriteAheadLog.examine(directory: path, node: node)
    if hasUnfinishedRestore && log?.lastIndex() ?? 0 == 0 {
      throw NodeError(
        "\(path): a restore has not finished here; run --restore again, or use an empty directory for an empty store", status: .badData)
    }
    if log == nil { try requireNoOtherData() }
    return log
  }

  private func requireNoOtherData() throws {
    if (try? FileManager.default.contentsOfDirectory(atPath: recordingsPath))?.contains(where: { $0.hasSuffix(".frlog") }) == true {
      throw LogFileError.damaged(file: "\(path)/log", offset: 0, reason: "the log is missing, but recordings show that a node has run here")
    }
    if SystemFile.isDirectory("\(path)/\(node)/log") == false {
      throw NodeError("\(path) holds a cluster from --nodes; the directory of node \(node) is \(path)/\(node)", status: .badOption)
    }
  }

  /// Like `mkdir -p -m MODE`.
  static func create(_ path: String, mode: mode_t = 0o777) throws {
    if SystemFile.isDirectory(path) == true { return }
    let parent: String = URL(filePath: path).deletingLastPathComponent().path
    try? FileManager.default.createDirectory(atPath: parent, withIntermediateDirectories: true)
    if mkdir(path, mode) != 0 && !(errno == EEXIST && SystemFile.isDirectory(path) == true) { throw NodeError.system(path) }
  }
}
