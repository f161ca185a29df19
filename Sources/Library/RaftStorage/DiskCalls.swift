#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// The system calls that modify a log, replaceable so that tests can inject failures. Each returns what its system call returns.
package struct DiskCalls: Sendable {
  /// Writes at an offset.
  package var write: @Sendable (_ file: Int32, _ bytes: UnsafeRawBufferPointer, _ offset: Int) -> Int
  /// Flushes a file or directory to stable storage.
  package var sync: @Sendable (_ file: Int32) -> Int32
  /// Truncates a file.
  package var truncate: @Sendable (_ file: Int32, _ byteCount: Int) -> Int32

  /// The real system calls.
  package static let system = DiskCalls(
    write: { pwrite($0, $1.baseAddress, $1.count, off_t($2)) },
    sync: { file in
      #if canImport(Darwin)
        // On Darwin, `fsync` leaves the bytes in the drive's cache.
        fcntl(file, F_FULLFSYNC)
      #else
        fdatasync(file)
      #endif
    },
    truncate: { ftruncate($0, off_t($1)) })

  package init(
    write: @escaping @Sendable (Int32, UnsafeRawBufferPointer, Int) -> Int, sync: @escaping @Sendable (Int32) -> Int32,
    truncate: @escaping @Sendable (Int32, Int) -> Int32
  ) {
    self.write = write
    self.sync = sync
    self.truncate = truncate
  }
}
