import Foundation
import TestSupport
import Testing
import Transcripts

@Suite(
  "etcd/raft's own transcripts, and its outputs for random scripts",
  .enabled(if: TranscriptData.etcd != nil, "etcd/raft's files are not available: set FASTRAFT_ETCD_DATA to a checkout of it"))
struct EtcdTranscriptTests {
  static let paths = allPaths.filter { !isLong($0) } + Sample.take(6, of: allPaths.filter(isLong))

  private static let allPaths = TranscriptData.etcdPaths.filter { $0 != slow }

  private static func isLong(_ path: String) -> Bool { path.hasPrefix("random/interaction/") }

  /// A performance case with 400 voters. Its expected output is the placeholder `ok` rather than etcd/raft's real output, so it can never
  /// match.
  private static let slow = "random/minimal/t2-slow-quorum.txt"

  private func text(_ path: String) throws -> String {
    try String(contentsOf: #require(TranscriptData.etcdFile(path)), encoding: .utf8)
  }

  @Test("Each gives the same output, byte for byte", arguments: paths)
  func same(path: String) throws {
    let text = try text(path)
    let report = try TranscriptRunner.run(text, name: path)
    // Use a local variable so that a failure prints the diff instead of the whole report.
    let hasPassed = report.passed
    #expect(hasPassed, "\(report.difference)")
    #expect(report.rewritten.utf8.elementsEqual(text.utf8))
  }

  @Test("The data includes all three kinds of transcript")
  func kinds() throws {
    let kinds = try Self.paths.map { path in try TranscriptFile(parsing: try text(path), name: path).kind }
    #expect(Set(kinds) == Set(TranscriptKind.allCases))
  }

  @Test(
    "The committed index is computed for 400 voters",
    .enabled(if: TranscriptData.etcdPaths.contains(slow), "\(slow) is not available"))
  func manyVoters() throws {
    let lines = try TranscriptRunner.run(try text(Self.slow), name: Self.slow).outcomes[0].actual.split(separator: "\n")
    #expect(lines.count == 402 && lines.last == "200")
  }
}
