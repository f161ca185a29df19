import Foundation
import TestSupport
import Testing

@Suite("fastraft verify") struct VerifyCommandTests {
  @Test("distinguishes passed, failed and skipped checks", .fullRunOnly) func table() throws {
    let files = try TemporaryFiles()
    try files.write("add-nodes 1\n----\nsomething else\n", to: "wrong.txt")
    let result = try Fastraft.run(["verify", "--seeds", "1", "--etcd", files.directory.path], environment: ["FASTRAFT_TLC": "/nowhere"])
    let lines = result.output.split(separator: "\n")
    #expect(result.status == 1)
    #expect(lines.first?.hasPrefix("FAILED   outputs match etcd/raft's") == true, "\(result.output)")
    #expect(lines.count { $0.hasPrefix("skipped") && $0.contains("/nowhere: no such file") } == 3)
    #expect(lines.last?.hasPrefix("8 passed, 3 skipped, 1 failed") == true, "\(result.output)")
  }

  @Test("does not pass on a directory without test files") func empty() throws {
    let files = try TemporaryFiles()
    let result = try Fastraft.run(["verify", "--etcd", files.directory.path])
    #expect(result.status == 2 && result.errors.contains("no test files found"))
  }
}
