import ClusterView
import Raft
import RaftExplanation
import RaftSimulation

/// Builds tallies of which nodes hold which value, at the open indexes that no leader is counting.
struct HeldValuesTallyBuilder {
  let cluster: Cluster
  let values: ValueNames

  private static let indexCountMax: LogIndex = 3

  var tallies: [VoteTally] {
    guard cluster.leader == nil, cluster.latestLeader != nil else { return [] }
    let first = cluster.commits.lastIndex + 1
    return (first..<first + Self.indexCountMax).compactMap(tally)
  }

  func tally(at index: LogIndex) -> VoteTally? {
    let entries = cluster.nodes.map { $0.entry(at: index) }
    var distinct: [Entry] = []
    for case let entry? in entries where !distinct.contains(where: entry.isSameEntry) { distinct.append(entry) }
    guard !distinct.isEmpty else { return nil }
    let isSelfApproved = cluster.nodes.contains { $0.logEntry(at: index) == nil && $0.entry(at: index) != nil }
    var tally = VoteTally(index: index, purpose: isSelfApproved ? .fastTrack : .replication)
    tally.options = distinct.map { value in
      var option = VoteTally.Option(label: values.label(value), marks: [:])
      for (node, entry) in zip(cluster.nodes, entries) {
        let ownMark: VoteTally.Mark = entry?.isSameEntry(as: value) == true ? .holding : .missing
        option.marks[node.id] = node.isAlive ? ownMark : .unreachable
      }
      option.rivalRank = isSelfApproved ? values.rivalRank(of: value.content, at: index) : 0
      return option
    }
    tally.options.sort { $0.rivalRank < $1.rivalRank }
    tally.obstacle = "no leader is counting"
    return tally
  }
}
