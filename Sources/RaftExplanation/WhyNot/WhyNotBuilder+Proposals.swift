import Raft
import RaftSimulation

/// What clients have proposed and nobody has placed in a log.
extension WhyNotBuilder {
  /// What became of proposals that could come to stand at an index: one on its way to a leader that cannot arrive, or the last one, which nobody has any
  /// more. Nil where there is nothing to say.
  var proposalsAdrift: String? {
    if let stuck = stuckProposal, let entry = stuck.message.entries.first {
      return "\(EntryValue(entry).quoted) is in \(stuck.number) MsgProp \(stuck.link), which cannot arrive, \(hindrance(of: stuck))"
    }
    guard let request = cluster.requests.last, !isKnown(request) else { return nil }
    let (name, again) = (
      "\(request.value.quoted), which a client proposed in event \(request.event),", "nobody proposes it again unless the client does"
    )
    let leader = cluster.actingLeader
    for node in cluster.nodes {
      let entries = cluster.abandonedEntries(of: node, by: leader)
      guard let entry = entries.first(where: { EntryValue($0) == request.value }) else { continue }
      let rival = cluster.commits[entry.index] == nil ? entries[0].index : entry.index
      let end =
        leader.map { "which cuts it to follow \(nodeName($0))" } ?? "which will cut it, since another entry is committed at \(rival)"
      return "\(name) stands only at \(entry.index) in \(nodeName(node.id))'s log, \(end): \(again)"
    }
    return "\(name) is in no log and in no message: \(again)"
  }

  /// A proposal on its way to a leader that cannot arrive.
  var stuckProposal: InFlightMessage? {
    cluster.network.messages.first { $0.message.kind == .propose && cluster.network.passage(of: $0) != .inFlight }
  }

  /// Whether what a client asked for is committed, held by a node, or on its way.
  private func isKnown(_ request: Request) -> Bool {
    let isCommitted = cluster.commits.records.contains { $0.event >= request.event && $0.value == request.value }
    let isSent = cluster.network.messages.contains { $0.message.entries.contains { EntryValue($0) == request.value } }
    if isCommitted || isSent { return true }
    let leader = cluster.actingLeader
    return cluster.nodes.contains { node in
      if node.raft?.replica.proposer.pending.isEmpty == false { return true }
      let abandoned = Set(cluster.abandonedEntries(of: node, by: leader).map(\.index))
      let held = node.logEntries(from: cluster.commits.lastIndex + 1).filter { !abandoned.contains($0.index) }
      return (held + (node.raft?.replica.slots.entries ?? node.disk.slots)).contains { EntryValue($0) == request.value }
    }
  }
}
