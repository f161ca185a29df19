import Foundation
import Lessons
import TestSupport
import Testing

@Suite("Lessons, exports and tokens from the command line") struct ShareTests {
  private func fastraft(_ arguments: String...) throws -> Invocation.Result {
    try Invocation(program: TerminalHarness.builtProgram("fastraft"), arguments: arguments).run()
  }

  @Test("A token made in one process gives the same state in another") func anotherProcess() throws {
    let made = try fastraft("share", "leader-dies-after-fast-commit", "--at", "40")
    #expect(made.status == 0)
    let token = made.output.trimmingCharacters(in: .whitespacesAndNewlines)
    #expect(token.hasPrefix("fastraft1.") && token.utf8.count <= 4096)
    let opened = try fastraft("share", "--decode", token)
    #expect(opened.status == 0)
    #expect(opened.output.hasPrefix("# Shared at event 40 of "))
    // Running the opened scenario in a third process gives the same digest.
    let exported = try fastraft("export", "leader-dies-after-fast-commit", "--format", "jsonl")
    let file = FileManager.default.temporaryDirectory.appendingPathComponent("share-\(UUID().uuidString).fastraft")
    try Data(opened.output.utf8).write(to: file)
    defer { try? FileManager.default.removeItem(at: file) }
    let again = try fastraft("export", file.path, "--format", "jsonl")
    let digests = [exported, again].map { $0.output.split(separator: "\n").first.map(String.init) ?? "" }
    #expect(digests[0].contains("\"digest\":\"") && digests[0] == digests[1])
  }

  @Test("An invalid token gets a one-line error and status 2") func invalidToken() throws {
    for text in ["hello", "fastraft1.AAAA"] {
      let result = try fastraft("share", "--decode", text)
      #expect(result.status == 2)
      #expect(result.errors.hasPrefix("fastraft: ") && result.errors.split(separator: "\n").count == 1)
      #expect(result.errors.contains("expected"))
    }
  }

  @Test("The built-in lessons pass, and a false claim fails with its file, its line and status 1", .fullRunOnly) func lessons() throws {
    let all = try fastraft("lesson", "--check")
    #expect(all.status == 0 && all.output.split(separator: "\n").count == 48)
    let file = FileManager.default.temporaryDirectory.appendingPathComponent("lesson-\(UUID().uuidString).lesson")
    let text = "# T\nteaches x\ncluster nodes=3\npage P\ncampaign 1\nsettle\n| {S2|leader} leads.\n"
    try Data(text.utf8).write(to: file)
    defer { try? FileManager.default.removeItem(at: file) }
    let wrong = try fastraft("lesson", "--check", file.path)
    #expect(wrong.status == 1)
    #expect(wrong.errors == "fastraft: \(file.path):7: the text says \"S2\", but the run gives \"S1\"\n")
    #expect(try fastraft("lesson", "nowhere").status == 2)
  }

  @Test("Grading prints one result for each attempt, and exits with the status of the worst") func grading() throws {
    let files = try TemporaryFiles()
    let cluster = "cluster nodes=5 seed=7 classic drop-when-down\n"
    try files.write(cluster + "campaign 3\nsettle\n", to: "right")
    try files.write(cluster + "campaign 2\nsettle\n", to: "wrong")
    let (right, wrong) = (files.file("right").path, files.file("wrong").path)
    let token = try fastraft("share", right).output
    try files.write("Here is my answer:\n> \(token)Thanks", to: "mail")
    #expect(try fastraft("lesson", "elect-a-leader", "--grade", right, token, files.file("mail").path).status == 0)
    #expect(try fastraft("lesson", "elect-a-leader", "--grade", wrong, right).status == 1)
    let mixed = try fastraft("lesson", "elect-a-leader", "--grade", "fastraft1.AAAA", wrong, right, "--json")
    #expect(mixed.status == 2 && mixed.output.matches(of: /"result":"([a-z-]+)"/).map(\.1) == ["unusable", "goal-missed", "solved"])
  }

