#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// An exclusive lock on a directory. The kernel releases it when the process exits.
final class DirectoryLock {
  private var descriptor: Int32

  init(_ directory: String) throws {
    let path = "\(directory)/lock"
    descriptor = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
    if descriptor < 0 { throw SystemError("open", path) }
    if flock(descriptor, LOCK_EX | LOCK_NB) == 0 { return }
    if errno == EWOULDBLOCK { throw LogFileError.inUse(directory: directory) }
    throw SystemError("lock", path)
  }

  deinit { release() }

  func release() {
    guard descriptor >= 0 else { return }
    // Unlock explicitly. Closing the descriptor is not enough, because a forked child shares the lock until it calls exec.
    flock(descriptor, LOCK_UN)
    close(descriptor)
    descriptor = -1
  }
}
