import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TestSupport
import Testing

@Suite("The model of the time-space diagram") struct TimeSpaceTests {
  @Test("Messages, marks and lanes equal the cores' records over random runs, fast and classic") func equalsRecords() {
    var seen = TimeSpaceWitness.Counts()
    for seed in 1...Seeds.count(usual: 50) {
      var run = Run(settings: RandomInputs.settings(seed: seed, fastPath: seed % 2 == 0))
      var inputs = RandomInputs(seed: seed)
      var witness = TimeSpaceWitness(run.cluster)
      for event in 1...100 {
        witness.see(run.act(inputs.next(run.cluster)), run.cluster)
        guard event % 20 == 0 else { continue }
        for first in [1, event - 15] {
          if let problem = witness.objection(to: run.timeSpace(from: first), from: first, run.cluster, &seen) {
            Issue.record("seed \(seed), events \(first) to \(event): \(problem)")
            return
          }
        }
      }
    }
    // Nothing above passes by there being nothing to compare.
    #expect(seen.messages > 2500 && seen.commits > 125 && seen.leaders > 125 && seen.downs > 50, "\(seen)")
  }
}

/// Keeps by itself what the records say of messages, roles and commits.
private struct TimeSpaceWitness {
  struct Counts { var messages = 0, commits = 0, leaders = 0, downs = 0 }

  private var ends: [MessageNumber: Int] = [:]
  private var commits: [LogIndex: (node: NodeID, event: Int)] = [:]
  /// The nodes that lead, and those that are down, after each event.
  private var leaders: [[NodeID]] = []
  private var downs: [[NodeID]] = []

  init(_ cluster: Cluster) { note(cluster) }

  mutating func see(_ record: EventRecord, _ cluster: Cluster) {
    for fact in record.facts {
      switch fact {
      case .delivered(let item), .dropped(let item), .lost(let item, _): if !item.isHeartbeat { ends[item.number] = record.number }
      default: break
      }
    }
    var index = cluster.commits.lastIndex
    while let commit = cluster.commits[index], commits[index] == nil {
      commits[index] = (commit.committedBy, record.number)
      index -= 1
    }
    note(cluster)
  }

  private mutating func note(_ cluster: Cluster) {
    leaders.append(cluster.nodes.filter { $0.raft?.replica.role == .leader }.map(\.id))
    downs.append(cluster.nodes.filter { !$0.isAlive }.map(\.id))
  }

  func objection(to view: TimeSpaceView, from first: Int, _ cluster: Cluster, _ seen: inout Counts) -> String? {
    let shown = view.messages.filter { $0.endEvent != nil }
    let expected = ends.filter { $0.value >= first }
    if shown.count != expected.count || shown.contains(where: { ends[$0.number] != $0.endEvent }) { return "other messages have ended" }
    let waiting = Set(cluster.network.messages.filter { !$0.isHeartbeat }.map(\.number))
    if Set(view.messages.filter { $0.endEvent == nil }.map(\.number)) != waiting { return "other messages are on their way" }
    seen.messages += shown.count
    var marked: [LogIndex: (node: NodeID, event: Int)] = [:]
    for mark in view.marks {
      if case .commits(let indexes, _) = mark.kind { for index in indexes { marked[index] = (mark.node, mark.event) } }
    }
    let due = commits.filter { $0.value.event >= first }
    if marked.count != due.count || marked.contains(where: { due[$0.key].map { $0 } ?? (0, 0) != $0.value }) { return "other commits" }
    seen.commits += due.count
    return objection(to: view.lanes, from: first, last: cluster.eventCount, &seen)
  }

  private func objection(to lanes: [LaneStretch], from first: Int, last: Int, _ seen: inout Counts) -> String? {
    for event in first - 1...last {
      for (state, nodes) in [(LaneStretch.State.leader, leaders[event]), (.down, downs[event])] {
        let shown = Set(lanes.map(\.node)).filter { node in
          lanes.last { $0.node == node && $0.event <= event }?.state == state
        }
        if shown != Set(nodes) { return "after event \(event) \(state) are \(nodes), shown \(shown.sorted())" }
      }
      seen.leaders += leaders[event].count
      seen.downs += downs[event].count
    }
    return nil
  }
}
