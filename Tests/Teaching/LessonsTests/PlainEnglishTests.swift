import Explanations
import Lessons
import Runs
import Simulation
import Testing

@Suite("Texts are in plain English") struct PlainEnglishTests {
  @Test("A text asks at most one question, which ends with a question mark", arguments: BuiltInLesson.all.map(\.name)) func questions(
    name: String
  )
    throws
  {
    let lesson = try #require(BuiltInLesson.named(name)).lesson()
    for case .question(let question) in lesson.pages.flatMap(\.items) {
      #expect(question.text.count { $0 == "?" } == 1 && question.text.hasSuffix("?"), "\(name):\(question.line)")
    }
  }

  @Test("Texts are extracted from lessons and scenario comments with their line numbers") func places() throws {
    let lesson = try #require(BuiltInLesson.named("leader-election"))
    let texts = try ShownText.all(in: lesson.lesson(), file: "e")
    let text = try #require(texts.first { $0.text.contains("so it could win") })
    let lines = lesson.text.split(separator: "\n", omittingEmptySubsequences: false)
    let number = try #require(text.place.split(separator: ":").last.flatMap { Int($0) })
    #expect(lines[number - 1].contains("so it could win") && text.values == ["x"])
    let comments = ShownText.comments(ofScenario: "# One\n# two\ncluster nodes=3\n\n# three\n", file: "s")
    #expect(comments.map(\.text) == ["One two", "three"] && comments.map(\.place) == ["s:1", "s:5"])
  }

  @Test("Each event line and each explanation of a run is extracted only once") func events() throws {
    var run = Run(settings: ClusterSettings(nodeCount: 3, seed: 7))
    for line in ["campaign 1", "settle", "propose 2 x", "settle"] { try run.perform(line: line) }
    var known: Set<String> = []
    let texts = ShownText.told(in: run, file: "r", known: &known)
    let commit = try #require(texts.first { $0.text.contains("commits ‘x’ at index 2") })
    #expect(commit.isNote && commit.problems.isEmpty)
    let reason = try #require(texts.first { $0.text.contains("The leader knows that from their votes") })
    #expect(!reason.isNote && reason.values == ["x"] && reason.place == commit.place)
    #expect(ShownText.told(in: run, file: "r", known: &known).isEmpty)
  }

  @Test(
    "Sentences with known bad habits are rejected",
    arguments: [
      "Somebody who has a wins: S3.",
      "Two such groups always share a node, so whoever is elected later has been told of x by somebody who holds it.",
      "The cluster waits rather than to promise what it could not keep.",
      "S2 proposed x, and S3 has heard of it.",
      "First come, first kept; nobody changed its mind.",
      "Cut the log as far as it may be.",
      "A node that hears of none for some time stands for election.",
      "Of a leader that is cut off and of those that it led before it was and that now follow another one in a term of their own it cannot be said, by "
        + "anybody who is not there, which of them is right.",
    ])
  func refused(sentence: String) { #expect(!PlainEnglish.problems(in: sentence, values: ["a", "x"]).isEmpty) }

  @Test(
    "Plain sentences are accepted",
    arguments: [
      "A node that holds ‘a’ wins: S3.", "S1 has ‘x’ at index 2.",
      "Any two majorities share a node. So every later candidate needs the vote of a node that has ‘x’.",
    ])
  func accepted(sentence: String) { #expect(PlainEnglish.problems(in: sentence, values: ["x", "y"]).isEmpty) }
}
