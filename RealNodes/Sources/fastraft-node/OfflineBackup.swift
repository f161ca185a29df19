import Platform
import Raft
import RaftServer
import RaftStorage

/// `--backup` and `--restore`, which work on the directory of a stopped node, and `--print-backup`.
struct OfflineBackup {
  let directory: DataDirectory

  /// Writes a backup to a new file. The node's directory is not changed, and may be read-only.
  ///
  /// - Parameters:
  ///   - path: the new file.
  ///   - includingSelfApproved: the operator's choice, which is needed only if there are self-approved entries.
  func write(to path: String, includingSelfApproved: Bool?) throws {
    guard let log: WriteAheadLog = try directory.examine(isReadOnly: true) else {
      throw NodeError("\(directory.path): contains no Raft log to back up", status: .badOption)
    }
    if log.truncatedByteCount > 0 { print("ignored \(log.truncatedByteCount) bytes of an incomplete last record") }
    try report(Backup.selfApprovedCommands(in: log), after: log.lastIndex(), areIncluded: includingSelfApproved)
    let bytes: [UInt8]
    do {
      bytes = try Backup(salvaging: log, stateMachine: KeyValueMachine(), includingSelfApproved: includingSelfApproved == true).encoded
    } catch { throw NodeError(error, otherwise: .badData) }
    let file: Int32 = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
    if file < 0 { throw NodeError.system(path) }
    defer { close(file) }
    guard SystemFile.write(bytes, to: file), Self.sync(file), Self.syncDirectory(containing: path) else {
      defer { unlink(path) }
      throw NodeError.system(path)
    }
    let end: String = "index \(log.lastIndex()) in term \(try log.term(at: log.lastIndex()))"
    print("wrote \(path), \(bytes.count) bytes, from a log that ends at \(end)")
    // Metadata that cannot be read must not fail a backup.
    if let evidence: String = try? StoredCluster(log)?.evidenceOfLoss { print("this directory has lost acknowledged state: \(evidence)") }
    let commit: LogIndex = try log.initialState().hardState.commit
    if commit < log.lastIndex() { print("included the log's entries after index \(commit), which this node did not know to be committed") }
    for copy in log.setAsideCopies { print("not included, but can be given as --data: \(copy)") }
  }

  private static func sync(_ descriptor: Int32) -> Bool {
    #if canImport(Darwin)
      // On Darwin, `fsync` leaves the bytes in the drive's cache. Some file systems offer nothing more.
      if fcntl(descriptor, F_FULLFSYNC) == 0 { return true }
    #endif
    return fsync(descriptor) == 0
  }

  /// Makes a new file's name durable. A directory that may not be read, or whose file system cannot sync it, is not an error.
  private static func syncDirectory(containing path: String) -> Bool {
    let slash: String.Index? = path.utf8.lastIndex(of: UInt8(ascii: "/"))
    let parent: String = slash.map { String(decoding: path.utf8[...$0], as: UTF8.self) } ?? "."
    let descriptor: Int32 = open(parent, O_RDONLY | O_CLOEXEC)
    if descriptor < 0 { return errno == EACCES }
    defer { close(descriptor) }
    return sync(descriptor) || errno == EINVAL
  }

  /// Names the self-approved entries, and throws unless the operator has decided about them.
  private func report(_ commands: [Backup.SelfApprovedCommand], after lastIndex: LogIndex, areIncluded: Bool?) throws {
    if commands.isEmpty { return }
    let count: String = commands.count == 1 ? "1 self-approved entry" : "\(commands.count) self-approved entries"
    var list: String = ""
    for (command, previous) in zip(commands, [lastIndex] + commands.map(\.index)) {
      let gap: String = command.index > previous + 1 ? ", after a gap in which this node may have missed writes" : ""
      list += "\n  index \(command.index): \(summary(of: command.bytes))\(gap)"
    }
    if let areIncluded { return print("\(areIncluded ? "including" : "leaving out") \(count):\(list)") }
    throw NodeError(
      "\(directory.path) has \(count):\(list)\nSuch an entry is either an acknowledged write, or an abandoned one that would overwrite a "
        + "newer value. Choose --with-self-approved or --without-self-approved.", status: .badOption)
  }

  /// Names a command's key, but not its value, which may be large or secret.
  private func summary(of bytes: [UInt8]) -> String {
    guard let command = KeyValueCommand(decoding: bytes[...]) else { return "a command in an older format" }
    let method: String = command.value == nil ? "DELETE" : "PUT"
    return "\(method) \(String(reflecting: String(decoding: command.key, as: UTF8.self)))"
  }

  /// Builds the log in a subdirectory, and then moves it into place. That subdirectory is created before the backup is read, so a restore
  /// that fails or is killed at any point leaves a directory that refuses to start.
  func restore(from path: String, members: [NodeID: String]) throws {
    try requireEmptyDirectory()
    try DataDirectory.create(directory.path)
    let descriptor: Int32 = open(directory.path, O_RDONLY | O_CLOEXEC)
    if descriptor < 0 { throw NodeError.system(directory.path) }
    defer { close(descriptor) }
    if flock(descriptor, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK { throw LogFileError.inUse(directory: directory.path) }
    func sync() throws { if !Self.sync(descriptor) { throw NodeError.system(directory.path) } }
    try DataDirectory.create(directory.restorePath)
    try sync()
    for name in try stagedNames() { unlink("\(directory.restorePath)/\(name)") }

    let backup: Backup = try Self.read(path)
    var log: WriteAheadLog = try WriteAheadLog(directory: directory.restorePath, node: directory.node)
    try backup.restore(into: &log, members: members)
    log.close()
    for name in try stagedNames().filter({ $0 != "log" && $0 != "lock" }) + ["log", "lock"] {
      if rename("\(directory.restorePath)/\(name)", "\(directory.path)/\(name)") != 0 { throw NodeError.system(directory.restorePath) }
      try sync()
    }
    rmdir(directory.restorePath)
    print("restored \(path) into \(directory.path); start the node without --restore")
  }

  private func stagedNames() throws -> [String] { try FileManager.default.contentsOfDirectory(atPath: directory.restorePath) }

  private func requireEmptyDirectory() throws {
    if directory.hasUnfinishedRestore && !directory.hasLogFile { return }
    let refusal: NodeError = NodeError("\(directory.path): a backup can only be restored into an empty directory", status: .badOption)
    let log: WriteAheadLog?
    do {
      log = try directory.hasLogFile ? WriteAheadLog.examine(directory: directory.path, node: directory.node) : directory.examine()
    } catch {
      throw NodeError(error).status == .badData ? refusal : error
    }
    log?.close()
    if let log, log.lastIndex() > 0 || !log.metadata.isEmpty { throw refusal }
  }

  /// Writes a backup's keys and values to standard output. Restoring it into a node without TLS would show them to every local user.
  static func printKeys(in path: String) throws {
    let backup: Backup = try read(path)
    let machine: KeyValueMachine
    do { machine = try backup.stateMachine(as: KeyValueMachine.self) } catch { throw NodeError("\(path): \(error)", status: .badData) }
    guard SystemFile.write(try machine.json.collect() + [UInt8(ascii: "\n")], to: STDOUT_FILENO) else {
      throw NodeError.system("standard output")
    }
  }

  private static func read(_ path: String) throws -> Backup {
    guard let bytes: [UInt8] = SystemFile.bytes(of: path, countMax: .max) else { throw NodeError.system(path) }
    do { return try Backup(decoding: bytes) } catch { throw NodeError("\(path): \(error)", status: .badData) }
  }
}
