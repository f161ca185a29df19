import Foundation

/// Gives tests access to the package's own files.
package enum SourceTree {
  /// The package's root directory.
  package static let root = URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()

  /// Reads a file, given its path relative to the package root.
  package static func text(_ path: String) throws -> String { try String(contentsOf: root.appending(path: path), encoding: .utf8) }

  /// Returns the sorted paths of all files under `directory` whose names end in `suffix`.
  package static func files(below directory: String, suffix: String) throws -> [String] {
    let all = try FileManager.default.subpathsOfDirectory(atPath: root.appending(path: directory).path)
    return all.filter { $0.hasSuffix(suffix) }.sorted().map { "\(directory)/\($0)" }
  }
}
