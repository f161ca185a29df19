import Raft
import RaftSimulation

/// What entries cease to have a future between two states of a cluster: a new leader has others in their place, or none.
struct Loss: Hashable, Sendable {
  /// Those that nobody had committed. Raft allows that; whoever proposed them has to do so again.
  var uncommitted: [Entry] = []
  /// Those that were committed. That breaks what Raft promises, and takes a rule that is switched off or a disk that has lost something.
  var committed: [Entry] = []

  /// How bad it is: nothing is lost, entries are, committed entries are.
  var severity: Int { committed.isEmpty ? uncommitted.isEmpty ? 0 : 1 : 2 }

  /// `2 ‘x’ and 3 ‘y’`; empty when nothing is lost.
  var text: String {
    let lost = committed.isEmpty ? uncommitted : committed
    let values = lost.map { "\($0.index) \(EntryValue($0).quoted)" }
    return values.count > 4 ? "\(values[0]) and \(values.count - 1) more" : Explainer.list(values)
  }

  /// The same behind what is won by it: `, but its log lacks 2 ‘x’, which its followers cut`.
  func words(forElected isElection: Bool) -> String {
    switch severity {
    case 0: ""
    case 1: isElection ? ", but its log lacks \(text), which its followers cut" : ", but \(text) is lost"
    default: ", but its log lacks \(text), which \(committed.count == 1 ? "is" : "are") committed: that breaks safety"
    }
  }
}

extension Cluster {
  /// What is lost on the way from this state to another one, where a node leads or has the last word.
  func loss(until end: Cluster, at leader: NodeID?) -> Loss {
    guard let leader else { return Loss() }
    var loss = Loss()
    for node in nodes {
      let before = abandonedEntries(of: node, by: actingLeader)
      for entry in end.abandonedEntries(of: node, by: leader) where !entry.data.isEmpty && entry.index > commits.lastIndex {
        if before.contains(entry) || loss.uncommitted.contains(where: { $0.index == entry.index && $0.data == entry.data }) { continue }
        loss.uncommitted.append(entry)
      }
    }
    loss.uncommitted.sort { $0.index < $1.index }
    let known = running(leader)?.replica.log.frontier ?? 0
    if let log = end.running(leader)?.replica.log, known < commits.lastIndex {
      loss.committed = (known + 1...commits.lastIndex).compactMap { commits[$0]?.entry }.filter { entry in
        !entry.data.isEmpty && entry.index >= log.firstIndex && log.entry(at: entry.index)?.data != entry.data
      }
    }
    return loss
  }
}
