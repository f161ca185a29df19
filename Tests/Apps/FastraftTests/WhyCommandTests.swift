import Foundation
import TestSupport
import Testing

@Suite("fastraft why") struct WhyCommandTests {
  @Test("A whole event or a single line of it is explained with its rule") func event() throws {
    let all = try Fastraft.run(["why", "classic-commit"])
    #expect(all.status == 0 && all.errors == "" && !all.output.isEmpty)
    let broken = try Fastraft.run(["why", "break-m4"])
    #expect(broken.output.contains("SAFETY BROKEN") && broken.output.contains("That breaks rule R7"))
    let line = try Fastraft.run(["why", "fast-commit", "--at", "1.1"])
    #expect(line.output.hasPrefix("1.1  S1 becomes a candidate in term 1\n"))
    let json = try Fastraft.run(["why", "fast-commit", "--at", "1.1", "--json"])
    let object = try #require(try JSONSerialization.jsonObject(with: Data(json.output.utf8)) as? [String: Any])
    let fields = ["arithmetic", "causes", "citation", "claims", "event", "headline", "node", "paragraph", "part", "rule"]
    let claim = try #require((object["claims"] as? [[String: Any]])?.first)
    #expect(object.keys.sorted() == fields && claim["kind"] as? String == "roleChanged" && claim["term"] as? Int == 1)
  }

  @Test("--elections lists every quorum, as text and as JSON") func elections() throws {
    let arguments = ["why", "leader-dies-after-fast-commit", "--at", "43", "--elections"]
    #expect(try Fastraft.run(arguments).output.contains("Every possible winner must keep ‘x’. It is committed."))
    let json = try Fastraft.run(arguments + ["--json"])
    let object = try #require(try JSONSerialization.jsonObject(with: Data(json.output.utf8)) as? [String: Any])
    let elections = try #require(object["elections"] as? [[String: Any]])
    let choice = try #require((elections[0]["choices"] as? [[String: Any]])?.first)
    #expect(elections[0]["commands"] as? [String] == ["campaign 2 with 3 4"])
    #expect(choice["keeps"] as? String == "x")
    #expect(choice["must"] as? Bool == true)
    #expect(try Fastraft.run(arguments + ["--not", "commit"]).status == 64)
  }

  @Test(arguments: [("567 58 58", 0), ("123 113", 1), ("t1000000 | -", 3), ("5x 6", 2)])
  func historyHasAStatusForEachVerdict(logs: String, status: Int32) throws {
    let files = try TemporaryFiles()
    try files.write("given logs \(logs)\n", to: "exam")
    let result = try Fastraft.run(["why", "exam", "--history"], in: files.directory)
    #expect(result.status == status && result.output.isEmpty == (status != 0))
    guard status == 0 else { return }
    try files.write(result.output + "expect logs \(logs)\n", to: "history")
    #expect(try Fastraft.run(["run", "history"], in: files.directory).status == 0)
  }

  @Test func plainModeAnswersAboutLogsAndGoesOnFromThem() throws {
    let result = try Fastraft.run(["--plain"], input: "logs 567 58 58\ncampaign 2 with 3\nexpect term 2 9\n")
    #expect(result.status == 0 && result.output.contains("S2 or S3 can win") && result.output.contains("history  S1 wins term 5"))
  }

  @Test("--not is answered as text and as JSON") func missing() throws {
    let text = try Fastraft.run(["why", "fast-commit", "--at", "1", "--not", "elect 1"])
    #expect(text.output.hasPrefix("S1 is not the leader") && text.output.contains("`. Then S1 is elected."))
    let json = try Fastraft.run(["why", "fast-commit", "--at", "1", "--not", "elect 1", "--json"])
    let object = try #require(try JSONSerialization.jsonObject(with: Data(json.output.utf8)) as? [String: Any])
    #expect(object["hasHappened"] as? Bool == false && (object["ways"] as? [Any])?.isEmpty == false && object["rule"] as? String != nil)
    let claims = try #require(object["claims"] as? [[String: Any]])
    #expect(claims.contains { $0["kind"] as? String == "wouldWin" && $0["winner"] as? Int == 1 })
  }

