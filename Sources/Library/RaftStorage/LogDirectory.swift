import Raft

#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// The directory that holds a log. It contains the files `log` and `lock`. A replacement log is written as `log.new`, or as `log.next` if
/// it is written in the background. While the log is split into two files for a large snapshot, the older file is `log.previous`.
///
/// All copies of a ``WriteAheadLog`` share one instance, and they never write concurrently.
final class LogDirectory: @unchecked Sendable {
  let path: String
  private let isReadOnly: Bool
  private let node: NodeID
  private let calls: DiskCalls
  private let lock: DirectoryLock
  private var file: LogFile
  private var version: Int = 1
  private var successor: SuccessorLog?
  private(set) var previous: PreviousLog
  /// The length of the log's intact records, until ``WriteAheadLog`` has repaired what a crash left behind.
  var byteCountToRecover: Int?
  /// The end of those records, which may exist only in the page cache.
  private var unprovenTail: [UInt8] = []
  private var isDisplaced: Bool = false
  /// Whether the files no longer hold what was written to them.
  private(set) var isAltered: Bool = false
  private var scrubber = LogScrubber()
  /// The length of a log that was set aside. Its file may have grown since.
  private var setAsideByteCount: Int?

  private var fileByteCount: Int { min(file.byteCount, setAsideByteCount ?? .max) }
  var byteCount: Int { fileByteCount + (previous.byteCount ?? 0) }
  var isBroken: Bool { file.permanentError != nil || isDisplaced }
  var filePath: String { isReadOnly ? file.path : "\(path)/log" }

  init(_ path: String, node: NodeID, calls: DiskCalls, isReadOnly: Bool = false) throws {
    self.path = path
    self.isReadOnly = isReadOnly
    self.node = node
    self.calls = calls
    previous = PreviousLog(directory: path)
    if isReadOnly {
      lock = try DirectoryLock(path, isReadOnly: true)
      let setAside: (path: String, byteCount: Int)? = SetAsideFolder.log(in: path)
      file = try LogFile(reading: setAside?.path ?? "\(path)/log")
      setAsideByteCount = setAside?.byteCount
      return
    }
    try Self.create(path, mode: 0o700)
    lock = try DirectoryLock(path)
    if try !Self.hasLog(path) {
      try Self.syncAncestors(of: path, calls)
      _ = try Self.writeImage([], after: LogFormat.firstLine(of: node, version: 1), in: path, calls)
      if rename("\(path)/log.new", "\(path)/log") != 0 { throw SystemError("rename", "\(path)/log.new") }
    }
    file = try LogFile("\(path)/log", isNew: false, calls: calls)
  }

  /// Whether the directory has a log. Returns false if it never had one, and throws if other files show that the log is missing.
  static func hasLog(_ path: String) throws -> Bool {
    // List the directory first. Another process may be creating the log, and it creates the other files after it.
    let others: [String] = names(in: path).sorted()
    if access("\(path)/log", F_OK) == 0 { return true }
    if errno != ENOENT { throw SystemError("open", "\(path)/log") }
    guard let witness: String = others.first(where: { isLeftByNode($0, in: path) }) else { return false }
    throw LogFileError.damaged(file: "\(path)/log", offset: 0, reason: "the log is missing, but \(witness) shows that a node has run here")
  }

  private static func isLeftByNode(_ name: String, in path: String) -> Bool {
    if name == "lock" || name == SetAsideFolder.name || name.hasSuffix(SnapshotFile.suffix) { return true }
    // A crash while the first log is created leaves `log.new`.
    return name.hasPrefix("log") && name != "log.new" && isLog(try? LogFile(reading: "\(path)/\(name)"))
  }

  static func isLog(_ file: LogFile?) -> Bool {
    let opening: [UInt8] = Array(LogFormat.opening.utf8)
    return (try? file?.read(at: 0, count: opening.count)) == opening
  }

  func release() { lock.release() }

  /// Throws unless the open log is still the one at its path. Writes to a deleted file succeed, and a compaction would overwrite
  /// whatever has taken the log's place.
  func checkLocation() throws {
    let found: Int? = try file.byteCountAtPath()
    if found == nil { isDisplaced = true }
    if isDisplaced { throw LogFileError.displaced(file: filePath) }
    if found != file.byteCount && !isBroken { isAltered = true }
  }

  /// Checks some more of the log's bytes, and throws if any have changed.
  func scrub() throws {
    let firstLine: [UInt8] = LogFormat.firstLine(of: node, version: version)
    if !isAltered {
      isAltered = try previous.hasChanged || !scrubber.step(through: file, upTo: byteCountToRecover ?? file.byteCount, firstLine: firstLine)
    }
    if isAltered { throw LogFileError.altered(file: filePath) }
  }

