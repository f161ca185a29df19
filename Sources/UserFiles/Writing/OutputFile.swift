import Platform

/// A file that a person names to have something written there. Whatever writes a file does it here, so that nothing that a person has is lost:
/// a new file is created by the system only if there is none, and an existing one is replaced only by who says so.
public struct OutputFile: Hashable, Sendable {
  /// Where it is, expanded.
  public let path: String

  /// The file of that name; nothing is looked at or written yet.
  ///
  /// - Throws: ``OutputFileError/nameIsEmpty`` and ``OutputFileError/nameIsHidden``.
  public init(named name: String, environment: (String) -> String?) throws(OutputFileError) {
    if name.allSatisfy(\.isWhitespace) { throw .nameIsEmpty }
    if name.unicodeScalars.contains(where: { $0.properties.generalCategory == .control }) { throw .nameIsHidden }
    path = UserPath.expanded(name, environment: environment)
  }

  /// Why a new file cannot have this name, as far as can be told beforehand; nil when nothing is in the way. Pipes and devices never are.
  public var obstacle: OutputFileError? {
    var entry = stat()
    guard lstat(path, &entry) == 0 else { return path.hasSuffix("/") ? .isDirectory : nil }
    guard stat(path, &entry) == 0 else { return .leadsNowhere }
    return switch entry.st_mode & S_IFMT {
    case S_IFDIR: .isDirectory
    case S_IFREG: .exists
    default: nil
    }
  }

  /// Writes a new file whole or not at all. Pipes and devices are written to as they are.
  public func create(_ text: String) throws(OutputFileError) {
    if let obstacle { throw obstacle }
    // The system looks again: between the look and the writing somebody else may have created one.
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

  /// Writes the text in place of what is there, whole or not at all: until the last byte is written the old file stays. A link stays a link.
  public func replace(with text: String) throws(OutputFileError) {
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

  /// A new file with a name that nobody else has, in the same directory: only there can it take another's place at once.
  private static func draft(beside target: String) -> (descriptor: Int32, path: String) {
    var name = Array("\(target).XXXXXX".utf8CString)
    let descriptor = mkstemp(&name)
    return (descriptor, String(decoding: name.dropLast().map(UInt8.init(bitPattern:)), as: UTF8.self))
  }

  /// Writes all and closes; a disk that is full may say so as late as that.
  private static func write(_ text: String, to descriptor: Int32) -> Bool {
    let isWhole = SystemFile.write(text, to: descriptor)
    return close(descriptor) == 0 && isWhole
  }
}

/// Why a file is not written.
public enum OutputFileError: Error, Hashable, Sendable, CustomStringConvertible {
  /// There is no name.
  case nameIsEmpty
  /// The name holds a line break or another character that cannot be seen.
  case nameIsHidden
  /// There is a file already.
  case exists
  /// There is a directory of that name.
  case isDirectory
  /// There is a symbolic link of that name, and nothing where it leads.
  case leadsNowhere
  /// The system refused.
  case refused

  /// What is wrong, and what is expected.
  public var description: String {
    switch self {
    case .nameIsEmpty: "the file has no name; expected a new file's name"
    case .nameIsHidden: "the name has characters that cannot be seen; expected a new file's name"
    case .exists: "exists already; expected a new file's name"
    case .isDirectory: "is a directory; expected a file's name"
    case .leadsNowhere: "is a symbolic link that leads nowhere; expected a new file's name"
    case .refused: "cannot be written; expected a name in a directory that can be written to"
    }
  }
}
