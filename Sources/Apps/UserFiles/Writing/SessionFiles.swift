import Platform

/// The autosave files in `$XDG_STATE_HOME/fastraft`, which ensure that a crash or a closed terminal loses no work. Each branch of the
/// session's history is saved as one scenario file.
///
/// Each file is locked while its process runs, so an unlocked file must be left over from an earlier session.
package struct SessionFiles {
  private let directory: String?
  private var stem: String = Self.newStem()
  private var files: [Int: AutosaveFile] = [:]
  /// The branch that was written last.
  private var current: Int?
  /// Why the last ``flush()`` left a file incomplete.
  package private(set) var problem: String?

  /// Locates the autosave directory. If there is no home directory, nothing is saved.
  package init(environment: (String) -> String?) { directory = Self.directory(environment: environment) }

  /// A process ID alone is not unique among the containers or machines that share a home directory.
  private static func newStem() -> String { "session-\(getpid())-\(String(UInt32.random(in: 0...UInt32.max), radix: 36))" }

  /// Returns the directory for autosave and state files, or nil if there is no home directory.
  package static func directory(environment: (String) -> String?) -> String? {
    let configured = environment("XDG_STATE_HOME").flatMap { $0.hasPrefix("/") ? $0 : nil }
    let home = environment("HOME").flatMap { $0.hasPrefix("/") ? $0 + "/.local/state" : nil }
    return (configured ?? home).map { $0 + "/fastraft" }
  }

  /// The file that was written last. Nil if nothing is unsaved, or if any file is incomplete.
  package var path: String? {
    guard problem == nil else { return nil }
    return (current.flatMap { files[$0] } ?? files.min { $0.key < $1.key }?.value)?.path
  }

  /// Replaces a branch's text, or appends to it. The next ``flush()`` writes it.
  package mutating func add(_ text: String, toBranch branch: Int, isWhole: Bool) {
    guard let directory else { return }
    let path = "\(directory)/\(stem)\(branch == 0 ? "" : "-branch-\(branch)").fastraft"
    files[branch, default: AutosaveFile(path: path)].add(text, isWhole: isWhole)
    current = branch
  }

  /// Deletes the files of all other branches, whose work is saved or discarded.
  package mutating func keep(branches: [Int]) {
    for branch in files.keys where !branches.contains(branch) { files.removeValue(forKey: branch)?.remove() }
  }

  /// Leaves the files so far for the next start, and goes on with new ones.
  package mutating func startAfresh() {
    for file in files.values { file.release() }
    files = [:]
    stem = Self.newStem()
  }

  /// Brings every file up to date, also after an earlier failure or the loss of the directory.
  package mutating func flush() {
    guard let directory else { return }
    problem = nil
    // The next start offers the newest file.
    let branches = files.keys.filter { $0 != current }.sorted() + (current.map { [$0] } ?? [])
    for branch in branches {
      do { try files[branch]?.flush(in: directory) } catch {
        problem = "cannot write to \(directory) (\(String(cString: strerror(error.code.rawValue)).lowercased()))"
      }
    }
  }

  /// Renames the autosave files left by sessions that ended without saving, so that the offer to resume a session is made only once. The
  /// files are never deleted.
  ///
  /// - Parameter lock: The system's `flock`, whose rules depend on the file system.
  /// - Returns: The new paths, the most recent file first.
  package static func adoptLeftoverSessions(
    environment: (String) -> String?, lock: (Int32, Int32) -> Int32 = { flock($0, $1) }
  ) -> [String] {
    guard let directory = directory(environment: environment) else { return [] }
    let names = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
    let leftovers = names.filter { $0.hasPrefix("session-") && $0.hasSuffix(".fastraft") }.compactMap {
      take($0, in: directory, lock: lock)
    }
    return leftovers.sorted { ($0.time, $0.path) > ($1.time, $1.path) }.map(\.path)
  }

  /// Renames a file unless a running process has locked it.
  private static func take(_ name: String, in directory: String, lock: (Int32, Int32) -> Int32) -> (path: String, time: Int)? {
    let path = "\(directory)/\(name)"
    // On NFS, an exclusive lock needs a file that is open for writing.
    let descriptor = open(path, O_RDWR | O_CLOEXEC | O_NOFOLLOW)
    guard descriptor >= 0 else { return nil }
    defer { close(descriptor) }
    // Without locks, the file is taken all the same. If its session is still running, that writes another.
    let isInUse = lock(descriptor, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK
    var entry = stat()
    guard !isInUse, fstat(descriptor, &entry) == 0, entry.st_size > 0 else { return nil }
    #if canImport(Darwin)
      let time = entry.st_mtimespec
    #else
      let time = entry.st_mtim
    #endif
    // Include the modification time in the name, because process IDs are reused.
    let new = "\(directory)/unsaved-\(time.tv_sec)-\(name.dropFirst("session-".count))"
    guard rename(path, new) == 0 else { return nil }
    return (new, Int(time.tv_sec) * 1_000_000 + Int(time.tv_nsec) / 1000)
  }
}
