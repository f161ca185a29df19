import ClusterViewBuilder
import Explanations
import Narration
import Raft
import Runs
import Simulation
import TestRuns
import TestSupport
import Testing

/// An explanation must not rely on a safety rule that is disabled.
@Suite("Explanations with a rule switched off") struct SwitchedOffTests {
  struct Case: Sendable, CustomTestStringConvertible {
    let name: String
    let line: String
    let paragraph: [String]
    var testDescription: String { "\(name): \(line)" }
  }

  static let cases = [
    Case(
      name: "break-logs-not-compared",
      line: "grants S3 its vote for term 2: S3's log ends at index 1 (term 1), and S2's ends at index 2",
      paragraph: [
        "The candidate's log is less up to date and may lack committed entries.",
        "That breaks the election restriction.",
      ]),
    Case(
      name: "break-vote-forgotten", line: "grants S2 its vote for term 1",
      paragraph: [
        "This run has an injected bug: a node forgets its vote when it restarts. That breaks the one-vote-per-term rule."
      ]),
    Case(
      name: "break-reads-unconfirmed", line: "assigns read index 2 to its own read",
      paragraph: [
        "That breaks the read index rule."
      ]),
    Case(
      name: "break-commit-by-union", line: "commits ‘x’ at index 3",
      paragraph: [
        "That breaks the joint consensus rule.",
        "A correct node would wait for 1 more acknowledgement from the old voters.",
      ]),
    Case(
      name: "break-older-terms-committed-by-count", line: "commits ‘x’ at index 2",
      paragraph: [
        "That breaks the commit rule."
      ]),
    Case(
      name: "break-m14", line: "recovers ‘2x’ at index 2",
      paragraph: [
        "That breaks rule R10."
      ]),
    Case(
      name: "break-m8", line: "ends recovery at index 2",
      paragraph: [
        "This run has an injected bug: voters do not report their entries to the candidate. That breaks rule R9."
      ]),
    Case(
      name: "break-m12", line: "recovers ‘y’ at index 2",
      paragraph: [
        "a new leader keeps the old term on the entries that it recovers"
      ]),
    Case(
      name: "break-m9", line: "recovers ‘y’ at index 2",
      paragraph: ["injected bug: a newer proposal overwrites a self-approved entry. That breaks rule R2."]),
  ]

