import Foundation

/// Locates transcript files.
package enum TranscriptData {
  /// The directory of etcd/raft's data-driven test files, if available: `FASTRAFT_ETCD_DATA` if set, otherwise `shared/etcd-raft` next to
  /// the package.
  package static let etcd: URL? = {
    if let path = ProcessInfo.processInfo.environment["FASTRAFT_ETCD_DATA"] {
      return FileManager.default.fileExists(atPath: path) ? URL(fileURLWithPath: path) : nil
    }
    var directory = own
    // The package may be nested in a directory of checkouts, so search a few levels up.
    for _ in 0..<6 {
      directory.deleteLastPathComponent()
      let candidate = directory.appendingPathComponent("../shared/etcd-raft").standardized
      if FileManager.default.fileExists(atPath: candidate.appendingPathComponent("interaction").path) { return candidate }
    }
    return nil
  }()

  /// The example state trace recorded by etcd/raft, if available.
  package static let exampleTrace: String? = etcd.flatMap {
    try? String(contentsOf: $0.appendingPathComponent("traces/example.ndjson"), encoding: .utf8)
  }

  /// This project's own transcripts.
  package static let own = SourceTree.root.appendingPathComponent("Tests/RaftTranscriptsTests/Transcripts")

  /// Returns the sorted relative paths of all transcripts under a directory.
  package static func files(in directory: URL?) -> [String] {
    guard let directory, let paths = FileManager.default.enumerator(atPath: directory.path) else { return [] }
    return paths.compactMap { $0 as? String }.filter { $0.hasSuffix(".txt") }.sorted()
  }
}
