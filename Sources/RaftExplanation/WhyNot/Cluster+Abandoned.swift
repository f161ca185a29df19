import Raft
import RaftSimulation

/// Entries that stand in some log and have no future there: a leader has others in their place.
extension Cluster {
  /// The entries that a node will cut from its log: those behind the first one at which a leader has another, or, without a leader, those in whose
  /// place others are committed. On the fast track a value may have another term at a leader, and stays.
  func abandonedEntries(of node: SimulatedNode, by leader: NodeID?) -> [Entry] {
    if node.id == leader { return [] }
    let first = (node.raft?.replica.log.committed ?? node.disk.hardState.commit) + 1
    let entries = node.logEntries(from: first)
    let log = leader.flatMap(self.node)?.raft?.replica.log
    func rival(of entry: Entry) -> Entry? { log?.entry(at: entry.index) ?? commits[entry.index]?.entry }
    if settings.fastPath { return entries.filter { entry in rival(of: entry).map { $0.data != entry.data } ?? false } }
    let conflict = entries.firstIndex { entry in rival(of: entry).map { $0.term != entry.term } ?? false }
    return conflict.map { Array(entries[$0...]) } ?? []
  }
}

extension SimulatedNode {
  /// What the node's log holds from an index on; of a node that is down, what its disk does.
  func logEntries(from first: LogIndex) -> [Entry] {
    let start = max(first, raft?.replica.log.firstIndex ?? disk.firstIndex())
    let last = raft?.replica.log.lastIndex ?? disk.lastIndex()
    return start > last ? [] : (start...last).compactMap(logEntry)
  }

  /// What the node's log holds at an index; of a node that is down, what its disk does.
  func logEntry(at index: LogIndex) -> Entry? {
    if let replica = raft?.replica { return replica.log.entry(at: index) }
    return disk.entry(at: index)
  }
}
