import Raft
import RandomSchedules
import Runs
import Simulation
import TestSupport
import Testing
import Trials

@Suite("Nodes with different settings") struct MixedSettingsTests {
  /// S1 commits an entry of term 1 in term 3, while S7 still leads term 2. S2 has rule E8 alone, and gets a pre-vote from S3, which knows
  /// of that commit. Then S7 sends S2 its own entry for the same index.
  private func deposedLeaderMeetsOlderNode(_ words: String) throws -> Cluster {
    let line = "cluster nodes=7 prevote share-commit avoid-membership-stalls message=0 \(words)"
    var cluster = Cluster(settings: try ScenarioSettings.parse(line, rules: .current))
    cluster.apply(.configure(2, NodeSetting(.avoidMembershipStalls, 0)))
    cluster.crashAndRestart(2)
    cluster.apply(.campaign(1), among: [1, 2, 3, 4, 5, 6, 7])
    cluster.apply(.propose(node: 1, value: "x"), among: [1, 2])
    cluster.apply(.campaign(7), among: [1, 2, 4, 5, 6, 7]) { message, _ in message.kind != .append }
    cluster.apply(.campaign(1), among: [1, 4, 5, 6])
    cluster.apply(.tick(1), among: [1, 3]) { _, now in now.node(3)?.disk.lastIndex() == 1 }
    // S3 grants a pre-vote for its own term only if it knows no leader.
    cluster.crashAndRestart(3)
    cluster.apply(.campaign(2), among: [2, 3])
    cluster.apply(.tick(7), among: [2, 7])
    return cluster
  }

  @Test("A node with rule E8 alone acknowledges only entries that it has", arguments: ["fast", "classic"])
  func olderNode(track: String) throws {
    for sound in try [track, "\(track) rules=0.12"].map(deposedLeaderMeetsOlderNode) {
      #expect(sound.falseMatch == nil)
      #expect(sound.violations == [])
    }
    // Only the rules up to 0.12 hide the commit index, for the sake of nodes of 0.6.
    let broken = try deposedLeaderMeetsOlderNode("\(track) rules=0.12 break=grantedCommitNotHidden")
    #expect(broken.falseMatch == .falseMatch(leader: 7, follower: 2, index: 2, event: broken.eventCount))
  }

  @Test("A token of 0.7 keeps its digest, although its granted pre-votes now hide their commit index") func releasedToken() throws {
    let token =
      "fastraft1.AQNIY2x1c3RlciBub2Rlcz0zIHNlZWQ9MSBmYXN0IHByZXZvdGUgc2hhcmUtY29tbWl0IG"
      + "F2b2lkLW1lbWJlcnNoaXAtc3RhbGxzHcfhsKyfhPGORRASAQAQEgIABgYBBgESAwACHcTXQw"
    let opened = try ShareToken.open(token)
    #expect(!opened.isOfOtherVersion && opened.difference == nil)
    let run = opened.run
    let grant = try #require(run.cluster.network.messages.last).message
    #expect(grant.commitPosition == nil)
    #expect(grant.sharedCommit == EntryPosition(term: 1, index: 1))
  }

  @Test("Random schedules turn every optional setting off and on again, and pass") func soak() {
    var changes: Set<String> = []
    for seed in Seeds.range(usual: 100, sample: 32) {
      var schedule = RandomSchedule(seed: seed, options: [.timedLeases], isRecommended: true)
      schedule.run(eventCount: 400, mixesSettings: true)
      #expect(schedule.failure == nil, "seed \(seed)")
      for case .configure(_, let setting) in schedule.inputs { changes.insert(setting.text) }
    }
    let names = OptionalSetting.allCases.map(\.declaration.name)
    #expect(changes == Set(names.flatMap { ["\($0)=on", "\($0)=off"] }))
  }

  @Test("A mixed seed of the soak replays from its scenario and from its token") func saved() throws {
    let seeds = (UInt64(4)...15).lazy.map { SoakSeed(seed: $0, eventCount: 100, isRecommended: true) }
    let seed = try #require(seeds.first { Set($0.schedule.cluster.nodes.map(\.ownSettings)).count > 2 })
    var runner = ScenarioRunner(scenario: try Scenario.parse(seed.scenarioText(), file: "seed", rules: .current), file: "seed")
    runner.runToEnd()
    let shared = try ShareToken.open(ShareToken(runner.run).text).run
    #expect(shared.cluster.nodes.map(\.ownSettings) == seed.schedule.cluster.nodes.map(\.ownSettings))
    #expect(shared.cluster.digest == runner.run.cluster.digest)
  }
}

extension Cluster {
  fileprivate mutating func crashAndRestart(_ node: NodeID) {
    apply(.crash(node, .now))
    apply(.restart(node))
  }

  /// Applies an input, delivers the messages that pass among some nodes, and loses the others. Two nodes may never stop answering.
  fileprivate mutating func apply(_ input: Input, among ids: [NodeID], passes: (Message, Cluster) -> Bool = { _, _ in true }) {
    apply(input)
    for _ in 0..<200 {
      guard let next = network.nextDeliverable else { return }
      let isAmong = ids.contains(next.message.from) && ids.contains(next.message.to)
      let isDelivered = isAmong && passes(next.message, self)
      apply(isDelivered ? .deliver(next.number) : .drop(next.number))
    }
  }
}
