/// POSIX file I/O that also works on pipes and devices.
public enum SystemFile {
  /// Returns whether `path` is a directory, or nil if it doesn't exist.
  public static func isDirectory(_ path: String) -> Bool? {
    var entry = stat()
    guard stat(path, &entry) == 0 else { return nil }
    return entry.st_mode & S_IFMT == S_IFDIR
  }

  /// Reads up to `countMax` bytes from the start of a file. Returns nil on error.
  public static func bytes(of path: String, countMax: Int) -> [UInt8]? {
    let descriptor = open(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { return nil }
    defer { close(descriptor) }
    return bytes(from: descriptor, countMax: countMax)
  }

  /// Reads up to `countMax` bytes, stopping at end of file. Returns nil on error.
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

  /// Writes all of `text`, retrying short writes.
  ///
  /// - Returns: Whether everything was written.
  public static func write(_ text: String, to descriptor: Int32) -> Bool { write(Array(text.utf8), to: descriptor) }

  /// Writes all of `bytes`, retrying short writes.
  public static func write(_ bytes: [UInt8], to descriptor: Int32) -> Bool {
    var bytes = bytes[...]
    while !bytes.isEmpty {
      let count = bytes.withUnsafeBytes { taken(by: descriptor, $0) }
      if count > 0 { bytes = bytes.dropFirst(count) } else if errno != EINTR { return false }
    }
    return true
  }
}

/// Calls the C library's `write`, which is shadowed inside ``SystemFile``.
private func taken(by descriptor: Int32, _ bytes: UnsafeRawBufferPointer) -> Int { write(descriptor, bytes.baseAddress, bytes.count) }
