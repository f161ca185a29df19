#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// An append-only file. An append either succeeds or leaves the file unchanged.
struct LogFile: ~Copyable {
  var path: String
  private let descriptor: Int32
  private let calls: DiskCalls
  private(set) var byteCount: Int
  /// The length of the prefix that is known to be durable.
  private(set) var syncedByteCount: Int
  /// The error after which the contents on disk are unknown. The file must be reopened.
  var breakage: SystemError?

  /// Opens a file. With `isNew` it is created, or emptied if it exists.
  init(_ path: String, isNew: Bool, calls: DiskCalls) throws(SystemError) {
    self.path = path
    self.calls = calls
    descriptor = open(path, O_RDWR | O_CLOEXEC | (isNew ? O_CREAT | O_TRUNC : 0), 0o600)
    if descriptor < 0 { throw SystemError("open", path) }
    byteCount = Int(lseek(descriptor, 0, SEEK_END))
    syncedByteCount = 0
  }

  deinit { close(descriptor) }

  func contents() throws(SystemError) -> [UInt8] {
    var failure: SystemError?
    let bytes = [UInt8](unsafeUninitializedCapacity: byteCount) { buffer, count in
      while count < byteCount {
        let step = pread(descriptor, buffer.baseAddress! + count, byteCount - count, off_t(count))
        if step > 0 { count += step } else if step == 0 || errno != EINTR { break }
      }
      if count < byteCount { failure = SystemError("read", path) }
    }
    if let failure { throw failure }
    return bytes
  }

  mutating func append(_ bytes: [UInt8]) throws(SystemError) {
    if let breakage { throw breakage }
    var written = 0
    while written < bytes.count {
      let step = bytes.withUnsafeBytes { calls.write(descriptor, UnsafeRawBufferPointer(rebasing: $0[written...]), byteCount + written) }
      if step > 0 { written += step } else if errno != EINTR { break }
    }
    if written == bytes.count {
      byteCount += written
      return
    }
    let failure = SystemError("write", path)
    // A partial record must not precede the next one.
    if calls.truncate(descriptor, byteCount) != 0 { breakage = failure }
    throw failure
  }

  /// Makes the file durable. A failure is permanent: the kernel may have dropped the dirty pages, and a second sync would report success.
  mutating func sync() throws(SystemError) {
    if let breakage { throw breakage }
    if calls.sync(descriptor) != 0 {
      let failure = SystemError("sync", path)
      breakage = failure
      throw failure
    }
    syncedByteCount = byteCount
  }

  /// Overwrites one byte, which cannot be torn.
  mutating func overwrite(at offset: Int, with byte: UInt8) throws(SystemError) {
    if let breakage { throw breakage }
    if [byte].withUnsafeBytes({ calls.write(descriptor, $0, offset) }) != 1 { throw SystemError("write", path) }
  }

  mutating func truncate(to count: Int) throws(SystemError) {
    if calls.truncate(descriptor, count) != 0 { throw SystemError("truncate", path) }
    byteCount = count
  }
}