  func contents() throws(SystemError) -> [UInt8] { try file.read(at: 0, count: fileByteCount) }

  /// Records what reading the log has shown, without changing any file.
  func examined(by reader: LogReader, previousByteCount: Int?) {
    version = reader.version
    byteCountToRecover = reader.offset
    unprovenTail = reader.unprovenTail
    previous.byteCount = previousByteCount
  }

  /// Removes unfinished replacement files and any torn tail, and makes the rest of the log durable.
  func recover(byteCount: Int) throws {
    if isReadOnly { throw SystemError("write", filePath, number: EROFS) }
    try lock.lockFile()
    unlink("\(path)/log.new")
    unlink("\(path)/log.next")
    if byteCount < file.byteCount { try file.truncate(to: byteCount) }
    // After a failed sync, the kernel keeps the unwritten pages in its cache but marks them as clean, so another sync would skip them.
    try file.overwrite(at: byteCount - unprovenTail.count, with: unprovenTail)
    try file.sync()
    try Self.sync(directory: path, calls)
    unprovenTail = []
  }

  /// Upgrades the log file's format version by overwriting the version number in the file's first line.
  func upgrade(to version: Int) throws(SystemError) {
    if version <= self.version { return }
    abandonSuccessor()
    try file.overwrite(at: LogFormat.opening.utf8.count, with: [UInt8(ascii: "0") + UInt8(version)])
    try file.sync()
    self.version = version
  }

  func append(_ record: LogRecord, mustSync: Bool) throws(SystemError) {
    try file.append(LogFormat.record(record, at: file.byteCount, synced: file.syncedByteCount))
    if mustSync { try file.sync() }
    successor?.follow(record)
  }

  /// Starts the compacted log that will replace the current log, given a snapshot at `index`. Every record appended to the current log
  /// from now on is also queued for the new log.
  func beginSuccessor(for index: LogIndex) -> SuccessorLog {
    abandonSuccessor()
    return makeSuccessor(for: index, isSplit: false)
  }

  private func makeSuccessor(for index: LogIndex, isSplit: Bool) -> SuccessorLog {
    let firstLine: [UInt8] = LogFormat.firstLine(of: node, version: isSplit ? 3 : version)
    let next = SuccessorLog(index: index, isSplit: isSplit, path: "\(path)/log.next", firstLine: firstLine, calls: calls)
    successor = next
    return next
  }

  /// Atomically replaces the log with the file that ``beginSuccessor(for:)`` started. Returns false if no such file is ready for the
  /// snapshot at `index`.
  func adoptSuccessor(for index: LogIndex) throws(SystemError) -> Bool {
    defer { abandonSuccessor() }
    guard let successor, successor.index == index, !successor.isSplit, let next: LogFile = try successor.finish() else { return false }
    try replace { () throws(SystemError) in next }
    previous.remove()
    return true
  }

  private func abandonSuccessor() {
    if successor?.isSplit == true && previous.byteCount == nil && !isBroken { previous.remove() }
    successor?.abandon()
    successor = nil
  }

  /// Starts the second file of a split log. Returns nil if the log is already split, or if the hard link `log.previous` cannot be created.
  func beginSplit(for index: LogIndex) -> SuccessorLog? {
    abandonSuccessor()
    guard !isBroken, previous.byteCount == nil, previous.create(linkingTo: filePath) else { return nil }
    return makeSuccessor(for: index, isSplit: true)
  }

  /// Makes the hard link `log.previous` durable, which must happen before the log is split. Runs on the background thread.
  func syncLink() throws(SystemError) { try Self.sync(directory: path, calls) }

  /// Switches writes to the new log file that ``beginSplit(for:)`` started. Does nothing if that file is not ready.
  func split(for index: LogIndex) throws(SystemError) {
    defer { abandonSuccessor() }
    guard let successor, successor.index == index, successor.isSplit else { return }
    let byteCount: Int = file.byteCount
    if file.syncedByteCount < byteCount { try file.sync() }
    guard let next: LogFile = try successor.finish(adding: .split(previousByteCount: byteCount)) else { return }
    try replace { () throws(SystemError) in next }
    (version, previous.byteCount, previous.snapshotIndex) = (3, byteCount, index)
  }

