import Raft
import Runs
import Simulation
import TextFormats

/// What a lesson's page asks the reader to do: its `goal`, `allow`, `hint`, `solution` and `solved` lines.
package struct LessonTask: Hashable, Sendable {
  package struct Goal: Hashable, Sendable {
    package var line: Int
    package var expectation: Expectation
    var label: String?

    /// The author's wording, or else the expectation in words, such as `S3 is the leader`.
    package func text(using names: MessageNames) -> String { label ?? expectation.sentence(using: names) }
  }

  /// The task's first line.
  package var line: Int
  /// The expectations that must hold together.
  package var goals: [Goal] = []
  /// The names of the allowed verbs. If it is empty, every verb is allowed.
  package var allowed: [String] = []
  /// The verbs that a hand-in may use as well, because an earlier edition of the task allowed them.
  var tolerated: [String] = []
  /// The hints, from the gentlest to the most explicit.
  package var hints: [String] = []
  package var solution: [Scenario.Step] = []
  var solutionLine: Int?
  /// The text that is shown once the goals hold.
  package var conclusion: String = ""

  /// The goals and the allowed verbs, as lines of text.
  package func summary(using names: MessageNames) -> [String] {
    goals.map { "Goal: \($0.text(using: names))" } + (allowed.isEmpty ? [] : ["Allowed: " + allowed.joined(separator: ", ")])
  }

  /// The names of the verbs whose events are allowed. An attempt is judged by its events, because a share token holds nothing else.
  package var allowedEvents: Set<String> { Self.events(of: allowed) }

  static func events(of verbs: [String]) -> Set<String> {
    Set(
      verbs.flatMap { (verb: String) -> [String] in
        switch verb {
        case "step", "play", "wait", "settle": ["deliver", "tick", "persist"]
        case "partition", "isolate": ["cut"]
        case "contend": ["propose"]
        default: [verb]
        }
      })
  }

  /// Adds the verbs of an `allow` line.
  mutating func allow(_ text: String) throws(CommandSyntaxError) {
    for verb in try Self.verbs(in: text, after: "allow") where !allowed.contains(verb) { allowed.append(verb) }
  }

  /// Words the latest goal.
  mutating func label(_ text: String) throws(CommandSyntaxError) {
    if text.isEmpty { throw CommandSyntaxError("the label is empty", expected: "label TEXT") }
    guard let last = goals.indices.last, goals[last].label == nil else {
      throw CommandSyntaxError("this label has no goal", expected: "goal EXPECTATION before each label")
    }
    goals[last].label = text
  }

  static func verbs(in text: String, after keyword: String) throws(CommandSyntaxError) -> [String] {
    let words: [String] = try Token.words(of: text).flatMap { $0.text.unicodeScalars.split(separator: ",").map { String($0) } }
    if words.isEmpty {
      throw CommandSyntaxError("\(keyword) names no command", expected: "\(keyword) VERB…, such as \(keyword) campaign step")
    }
    var names: [String] = []
    for word in words where word != "and" {
      guard let verb: Verb = Verbs.named(word) else {
        throw CommandSyntaxError(
          "unknown command \(SourceText.excerpt(word))", expected: "a verb such as campaign, crash or step; time travel is always allowed",
          suggestion: Keyword.suggestion(for: word, in: Verbs.all.map { $0.name }))
      }
      names.append(verb.name)
    }
    return names
  }
}
