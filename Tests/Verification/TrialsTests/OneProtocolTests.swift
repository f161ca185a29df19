import Exploration
import Raft
import RandomSchedules
import Runs
import Simulation
import TestSupport
import Testing
import Trials

/// The server's half of this is `ShippedRulesTests` in the package `RealNodes`.
@Suite("What we show and check is what we ship") struct OneProtocolTests {
  private func rules(of config: Config) throws -> ProtocolRules {
    try RawNode(config: config, storage: MemoryStorage()).replica.config.rules
  }

  private func config(in settings: ClusterSettings) throws -> Config {
    try #require(Cluster(settings: settings).running(1)?.replica.config)
  }

  private func rules(ofScenario text: String) throws -> Legacy {
    try config(in: Scenario.parse(text, file: "test", rules: .ofUnmarkedFiles).settings).rules.legacy
  }

  @Test("A simulated node has the library's configuration", arguments: ["recommended", "rules=0.10 recommended"])
  func simulated(words: String) throws {
    let simulated = try config(in: ScenarioSettings.parse("cluster nodes=3 " + words, rules: .current))
    var recommended = Config.recommended(id: 1)
    recommended.seed = simulated.seed
    recommended.recordsDecisions = simulated.recordsDecisions
    #expect(try RawNode(config: recommended, storage: MemoryStorage()).replica.config == simulated)
  }

  @Test("The word recommended is stored as the settings that it stands for") func word() throws {
    let words = "fast prevote checkquorum yields tuned direct share-commit avoid-membership-stalls move-losers avoid-delays keep-timer"
    #expect(try ScenarioSettings.parse("cluster nodes=3 recommended", rules: .current).line == "cluster nodes=3 seed=1 \(words) rules=0.14")
  }

  @Test("The explorer's nodes have the library's rules") func explorer() throws {
    var bounds = ExplorationBounds()
    #expect(try rules(of: bounds.config(of: 1, broken: [])) == .published)
    bounds.options = .recommended
    #expect(try rules(of: bounds.config(of: 1, broken: [])) == rules(of: .recommended(id: 1)))
  }

  @Test("The soak's nodes have the library's rules, apart from the limits that it draws", arguments: 1...20 as ClosedRange<UInt64>)
  func soak(seed: UInt64) throws {
    var settings = RandomSchedule(seed: seed, isRecommended: true).cluster.settings
    settings.limits = NodeLimits()
    settings.readsByLease = false
    #expect(try config(in: settings).rules == rules(of: .recommended(id: 1)))
  }

  @Test("Config.published with the fast path has the rules of the mode Fast Raft") func published() throws {
    var published = Config.published(id: 1)
    published.enableFastPath = true
    #expect(try rules(of: published) == config(in: ClusterSettings()).rules)
    #expect(!published.rules.yieldsUnderContention)
  }

  @Test("Only a stored run has the rules of an earlier release") func storedRuns() throws {
    #expect(try config(in: ScenarioSettings.parse("cluster rules=0.10", rules: .current).forNewCluster()).rules.legacy == Legacy())
    #expect(try rules(ofScenario: "cluster nodes=3\ncampaign 1\n") == Legacy(release: .release11))
    #expect(try rules(ofScenario: "cluster nodes=3\ncampaign 1\n# The run was saved here.\n") == Legacy(release: .release10))
    #expect(try rules(ofScenario: "given logs 1 | 1 | 1\n") == Legacy(release: .release13))
    #expect(try rules(ofScenario: "given logs 1 | 1 | 1\n# The run was saved here.\n") == Legacy(release: .release13))
    #expect(try rules(ofScenario: "# Unsaved session\ncluster nodes=3\ncampaign 1\n") == Legacy(release: .release10))
    #expect(WorkLog.run(from: "cluster nodes=3 seed=1 fast\n", lesson: nil)?.settings.rules == .release10)
    #expect(WorkLog.rules(ofWorkIn: "cluster nodes=3 rules=0.11\n+ 0 0\n") == .release11)
    #expect(WorkLog.rules(ofWorkIn: "cluster nodes=3 rules=0.11\n") == nil)
  }

  @Test("A story in code has the rules that it asks for", arguments: ["", "cluster nodes=3\n", "given logs 1 | 1 | 1\n"])
  func stories(start: String) throws {
    #expect(try Scenario.parse(start + "campaign 1\n", file: "test", rules: .current).settings.rules == .current)
    #expect(try rules(ofScenario: (start + "campaign 1\n").withCurrentRules) == Legacy())
  }

  @Test("Every way of storing a run keeps its rules", arguments: [Release.release10, .release11, .release12, .release13, .current])
  func roundTrips(release: Release) throws {
    var settings = ClusterSettings(nodeCount: 3)
    settings.rules = release
    var run = Run(settings: settings)
    for line in ["campaign 1", "settle", "propose 2 x", "step 3"] { try run.perform(line: line) }
    #expect(try Scenario.parse(run.sessionText(), file: "saved", rules: .ofUnmarkedFiles).settings == settings)
    #expect(try Scenario.parse(run.journalText(), file: "saved", rules: .ofUnmarkedFiles).settings == settings)
    #expect(try ShareToken.open(ShareToken(run).text).run.settings == settings)
    #expect(WorkLog.run(from: WorkLog(settings: settings, known: 0).firstLine, lesson: nil)?.settings == settings)
  }
}
