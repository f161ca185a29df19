import Platform

/// The copies of this start's places in `$XDG_STATE_HOME/fastraft`, with one file for each place.
///
/// No file stays open or locked. Two programs may continue the same copy, so each replaces or removes only the version that it knows.
package struct PlaceFiles {
  private struct Copy {
    var path: String
    /// Kept so that the file can be written again if it disappears.
    var text: String
    /// The version on the disk that this program has read or written.
    var stamp: FileStamp?
    var isWritten: Bool
  }

  package static let ending: String = ".place"

  private let directory: String?
  private var copies: [Int: Copy] = [:]
  /// The places that have a copy, with the one that changed last at the end.
  private var order: [Int] = []
  /// Why the last ``flush()`` left a copy out of date.
  package private(set) var problem: String?

  package init(environment: (String) -> String?) { directory = StateFile.directory(environment: environment) }

  /// The copy that changed last. Nil if there is none, or if any is out of date.
  package var newestPath: String? { problem == nil ? order.last.flatMap { copies[$0]?.path } : nil }

  package func paths(ofPlaces ids: [Int]) -> [String] { ids.compactMap { copies[$0]?.path } }

  /// Sets the text that the next ``flush()`` writes. Nil removes the copy at once.
  package mutating func set(_ text: String?, ofPlace id: Int) {
    guard text != copies[id]?.text else { return }
    order.removeAll { $0 == id }
    guard let text else {
      if let copy = copies.removeValue(forKey: id), FileStamp(copy.path) == copy.stamp { unlink(copy.path) }
      return
    }
    order.append(id)
    copies[id] = Copy(path: copies[id]?.path ?? newPath, text: text, stamp: copies[id]?.stamp, isWritten: false)
  }

  /// A process ID alone is not unique among the containers or machines that share a home directory.
  private var newPath: String { "\(directory ?? "")/\(getpid())-\(String(UInt64.random(in: 0..<1 << 40), radix: 36))\(Self.ending)" }

  /// Reads a copy, and lets the place that `open` makes of it continue its file.
  ///
  /// - Parameter open: Returns the new place's ID, or nil if it refuses the text.
  package mutating func reopen(_ path: String, by open: (String) -> Int?) throws(SystemError) {
    let stamp = FileStamp(path)
    guard let bytes = SystemFile.bytes(of: path, countMax: .max) else { throw .last }
    let text = String(decoding: bytes, as: UTF8.self)
    guard let id = open(text) else { return }
    // A file that the user keeps somewhere else is not ours to replace.
    let isOurs = directory.map { DurableFile.directory(of: path) == $0 + "/" } == true
    for earlier in order where copies[earlier]?.path == path && copies[earlier]?.isWritten == true { copies[earlier] = nil }
    order = order.filter { copies[$0] != nil } + [id]
    copies[id] = Copy(path: isOurs ? path : newPath, text: text, stamp: isOurs ? stamp : nil, isWritten: isOurs)
  }

  /// Brings every file up to date, also after an earlier failure or the loss of the directory.
  package mutating func flush() {
    problem = nil
    guard let directory else {
      if !copies.isEmpty { problem = "neither XDG_STATE_HOME nor HOME names a directory" }
      return
    }
    for id in order {
      do { try write(id, in: directory) } catch { problem = "cannot write to \(directory) (\(error))" }
    }
  }

  private mutating func write(_ id: Int, in directory: String) throws(SystemError) {
    guard var copy = copies[id] else { return }
    let stamp = FileStamp(copy.path)
    if copy.isWritten && stamp != nil { return }
    let isTakenOver = stamp != nil && stamp != copy.stamp
    if isTakenOver { copy.path = newPath }
    try? FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
    try DurableFile.replace(copy.path, with: copy.text, mode: 0o600)
    copy.stamp = FileStamp(copy.path)
    copy.isWritten = true
    copies[id] = copy
  }
}
