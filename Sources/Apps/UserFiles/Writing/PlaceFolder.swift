import Platform
import TextFormats

/// The copies of places that all starts have left.
package struct PlaceFolder {
  package struct Entry {
    package let path: String
    package let label: String
    let stamp: FileStamp

    /// Such as `5 minutes ago`.
    package var age: String {
      let units: [(name: String, seconds: Int)] = [("day", PlaceFolder.day), ("hour", 3600), ("minute", 60)]
      guard let unit = units.first(where: { stamp.ageSeconds >= $0.seconds }) else { return "just now" }
      return counted(stamp.ageSeconds / unit.seconds, unit.name) + " ago"
    }
  }

  package static let countMax: Int = 500
  package static let bytesMax: Int = 512 << 20
  /// The user is told when a younger copy is removed.
  private static let recentDays: Int = 30
  private static let day: Int = 24 * 3600
  private static let labelPrefix: String = ": label "
  private static let headBytes: Int = 512

  private let directory: String?

  package init(environment: (String) -> String?) { directory = StateFile.directory(environment: environment) }

  private var names: [String] { directory.flatMap { try? FileManager.default.contentsOfDirectory(atPath: $0) } ?? [] }

  /// The copies, the autosaves of releases up to 0.11 and a saved file, the newest first.
  package func entries(withSavedFile saved: String? = nil) -> [Entry] {
    var entries = names.compactMap(entry)
    if let saved, let stamp = FileStamp(saved) {
      entries.append(Entry(path: saved, label: String(saved.split(separator: "/").last ?? ""), stamp: stamp))
    }
    return entries.sorted { ($0.stamp.nanoseconds, $0.path) > ($1.stamp.nanoseconds, $1.path) }
  }

  private func entry(named name: String) -> Entry? {
    let path = "\(directory ?? "")/\(name)"
    let isAutosave = (name.hasPrefix("session-") || name.hasPrefix("unsaved-")) && name.hasSuffix(".fastraft")
    guard isAutosave || name.hasSuffix(PlaceFiles.ending), let stamp = FileStamp(path), stamp.byteCount > 0 else { return nil }
    if isAutosave { return Entry(path: path, label: "an unsaved session", stamp: stamp) }
    let head = String(decoding: SystemFile.bytes(of: path, countMax: Self.headBytes) ?? [], as: UTF8.self)
    let line = SourceText.lines(of: head).first { $0.utf8.starts(with: Self.labelPrefix.utf8) }
    let label = line.map { String(decoding: $0.utf8.dropFirst(Self.labelPrefix.utf8.count), as: UTF8.self) }
    return Entry(path: path, label: label ?? name, stamp: stamp)
  }

  /// Removes the oldest copies beyond the limits, but never the newest. Returns what to tell the user, if any of them was recent.
  package func prune(countMax: Int = Self.countMax, bytesMax: Int = Self.bytesMax) -> String? {
    removeAbandonedDrafts()
    var byteCount = 0
    var recentCount = 0
    for (position, entry) in entries().filter({ $0.path.hasSuffix(PlaceFiles.ending) }).enumerated() {
      byteCount += entry.stamp.byteCount
      let isBeyond = position >= countMax || (position > 0 && byteCount > bytesMax)
      guard isBeyond, unlink(entry.path) == 0 else { continue }
      if entry.stamp.ageSeconds < Self.recentDays * Self.day { recentCount += 1 }
    }
    guard recentCount > 0 else { return nil }
    let removed = counted(recentCount, "place")
    return "Removed \(removed) of the last \(Self.recentDays) days: only the newest \(countMax) are kept, in \(bytesMax >> 20) MiB."
  }

  /// A program that is killed while it writes leaves its draft behind.
  private func removeAbandonedDrafts() {
    for name in names where name.dropLast("XXXXXX".count).hasSuffix(PlaceFiles.ending + ".") {
      let path = "\(directory ?? "")/\(name)"
      if let stamp = FileStamp(path), stamp.ageSeconds > Self.day { unlink(path) }
    }
  }
}
