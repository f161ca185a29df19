import Raft
import Runs
import Simulation

/// A proposed value that is not committed, and the node that is closest to committing it.
struct PendingProposal: Hashable, Sendable {
  /// Its index is 0 for a forwarded value, and for a fast proposal between two attempts.
  let entry: Entry
  let node: NodeID

  var value: EntryValue { EntryValue(entry) }
}

extension Cluster {
  /// A value can be committed while a node still holds it at another index, so this many commits are searched for it.
  private static let recentCommitCount: Int = 1024

  /// Whether a request is neither answered nor lost, or a node holds an uncommitted value that no request accounts for.
  package var hasOpenRequests: Bool {
    requestHistory.records.contains { $0.answer == nil && $0.loss == nil }
      || pendingProposals.contains { requestPosition(of: $0.entry) == nil }
  }

  /// Every proposal that a node or a message still holds and that is not committed, once each.
  var pendingProposals: [PendingProposal] {
    var known: Set<[UInt8]> = Set(commits.records.suffix(Self.recentCommitCount).map { $0.entry.data } + [[]])
    var found: [PendingProposal] = []
    func add(_ entries: [Entry], at node: NodeID) {
      for entry in entries where commits[entry.index]?.entry.data != entry.data && known.insert(entry.data).inserted {
        found.append(PendingProposal(entry: entry, node: node))
      }
    }
    if let leader = actingLeader.flatMap(node) { add(leader.logEntries(from: commits.lastIndex + 1), at: leader.id) }
    for item in network.messages where item.message.kind == .propose { add(item.message.entries, at: item.sender) }
    for node in nodes { add(node.heldEntries, at: node.id) }
    for node in nodes { add(node.proposedEntries, at: node.id) }
    for node in nodes { add(node.logEntries(from: node.knownCommit + 1), at: node.id) }
    // Running nodes come first, so that a value is not reported as held up by a crash while another node has it.
    for node in nodes.filter({ $0.isAlive }) + nodes.filter({ !$0.isAlive }) {
      add(node.slotEntries.filter { $0.index > commits.lastIndex }, at: node.id)
    }
    return found
  }
}
