import Foundation

/// Locates transcript files.
package enum TranscriptData {
  /// The directory with etcd/raft's data-driven test files, if available: `FASTRAFT_ETCD_DATA` if set, otherwise `shared/etcd-raft` next to
  /// the package. It is either a checkout of etcd/raft, or has the folders that ``etcdFile(_:)`` takes.
  package static let etcd: URL? = {
    if let path = ProcessInfo.processInfo.environment["FASTRAFT_ETCD_DATA"] {
      // A wrong path must fail the tests, not skip them.
      return URL(fileURLWithPath: path)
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

  /// Where a checkout of etcd/raft keeps each kind of file.
  private static let checkoutFolders = [
    "interaction": "testdata", "confchange": "confchange/testdata", "quorum": "quorum/testdata", "traces": "tla",
  ]

  /// Locates a file or a folder of etcd/raft's data, such as `quorum/joint_commit.txt`.
  package static func etcdFile(_ path: String) -> URL? {
    guard let etcd else { return nil }
    let isCheckout = FileManager.default.fileExists(atPath: etcd.appendingPathComponent("go.mod").path)
    let kind = path.prefix { $0 != "/" }
    return etcd.appendingPathComponent(isCheckout ? (checkoutFolders[String(kind)] ?? String(kind)) + path.dropFirst(kind.count) : path)
  }

  /// The paths of etcd/raft's transcripts, and of its outputs for random scripts if there are any.
  package static let etcdPaths: [String] = ["confchange", "interaction", "quorum", "random"].flatMap { kind in
    files(in: etcdFile(kind)).map { "\(kind)/\($0)" }
  }

  /// The example state trace recorded by etcd/raft, if available.
  package static let exampleTrace: String? = etcdFile("traces/example.ndjson").flatMap { try? String(contentsOf: $0, encoding: .utf8) }

  /// This project's own transcripts.
  package static let own = SourceTree.root.appendingPathComponent("Tests/Verification/TranscriptsTests/Transcripts")

  /// Returns the sorted relative paths of all transcripts under a directory.
  package static func files(in directory: URL?) -> [String] {
    guard let directory, let paths = FileManager.default.enumerator(atPath: directory.path) else { return [] }
    return paths.compactMap { $0 as? String }.filter { $0.hasSuffix(".txt") }.sorted()
  }
}
