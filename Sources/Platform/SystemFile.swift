/// Files as the system has them, pipes and devices included.
public enum SystemFile {
  /// Whether there is a directory of that name; nil where there is nothing.
  public static func isDirectory(_ path: String) -> Bool? {
    var entry = stat()
    guard stat(path, &entry) == 0 else { return nil }
    return entry.st_mode & S_IFMT == S_IFDIR
  }

  /// What a file begins with, up to so many bytes; nil where it cannot be read.
  public static func bytes(of path: String, countMax: Int) -> [UInt8]? {
    let descriptor = open(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { return nil }
    defer { close(descriptor) }
    return bytes(from: descriptor, countMax: countMax)
  }

  /// What still comes out of an open file, up to so many bytes; nil where it cannot be read.
  public static func bytes(from descriptor: Int32, countMax: Int = .max) -> [UInt8]? {
    var bytes: [UInt8] = []
    var piece = [UInt8](repeating: 0, count: 1 << 16)
    while bytes.count < countMax {
      let count = read(descriptor, &piece, min(piece.count, countMax - bytes.count))
      if count == 0 { break }
      if count > 0 { bytes += piece[..<count] } else if errno != EINTR { return nil }
    }
    return bytes
  }

  /// Writes all of a text, however many pieces the system takes it in.
  ///
  /// - Returns: whether everything was taken.
  public static func write(_ text: String, to descriptor: Int32) -> Bool { write(Array(text.utf8), to: descriptor) }

  /// The same for bytes.
  public static func write(_ bytes: [UInt8], to descriptor: Int32) -> Bool {
    var bytes = bytes[...]
    while !bytes.isEmpty {
      let count = bytes.withUnsafeBytes { taken(by: descriptor, $0) }
      if count > 0 { bytes = bytes.dropFirst(count) } else if errno != EINTR { return false }
    }
    return true
  }
}

/// The system's own `write`, which has no name inside of ``SystemFile``.
private func taken(by descriptor: Int32, _ bytes: UnsafeRawBufferPointer) -> Int { write(descriptor, bytes.baseAddress, bytes.count) }
