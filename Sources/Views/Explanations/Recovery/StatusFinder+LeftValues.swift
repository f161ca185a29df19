import Raft
import Simulation
import TextFormats

extension StatusFinder {
  /// Says what becomes of a value that a new leader has not kept, with no further faults or repairs. Nil for a no-op.
  mutating func sentence(aboutLeft entry: Entry, called name: String) -> String? {
    entry.data.isEmpty ? nil : clause(about: entry, called: name).asSentence + "."
  }

  private mutating func clause(about entry: Entry, called name: String) -> String {
    if let index = cluster.commitIndex(of: entry) { return "\(name) has since been committed, at index \(index)" }
    let status = cluster.requestPosition(of: entry).map { self.status(ofRequestAt: $0) }
    if case .lost? = status { return "\(name) is lost" }
    let proposer = cluster.proposer(awaiting: entry)
    let limit = proposer == nil ? cluster.settings.heartbeatTicks : nil
    let end = experiment.firstTick(after: [], atMost: limit) { $0.commitIndex(of: entry) != nil }
    if let index = end?.state.commitIndex(of: entry) {
      // The leader may have moved it there already.
      let isInPlace = cluster.nodes.contains { $0.logEntry(at: index)?.data == entry.data }
      guard let proposer, index != entry.index, !isInPlace else { return "\(name) can still commit, at index \(index)" }
      return "\(nodeName(proposer)) will send \(name) again"
    }
    let hasOtherChance = proposer != nil || cluster.hasOtherCopy(of: entry)
    if !hasOtherChance && cluster.commits[entry.index] == nil { return "\(name) is lost if another entry commits there" }
    if let status { return "\(name) is \(status.text)" }
    return hasOtherChance ? "another copy of \(name) may still commit" : "\(name) is lost"
  }
}

// A value that is proposed again keeps its payload, but may get a new content ID.
extension Cluster {
  fileprivate func commitIndex(of entry: Entry) -> LogIndex? {
    // The same membership change may be made again by an unrelated request.
    let last = entry.kind.isConfChange ? entry.index : commits.lastIndex
    return stride(from: entry.index, through: last, by: 1).first { commits[$0]?.entry.data == entry.data }
  }

  fileprivate func proposer(awaiting entry: Entry) -> NodeID? {
    nodes.first { node in (node.proposedEntries + node.heldEntries).contains { $0.data == entry.data } }?.id
  }

  fileprivate func hasOtherCopy(of entry: Entry) -> Bool {
    let copies = nodes.flatMap { $0.openEntries } + network.messages.flatMap { $0.message.entries }
    // A forwarded proposal has no index yet.
    return copies.contains { $0.data == entry.data && $0.index != entry.index && commits[$0.index] == nil }
  }
}
