import Foundation
import RaftTranscripts
import TestSupport
import Testing

@Suite("In transcripts every node finds its state sound after each step") struct CheckedTranscriptTests {
  /// Transcripts that do to a node what no application may, and what the node says of it: a snapshot is sent by hand without a term, or
  /// entries are compacted that are not committed.
  private static let misuses = [
    "interaction/snapshots_without_a_term.txt": "its term fell from 1 to 0",
    "random/minimal/d5-term0.txt": "its term fell from 1 to 0",
    "random/interaction/interaction-7700169.txt": "the log begins at index 5, but only 3 is committed (R12)",
    "random/interaction/interaction-7700236.txt": "its term fell from 2 to 0",
  ]

  /// Why the first node stops that goes on where it checks nothing.
  private func objection(_ path: String, in directory: URL) throws -> String? {
    let file = try TranscriptFile(parsing: String(contentsOf: directory.appendingPathComponent(path), encoding: .utf8), name: path)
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
    #expect(try objection(path, in: TranscriptData.own) == Self.misuses[path])
  }

  @Test(.enabled(if: TranscriptData.etcd != nil, "etcd/raft's files are not here"), arguments: EtcdTranscriptTests.paths)
  func etcd(path: String) throws {
    #expect(try objection(path, in: #require(TranscriptData.etcd)) == Self.misuses[path])
  }
}
