import Foundation
import TestSupport
import Testing

@Suite("fastraft transcript") struct TranscriptCommandTests {
  private let files: TemporaryFiles
  private let good = "vote cfg=1 votes=y\n----\nVoteWon\n"
  private let wrong = "vote cfg=1 votes=n\n----\nVoteWon\n"

  init() throws { files = try TemporaryFiles() }

  private func transcript(_ arguments: String...) throws -> Invocation.Result {
    try Fastraft.run(["transcript"] + arguments, in: files.directory)
  }

  @Test("Passing files print a summary, a mismatch prints a diff, and the status reflects it")
  func differences() throws {
    try files.write(good, to: "good.txt")
    try files.write(wrong, to: "wrong.txt")
    let passed = try transcript("good.txt", "good.txt")
    #expect(passed.output == "2 passed, 0 failed\n" && passed.errors == "" && passed.status == 0)
    let failed = try transcript("wrong.txt", "good.txt")
    let patch = "--- wrong.txt:1 vote cfg=1 votes=n\n+++ actual\n@@ -3,1 +3,1 @@\n-VoteWon\n+VoteLost\n"
    #expect(failed.output == patch + "1 passed, 1 failed\n" && failed.errors == "" && failed.status == 1)
  }

  @Test("Unusable files are reported, and the others still run")
  func unusable() throws {
    try files.write(wrong, to: "wrong.txt")
    try files.write("campaign 1\n----\n", to: "early.txt")
    try files.write("vote cfg=1 votes=y\n", to: "endless.txt")
    // As in etcd/raft's own tests, a file without directives passes.
    try files.write("# nothing\n", to: "empty.txt")
    try files.write([0x7F, 0x45, 0, 0xFF], to: "binary.txt")
    let result = try transcript("none.txt", "early.txt", "endless.txt", "empty.txt", "binary.txt", ".", "wrong.txt")
    #expect(
      result.errors == """
        fastraft: none.txt: no such file; expected a data-driven transcript
        fastraft: early.txt:1: campaign: expected add-nodes before it
        fastraft: endless.txt:1: expected ---- after the directive vote
        fastraft: binary.txt: not a text file (if it is one, save it as UTF-8); expected a data-driven transcript
        fastraft: .: is a directory; expected a data-driven transcript

        """)
    #expect(result.output.hasSuffix("+VoteLost\n1 passed, 6 failed\n") && result.status == 2)
  }

  @Test("--rewrite changes only the outputs that differ, and follows symbolic links")
  func rewriting() throws {
    try files.write(good, to: "good.txt")
    try files.write(wrong, to: "wrong.txt")
    try FileManager.default.createSymbolicLink(atPath: files.file("link.txt").path, withDestinationPath: "wrong.txt")
    let result = try transcript("--rewrite", "good.txt", "link.txt")
    #expect(result.output == "2 passed, 0 failed\n" && result.status == 0)
    #expect(try String(contentsOf: files.file("wrong.txt"), encoding: .utf8) == "vote cfg=1 votes=n\n----\nVoteLost\n")
    #expect(try FileManager.default.destinationOfSymbolicLink(atPath: files.file("link.txt").path) == "wrong.txt")
    #expect(try String(contentsOf: files.file("good.txt"), encoding: .utf8) == good)
  }
}