  @Test("--not defaults to the end of the run, even after an expected violation") func end() throws {
    let file = FileManager.default.temporaryDirectory.appendingPathComponent("why-\(UUID().uuidString).fastraft")
    defer { try? FileManager.default.removeItem(at: file) }
    let lines = [
      "cluster nodes=3 seed=3 classic break=lostStateOverlooked", "campaign 1", "settle", "propose 1 a", "settle", "crash 2", "wipe 2",
      "restart 2", "tick 1",
      "deliver all", "expect violation one-vote", "remove 2", "deliver all", "deliver all", "propose 1 b",
    ]
    try Data(lines.joined(separator: "\n").withCurrentRules.utf8).write(to: file)
    let result = try Fastraft.run(["why", file.path, "--not", "commit"])
    #expect(result.output.hasPrefix("Index 4 is not committed."), "\(result.output)")
  }

  @Test("--not accepts every subject without an index, node or read number", arguments: ["commit", "elect", "read", "lag", "fast"])
  func subjects(
    name: String
  ) throws {
    let result = try Fastraft.run(["why", "fast-commit", "--not", name])
    #expect(result.status == 0 && result.errors == "" && result.output.contains("\n"))
  }

  @Test(
    "An invalid question is rejected with what was expected",
    arguments: [["--at", "x"], ["--at", "9999"], ["--not", "spoon"], ["--not", "elect 8"]])
  func mistakes(arguments: [String]) throws {
    let result = try Fastraft.run(["why", "fast-commit"] + arguments)
    #expect(result.status == 64 && result.output == "" && result.errors.hasPrefix("fastraft: why: "))
  }

  @Test("why also works as a command in --plain") func plain() throws {
    let result = try Fastraft.run(
      ["--plain", "--nodes", "3", "--classic"], input: "propose 1 x\nwhy not commit\nwhy not lag 3\nwhy 1\nwhy not\n")
    #expect(
      result.output.contains("Index 2 is not committed.") && result.output.contains("S3 has not caught up.")
        && result.output.contains("1  S1 is asked to start"))
    #expect(result.status == 1 && result.errors.hasPrefix("fastraft: standard input:5: \"why not\" is not a valid question; expected why "))
  }

  @Test func plainModeSkipsAndShrinks() throws {
    let staging = "propose 2 x\ncrash 1\nsettle\npropose 3 y\nsettle\n"
    let result = try Fastraft.run(["--plain"], input: staging + "actions\nskip 36\nundo\nshrink recovered\nsave\n")
    #expect(result.output.contains("ms: propose 3 y"))
    #expect(result.output.contains("Without the crash of S1, ‘x’ commits fast"))
    #expect(result.output.contains("\nexpect recovered\n"))
    #expect(result.errors.isEmpty)
  }

  @Test func plainModeInspectsNodesAndMessages() throws {
    let input = "propose 1 x\ninspect messages\nstep 6\ninspect\ninspect message 1\ninspect message 999\ninspect 3\n"
    let result = try Fastraft.run(["--plain", "--nodes", "3", "--classic"], input: input)
    #expect(result.output.contains("  prevLogTerm: 1\n  entries[0]: ‘x’, index 2, term 1\n"))
    #expect(result.output.contains("\ncommit index  S1: 2 (was 1); S2: 2 (was 1); S3: "))
    #expect(result.output.contains("\nterm (on disk)  S1: 1; S2: 1; S3: 1\n"))
    #expect(result.output.contains("  candidateId: S1\n"))
    #expect(result.errors.hasPrefix("fastraft: standard input:6: there is no message 999\nfastraft: standard input:7: expected inspect"))
  }

  @Test func plainModeListsOneNodesEvents() throws {
    let result = try Fastraft.run(["--plain"], input: "events S3\npropose 2 x\nsettle\nevents\ncrash 4\nevents 6\n")
    let lines = result.output.split(separator: "\n").drop { $0 != "The events of S3:" }
    let listed = lines.prefix { $0 != "Listing the events of all nodes." }.filter { $0.first?.isNumber == true }
    #expect(listed.allSatisfy { $0.split(separator: " ")[1] == "S3" })
    #expect(listed.contains { $0.contains("term 1") } && listed.contains { $0.contains("‘x’") })
    #expect(lines.contains { $0.contains("  S4 crashes") })
    #expect(result.errors.hasPrefix("fastraft: standard input:6: expected events NODE"))
  }

  @Test func plainModeFollowsAValue() throws {
    let result = try Fastraft.run(["--plain"], input: "propose 2 x to 3\nfollow x\ncrash 1\nwhy not\nstep 200\nfollow y\n")
    let life = result.output.split(separator: "\n").filter { $0.hasPrefix("life  ") }
    #expect(life.count { $0.contains("S1 crashes") } == 1)
    #expect(life.contains { $0.hasSuffix("(the longest wait)") })
    #expect(result.errors == "fastraft: standard input:6: there is no request named \"y\"\n")
  }
}
