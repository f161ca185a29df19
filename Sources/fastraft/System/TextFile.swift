import Platform
import TextFormats
import UserFiles

/// Reads and writes text files, with errors that a person can act upon.
enum TextFile {
  private static func environment(_ name: String) -> String? { ProcessInfo.processInfo.environment[name] }

  /// The text of a file, or of a pipe.
  ///
  /// - Throws: ``Failure`` with status 2 when there is none, when it is a directory, when it is not text, or when it has no end.
  static func read(_ name: String, expected: String) throws -> String {
    let bytesMax: Int = InputLimits.fileBytes
    let path = UserPath.expanded(name, environment: environment)
    guard let isDirectory = SystemFile.isDirectory(path) else {
      throw Failure.unusable("\(name): no such file; expected \(expected)")
    }
    if isDirectory { throw Failure.unusable("\(name): is a directory; expected \(expected)") }
    guard let bytes = SystemFile.bytes(of: path, countMax: bytesMax + 1) else {
      throw Failure.unusable("\(name): cannot be read; expected \(expected)")
    }
    if bytes.count > bytesMax {
      throw Failure.unusable("\(name): is larger than \(bytesMax >> 20) MiB; expected \(expected)")
    }
    do throws(SourceText.DecodingError) { return try SourceText.decode(bytes) } catch {
      throw Failure.unusable(error.line.map { "\(name):\($0): \(error.problem)" } ?? "\(name): \(error.problem); expected \(expected)")
    }
  }

  /// Whether there is a file, a directory or a device with this name.
  static func exists(_ name: String) -> Bool { SystemFile.isDirectory(UserPath.expanded(name, environment: environment)) != nil }

  /// The file that a person names to have something written there.
  ///
  /// - Throws: ``Failure`` with status 2 for a name that no file can have.
  static func output(_ name: String) throws -> OutputFile {
    do { return try OutputFile(named: name, environment: environment) } catch { throw failure(name, error) }
  }

  /// Writes a new file whole or not at all; an existing one is left alone.
  ///
  /// - Throws: ``Failure`` with status 2.
  static func writeNew(_ name: String, _ text: String) throws {
    let file = try output(name)
    do { try file.create(text) } catch { throw failure(name, error) }
  }

  /// Writes a file in place of one that a person has agreed to lose.
  ///
  /// - Throws: ``Failure`` with status 2.
  static func replace(_ name: String, _ text: String) throws {
    let file = try output(name)
    do { try file.replace(with: text) } catch { throw failure(name, error) }
  }

  /// Writes a file whole or not at all, over an existing one only if that is empty or a predecessor by what it says. Pipes and devices are
  /// written to as they are.
  ///
  /// - Throws: ``Failure`` with status 2.
  static func write(_ name: String, _ text: String, overAny isPredecessor: (String) -> Bool) throws {
    let file = try output(name)
    guard file.obstacle == .exists else { return try writeNew(name, text) }
    // The beginning is enough, and may end within a character.
    guard let head = SystemFile.bytes(of: file.path, countMax: 256),
      head.isEmpty || isPredecessor(String(decoding: head, as: UTF8.self))
    else { throw failure(name, .exists) }
    try replace(name, text)
  }

  /// Says now, before a long search, what would keep its result from being written.
  ///
  /// - Throws: ``Failure`` with status 2.
  static func checkNew(_ name: String?) throws {
    guard let name, let obstacle = try output(name).obstacle else { return }
    throw failure(name, obstacle)
  }

  /// Writes what a long search has found: where there is a file of that name by now, beside it, under the next name that is free. A file that
  /// says the same already is enough.
  ///
  /// - Returns: the name under which it is.
  /// - Throws: ``Failure`` with status 2.
  static func writeFound(_ name: String, _ text: String) throws -> String {
    let (base, ending) = parts(of: name)
    for number in 1...999 {
      let candidate = number == 1 ? name : "\(base)-\(number)\(ending)"
      if let same = try? read(candidate, expected: ""), same == text { return candidate }
      do {
        try output(candidate).create(text)
        return candidate
      } catch OutputFileError.exists { continue } catch let error as OutputFileError { throw failure(candidate, error) }
    }
    throw failure(name, .exists)
  }

  /// `found.fastraft` as `found` and `.fastraft`.
  private static func parts(of name: String) -> (base: Substring, ending: Substring) {
    let start = name.lastIndex(of: "/").map(name.index(after:)) ?? name.startIndex
    guard let dot = name[start...].lastIndex(of: "."), dot > start else { return (name[...], "") }
    return (name[..<dot], name[dot...])
  }

  private static func failure(_ name: String, _ error: OutputFileError) -> Failure {
    .unusable(error == .nameIsEmpty ? error.description : "\(name): \(error)")
  }
}
