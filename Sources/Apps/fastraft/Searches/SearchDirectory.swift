import Exploration
import Platform

/// The directory that the shards of a search share.
struct SearchDirectory: SearchFiles {
  /// The name of the file that marks a directory as belonging to a search. A non-empty directory without it is never written to.
  private static let mark = "fastraft-search"

  let path: String

  /// Creates the directory if needed.
  ///
  /// - Throws: ``Failure`` if it contains other files.
  init(_ path: String) throws {
    self.path = path
    mkdir(path, 0o777)
    let names = try? FileManager.default.contentsOfDirectory(atPath: path)
    guard let names, names.isEmpty || names.contains(Self.mark) else {
      throw Failure.unusable("\(path): cannot hold checkpoints; expected a new or empty directory, or one from an earlier search")
    }
    close(try create(Self.mark))
  }

  /// Locks the shard for the lifetime of this process.
  func lock(_ shard: Shard) throws {
    guard flock(try create("lock-\(shard.number)"), LOCK_EX | LOCK_NB) != 0, errno == EWOULDBLOCK else { return }
    throw Failure.unusable("\(path): shard \(shard.number) is already running; expected one process for each shard")
  }

  func read(_ name: String) throws -> [UInt8]? {
    if SystemFile.isDirectory("\(path)/\(name)") == nil { return nil }
    guard let bytes = SystemFile.bytes(of: "\(path)/\(name)", countMax: .max) else { throw failure(name) }
    return bytes
  }

  func write(_ name: String, _ bytes: [UInt8]) throws {
    let file = try create(name + ".new")
    let directory = open(path, O_RDONLY | O_CLOEXEC)
    defer { for descriptor in [file, directory] { close(descriptor) } }
    guard SystemFile.write(bytes, to: file), fsync(file) == 0, rename("\(path)/\(name).new", "\(path)/\(name)") == 0 else {
      throw failure(name)
    }
    fsync(directory)
  }

  func remove(_ name: String) { unlink("\(path)/\(name)") }

  private func create(_ name: String) throws -> Int32 {
    let descriptor = open("\(path)/\(name)", O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0o666)
    guard descriptor >= 0 else { throw failure(name) }
    return descriptor
  }

  private func failure(_ name: String) -> Failure {
    .unusable("\(path)/\(name): \(String(cString: strerror(errno))); expected a file that can be read and written")
  }
}