  /// Finishes splitting the log into two files: saves the snapshot that prompted the split, and deletes the older file.
  func completeSplit(with snapshot: Snapshot) throws(SystemError) {
    abandonSuccessor()
    try append(.snapshot(snapshot), mustSync: true)
    previous.remove()
  }

  /// Atomically replaces the log by one that holds `records`.
  func replace(with records: [LogRecord]) throws(SystemError) {
    abandonSuccessor()
    try replace { () throws(SystemError) in
      try Self.writeImage(records, after: LogFormat.firstLine(of: node, version: version), in: path, calls)
    }
    previous.remove()
    isAltered = false
  }

  private func replace(by makeFile: () throws(SystemError) -> LogFile) throws(SystemError) {
    if let permanentError = file.permanentError { throw permanentError }
    // Open the directory first, so that syncing it after the rename cannot fail for lack of file descriptors.
    let directory: Int32 = open(path, O_RDONLY | O_CLOEXEC)
    if directory < 0 { throw SystemError("open", path) }
    defer { close(directory) }
    let (former, next): (LogFile, LogFile) = (file, try makeFile())
    var failure: SystemError?
    if rename(next.path, filePath) != 0 {
      failure = SystemError("rename", next.path)
      unlink(next.path)
    } else {
      file = next
      file.path = filePath
      scrubber = LogScrubber()
      if calls.sync(directory) != 0 { failure = SystemError("sync", path) }
    }
    // On failure, reject further writes, because it is unknown which of the two files would survive a crash.
    file.permanentError = failure
    if let failure { throw failure }
    former.discard()
  }

  /// Writes and syncs `log.new`, and removes it again on failure.
  private static func writeImage(
    _ records: [LogRecord], after firstLine: [UInt8], in path: String, _ calls: DiskCalls
  ) throws(SystemError) -> LogFile {
    var isComplete: Bool = false
    defer { if !isComplete { unlink("\(path)/log.new") } }
    let file = try LogFile("\(path)/log.new", isNew: true, calls: calls)
    try file.append(firstLine)
    try file.append(image: records)
    if !records.isEmpty { try file.endImage() }
    try file.sync()
    isComplete = true
    return file
  }

  /// The entries of a directory, or none if it cannot be read.
  static func names(in path: String) -> [String] { (try? readNames(in: path)) ?? [] }

  /// The entries of a directory, or none if it does not exist.
  static func readNames(in path: String) throws(SystemError) -> [String] {
    guard let listing = opendir(path) else {
      if errno == ENOENT || errno == ENOTDIR { return [] }
      throw SystemError("open", path)
    }
    defer { closedir(listing) }
    var names: [String] = []
    while let entry: UnsafeMutablePointer<dirent> = readdir(listing) {
      let name: UnsafeRawPointer = UnsafeRawPointer(entry) + (MemoryLayout<dirent>.offset(of: \.d_name) ?? 0)
      names.append(String(cString: name.assumingMemoryBound(to: CChar.self)))
    }
    return names
  }

  /// Like `mkdir -p`.
  private static func create(_ path: String, mode: mode_t) throws(SystemError) {
    if mkdir(path, mode) == 0 || errno == EEXIST { return }
    guard errno == ENOENT, let slash: String.Index = path.utf8.dropLast().lastIndex(of: UInt8(ascii: "/")), slash > path.startIndex else {
      throw SystemError("create", path)
    }
    try create(String(decoding: path.utf8[..<slash], as: UTF8.self), mode: 0o777)
    if mkdir(path, mode) != 0 && errno != EEXIST { throw SystemError("create", path) }
  }

  /// Syncs the ancestor directories of a new log. Any of them may be new, including ones that the caller created.
  private static func syncAncestors(of path: String, _ calls: DiskCalls) throws(SystemError) {
    var current: stat = stat()
    if stat(path, &current) != 0 { throw SystemError("stat", path) }
    var parentPath: String = "\(path)/.."
    var parent: stat = stat()
    while stat(parentPath, &parent) == 0, parent.st_dev == current.st_dev, parent.st_ino != current.st_ino {
      // Skip directories without write permission, since this user cannot have created anything in them.
      if access(parentPath, R_OK | W_OK) == 0 { try sync(directory: parentPath, calls) }
      (current, parentPath) = (parent, "\(parentPath)/..")
    }
  }

  static func sync(directory path: String, _ calls: DiskCalls) throws(SystemError) {
    let directory: Int32 = open(path, O_RDONLY | O_CLOEXEC)
    if directory < 0 { throw SystemError("open", path) }
    defer { close(directory) }
    if calls.sync(directory) != 0 { throw SystemError("sync", path) }
  }
}
