import Explanations
import Narration
import Raft
import Runs
import Simulation
import TestRuns
import TestSupport
import Testing

@Suite("Finding a schedule") struct FindTests {
  private static let continuationLength: Int = 60

  private func find(_ words: String, from run: Run) throws(CommandFailure) -> Run {
    var work = try ScheduleFinder(run, words: words)
    while true {
      if let found = try work.advance() { return found }
    }
  }

  /// A state a few random inputs after a proposal of x.
  private func state(seed: UInt64, isFast: Bool) throws -> Run {
    var run = try Run.opened(seed: seed, isFast: isFast, "propose \(1 + seed % 5) x")
    var inputs = RandomInputs(seed: seed)
    for _ in 0..<seed * 7 % 30 { _ = try? run.perform(Command(for: inputs.next(run.cluster))) }
    return run
  }

  /// The conditions that some random continuation meets, read from its developments.
  private func metByChance(from run: Run, continuationCount: Int) -> Set<String> {
    var met: Set<String> = []
    for number in 0..<continuationCount {
      var cluster = run.cluster
      var inputs = RandomInputs(seed: run.settings.seed << 20 + UInt64(number))
      for _ in 0..<Self.continuationLength {
        let record = cluster.apply(inputs.next(cluster))
        met.formUnion(Self.conditions(metIn: record))
      }
    }
    return met
  }

  private static func conditions(metIn record: EventRecord) -> [String] {
    let recoveries = record.facts.filter { if case .decision(_, .recovered) = $0 { true } else { false } }
    let others = record.developments.flatMap { development -> [String] in
      switch development {
      case .replaced: ["overwritten"]
      case .truncated: ["truncated"]
      case .retried: ["retried"]
      case .lost(_, let value): value.tag == "x" ? ["lost", "lost x"] : ["lost"]
      case .duplicated: ["duplicated"]
      case .voteSplit: ["split-vote"]
      case .elected(4, _): ["elected 4"]
      default: []
      }
    }
    return others + recoveries.map { _ in "recovered" }
  }

  /// Opens the saved branch, and plays from the start of the search until the condition comes about.
  private func checkReplay(of found: Run, after start: Int, meets condition: String) throws {
    var copy = try Run.passing(found.sessionText())
    #expect(copy.stateDigest() == found.stateDigest())
    copy.seek(to: start)
    try copy.perform(line: "play until \(condition)")
    #expect(copy.cursor == found.cursor, "\(condition), seed \(found.settings.seed)")
  }

  @Test(arguments: [true, false]) func itFindsWhatRandomContinuationsFind(isFast: Bool) throws {
    var possibleCount = 0
    var missed: [String] = []
    for seed in Seeds.range(usual: 10, sample: 1) {
      let run = try state(seed: seed, isFast: isFast)
      let isThorough = Sample.isFull || Seeds.count(usual: 10, sample: 1) > 1
      for condition in metByChance(from: run, continuationCount: isThorough ? 1000 : 20).sorted() {
        possibleCount += 1
        guard let found = try? find(condition, from: run) else {
          missed.append("\(condition), seed \(seed)")
          continue
        }
        #expect(found.branches.count == run.branches.count + 1)
        try checkReplay(of: found, after: run.cursor, meets: condition)
      }
    }
    if Seeds.count(usual: 10, sample: 1) > 1 { print("find missed \(missed.count) of \(possibleCount): \(missed)") }
    #expect(possibleCount > 0)
    #expect(missed.count * 20 <= possibleCount, "\(missed)")
  }

  @Test(arguments: [
    ("", "overwritten", ["crash", "drop", "cut"]), ("", "split-vote", ["crash", "drop", "cut"]), ("", "committed any milk", ["campaign"]),
    ("propose 2 x", "recovered x", ["crash", "drop", "cut"]),
  ])
  func itTakesNoHarsherMeansThanItNeeds(commands: String, condition: String, needless: [String]) throws {
    let run = try Run.opened(commands)
    let found = try find(condition, from: run)
    let verbs = found.actions.filter { $0.event > run.cursor }.map { $0.input.verbName }
    #expect(verbs.count <= 6)
    #expect(!verbs.contains(where: needless.contains), "\(verbs)")
  }

  private func newCluster(_ words: String, then commands: String = "") throws -> Run {
    var run = Start(newCluster: try Scenario.parse("cluster \(words)\n", file: "new", rules: .current).settings).run
    for line in commands.split(separator: ";") { try run.perform(line: String(line)) }
    return run
  }

  /// A new cluster's first election already shows an early acknowledgement, so that search starts before it.
  private func beforeAnyViolation(_ run: Run) -> Run { run.cluster.violations.isEmpty ? run : Run(settings: run.settings) }

  /// The saved branch must break the property by itself, and no longer once the rule is back.
  private func checkViolation(in found: Run, dependsOn rule: String) throws {
    let text = found.sessionText()
    #expect(try Run.passing(text).cluster.violations.first?.event == found.cluster.violations.first?.event)
    #expect(found.cluster.violations.last?.event == found.cursor)
    var settings = found.settings
    settings.mutants = []
    var repaired = ActionRepeater(repeating: found, through: found.cursor, with: settings)
    while repaired.advance() != nil {}
    #expect(repaired.run.cluster.violations.isEmpty, "\(rule)")
  }

