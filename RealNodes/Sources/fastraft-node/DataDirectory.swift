import Platform
import Raft
import RaftServer
import RaftStorage

/// The directory of one node.
struct DataDirectory {
  let path: String
  let node: NodeID

  /// The subdirectory in which `--restore` builds the log. While it exists, `--init` refuses the directory.
  var restorePath: String { "\(path)/unfinished-restore" }
  var recordingsPath: String { "\(path)/recordings" }
  var hasUnfinishedRestore: Bool { SystemFile.isDirectory(restorePath) != nil }
  var hasLogFile: Bool { SystemFile.isDirectory("\(path)/log") != nil }
  private var recordings: [String] {
    ((try? FileManager.default.contentsOfDirectory(atPath: recordingsPath)) ?? []).filter { $0.hasSuffix(".frlog") }
  }

  /// The error for a start without a log. It has the absolute path, because the working directory may be the mistake.
  var emptiness: NodeError { NodeError("\(URL(filePath: path).path): \(StartupError.emptyStorage(of: node))", status: .badData) }

  /// Opens the log without changing anything. Returns nil if the directory is fit for `--init`.
  func examine(isReadOnly: Bool = false) throws -> WriteAheadLog? {
    let log: WriteAheadLog?
    do { log = hasUnfinishedRestore && !hasLogFile ? nil : try openLog(isReadOnly: isReadOnly) } catch {
      // The log's first line has no checksum. If this node has run here, the id in that line is damaged or the log is another node's.
      guard case LogFileError.otherNode = error, recordings.contains(where: { $0.hasPrefix("node-\(node).") }) else { throw error }
      throw NodeError("\(error), although node \(node) has run here; the log is damaged or has been replaced", status: .badData)
    }
    if hasUnfinishedRestore && log?.lastIndex() ?? 0 == 0 {
      throw NodeError(
        "\(path): a restore has not finished here; run --restore again, or --init another directory for an empty store", status: .badData)
    }
    if log == nil { try requireNoOtherData() }
    return log
  }

  private func openLog(isReadOnly: Bool) throws -> WriteAheadLog? {
    if isReadOnly { return try WriteAheadLog.openReadOnly(directory: path, node: node) }
    return try WriteAheadLog.examine(directory: path, node: node)
  }

  private func requireNoOtherData() throws {
    if !recordings.isEmpty {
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
