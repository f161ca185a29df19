import Raft
import Simulation

/// The contingencies that a forecast tries, simplest first. The first is the empty one, and no two leave the nodes in the same states.
///
/// There are too many subsets of the messages and writes to try them all. The list has those that favour one value or one candidate most.
struct ContingencyList {
  private static let countMax: Int = 48
  private static let messageCountMax: Int = 400

  private(set) var contingencies: [Contingency] = []
  /// False if there was too much to try.
  private(set) var isComplete: Bool = true
  private var seen: Set<[VoterState]> = []

  init(in cluster: Cluster) {
    let nothing = Contingency(cluster)
    add { nothing }
    // A node that is going to crash will not keep all that it has in memory, so a message can give it the same entries again.
    if cluster.nodes.contains(where: { $0.crashPoint != nil && $0.canLoseWrites }) { seen = [] }
    let messages = cluster.network.messages.filter { !$0.isDroppedByLink }
    guard messages.count <= Self.messageCountMax else {
      isComplete = false
      return
    }
    let writers = cluster.nodes.filter { $0.canLoseWrites }.map { $0.id }
    let unwritten = nothing.losingWrites(at: writers)
    let starts = writers.isEmpty ? [nothing] : [nothing, unwritten]
    let broadcasts = Self.broadcasts(among: messages)
    for start in starts {
      add { start }
      for broadcast in broadcasts { add { start.delivering(broadcast) } }
      add { start.delivering(messages) }
    }
    // The subsets can only matter if the whole does.
    for node in cluster.nodes.map({ $0.id }) where contingencies.count > 1 {
      let incoming = messages.filter { $0.message.to == node }
      add { nothing.losingWrites(at: writers.filter { $0 != node }).delivering(incoming) }
      add { nothing.losingWrites(at: [node]) }
    }
    let hasArrivals = contingencies.contains { !$0.arrivals.isEmpty }
    let proposers = cluster.nodes.filter { !$0.proposedEntries.isEmpty }.map { $0.id }
    for proposer in proposers {
      // This one differs from the others only once the leases have expired.
      if let restart = nothing.forgettingProposals(of: proposer) { contingencies.append(restart) }
      add { nothing.resending(from: proposer) }
      let alone = nothing.losingWrites(at: writers.filter { $0 != proposer })
      let repaired = alone.repairing(for: proposer)
      addResend(from: proposer, after: repaired)
      if hasArrivals { addResend(from: proposer, after: alone.delivering(messages).repairing(for: proposer)) }
      let hasLostIndex = cluster.node(proposer)?.proposedEntries.contains { cluster.commits[$0.index] != nil } == true
      if hasLostIndex { addIfResent(repaired.retrying(from: proposer)) }
      // Recovery stops at the first index without a value, so a resend may matter only beside those for the indexes before it.
      let predecessors = Self.proposers(atIndexesBefore: proposer, in: cluster)
      if predecessors.isEmpty { continue }
      let resenders = [proposer] + predecessors
      let ready = nothing.losingWrites(at: writers.filter { !resenders.contains($0) }).repairing(for: proposer)
      addIfResent(resenders.reduce(ready) { $0.resending(from: $1) })
    }
    addRestartOfAll(proposers, writers, after: nothing)
  }

  /// A value may survive the restart of any one node that has it only in memory, but not that of them all.
  private mutating func addRestartOfAll(_ proposers: [NodeID], _ writers: [NodeID], after start: Contingency) {
    let forgetful = proposers.reduce(start) { $0.forgettingProposals(of: $1) ?? $0 }
    if forgetful.forgotten.isEmpty { return }
    let restarted = forgetful.losingWrites(at: writers)
    if restarted.forgotten.count + restarted.lostWrites.count > 1 { contingencies.append(restarted) }
  }

  /// The other nodes that have an open proposal below the last one of `proposer`.
  private static func proposers(atIndexesBefore proposer: NodeID, in cluster: Cluster) -> [NodeID] {
    let lastIndex: LogIndex = cluster.node(proposer)?.proposedEntries.map { $0.index }.max() ?? 0
    return cluster.nodes.filter { $0.id != proposer && $0.proposedEntries.contains { $0.index < lastIndex } }.map { $0.id }
  }

  private mutating func addResend(from proposer: NodeID, after start: Contingency) {
    if start.script.steps.isEmpty { return }
    addIfResent(start.resending(from: proposer))
  }

  private mutating func addIfResent(_ contingency: Contingency) {
    if !contingency.resends.isEmpty { add { contingency } }
  }

  private mutating func add(_ make: () -> Contingency) {
    guard isComplete else { return }
    let contingency = make()
    let isNamed = !contingency.arrivals.isEmpty || !contingency.lostWrites.isEmpty || !contingency.resends.isEmpty
    guard isNamed || contingencies.isEmpty, seen.insert(contingency.voterStates).inserted else { return }
    isComplete = contingencies.count < Self.countMax
    if isComplete { contingencies.append(contingency) }
  }

  /// Groups the copies of each message. An append comes with the earlier ones on its link, without which it would be rejected.
  private static func broadcasts(among messages: [InFlightMessage]) -> [[InFlightMessage]] {
    var groups: [[InFlightMessage]] = []
    for item in messages.sorted(by: { $0.number < $1.number }) {
      if let known = groups.firstIndex(where: { $0[0].isSameBroadcast(as: item) }) {
        groups[known].append(item)
      } else {
        groups.append([item])
      }
    }
    return groups.map { group in
      guard group[0].message.kind == .append, !group[0].message.entries.isEmpty else { return group }
      return messages.filter { item in
        item.message.kind == .append && group.contains { $0.link == item.link && $0.number >= item.number }
      }
    }
  }
}

extension InFlightMessage {
  func isSameBroadcast(as other: InFlightMessage) -> Bool {
    guard sender == other.sender, message.kind == other.message.kind, message.term == other.message.term else { return false }
    return message.entries.last?.index == other.message.entries.last?.index
      && message.entries.last?.content == other.message.entries.last?.content
  }
}
