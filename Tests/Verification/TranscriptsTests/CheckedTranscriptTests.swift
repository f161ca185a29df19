import Foundation
import TestSupport
import Testing
import Transcripts

@Suite("Nodes pass their invariant checks after every transcript step") struct CheckedTranscriptTests {
  /// Maps each transcript that deliberately misuses a node to the expected halt reason. Each of these transcripts either injects a snapshot
  /// without a term or compacts uncommitted entries.
  private static let misuses = [
    "interaction/snapshots_without_a_term.txt": "its term fell from 1 to 0",
    "random/minimal/d5-term0.txt": "its term fell from 1 to 0",
    "random/interaction/interaction-7700169.txt": "the log begins at index 5, but only 3 is committed (R12)",
    "random/interaction/interaction-7700236.txt": "its term fell from 2 to 0",
  ]

  /// The sample has every misuse.
  private static let etcdPaths = Set(EtcdTranscriptTests.paths).union(misuses.keys.filter { $0.hasPrefix("random/") }).sorted()

  /// Runs a transcript with and without invariant checks. As soon as a node's halt reason differs between the two runs, returns the reason
  /// from the checked run.
  private func haltReason(_ path: String, at location: URL) throws -> String? {
    let file = try TranscriptFile(parsing: String(contentsOf: location, encoding: .utf8), name: path)
    guard file.kind == .interaction else { return nil }
    var (plain, checked) = (InteractionEnvironment(), InteractionEnvironment())
    checked.checksNodes = true
    for directive in file.directives {
      _ = try (plain.run(directive), checked.run(directive))
      for (one, other) in zip(plain.nodes, checked.nodes) where one.raft.haltReason != other.raft.haltReason {
        return other.raft.haltReason
      }
    }
    return nil
  }

  @Test(arguments: TranscriptData.files(in: TranscriptData.own)) func own(path: String) throws {
    #expect(try haltReason(path, at: TranscriptData.own.appendingPathComponent(path)) == Self.misuses[path])
  }

  @Test(.enabled(if: TranscriptData.etcd != nil, "etcd/raft's files are not available"), arguments: etcdPaths)
  func etcd(path: String) throws {
    #expect(try haltReason(path, at: #require(TranscriptData.etcdFile(path))) == Self.misuses[path])
  }
}
