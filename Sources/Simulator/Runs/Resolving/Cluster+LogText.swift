import Raft
import Simulation

extension Cluster {
  /// Formats a node's log in the compact form of scenarios: `[·1]= [a1]! .. (b1)`. `[]` is a leader-approved entry, `()` a self-approved entry
  /// and `..` a gap. An entry that the node knows is committed is marked with the track that first committed it: `!` for fast, `=` for
  /// classic.
  package func logText(of node: SimulatedNode, naming name: (Entry) -> String = { "\(EntryValue($0).tag)\($0.term)" }) -> String {
    let disk = node.disk
    let approved =
      node.raft?.replica.log.allEntries
      ?? (try? disk.entries(from: disk.firstIndex(), to: disk.lastIndex() + 1, sizeInBytesMax: .max)) ?? []
    let slots = node.raft?.replica.slots.entries ?? disk.slots
    let knownCommit = max(node.raft?.replica.log.knownCommit ?? disk.hardState.commit, node.application.appliedIndex)
    var words = approved.map { "[\(name($0))]" + mark(of: $0.index, knownCommit: knownCommit) }
    var next = (node.raft?.replica.log.lastIndex ?? disk.lastIndex()) + 1
    for entry in slots {
      while next < entry.index {
        words.append("..")
        next += 1
      }
      words.append("(\(name(entry)))")
      next += 1
    }
    return words.joined(separator: " ")
  }

  private func mark(of index: LogIndex, knownCommit: LogIndex) -> String {
    guard index <= knownCommit, let record = commits[index] else { return "" }
    return record.track == .fast ? "!" : "="
  }
}
