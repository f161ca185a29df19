import Raft
import Runs
import Simulation
import TestRuns
import TestSupport
import Testing

@testable import Explanations

/// A random run with faults, for one of the cluster configurations whose explanations are checked.
struct RandomRun {
  enum Kind: CaseIterable {
    case classic, fast, joint, slowDisks, reads, options, removals, given, limits, timedLeases, direct, tunedDirect
  }

  let kind: Kind
  private(set) var run: Run
  private var inputs: RandomInputs

  init(_ kind: Kind, seed: UInt64, mutants: [Mutant] = []) {
    var settings = ClusterSettings(
      nodeCount: 3 + Int(seed % 3), seed: seed, fastPath: kind == .fast || kind == .options || kind != .classic && seed % 2 == 0)
    (settings.preVote, settings.checkQuorum) = (seed % 5 == 0, seed % 7 < 2)
    switch kind {
    case .classic: break
    case .fast:
      settings.yieldsUnderContention = seed % 8 == 1
      settings.options[.eager] = seed % 8 > 5
      settings.options[.avoidStalls] = seed % 8 == 7
      if seed % 4 == 2 { settings.options = .tuned }
    case .options, .removals:
      // Multiplying by an odd number visits every combination of the settings within 64 seeds.
      let isOn = (0..<6).map { (seed &* 37 &+ 26) >> $0 & 1 == 1 }
      settings.dropsWhenDown = isOn[5]
      guard settings.fastPath else { break }
      for (setting, value) in zip(OptionalSettings.tuned.enabled, isOn) { settings.options[setting] = value }
    case .given: settings = Self.settingsWithGivenState(seed: seed)
    case .limits:
      let optional = [
        "fast yields proposals=1", "fast tuned window=2", "classic inflight=1 message=0", "fast uncommitted=20 volatile",
        "fast tuned slow-disks leads-when-removed", "classic bootstrap slow-disks", "fast tuned checkquorum lease-reads learners=1",
      ]
      let parsed = Self.settings("cluster nodes=\(3 + seed % 3) seed=\(seed) \(optional[Int(seed) % optional.count])")
      #expect(parsed != nil)
      settings = parsed ?? settings
    case .direct, .tunedDirect:
      let extras = ["", "slow-disks", "uncommitted=20", "checkquorum timed-leases", "learners=1", "yields", "prevote"]
      let words = "\(kind == .direct ? "fast" : "tuned") direct \(extras[Int(seed) % extras.count])"
      let parsed = Self.settings("cluster nodes=\(3 + seed % 3) seed=\(seed) \(words)")
      #expect(parsed != nil)
      settings = parsed ?? settings
    case .joint: settings.learnerCount = 1
    case .slowDisks: settings.hasSlowDisks = true
    case .timedLeases:
      settings.checkQuorum = true
      settings.options = [.timedLeases]
    case .reads: settings.readsByLease = settings.checkQuorum
    }
    settings.mutants = mutants
    (self.kind, run, inputs) = (kind, Run(settings: settings), RandomInputs(seed: seed))
  }

  private static func settings(_ text: String) -> ClusterSettings? { try? Scenario.parse(text, file: "random", rules: .current).settings }

  /// Draws logs until they make a state that can occur.
  private static func settingsWithGivenState(seed: UInt64) -> ClusterSettings {
    let (count, protocolWords) = (3 + Int(seed % 3), ["fast", "classic", "fast tuned", "fast slow-disks prevote"][Int(seed % 4)])
    var state = seed
    func pick(_ choices: [String]) -> String {
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      return choices[Int(state >> 33) % choices.count]
    }
    while true {
      let logs = (1...count).map { node in
        "given log \(node) a t1 " + pick(["", "✓ "]) + pick(["", "", "[b t2] ", "[b t2] [c t2] ", "[d t1] ", "[e t3] "])
          + (protocolWords == "classic" ? "" : pick(["", "(x)", "(x)", "(y)", "(x) (z)", ".. (z)"]))
      }
      if let found = settings((["cluster nodes=\(count) seed=\(seed) \(protocolWords)"] + logs).joined(separator: "\n")) { return found }
    }
  }

