import Platform

/// A failed system call.
package struct SystemError: Error, Hashable, Sendable, CustomStringConvertible {
  package let code: Int32

  package init(code: Int32) { self.code = code }

  static var last: SystemError { SystemError(code: errno) }

  package var description: String { String(cString: strerror(code)).lowercased() }
}

/// Writes files so that they survive a power cut once the call has returned.
enum DurableFile {
  /// Writes the text, syncs it and closes the file. A full disk may be reported by any of the three.
  static func write(_ text: String, closing descriptor: Int32) throws(SystemError) {
    // A pipe or a terminal cannot be synced.
    let isWritten = SystemFile.write(text, to: descriptor) && (fsync(descriptor) == 0 || [EINVAL, ENOTSUP].contains(errno))
    let error = SystemError.last
    let isClosed = close(descriptor) == 0
    guard isWritten else { throw error }
    guard isClosed else { throw .last }
  }

  /// Creates or replaces a file. The earlier contents stay until the new ones are on the disk.
  static func replace(_ path: String, with text: String, mode: mode_t) throws(SystemError) {
    // The draft is in the same directory, because `rename` is only atomic within a file system.
    var name = Array("\(path).XXXXXX".utf8CString)
    let descriptor = mkstemp(&name)
    guard descriptor >= 0 else { throw .last }
    let draft = String(decoding: name.dropLast().map(UInt8.init(bitPattern:)), as: UTF8.self)
    fchmod(descriptor, mode)
    do throws(SystemError) {
      try write(text, closing: descriptor)
      guard rename(draft, path) == 0 else { throw .last }
    } catch {
      unlink(draft)
      throw error
    }
    syncDirectory(of: path)
  }

  /// Makes a new name last. Some file systems cannot, and the file is complete all the same.
  static func syncDirectory(of path: String) {
    let descriptor = open(directory(of: path), O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { return }
    fsync(descriptor)
    close(descriptor)
  }

  static func directory(of path: String) -> String {
    path.utf8.lastIndex(of: UInt8(ascii: "/")).map { String(decoding: path.utf8[...$0], as: UTF8.self) } ?? "."
  }
}
