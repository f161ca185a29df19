#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// An exclusive lock on a directory. The kernel releases it when the process exits.
///
/// It locks the directory itself, and also the file `lock`, which earlier releases and NFS rely on. That file is created only after the
/// log, so a directory that has `lock` but no `log` has lost its log.
final class DirectoryLock {
  private let directory: String
  private let isReadOnly: Bool
  private var descriptors: [Int32] = []
  private var hasFile: Bool = false

  init(_ directory: String, isReadOnly: Bool = false) throws {
    self.directory = directory
    self.isReadOnly = isReadOnly
    let descriptor: Int32 = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
    if descriptor < 0 { throw SystemError("open", directory) }
    descriptors.append(descriptor)
    if flock(descriptor, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK { throw LogFileError.inUse(directory: directory) }
    if access("\(directory)/lock", F_OK) == 0 { try lockFile() }
  }

  /// Locks the file `lock`, and creates it if it is missing.
  func lockFile() throws {
    if hasFile { return }
    let path: String = "\(directory)/lock"
    let flags: Int32 = isReadOnly ? O_RDONLY : O_RDWR | O_CREAT
    let descriptor: Int32 = open(path, flags | O_CLOEXEC, 0o600)
    if descriptor < 0 { throw SystemError("open", path) }
    descriptors.append(descriptor)
    // NFS grants an exclusive lock only to a writer. A shared one still keeps a node out.
    let kind: Int32 = isReadOnly ? LOCK_SH : LOCK_EX
    if flock(descriptor, kind | LOCK_NB) != 0 {
      if errno == EWOULDBLOCK { throw LogFileError.inUse(directory: directory) }
      throw SystemError("lock", path)
    }
    hasFile = true
  }

  deinit { release() }

  func release() {
    for descriptor in descriptors {
      // Unlock explicitly. Closing the descriptor is not enough, because a forked child shares the lock until it calls exec.
      flock(descriptor, LOCK_UN)
      close(descriptor)
    }
    descriptors = []
  }
}
