import ClusterView
import ClusterViewBuilder
import Narration
import Raft
import Runs
import Simulation
import TestRuns
import TestSupport
import Testing

@testable import Explanations

@Suite("The quorum counts of the view") struct CountTests {
  @Test("Election, acknowledgement and commit counts match the delivered messages in random runs") func equalsMessages() {
    var seen = CountWitness.Counts()
    for seed in 1...Seeds.count(usual: 40, sample: 4) {
      var run = Run(settings: RandomInputs.settings(seed: seed, fastPath: seed % 2 == 0))
      var inputs = RandomInputs(seed: seed)
      var witness = CountWitness()
      for _ in 0..<100 {
        witness.see(run.apply(inputs.next(run.cluster)))
        if let problem = witness.objection(to: run.tallies, run.cluster, &seen) {
          Issue.record("seed \(seed), event \(run.cursor): \(problem)")
          return
        }
      }
    }
    // Make sure that the comparisons above were not vacuous.
    #expect(seen.elections > 100 && seen.entries > 100 && seen.commits > Sample.size(100, full: 400), "\(seen)")
  }

  @Test("Each half of a joint configuration is counted separately, and a queued write is not an acknowledgement")
  func halvesAndDisks() throws {
    var run = Run(settings: ClusterSettings(nodeCount: 3, seed: 1, fastPath: false))
    try run.perform(line: "campaign 1")
    try run.perform(line: "settle")
    try run.perform(line: "joint add 4 add 5 remove 2 explicit")
    try run.perform(line: "settle")
    try run.perform(line: "propose 1 x")
    let joint = try #require(run.tallies.first)
    #expect(joint.thresholds.map(\.needed) == [3, 2] && joint.thresholds.map(\.count) == [1, 1])
    #expect(joint.options[0].marks.keys.sorted() == [1, 2, 3, 4, 5])

    var settings = ClusterSettings(nodeCount: 3, seed: 1, fastPath: false)
    settings.hasSlowDisks = true
    run = Run(settings: settings)
    for line in ["campaign 1", "settle", "propose 1 a", "persist 1", "deliver 1>2 MsgApp", "deliver 1>3 MsgApp"] {
      try run.perform(line: line)
    }
    let nodes = run.clusterView().nodes
    #expect(run.tallies.first?.options[0].marks == [1: .own, 2: .missing, 3: .missing])
    #expect(nodes.map(\.pendingWrites.count) == [0, 1, 1] && nodes[1].pendingWrites[0].contains("a at 2"))
    #expect(nodes.map(\.cells.last?.isDurable) == [true, false, false])
  }
}

/// Records the votes and acknowledgements that each node received, in order to check the quorum counts that the UI shows.
private struct CountWitness {
  struct Counts { var elections = 0, entries = 0, commits = 0 }

  private struct Campaign: Hashable {
    var candidate: NodeID
    var term: Term
  }

  private var grants: [Campaign: Set<NodeID>] = [:]
  private var matches: [Campaign: [NodeID: LogIndex]] = [:]
  private var deciders: [LogIndex: Set<NodeID>] = [:]

  mutating func see(_ record: EventRecord) {
    for fact in record.facts {
      switch fact {
      case .decision(let node, .pollCounted(let voter, true, false, _)):
        if let term = running[node] { grants[Campaign(candidate: node, term: term), default: []].insert(voter) }
      case .decision(let node, .campaignStarted(let term, preVote: false, _)): running[node] = term
      case .delivered(let item) where item.message.kind == .appendResponse && !item.message.reject:
        let leader = Campaign(candidate: item.message.to, term: item.message.term)
        matches[leader, default: [:]][item.message.from] = max(matches[leader]?[item.message.from] ?? 0, item.message.index)
      case .decision(_, .committedFast(let index, _, let holders, _, _, _)): if deciders[index] == nil { deciders[index] = Set(holders) }
      case .decision(_, .committedClassic(let from, let to, let count)):
        for index in from + 1...to where deciders[index] == nil { deciders[index] = Set(count.agreeing) }
      default: break
      }
    }
  }

  private var running: [NodeID: Term] = [:]

  func objection(to tallies: [VoteTally], _ cluster: Cluster, _ seen: inout Counts) -> String? {
    if let commit = cluster.commits.records.last, let agreeing = commit.count?.agreeing {
      seen.commits += 1
      if Set(agreeing) != deciders[commit.index] { return "\(commit.index) was committed by others than \(agreeing)" }
    }
    for tally in tallies {
      let agreeing = tally.options.first?.voters(.own, .counted) ?? []
      switch tally.purpose {
      case .election where tally.title.hasPrefix("term"):
        seen.elections += 1
        let campaign = Campaign(candidate: NodeID(tally.options[0].label.dropFirst()) ?? 0, term: Term(tally.number))
        if agreeing != grants[campaign] ?? [] { return "\(campaign) is shown with \(agreeing.sorted())" }
      case .replication where tally.outcome == .open:
        seen.entries += 1
        guard let leader = cluster.leaderNode?.raft?.replica else {
          if !tally.showsHolders(in: cluster) { return "entries are counted without a leader" }
          continue
        }
        let known = matches[Campaign(candidate: leader.id, term: leader.term)] ?? [:]
        let expected = Set(known.filter { $0.value >= tally.number && $0.key != leader.id }.keys)
        if agreeing.subtracting([leader.id]) != expected { return "\(tally.title) with \(agreeing.sorted()), not \(expected.sorted())" }
      default: break
      }
    }
    return nil
  }
}
