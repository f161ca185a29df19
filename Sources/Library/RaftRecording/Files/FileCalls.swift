#if canImport(Darwin)
  import Darwin
#elseif canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#endif

/// Thin wrappers around the POSIX file and clock calls. This is the only platform-specific code in the module.
enum FileCalls {
  /// A failed system call, described by `strerror`.
  struct Failure: Error { let reason: String }

  private static var failure: Failure { Failure(reason: String(cString: strerror(errno))) }

  /// Creates a file and opens it for writing. Fails if the file already exists.
  static func create(_ path: String) throws(Failure) -> Int32 {
    let file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
    if file < 0 { throw failure }
    return file
  }

  /// Creates a directory and its missing parents. Does nothing if the path exists.
  static func createDirectory(_ path: String) throws(Failure) {
    if mkdir(path, 0o777) == 0 || errno == EEXIST { return }
    guard errno == ENOENT, let slash = path.utf8.dropLast().lastIndex(of: UInt8(ascii: "/")) else { throw failure }
    try createDirectory(String(decoding: path.utf8[..<slash], as: UTF8.self))
    if mkdir(path, 0o777) != 0 && errno != EEXIST { throw failure }
  }

  /// Appends all of `bytes`, retrying short and interrupted writes.
  static func append(_ bytes: [UInt8], to file: Int32) throws(Failure) {
    var done = 0
    while done < bytes.count {
      let count = bytes.withUnsafeBytes { write(file, $0.baseAddress! + done, $0.count - done) }
      if count < 0 && errno == EINTR { continue }
      if count <= 0 { throw failure }
      done += count
    }
  }

  static func end(_ file: Int32) { _ = close(file) }

  /// Truncates a file to `count` bytes.
  static func cut(_ file: Int32, behind count: Int) { _ = ftruncate(file, off_t(count)) }

  static func remove(_ path: String) { _ = unlink(path) }

  /// Removes a file's name. Its blocks are freed only when the returned descriptor is closed, or at once if it could not be opened.
  static func removeKeepingOpen(_ path: String) -> Int32? {
    let file = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC)
    remove(path)
    return file < 0 ? nil : file
  }

  /// Returns a file's size in bytes, or nil if the path doesn't exist or is a directory.
  static func size(of path: String) -> Int? {
    var status = stat()
    guard stat(path, &status) == 0, status.st_mode & S_IFMT != S_IFDIR else { return nil }
    return Int(status.st_size)
  }

  /// The space that is available to this user on the file system of `path`, or nil if the path doesn't exist.
  static func freeByteCount(at path: String) -> Int? {
    var status = statvfs()
    guard statvfs(path, &status) == 0, status.f_blocks > 0 else { return nil }
    let (product, overflow): (Int, Bool) = Int(clamping: status.f_bavail).multipliedReportingOverflow(by: Int(clamping: status.f_frsize))
    return overflow ? .max : product
  }

  static func isDirectory(_ path: String) -> Bool {
    var status = stat()
    return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFDIR
  }

  /// Returns the sorted names of a directory's entries.
  static func names(in directory: String) throws(Failure) -> [String] {
    guard let list = opendir(directory) else { throw failure }
    defer { closedir(list) }
    var names: [String] = []
    while let item = readdir(list) {
      names.append(withUnsafeBytes(of: &item.pointee.d_name) { String(cString: $0.bindMemory(to: CChar.self).baseAddress!) })
    }
    return names.filter { $0 != "." && $0 != ".." }.sorted()
  }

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

  /// The wall-clock time, in microseconds since the Unix epoch.
  static var microseconds: UInt64 {
    var time = timespec()
    clock_gettime(CLOCK_REALTIME, &time)
    return UInt64(time.tv_sec) * 1_000_000 + UInt64(time.tv_nsec) / 1000
  }
}
