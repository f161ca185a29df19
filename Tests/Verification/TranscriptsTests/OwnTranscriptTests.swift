import Foundation
import Raft
import TestSupport
import Testing
import Transcripts

@Suite("The project's transcripts")
struct OwnTranscriptTests {
  /// Set `FASTRAFT_REWRITE` to regenerate all expected outputs, then review the diff.
  private static let rewrites = ProcessInfo.processInfo.environment["FASTRAFT_REWRITE"] != nil

  @Test("Each transcript produces its recorded output", arguments: TranscriptData.files(in: TranscriptData.own))
  func recorded(path: String) throws {
    let file = TranscriptData.own.appendingPathComponent(path)
    let text = try String(contentsOf: file, encoding: .utf8)
    let report = try TranscriptRunner.run(text, name: path)
    if Self.rewrites { try report.rewritten.write(to: file, atomically: true, encoding: .utf8) }
    // Use a local variable so that a failure prints the diff instead of the whole report.
    let hasPassed = report.passed
    #expect(hasPassed, "\(report.difference)")
  }

  /// These are about messages without a term, which only etcd/raft accepts.
  private static let imitatingEtcd = ["acknowledgement_without_a_term", "snapshot_before_first_election", "snapshots_without_a_term"]

  @Test("A transcript runs the current rules, unless it is about etcd/raft's", arguments: TranscriptData.files(in: TranscriptData.own))
  func currentRules(path: String) throws {
    let text = try String(contentsOf: TranscriptData.own.appendingPathComponent(path), encoding: .utf8)
    let file = try TranscriptFile(parsing: text, name: path)
    guard file.kind == .interaction else { return }
    var environment = InteractionEnvironment()
    for directive in file.directives { _ = try environment.run(directive) }
    let isAboutEtcd = Self.imitatingEtcd.contains { path == "interaction/\($0).txt" }
    #expect(Set(environment.nodes.map(\.config.rules.legacy)) == [isAboutEtcd ? .release8WithEtcdFaults : Legacy()])
  }

  @Test("Each fast-track rule has a transcript")
  func rules() throws {
    let titles = try TranscriptData.files(in: TranscriptData.own).filter { $0.hasPrefix("fast/") }.map { path in
      try String(contentsOf: TranscriptData.own.appendingPathComponent(path), encoding: .utf8).prefix { $0 != "\n" }
    }
    for rule in (1...17).map({ "R\($0)" }) + (1...7).map({ "L\($0)" }) {
      let isCovered = titles.contains { title in
        title.hasPrefix("# Rule") && title.split { !$0.isLetter && !$0.isNumber }.contains { $0 == rule }
      }
      #expect(isCovered, "no transcript begins with rule \(rule)")
    }
  }

  @Test("The transcripts are found")
  func transcriptsExist() {
    #expect(TranscriptData.files(in: TranscriptData.own).count >= 10)
  }
}
