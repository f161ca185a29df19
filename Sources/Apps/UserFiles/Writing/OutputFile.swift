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
      let error = SystemError.last
      if path.hasSuffix("/") { return .isDirectory }
      guard error.code == ENOENT else { return .refused(error) }
      return access(DurableFile.directory(of: path), W_OK | X_OK) == 0 ? nil : .refused(.last)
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
    return access(path, W_OK) == 0 ? nil : .refused(.last)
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
    guard descriptor >= 0 else { throw .refused(.last) }
    do { try DurableFile.write(text, closing: descriptor) } catch {
      if isNew { unlink(path) }
      throw .refused(error)
    }
    if isNew { DurableFile.syncDirectory(of: path) }
  }

  /// Replaces the file atomically. A symbolic link is followed, not replaced.
  package func replace(with text: String) throws(OutputFileError) {
    guard obstacle == .exists else { return try create(text) }
    guard let resolved = realpath(path, nil) else { throw .refused(.last) }
    defer { free(resolved) }
    let target = String(cString: resolved)
    var entry = stat()
    guard stat(target, &entry) == 0, access(target, W_OK) == 0 else { throw .refused(.last) }
    do { try DurableFile.replace(target, with: text, mode: entry.st_mode & 0o7777) } catch { throw .refused(error) }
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
  case refused(SystemError)

  package var description: String {
    switch self {
    case .nameIsEmpty: "the file name is empty"
    case .nameHasControlCharacter: "the name contains a control character; choose another name"
    case .exists: "already exists; choose another name"
    case .isDirectory: "is a directory; expected a file name"
    case .danglingSymlink: "is a dangling symbolic link; choose another name"
    case .refused(let error) where error.code == ENOENT: "cannot be written: its directory does not exist"
    case .refused(let error): "cannot be written: \(error)"
    }
  }
}
