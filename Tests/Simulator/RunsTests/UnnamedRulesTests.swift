import Runs
import Testing

@Suite("A file that names no rules") struct UnnamedRulesTests {
  /// Under the rules of 0.11, the repeated forward commits twice.
  private let repeated = "campaign 1\nsettle\npropose 2 x\nduplicate MsgProp\nsettle\n"

  private func warnings(_ text: String) throws -> [String] {
    try Scenario.parse(text, file: "own", rules: .ofUnmarkedFiles).allWarnings().map { "\($0.line): \($0.message)" }
  }

  @Test("is told which word to add if an old rule has changed what happened") func changed() throws {
    let found = try warnings("# A repeat\ncluster nodes=3 classic\n" + repeated)
    #expect(found.count == 1 && found[0].hasPrefix("2: event ") && found[0].hasSuffix("for today's rules, add rules=0.14 to this line"))
    #expect(
      try warnings("campaign 1\nsettle\nfast off\npropose 2 x\nduplicate MsgProp\nsettle\n").map { $0.hasSuffix("\"cluster rules=0.14\"") }
        == [true])
  }

  @Test("is left alone otherwise", arguments: ["classic", "fast"]) func unchanged(track: String) throws {
    #expect(try warnings("cluster nodes=3 \(track)\ncampaign 1\nsettle\npropose 2 x\nsettle\ncrash 1\ncampaign 2\nwait 500ms\n").isEmpty)
  }

  @Test("and so are a file that names old rules, and a stored run") func named() throws {
    #expect(try warnings("cluster nodes=3 classic rules=0.11\n" + repeated).isEmpty)
    #expect(try warnings("cluster nodes=3 classic\n" + repeated + "# The run was saved here.\n").isEmpty)
  }
}