  @Test(arguments: RuleTalk.all.map(\.mutant.name) + ["M14", "M15"]) func itFindsWhatABrokenRuleAllows(rule: String) throws {
    for seed in Seeds.range(usual: 3, sample: 1) {
      let found = try find("violation", from: beforeAnyViolation(try newCluster("nodes=5 seed=\(seed) break=\(rule)")))
      let property = try #require(found.cluster.violations.first?.plainName)
      #expect(found.revision?.summary.hasPrefix("At event \(found.cursor), safety is violated (\(property)).") == true)
      try checkViolation(in: found, dependsOn: rule)
    }
  }

  @Test(arguments: RuleTalk.all.map(\.scenario.name)) func itFindsTheLossInTheClusterOfEachTalk(talk: String) throws {
    let settings = try #require(BuiltInScenario.named(talk)).scenario().settings
    let found = try find("violation", from: beforeAnyViolation(Start(newCluster: settings).run))
    #expect(found.settings.messageBytesMax == settings.messageBytesMax)
    try checkViolation(in: found, dependsOn: talk)
  }

  @Test func itSaysWhenItHasChangedASetting() throws {
    let found = try find("violation", from: try newCluster("nodes=3 break=M4"))
    #expect(found.settings.messageBytesMax == 0 && found.revision?.summary.contains("(message=0)") == true)
  }

  @Test func aBusyClusterGetsFewerWalks() throws {
    var run = try Run.opened("")
    for number in 1...100 { try run.perform(line: "propose \(2 + number % 4) v\(number)") }
    let failure = #expect(throws: CommandFailure.self) { try find("violation", from: run) }
    let walkCount = try #require(failure?.message.firstMatch(of: /tried only ([\d,]+) random/)?.1)
    #expect(try #require(Int(walkCount.filter(\.isNumber))) < 1000)
  }

  @Test(arguments: [
    ("nodes=7 break=M2", "", "one-value"), ("recommended break=M8", "", "leader-completeness"),
    ("slow-disks break=M2", "", "leader-completeness"), ("classic break=readsUnconfirmed", "", "linearizable"),
    ("break=M8", "block 1>2 MsgApp;loss 3>4 50;slow 5", "leader-completeness"), ("break=M8", "load 5;crash 1", "leader-completeness"),
  ])
  func itFindsANamedViolationInAnyCluster(words: String, commands: String, property: String) throws {
    let found = try find("violation \(property)", from: try newCluster(words, then: commands))
    #expect(found.cluster.violations.contains { $0.checker == property && $0.event == found.cursor })
    try checkViolation(in: found, dependsOn: words)
  }

  @Test(.fullRunOnly, arguments: ["nodes=5", "nodes=5 classic", "nodes=3 recommended", "nodes=3 slow-disks timed-leases"])
  func itFindsNoViolationWithEveryRuleOn(words: String) throws {
    let run = try newCluster(words)
    let failure = #expect(throws: CommandFailure.self) { try find("violation", from: run) }
    #expect(failure?.message.hasPrefix("Found no schedule in which a safety property is violated. That proves nothing") == true)
  }

  @Test func aViolationNeedsNoName() throws {
    let broken = try Run.passing(
      "cluster nodes=3 break=voteForgotten\ncampaign 1\nsettle\nexpect not violation\ncrash 2\nrestart 2\ncampaign 3\nsettle\nexpect violation\n"
    )
    let failure = #expect(throws: CommandFailure.self) { try ScheduleFinder(broken, words: "violation") }
    #expect(failure?.message == "Nothing to find: a safety property is violated already.")
    #expect(throws: ScenarioFailure.self) { try Run.passing("cluster nodes=3\ncampaign 1\nsettle\nexpect violation\n") }
  }

  @Test func itSaysWhatItTook() throws {
    let committed = try find("committed any x", from: try Run.opened("propose 2 x"))
    #expect(committed.revision?.summary == "At event \(committed.cursor), “committed any x” holds. It took only time.")
    #expect(try find("down 3", from: try Run.opened("")).revision?.summary.hasSuffix("It took 1 crash.") == true)
  }

  @Test func itSaysHowFarItLookedInVain() throws {
    let run = try Run.passing("cluster nodes=1\ncampaign 1\nsettle\n")
    let failure = #expect(throws: CommandFailure.self) { try find("split-vote", from: run) }
    #expect(failure?.message.hasPrefix("Found no schedule in which a vote is split. That proves nothing") == true)
    #expect(failure?.message.contains("1800 random schedules") == true)
  }

  @Test(arguments: [("overwriten", "did you mean"), ("elected 9", "there is no S9"), ("leader 1", "already"), ("", "incomplete")])
  func aPointlessSearchIsRefused(words: String, message: String) throws {
    let run = try Run.opened("")
    let failure = #expect(throws: CommandFailure.self) { try ScheduleFinder(run, words: words) }
    #expect(failure?.message.contains(message) == true)
  }
}
