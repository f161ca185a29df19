import Raft
import Runs
import Simulation

/// A proposed value that is not committed, and the place that is closest to committing it.
struct PendingProposal: Hashable, Sendable {
  enum Place: Hashable, Sendable {
    case leaderLog
    /// The node has forwarded the value in this message.
    case message(InFlightMessage)
    /// The node proposed the value on the fast track and is waiting for the outcome.
    case proposer
    /// The node holds the handover of the value (rule E7.2).
    case held
    /// The value is in the log of a node other than the leader.
    case log
    /// The node has self-approved the value, and no proposer is waiting for it.
    case slot
  }

  var entry: Entry
  var node: NodeID
  var place: Place

  var value: EntryValue { EntryValue(entry) }
  /// False for a forwarded value, and for a fast proposal between two attempts.
  var hasIndex: Bool { entry.index > 0 }

  func status(in cluster: Cluster) -> RequestStatus {
    var finder = StatusFinder(cluster)
    return finder.status(of: entry, at: node)
  }

  func holds(in cluster: Cluster) -> Bool {
    guard let holder = cluster.node(node), cluster.commits[entry.index]?.entry.data != entry.data else { return false }
    return switch place {
    case .leaderLog: cluster.actingLeader == node && holder.logEntry(at: entry.index) == entry
    case .message(let item): cluster.network.message(item.number) == item && item.message.entries.contains(entry)
    case .proposer: holder.proposedEntries.contains(entry)
    case .held: holder.heldEntries.contains(entry)
    case .log: holder.logEntry(at: entry.index) == entry
    case .slot: holder.slotEntries.contains(entry) && !cluster.nodes.contains { $0.proposedEntries.contains { $0.data == entry.data } }
    }
  }
}

extension Cluster {
  /// A value can be committed while a node still holds it at another index, so this many commits are searched for it.
  private static let recentCommitCount: Int = 1024

  /// Every proposal that a node or a message still holds and that is not committed, once each.
  var pendingProposals: [PendingProposal] {
    var known: Set<[UInt8]> = Set(commits.records.suffix(Self.recentCommitCount).map { $0.entry.data } + [[]])
    var found: [PendingProposal] = []
    func add(_ entries: [Entry], at node: NodeID, _ place: PendingProposal.Place) {
      for entry in entries where commits[entry.index]?.entry.data != entry.data && known.insert(entry.data).inserted {
        found.append(PendingProposal(entry: entry, node: node, place: place))
      }
    }
    if let leader = actingLeader.flatMap(node) { add(leader.logEntries(from: commits.lastIndex + 1), at: leader.id, .leaderLog) }
    for item in network.messages where item.message.kind == .propose { add(item.message.entries, at: item.sender, .message(item)) }
    for node in nodes { add(node.heldEntries, at: node.id, .held) }
    for node in nodes { add(node.proposedEntries, at: node.id, .proposer) }
    for node in nodes { add(node.logEntries(from: node.knownCommit + 1), at: node.id, .log) }
    // Running nodes come first, so that a value is not reported as held up by a crash while another node has it.
    for node in nodes.filter({ $0.isAlive }) + nodes.filter({ !$0.isAlive }) {
      add(node.slotEntries.filter { $0.index > commits.lastIndex }, at: node.id, .slot)
    }
    return found
  }
}
