import ClusterView
import Raft
import Runs
import Simulation
import TestRuns
import TestSupport
import Testing

@testable import Explanations

@Suite("The model of the votes pane") struct TallyModelTests {
  @Test("Tallies equal the votes that the cores recorded, after every event of random runs") func equalsRecords() {
    var comparedCount = 0
    var decidedCount = 0
    for seed in 1...Seeds.count(usual: 40, sample: 5) {
      var run = Run(settings: RandomInputs.settings(seed: seed, fastPath: true))
      var inputs = RandomInputs(seed: seed)
      var witness = VoteWitness()
      for _ in 0..<100 {
        witness.see(run.apply(inputs.next(run.cluster)))
        let tallies = run.tallies.filter { $0.purpose == .fastTrack && $0.outcome == .open }
        if let problem = witness.objection(to: tallies, of: run.cluster) {
          Issue.record("seed \(seed), event \(run.cursor): \(problem)")
          return
        }
        comparedCount += tallies.count { $0.options.contains { $0.count > 0 } }
        decidedCount += tallies.count { $0.options.contains(where: \.isChosen) }
      }
    }
    // Make sure that the comparisons above were not vacuous.
    #expect(comparedCount > Sample.size(50, full: 200) && decidedCount > 20, "\(comparedCount) tallies, \(decidedCount) of them decided")
  }
}

/// Records the fast votes that each node counted, in order to check the tallies that the UI shows.
private struct VoteWitness {
  private var votes: [NodeID: [LogIndex: [NodeID: ContentID]]] = [:]

  mutating func see(_ record: EventRecord) {
    for fact in record.facts {
      switch fact {
      case .crashed(let node, _): votes[node] = nil
      case .decision(let node, .roleChanged): votes[node] = nil
      case .decision(let node, .fastVoteCounted(let index, let voter, let content, _, _, _)):
        votes[node, default: [:]][index, default: [:]][voter] = content
      default: break
      }
    }
  }

  func objection(to tallies: [VoteTally], of cluster: Cluster) -> String? {
    guard let leader = cluster.leaderNode?.raft?.replica else {
      return tallies.allSatisfy { $0.showsHolders(in: cluster) } ? nil : "votes are counted without a leader"
    }
    let known = (votes[leader.id] ?? [:]).filter { $0.key > leader.log.knownCommit && cluster.commits[$0.key] == nil }
    for index in known.keys.sorted() where !tallies.contains(where: { $0.number == index }) { return "nothing is shown at \(index)" }
    for tally in tallies {
      if let problem = objection(to: tally, known[tally.number] ?? [:], leader.id, cluster) { return "\(tally.title): \(problem)" }
    }
    return nil
  }

  private func objection(to tally: VoteTally, _ known: [NodeID: ContentID], _ leader: NodeID, _ cluster: Cluster) -> String? {
    let voters = cluster.settings.nodeCount
    let quorums = ["choose a value": voters / 2 + 1, "commit fast": (3 * voters + 3) / 4]
    if tally.thresholds.contains(where: { quorums[$0.effect] != $0.needed }) { return "the quorums are wrong" }
    if tally.thresholds.contains(where: { $0.effect == "commit fast" && $0.isReached }) { return "it is not committed" }
    // Once the leader has chosen, the tally lists it under the chosen value even if it did not vote for it.
    let ignored: Set<NodeID> = tally.options.contains(where: \.isChosen) ? [leader] : []
    let counted = Dictionary(grouping: known.keys) { known[$0] }.values.map { Set($0).subtracting(ignored) }
    let shown = tally.options.map { $0.voters(.own, .counted).subtracting(ignored) }
    if Set(shown + [[]]) != Set(counted + [[]]) { return "\(shown) are shown, but \(counted) were counted" }
    for option in tally.options {
      if Set(option.marks.keys) != Set(1...NodeID(voters)) { return "of \(voters) voters \(option.marks.keys.sorted()) are shown" }
      let contents = option.voters(.inFlight).map { voter in
        let sent: [Message] = cluster.network.messages.map(\.message).filter { $0.from == voter && $0.to == leader }
        let votes = sent.filter { $0.kind == .fastVote && !$0.reject && $0.term == cluster.leaderNode?.raft?.term }
        return votes.flatMap(\.entries).first { $0.index == tally.number }?.content
      }
      if contents.contains(nil) { return "a vote for \(option.label) is not in flight" }
      if Set(contents + option.voters(.counted).map { known[$0] }).count > 1 { return "\(option.label) has votes for different values" }
      if !option.voters(.inFlight).isDisjoint(with: known.keys) { return "a vote was counted, and is shown in flight" }
    }
    return nil
  }
}

extension VoteTally {
  /// Whether the tally counts nothing towards a quorum, and marks exactly the running nodes that hold a value at its index.
  func showsHolders(in cluster: Cluster) -> Bool {
    let holders = cluster.nodes.filter { node in
      guard let replica = node.raft?.replica else { return false }
      return replica.log.entry(at: number) != nil || replica.slots.entry(at: number) != nil
    }
    let marked = options.flatMap { $0.voters(.holding) }
    return thresholds.isEmpty && marked.sorted() == holders.map(\.id).sorted()
  }
}
