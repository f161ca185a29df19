#if canImport(Darwin)
  import Darwin
#elseif canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#endif

/// What the system's files are asked for. Nothing else in this module knows the system.
enum FileCalls {
  /// Why the last call failed, in the system's words.
  struct Failure: Error { let reason: String }

  private static var failure: Failure { Failure(reason: String(cString: strerror(errno))) }

  /// Makes a new file, and opens it to be written.
  static func create(_ path: String) throws(Failure) -> Int32 {
    let file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
    if file < 0 { throw failure }
    return file
  }

  /// Writes all of the bytes at the end of a file.
  static func append(_ bytes: [UInt8], to file: Int32) throws(Failure) {
    var done = 0
    while done < bytes.count {
      let count = bytes.withUnsafeBytes { write(file, $0.baseAddress! + done, $0.count - done) }
      if count < 0 && errno == EINTR { continue }
      if count <= 0 { throw failure }
      done += count
    }
  }

  /// Closes a file.
  static func end(_ file: Int32) { _ = close(file) }

  /// Cuts a file behind so many bytes.
  static func cut(_ file: Int32, behind count: Int) { _ = ftruncate(file, off_t(count)) }

  /// Removes a file.
  static func remove(_ path: String) { _ = unlink(path) }

  /// How many bytes a file has; nil when there is none, or when it is a directory.
  static func size(of path: String) -> Int? {
    var status = stat()
    guard stat(path, &status) == 0, status.st_mode & S_IFMT != S_IFDIR else { return nil }
    return Int(status.st_size)
  }

  /// Whether there is a directory.
  static func isDirectory(_ path: String) -> Bool {
    var status = stat()
    return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFDIR
  }

  /// The names in a directory, sorted.
  static func names(in directory: String) throws(Failure) -> [String] {
    guard let list = opendir(directory) else { throw failure }
    defer { closedir(list) }
    var names: [String] = []
    while let item = readdir(list) {
      names.append(withUnsafeBytes(of: &item.pointee.d_name) { String(cString: $0.bindMemory(to: CChar.self).baseAddress!) })
    }
    return names.filter { $0 != "." && $0 != ".." }.sorted()
  }

  /// The bytes of a file.
  static func read(_ path: String) throws(Failure) -> [UInt8] {
    let file = open(path, O_RDONLY | O_CLOEXEC)
    if file < 0 { throw failure }
    defer { end(file) }
    var bytes: [UInt8] = []
    let room = max(size(of: path) ?? 0, 0) + 1
    while true {
      var (count, reason) = (0, Int32(0))
      let part = [UInt8](unsafeUninitializedCapacity: bytes.isEmpty ? room : 1 << 16) { buffer, filled in
        count = Self.readSome(file, buffer)
        reason = errno
        filled = max(count, 0)
      }
      if count < 0 && reason == EINTR { continue }
      if count < 0 { throw Failure(reason: String(cString: strerror(reason))) }
      if count == 0 { return bytes }
      if bytes.isEmpty { bytes = part } else { bytes += part }
    }
  }

  private static func readSome(_ file: Int32, _ buffer: UnsafeMutableBufferPointer<UInt8>) -> Int {
    #if canImport(Darwin)
      Darwin.read(file, buffer.baseAddress, buffer.count)
    #elseif canImport(Glibc)
      Glibc.read(file, buffer.baseAddress, buffer.count)
    #else
      Musl.read(file, buffer.baseAddress, buffer.count)
    #endif
  }

  /// The time of day, in microseconds since 1970.
  static var microseconds: UInt64 {
    var time = timespec()
    clock_gettime(CLOCK_REALTIME, &time)
    return UInt64(time.tv_sec) * 1_000_000 + UInt64(time.tv_nsec) / 1000
  }
}
