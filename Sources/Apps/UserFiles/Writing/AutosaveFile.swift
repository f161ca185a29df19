import Platform

/// One autosave file. It ends with a whole line even on a full disk, and is written again if it disappears. It is locked while it is open.
struct AutosaveFile {
  let path: String
  /// All that the file should hold.
  private var bytes: [UInt8] = []
  /// How many of those bytes it has. Nil if it must be written afresh.
  private var writtenCount: Int?
  private var descriptor: Int32 = -1

  init(path: String) { self.path = path }

  mutating func add(_ text: String, isWhole: Bool) {
    if isWhole {
      bytes = []
      writtenCount = nil
    }
    bytes += text.utf8
  }

  /// Writes what the file lacks.
  mutating func flush(in directory: String) throws(POSIXError) {
    guard let count = writtenCount, isInPlace else { return try rewrite(in: directory) }
    guard SystemFile.write(Array(bytes[count...]), to: descriptor) else {
      let error = Self.lastError
      if ftruncate(descriptor, off_t(count)) != 0 { writtenCount = nil }
      throw error
    }
    writtenCount = bytes.count
  }

  /// Whether the path still leads to the open file.
  private var isInPlace: Bool {
    var named = stat()
    var opened = stat()
    guard lstat(path, &named) == 0, fstat(descriptor, &opened) == 0 else { return false }
    return named.st_ino == opened.st_ino && named.st_dev == opened.st_dev
  }

  /// The earlier contents stay until the new ones are complete.
  private mutating func rewrite(in directory: String) throws(POSIXError) {
    try? FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
    let draftPath = path + ".new"
    // O_EXCL prevents writing through a symbolic link that someone else put at this path.
    let draft = open(draftPath, O_RDWR | O_CREAT | O_EXCL | O_APPEND | O_CLOEXEC, 0o600)
    guard draft >= 0 else { throw Self.lastError }
    flock(draft, LOCK_EX | LOCK_NB)
    guard SystemFile.write(bytes, to: draft), rename(draftPath, path) == 0 else {
      let error = Self.lastError
      unlink(draftPath)
      close(draft)
      throw error
    }
    release()
    descriptor = draft
    writtenCount = bytes.count
  }

  private static var lastError: POSIXError { POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }

  /// Unlocks the file, and leaves it for a later session.
  func release() {
    if descriptor >= 0 { close(descriptor) }
  }

  func remove() {
    unlink(path)
    release()
  }
}
