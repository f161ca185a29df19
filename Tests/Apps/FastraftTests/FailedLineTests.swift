import Foundation
import TestSupport
import Testing

@Suite("A scenario that fails halfway") struct FailedLineTests {
  private func run(_ command: String, failingAt line: String) throws -> Invocation.Result {
    let files = try TemporaryFiles()
    try files.write("cluster nodes=3\ncampaign 1\nsettle\n\(line)\npropose 1 x\n".withCurrentRules, to: "half.fastraft")
    return try withExtendedLifetime(files) {
      try Fastraft.run(command.split(separator: " ").map(String.init) + [files.file("half.fastraft").path])
    }
  }

  @Test(
    "Every subcommand that plays it names the line",
    arguments: ["run", "--plain", "why", "share", "export --format text", "onward --states 1", "explore --scenario"],
    Sample.take(1, of: ["deliver 99", "expect leader 2"]))
  func reported(command: String, line: String) throws {
    let result = try run(command, failingAt: line)
    #expect(result.errors.contains("half.fastraft:4: ") && result.status != 0, "\(result)")
  }

  @Test("why still answers") func answered() throws {
    let result = try run("why --not elect --json", failingAt: "expect leader 2")
    #expect(result.status == 1 && result.output.hasPrefix("{"))
  }
}