  /// Applies one input. Most runs elect a leader before any faults are injected.
  mutating func step() {
    let (event, seed) = (run.cursor + 1, run.settings.seed)
    let isCalm = seed % 4 != 0 && event < 30 && run.cluster.commits.lastIndex == 0
    run.apply(event == 1 ? .campaign(1) : isCalm ? run.nextStepInput() : disturbance(event, seed) ?? inputs.next(run.cluster))
  }

  /// Returns an input that is specific to this kind of cluster, or a fault that ``RandomInputs`` does not inject. Returns nil if neither
  /// is due at this event.
  private func disturbance(_ event: Int, _ seed: UInt64) -> Input? {
    let turn = event / 7 + Int(seed)
    let (node, other) = (NodeID(1 + turn % 3), NodeID(1 + (turn + 1 + event % 2) % 3))
    switch kind {
    case .joint where event % 30 == 21:
      let changes = [MemberChange(kind: .add, node: 7), MemberChange(kind: turn % 4 == 0 ? .learner : .remove, node: node)]
      return .joint(JointChange(changes, transition: turn % 5 < 3 ? .jointExplicit : .auto))
    case .joint where event % 45 == 40: return .leaveJoint
    case .removals where event % 50 == 31, .limits where event % 50 == 31:
      return .member(MemberChange(kind: .remove, node: NodeID(2 + seed % 2)))
    case .removals where event % 10 == 5: return .propose(node: NodeID(2 + seed % 2), value: "r\(event)")
    case .reads where event % 7 == 3, .timedLeases where event % 7 == 3, .limits where event % 14 == 3:
      return event % 21 == 3 ? .put(node: node, key: "k", value: "\(event)") : .read(node: node, key: "k")
    case _ where event % 23 == 9: break
    case .direct, .tunedDirect: return directCommitInput(event, seed, at: node)
    case .joint, .slowDisks, .removals, .given, .limits: return event % 2 == 0 ? run.nextStepInput() : nil
    default: return nil
    }
    let kinds: [MessageKind] = [.append, .appendResponse, .vote, .heartbeat, .fastVote, .voteResponse, .readIndexResponse]
    return switch (turn + event / 23) % 8 {
    case 0: .block([Link(from: node, to: other)], kinds[turn % kinds.count])
    case 1: .loseMessages([Link(from: node, to: other)], percent: turn % 2 == 0 ? 100 : 50)
    case 2: run.cluster.network.messages.first.map { .hold($0.number) }
    case 3: run.settings.hasSlowDisks ? .stallDisk(node, true) : .crash(node, .now)
    case 4: run.settings.hasSlowDisks ? .holdApplication(node, true) : .forgetLeader(node)
    case 5, 6: .compact(node, nil)
    default: .transfer(to: node)
    }
  }

  /// Keeps writes and reads going, and in some runs turns the setting off at one node or changes the membership.
  private func directCommitInput(_ event: Int, _ seed: UInt64, at node: NodeID) -> Input? {
    let restart: [Input] = [.configure(node, NodeSetting(.direct, 0)), .crash(node, .now), .restart(node)]
    if seed % 5 == 3 && (42...44).contains(event) { return restart[event - 42] }
    if seed % 5 == 4 && event == 60 { return .member(MemberChange(kind: .remove, node: node)) }
    if event % 17 == 0 { return .put(node: NodeID(2 + event % 2), key: "k", value: "\(event)") }
    if event % 34 == 1 { return .propose(node: node, value: "c\(event)") }
    if event % 17 == 4 { return .read(node: node, key: "k") }
    return event % 3 == 0 ? nil : run.nextStepInput()
  }

  /// One "why not" question of each kind that applies to the cluster.
  var questions: [GoalSubject] {
    let node = run.cluster.nodes[Int(run.settings.seed / 3) % run.cluster.nodes.count].id
    let read = run.cluster.nodes.flatMap(\.reads).first.map { GoalSubject.read($0.number) }
    return [.commit(index: run.cluster.commits.lastIndex + 1, content: nil), .elect(node), .lag(node)]
      + [read, run.settings.fastPath ? .fastTrack : nil].compactMap { $0 }
  }
}

