import Platform

/// The autosave files in `$XDG_STATE_HOME/fastraft`, which ensure that a crash or a closed terminal loses no work. Each branch of the
/// session's history is saved as one scenario file.
///
/// Each file is locked while its process runs, so an unlocked file must be left over from an earlier session.
package struct SessionFiles {
  private let directory: String?
  private let stem: String
  private var descriptors: [Int: Int32] = [:]
  private var current: Int?

  /// Locates the autosave directory. If there is no home directory, nothing is saved.
  package init(environment: (String) -> String?) {
    directory = Self.directory(environment: environment)
    stem = "session-\(getpid())"
  }

  /// Returns the directory for autosave and state files, or nil if there is no home directory.
  package static func directory(environment: (String) -> String?) -> String? {
    let configured = environment("XDG_STATE_HOME").flatMap { $0.hasPrefix("/") ? $0 : nil }
    let home = environment("HOME").flatMap { $0.hasPrefix("/") ? $0 + "/.local/state" : nil }
    return (configured ?? home).map { $0 + "/fastraft" }
  }

  /// The file that was written last.
  package var path: String? { current.flatMap(path(ofBranch:)) }

  private func path(ofBranch branch: Int) -> String? {
    directory.map { "\($0)/\(stem)\(branch == 0 ? "" : "-branch-\(branch)").fastraft" }
  }

  /// Replaces the contents of the autosave file for one branch of the session's history.
  package mutating func write(branch: Int, _ text: String) {
    guard let directory, let path = path(ofBranch: branch) else { return }
    if descriptors[branch] == nil {
      try? FileManager.default.createDirectory(
        atPath: directory, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
      // O_NOFOLLOW prevents writing through a symbolic link that someone else put at this path.
      let descriptor = open(path, O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC | O_NOFOLLOW, 0o600)
      guard descriptor >= 0 else { return }
      flock(descriptor, LOCK_EX | LOCK_NB)
      descriptors[branch] = descriptor
    }
    current = branch
    if let descriptor = descriptors[branch] { ftruncate(descriptor, 0) }
    append(text)
  }

  /// Appends to the file that was written last.
  package func append(_ text: String) {
    if let current, let descriptor = descriptors[current] { _ = SystemFile.write(text, to: descriptor) }
  }

  /// Deletes the files, once the work is saved or discarded.
  package mutating func remove() {
    for (branch, descriptor) in descriptors {
      if let path = path(ofBranch: branch) { unlink(path) }
      close(descriptor)
    }
    descriptors = [:]
    current = nil
  }

  /// Renames the autosave files left by sessions that ended without saving, so that the offer to resume a session is made only once. The
  /// files are never deleted.
  ///
  /// - Returns: The new path of the most recent file, if any.
  package static func adoptLeftoverSessions(environment: (String) -> String?) -> String? {
    guard let directory = directory(environment: environment) else { return nil }
    let names = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
    var newest: (path: String, time: Int)?
    for name in names.sorted() where name.hasPrefix("session-") && name.hasSuffix(".fastraft") {
      guard let left = take("\(directory)/\(name)", as: "\(directory)/unsaved-", name.dropFirst("session-".count)) else { continue }
      if left.time >= newest?.time ?? .min { newest = left }
    }
    return newest?.path
  }

  /// Renames a file unless a running process has locked it.
  private static func take(_ path: String, as start: String, _ name: Substring) -> (path: String, time: Int)? {
    let descriptor = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW)
    guard descriptor >= 0 else { return nil }
    defer { close(descriptor) }
    var entry = stat()
    guard flock(descriptor, LOCK_EX | LOCK_NB) == 0, fstat(descriptor, &entry) == 0, entry.st_size > 0 else { return nil }
    #if canImport(Darwin)
      let time = entry.st_mtimespec
    #else
      let time = entry.st_mtim
    #endif
    // Include the modification time in the name, because process IDs are reused.
    let new = "\(start)\(time.tv_sec)-\(name)"
    guard rename(path, new) == 0 else { return nil }
    return (new, Int(time.tv_sec) * 1_000_000 + Int(time.tv_nsec) / 1000)
  }
}
