import Raft

/// Computes the ``NodeSummary`` of a node.
struct NodeSummarizer {
  let node: NodeState
  let nodeCount: Int
  let change: PlannedChange?

  private var replica: Replica { node.raft.replica }

  /// The node's log, including entries that are not yet durable but excluding self-approved entries.
  var knownLog: LogView {
    let index = replica.log.firstIndex - 1
    let previous = EntryPosition(term: replica.log.termOrZero(at: index), index: index)
    return LogView(previous: previous, entries: LogView.normalized(replica.log.allEntries))
  }

  /// Whether the node is a candidate that has received vote responses from other nodes before its own vote is durable.
  var isElectedByOthers: Bool {
    guard node.isDiskSlow, replica.role == .candidate, replica.campaignVote(of: replica.id) != true else { return false }
    return (1...NodeID(nodeCount)).contains { replica.campaignVote(of: $0) != nil }
  }

  /// Adds the proposed values found on the node's disk, in its pending writes and in the vote responses it has received to `values`.
  private func addPendingValues(_ values: inout ValueSet) {
    var entries = node.diskEntries + node.raft.storage.slots
    for write in node.waitingWrites {
      entries += write.entries + write.responses.flatMap { $0.entries }
      for case .insert(let entry) in write.slotWrites { entries.append(entry) }
    }
    for entry in entries { values.note(code: Content.code(of: entry, nodeCount: nodeCount)) }
    for column in 0..<nodeCount {
      for entry in replica.candidacy?.report(of: NodeID(column + 1))?.entries ?? [] {
        values.note(code: Content.code(of: entry, nodeCount: nodeCount))
      }
    }
  }

  /// The competing values that the node holds. For a leader, this includes the values that other nodes have voted for.
  private var values: ValueSet {
    var values = ValueSet()
    for entry in replica.log.allEntries + replica.slots.entries { values.note(code: Content.code(of: entry, nodeCount: nodeCount)) }
    if node.isDiskSlow { addPendingValues(&values) }
    guard let leadership = replica.leadership else { return values }
    for tally in leadership.fast.possibleEntries.tallies {
      for column in 0..<nodeCount {
        if let content = tally.vote(of: NodeID(column + 1)) { values.note(code: Content.code(content, nodeCount: nodeCount)) }
      }
    }
    return values
  }

  private func bits(of half: MajorityConfig) -> UInt8 { half.voters.ids.reduce(0) { $0 | 1 << $1.value } }

  func summary(log: LogID, durableLog: LogID) -> NodeSummary {
    let replica = replica
    let disk = node.raft.storage.hardState
    return NodeSummary(
      log: log, durableLog: durableLog, term: Int(replica.term.value), role: replica.role, isGateOpen: replica.mayCastFastVotes,
      isHalted: replica.haltReason != nil, isDiskSlow: node.isDiskSlow, isWriting: !node.waitingWrites.isEmpty,
      isApplying: !node.waitingApplies.isEmpty, hasOwnVote: replica.campaignVote(of: replica.id) == true,
      hasDurableVote: disk.vote != nil, vote: replica.vote, firstIndex: Int(replica.log.firstIndex),
      lastIndex: Int(replica.log.lastIndex), commit: Int(replica.log.committed), fast: Int(replica.log.fast),
      slotBits: replica.freshSlotEntries.reduce(0) { $0 | 1 << UInt32($1.index) }, values: values,
      snapshotIndex: Int((try? replica.log.storage.snapshot())?.index ?? 0), compactionIndexMax: Int(node.compactionIndexMax),
      incomingBits: bits(of: replica.tracker.config.voters.incoming), outgoingBits: bits(of: replica.tracker.config.voters.outgoing),
      stage: change?.stage(of: replica, nodeCount: nodeCount) ?? .after,
      durableTerm: Int32(disk.term.value))
  }
}