/// Set `FASTRAFT_SEEDS=1000` to run 1000 seeds for each cluster configuration.
@Suite("Claims in random runs") struct RandomClaimTests {
  @Test("Every claim of every event holds", arguments: Sample.take(3, of: RandomRun.Kind.allCases)) func events(kind: RandomRun.Kind) {
    var kinds: [String: Int] = [:]
    // The extra seeds cover removals that take effect in the middle of an event, merged and duplicated messages, a leader that crashes as
    // it commits, and a voter that changes its pre-vote.
    for seed in Array(Seeds.range(usual: 6, sample: 1)) + Sample.take(1, of: [95, 259, 342, 450, 454, 617, 860, 947]) {
      var random = RandomRun(kind, seed: seed)
      for _ in 1...120 {
        let before = random.run.cluster
        random.step()
        for problem in EventClaimTests.falseClaims(in: random.run, before: before, kinds: &kinds) {
          Issue.record("\(kind), seed \(seed): \(problem)")
        }
      }
    }
    // Claims are classified by kind only for seeds up to 20, so skip this check unless the seeds start at 1.
    if Seeds.range(usual: 6, sample: 1).contains(1) { #expect(kinds.keys.count { $0 != "other" } > 25, "\(kinds)") }
  }

  @Test("Every claim holds with one of the talks' rules switched off", arguments: Sample.take(2, of: Array(RuleTalk.all.indices)))
  func withRuleOff(position: Int) throws {
    let talk = RuleTalk.all[position]
    var kinds: [String: Int] = [:]
    var witness = AnswerWitness()
    func check(_ run: Run, before: Cluster, _ place: String) {
      for problem in EventClaimTests.falseClaims(in: run, before: before, kinds: &kinds) {
        Issue.record("\(talk.mutant.name), \(place), event \(run.cursor): \(problem)")
      }
    }
    var runner = ScenarioRunner(scenario: try talk.scenario.scenario(), file: talk.scenario.name)
    runner.runToEnd()
    for event in 1...runner.run.eventCount { check(runner.run.moved(to: event), before: runner.run.cluster(after: event - 1), "its talk") }
    for seed in Seeds.range(usual: 6, sample: 1) {
      let kind: RandomRun.Kind = talk.origin == .raft ? [.classic, .reads, .slowDisks][Int(seed % 3)] : .fast
      var random = RandomRun(kind, seed: seed, mutants: [talk.mutant])
      for _ in 1...120 {
        let before = random.run.cluster
        random.step()
        check(random.run, before: before, "seed \(seed)")
      }
      for subject in random.questions {
        let answer = random.run.whyNot(subject)
        guard let problem = witness.objection(to: answer, in: random.run) else { continue }
        Issue.record("\(talk.mutant.name), seed \(seed), \(subject): \(problem)\n\(answer.lines.joined(separator: "\n"))")
      }
    }
    #expect(!kinds.isEmpty && witness.counts["claims", default: 0] > 0)
  }

  @Test(
    "Every claim of every why-not answer holds, and removing the named obstacles unblocks the cluster",
    arguments: Sample.take(3, of: RandomRun.Kind.allCases))
  func questions(kind: RandomRun.Kind) {
    var witness = AnswerWitness()
    var (answers, remedies) = (0, 0)
    // The extra seeds cover advice that depends on timing, a read through a removed leader, an election that needs two campaigns,
    // and a winner that loses its own entry.
    for seed in Array(Seeds.range(usual: 8, sample: 1)) + Sample.take(1, of: [187, 333, 432, 552]) {
      var random = RandomRun(kind, seed: seed)
      for _ in 0..<20 + seed * 37 % 90 { random.step() }
      for subject in random.questions {
        let answer = random.run.whyNot(subject)
        answers += 1
        remedies += answer.remedy == nil ? 0 : 1
        if let problem = witness.objection(to: answer, in: random.run) ?? ClaimTests.incompleteness(of: answer, in: random.run) {
          Issue.record("\(kind), seed \(seed), \(subject): \(problem)\n\(answer.lines.joined(separator: "\n"))")
        }
      }
    }
    if Sample.isFull { #expect(remedies > 0) }
    #expect(witness.counts["claims", default: 0] > answers)
  }
}