  @Test("The explanation ends with the disabled rule instead of what that rule guarantees", arguments: cases) func wording(_ reason: Case)
    throws
  {
    var runner = ScenarioRunner(scenario: try #require(BuiltInScenario.named(reason.name)).scenario(), file: reason.name)
    runner.runToEnd()
    let lines = runner.run.lines(of: 1...runner.run.eventCount)
    let line = try #require(lines.last { $0.text.hasPrefix(reason.line) })
    let why = try #require(runner.run.explainWhy(event: line.event, part: line.part))
    for part in reason.paragraph { #expect(why.paragraph.contains(part), "\(why.paragraph)") }
    #expect(why.paragraph.split(separator: ". ").last?.hasPrefix("That breaks") == true, "\(why.paragraph)")
    #expect(why.paragraph.ranges(of: "This run has an injected bug").count == 1, "\(why.paragraph)")
    #expect(!why.arithmetic.contains { !Comparison.holds($0) }, "\(why.arithmetic)")
  }

  @Test("A recovery without a majority is called safe only if no safety rule is disabled", arguments: [false, true])
  func freeChoice(isBroken: Bool) throws {
    let name = isBroken ? "break-m4" : "leader-dies-with-minority"
    var runner = ScenarioRunner(scenario: try #require(BuiltInScenario.named(name)).scenario(), file: name)
    runner.runToEnd()
    let line = try #require(runner.run.lines(of: 1...runner.run.eventCount).last { $0.text.contains("No value has a majority") })
    #expect(line.text.hasSuffix("any choice is safe") == !isBroken)
  }

  @Test("A recovered entry without a content ID gets no verdict on its majority") func recoveryWithoutContent() throws {
    var runner = ScenarioRunner(scenario: try #require(BuiltInScenario.named("break-m21")).scenario(), file: "break-m21")
    runner.runToEnd()
    let line = try #require(runner.run.lines(of: 1...runner.run.eventCount).last { $0.text.contains("recovers an entry") })
    #expect(line.text.hasSuffix("both nodes that elected S3 reported it"))
  }

  @Test("A candidate elected by the union of both halves is not said to need more votes") func union() throws {
    let story = try Story(
      "nodes=3 classic break=electionByUnion",
      "campaign 1\nsettle\njoint add 4 add 5 add 6 remove 2 remove 3 explicit\nsettle\ncrash 1\ncampaign 4\ndeliver all MsgVote\n"
        + "deliver 5>4 MsgVoteResp\ndeliver 6>4 MsgVoteResp\ndeliver 2>4 MsgVoteResp")
    let line = try story.line { $0.hasPrefix("counts S2's vote") }
    let why = try #require(story.run.explainWhy(event: line.event, part: line.part))
    #expect(why.paragraph.hasPrefix("S4 is elected, although a correct node would wait for 1 more vote from the old voters."))
    #expect(story.run.cluster.leader == 4)
  }

  @Test("A candidate elected by half of the voters is compared with a true majority") func half() throws {
    let story = try Story("nodes=4 fast break=M1", "campaign 2\ndeliver all MsgVote\ndeliver 1>2 MsgVoteResp")
    let line = try story.line { $0.hasPrefix("counts S1's vote") }
    let why = try #require(story.run.explainWhy(event: line.event, part: line.part))
    #expect(why.paragraph.hasSuffix("injected bug: a classic quorum needs only half of the voters. That breaks rule R1."))
    #expect(why.paragraph.hasPrefix("S2 is elected, although a correct node would wait for 1 more vote."), "\(why.paragraph)")
  }

  @Test("In a classic cluster, a violation does not cite the fast track's rule numbers") func classicNames() throws {
    let name = "break-inherited-conf-changes-forgotten"
    var runner = ScenarioRunner(scenario: try #require(BuiltInScenario.named(name)).scenario(), file: name)
    runner.runToEnd()
    let run = runner.run
    let line = try #require(run.lines(of: run.eventCount).last)
    let why = try #require(run.explainWhy(event: line.event, part: line.part))
    #expect(line.text.contains("breaks the one-change-at-a-time rule") && !line.text.contains("R14"), "\(line.text)")
    #expect(why.paragraph.contains("This run has an injected bug (") && !why.paragraph.contains("R14"), "\(why.paragraph)")
    #expect(!why.paragraph.contains("recovers"))
  }

  @Test("With any one rule disabled, every comparison in an explanation is true") func comparisons() throws {
    var comparisonCount = 0
    for (position, mutant) in Sample.take(12, of: Array(Mutant.all.enumerated())) {
      let isClassic = mutant.rules.allSatisfy { !mutant.rule.hasPrefix("R") || $0 == .inheritedConfChangesForgotten } && position % 2 == 0
      var settings = ClusterSettings(nodeCount: 3, seed: UInt64(position + 1), fastPath: !isClassic)
      settings.mutants = [mutant]
      var run = Run(settings: settings)
      var inputs = RandomInputs(seed: UInt64(position + 1))
      try run.perform(line: "campaign 1")
      for _ in 1...30 { run.apply(inputs.next(run.cluster)) }
      for line in run.lines(of: 1...run.cursor) where line.kind != .neutral {
        let why = try #require(run.explainWhy(event: line.event, part: line.part))
        comparisonCount += why.arithmetic.count
        for text in why.arithmetic where !Comparison.holds(text) { Issue.record("\(mutant.name): \(text) in \(why.headline)") }
      }
    }
    #expect(comparisonCount > Sample.size(20, full: 300), "\(comparisonCount) comparisons")
  }
}

/// Re-evaluates a comparison such as `(term 1, index 2) ≥ (term 1, index 1)` or `1 < 2 (old voters)`.
enum Comparison {
  /// Whether the comparison in `text` is true. Text without a comparison counts as true.
  static func holds(_ text: String) -> Bool {
    for relation in ["≥", "≤", "≠", "<", ">", "="] {
      let sides = text.components(separatedBy: " \(relation) ")
      guard sides.count == 2 else { continue }
      let (left, right) = (numbers(sides[0]), numbers(sides[1]))
      let isLess = left.lexicographicallyPrecedes(right)
      return switch relation {
      case "≥": !isLess
      case "≤": isLess || left == right
      case "≠": left != right
      case "<": isLess
      case ">": !isLess && left != right
      default: left == right
      }
    }
    return true
  }

  /// Returns the numbers on one side of a comparison, with sums evaluated.
  private static func numbers(_ side: String) -> [Int] {
    let numbers = side.matches(of: /\d+/).compactMap { Int($0.0) }
    return side.contains("+") ? [numbers.reduce(0, +)] : numbers
  }
}