  @Test func aHandInThatSkipsATaskIsNotSolved() throws {
    let files = try TemporaryFiles()
    try files.write("cluster nodes=5 seed=7 classic drop-when-down\ncampaign 3\nsettle\n", to: "right")
    try files.write(try #require(BuiltInLesson.course.first { $0.name == "commit-a-value" }).text, to: "more.lesson")
    let result = try fastraft("lesson", "elect-a-leader", files.file("more.lesson").path, "--grade", files.file("right").path, "--json")
    #expect(result.status == 1 && result.output.contains(#""result":"no-attempt","solved":false"#), "\(result.output)")
  }

  @Test func aTokenSaysThatItHasNoCaptions() throws {
    let result = try fastraft("share", SourceTree.root.appending(path: "Tests/Compatibility/52a4ef73/talk.fastraft").path)
    #expect(result.status == 0 && result.errors.contains("the token has no captions"))
  }

  @Test("A lesson's page is exported as a picture, and a range of events as an animation") func pictures() throws {
    #expect(try fastraft("export", "the-fast-track", "--page", "3", "--format", "text").output.contains("3 of "))
    let animation = try fastraft("export", "fast-commit", "--format", "svg", "--part", "cluster", "--first-event", "26", "--to", "28")
      .output
    #expect(animation.contains("<animate ") && animation.contains("<title>") && animation.contains(": cluster</title>"))
  }

  @Test("A talk is handed out with its captions and exhibits", arguments: Sample.take(1, of: ["plain", "html", "text"])) func handout(
    format: String
  ) throws {
    let talk = "fast-raft-in-ten-minutes"
    let result = format == "plain" ? try fastraft(talk, "--plain") : try fastraft("export", talk, "--format", format)
    #expect(result.status == 0)
    for text in ["Store it and vote", "Raft wins: ", "2 of 3 report it", "it lost index 3", "When the fast track wins"] {
      #expect(result.output.contains(text))
    }
  }

  @Test("--page chooses a slide") func slide() throws {
    let talk = "fast-raft-in-ten-minutes"
    #expect(try fastraft("export", talk, "--page", "store it and vote", "--format", "text").output.contains(/vote +3 of \d+\n/))
    let missing = try fastraft(talk, "--page", "99")
    #expect(missing.status == 64)
    #expect(missing.errors.contains("the talk has no page"))
  }

  @Test("An export that reaches its limit warns on standard error") func truncatedExport() throws {
    let scenario = "campaign 1\nsettle\n" + (0..<60).map { "propose 2 v\($0)\nsettle\n" }.joined()
    let result = try Fastraft.run(["export", "/dev/stdin", "--format", "mermaid"], input: scenario)
    #expect(result.status == 0 && result.errors.contains("stopped after event") && result.errors.contains("--first-event and --to"))
  }

  @Test("Every format is written, and a bad one is refused with status 64") func formats() throws {
    for format in ["jsonl", "shiviz", "mermaid", "svg", "text", "token", "asciicast"] {
      let result = try fastraft("export", "fast-commit", "--format", format)
      #expect(result.status == 0 && result.output.utf8.count > 50 && result.errors.isEmpty, "\(format): \(result.errors)")
    }
    #expect(try fastraft("export", "fast-commit", "--format", "gif").status == 64)
    #expect(try fastraft("export", "fast-commit", "--format", "svg", "--at", "9999").status == 64)
    // A range of events, and a single pane.
    let some = try fastraft("export", "fast-commit", "--format", "mermaid", "--first-event", "20", "--to", "22")
    #expect(some.status == 0 && some.output.split(separator: "\n").count < 15)
    let part = try fastraft("export", "fast-commit", "--format", "text", "--part", "messages", "--first-event", "20", "--to", "22")
    #expect(part.status == 0 && part.output.contains("append") && !part.output.contains("request vote"))
    for wrong in [
      ["--format", "jsonl", "--part", "logs"], ["--format", "text", "--first-event", "3"],
      ["--format", "mermaid", "--first-event", "30", "--to", "20"],
      ["--format", "svg", "--part", "clock"],
    ] {
      let result = try Fastraft.run(["export", "fast-commit"] + wrong)
      #expect(result.status == 64 && result.errors.split(separator: "\n").count == 1, "\(result.errors)")
    }
  }
}
