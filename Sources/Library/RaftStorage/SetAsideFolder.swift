#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// The folder `set-aside` in a log's directory. Each numbered directory in it holds the log as it once was, and a server's note about it.
///
/// The files are hard links, and the log may go on growing. So the link's name says how many bytes count, as in `log.first-4096`.
/// That name also keeps any node from starting on the copy, and writing to the live log through it.
package struct SetAsideFolder: Sendable {
  static let name: String = "set-aside"
  private static let logPrefix: String = "log.first-"
  private static let noteName: String = "note"
  private static let copyStepByteCount: Int = 1 << 20

  private let directory: String

  private var path: String { "\(directory)/\(Self.name)" }
  /// Where a copy is while it is being made or deleted.
  private var unfinishedPath: String { "\(path)/unfinished" }

  package init(in directory: String) { self.directory = directory }

  /// Whether the directory holds a ``WriteAheadLog``. A custom storage's files cannot be set aside.
  package func isBesideLog() throws(SystemError) -> Bool { LogDirectory.isLog(try Self.openIfReadable("\(directory)/log")) }

  private static func openIfReadable(_ path: String) throws(SystemError) -> LogFile? {
    do { return try LogFile(reading: path) } catch {
      if error.isShortage { throw error }
      return nil
    }
  }

  /// The log in a directory that was set aside, or nil for any other directory.
  static func log(in directory: String) -> (path: String, byteCount: Int)? {
    for name in LogDirectory.names(in: directory) where name.hasPrefix(logPrefix) {
      if let byteCount = Int(name.dropFirst(logPrefix.count)), byteCount > 0 { return ("\(directory)/\(name)", byteCount) }
    }
    return nil
  }

  package func path(of number: Int) -> String { "\(path)/\(number)" }

  /// The note of each copy. It is empty if it is missing or damaged.
  package func notes() throws(SystemError) -> [Int: [UInt8]] {
    var notes: [Int: [UInt8]] = [:]
    for number in try LogDirectory.readNames(in: path).compactMap({ UInt32($0) }).map({ Int($0) }) {
      let file: LogFile? = try Self.openIfReadable("\(path(of: number))/\(Self.noteName)")
      notes[number] = file.flatMap { try? $0.read(at: 0, count: $0.byteCount) } ?? []
    }
    return notes
  }

  /// Sets the log aside, with the file of its snapshot. The log must be synced.
  package func add(_ number: Int, snapshot: SnapshotFile?, note: [UInt8]) throws(SystemError) {
    removeUnfinished()
    for new in [path, unfinishedPath] where mkdir(new, 0o700) != 0 && errno != EEXIST { throw SystemError("create", new) }
    try keep("log", as: "\(Self.logPrefix)\(try LogFile(reading: "\(directory)/log").byteCount)")
    for name in ["log.previous", snapshot?.name].compactMap(\.self) where access("\(directory)/\(name)", F_OK) == 0 {
      try keep(name, as: name)
    }
    try write(note, in: unfinishedPath)
    try LogFile.move(unfinishedPath, to: path(of: number))
    try LogDirectory.sync(directory: path, .system)
    try LogDirectory.sync(directory: directory, .system)
  }

  /// Whether the copy at `copyPath` has a hard link to the current log, or to the file of its `snapshot`.
  package func sharesFiles(copy copyPath: String, snapshot: SnapshotFile?) throws(SystemError) -> Bool {
    let live: [UInt64] = ["log", "log.previous", snapshot?.name].compactMap(\.self).compactMap {
      FinishedFileStamp("\(directory)/\($0)")?.inode
    }
    return try files(ofCopy: copyPath).contains { live.contains($0.inode) }
  }

  /// The size of the copies' files. A file that several copies share counts once.
  package func byteCount(ofCopies copyPaths: [String]) throws(SystemError) -> Int {
    var sizes: [UInt64: Int] = [:]
    for copyPath in copyPaths {
      for file in try files(ofCopy: copyPath) { sizes[file.inode] = file.byteCount }
    }
    return sizes.values.reduce(0, +)
  }

  /// A copy that an operator has made unreadable must not stop the node, so it counts as empty.
  private func files(ofCopy copyPath: String) throws(SystemError) -> [FinishedFileStamp] {
    do {
      return try LogDirectory.readNames(in: copyPath).filter { $0 != "." && $0 != ".." }.compactMap {
        FinishedFileStamp("\(copyPath)/\($0)")
      }
    } catch {
      if error.isShortage { throw error }
      return []
    }
  }

  package func replaceNote(of number: Int, by note: [UInt8]) throws(SystemError) { try write(note, in: path(of: number)) }

  package func remove(_ number: Int) throws(SystemError) {
    removeUnfinished()
    try LogFile.move(path(of: number), to: unfinishedPath)
    removeUnfinished()
  }

  /// Links a file into the new copy, or copies it if the file system has no hard links.
  private func keep(_ name: String, as newName: String) throws(SystemError) {
    if link("\(directory)/\(name)", "\(unfinishedPath)/\(newName)") == 0 { return }
    let original = try LogFile(reading: "\(directory)/\(name)")
    let copy = try LogFile("\(unfinishedPath)/\(newName)", isNew: true, calls: .system)
    for offset in stride(from: 0, to: original.byteCount, by: Self.copyStepByteCount) {
      try copy.appendPaced(original.read(at: offset, count: min(Self.copyStepByteCount, original.byteCount - offset)))
    }
    try copy.sync()
  }

  private func write(_ note: [UInt8], in copyPath: String) throws(SystemError) {
    let file = try LogFile("\(copyPath)/\(Self.noteName).new", isNew: true, calls: .system)
    try file.append(note)
    try file.sync()
    try LogFile.move(file.path, to: "\(copyPath)/\(Self.noteName)")
    try LogDirectory.sync(directory: copyPath, .system)
  }

  /// Finishes a deletion that was interrupted, or removes a copy that was never completed.
  package func removeUnfinished() {
    for name in LogDirectory.names(in: unfinishedPath) where name != "." && name != ".." {
      LogFile.removeGradually("\(unfinishedPath)/\(name)")
    }
    // The second call succeeds only if no copy is left.
    if rmdir(unfinishedPath) == 0 { rmdir(path) }
  }
}
