import Platform

/// An output file named by the user. All writes to such files use this type, so that nothing is overwritten by accident: ``create(_:)``
/// fails if the file exists, and ``replace(with:)`` must be called explicitly.
package struct OutputFile: Hashable, Sendable {
  /// The file's path, with any leading `~` expanded.
  package let path: String

  /// Validates the name without touching the file system.
  package init(named name: String, environment: (String) -> String?) throws(OutputFileError) {
    if name.allSatisfy({ $0.isWhitespace }) { throw .nameIsEmpty }
    if name.unicodeScalars.contains(where: { $0.properties.generalCategory == .control }) { throw .nameHasControlCharacter }
    path = UserPath.expanded(name, environment: environment)
  }

  /// The reason why the file can't be created, or nil if it can. An existing pipe or device is not an error: it is written to directly.
  package var obstacle: OutputFileError? {
    var entry = stat()
    guard lstat(path, &entry) == 0 else {
      let isAbsent = errno == ENOENT
      if path.hasSuffix("/") { return .isDirectory }
      return isAbsent && isFolderWritable ? nil : .refused
    }
    guard stat(path, &entry) == 0 else { return .danglingSymlink }
    return switch entry.st_mode & S_IFMT {
    case S_IFDIR: .isDirectory
    case S_IFREG: .exists
    default: nil
    }
  }

  /// The reason why the file can't be written even if it may be replaced.
  package var obstacleToReplacing: OutputFileError? {
    guard obstacle == .exists else { return obstacle }
    return access(path, W_OK) == 0 ? nil : .refused
  }

  private var isFolderWritable: Bool {
    let folder = path.utf8.lastIndex(of: UInt8(ascii: "/")).map { String(decoding: path.utf8[...$0], as: UTF8.self) }
    return access(folder ?? ".", W_OK | X_OK) == 0
  }

  /// Creates the file and writes `text` to it. Deletes the new file if the write fails. If the path is a pipe or a device, writes to it
  /// directly.
  package func create(_ text: String) throws(OutputFileError) {
    if let obstacle { throw obstacle }
    // O_EXCL prevents overwriting a file that another process creates after the check above.
    var descriptor = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o666)
    let isNew = descriptor >= 0
    if !isNew && errno == EEXIST {
      if let obstacle { throw obstacle }
      descriptor = open(path, O_WRONLY | O_CLOEXEC)
    }
    guard descriptor >= 0 else { throw .refused }
    guard Self.write(text, to: descriptor) else {
      if isNew { unlink(path) }
      throw .refused
    }
  }

  /// Replaces the file atomically. A symbolic link is followed, not replaced.
  package func replace(with text: String) throws(OutputFileError) {
    guard obstacle == .exists else { return try create(text) }
    guard let resolved = realpath(path, nil) else { throw .refused }
    defer { free(resolved) }
    let target = String(cString: resolved)
    var entry = stat()
    guard stat(target, &entry) == 0, access(target, W_OK) == 0 else { throw .refused }
    let (descriptor, draft) = Self.draft(beside: target)
    guard descriptor >= 0 else { throw .refused }
    fchmod(descriptor, entry.st_mode & 0o7777)
    guard Self.write(text, to: descriptor), rename(draft, target) == 0 else {
      unlink(draft)
      throw .refused
    }
  }

  /// Creates a temporary file in the same directory, because `rename` is only atomic within a file system.
  private static func draft(beside target: String) -> (descriptor: Int32, path: String) {
    var name = Array("\(target).XXXXXX".utf8CString)
    let descriptor = mkstemp(&name)
    return (descriptor, String(decoding: name.dropLast().map(UInt8.init(bitPattern:)), as: UTF8.self))
  }

  /// Writes the text and closes the file. Checks the result of `close` too, because a full disk may be reported only then.
  private static func write(_ text: String, to descriptor: Int32) -> Bool {
    let isWhole = SystemFile.write(text, to: descriptor)
    return close(descriptor) == 0 && isWhole
  }
}

package enum OutputFileError: Error, Hashable, Sendable, CustomStringConvertible {
  case nameIsEmpty
  /// The name contains a control character.
  case nameHasControlCharacter
  case exists
  case isDirectory
  /// The path is a dangling symbolic link.
  case danglingSymlink
  /// The file could not be opened or written, for example because of its permissions or a full disk.
  case refused

  package var description: String {
    switch self {
    case .nameIsEmpty: "the file name is empty"
    case .nameHasControlCharacter: "the name contains a control character; choose another name"
    case .exists: "already exists; choose another name"
    case .isDirectory: "is a directory; expected a file name"
    case .danglingSymlink: "is a dangling symbolic link; choose another name"
    case .refused: "cannot be written; check that its directory exists and is writable"
    }
  }
}
