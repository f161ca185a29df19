import Raft
import Simulation
import TextFormats

extension Cluster {
  /// The reasons why the cluster is not yet quiescent, one per problem. Empty if the cluster is quiescent.
  package var unsettledReasons: [String] {
    let writing = nodes.filter { $0.isWriting }
    if !writing.isEmpty { return writing.map { "\(nodeName($0.id)) has \(counted($0.waitingWrites.count, "write")) waiting for its disk" } }
    guard let id = leader, let leader = running(id) else { return [leaderless] }
    if !isQuorumAlive { return ["\(nodeName(id)) is the leader but cannot reach a quorum"] }
    var reasons: [String] = []
    let config = leader.replica.tracker.config
    if config.voters.isJoint && config.autoLeave { reasons.append("\(nodeName(id)) has not left the joint configuration") }
    if leader.replica.transferee != noNode {
      reasons.append("\(nodeName(id)) is transferring leadership to \(nodeName(leader.replica.transferee))")
    }
    if let held = leader.replica.freshSlotEntries.first { reasons.append("\(nodeName(id)) has not decided index \(held.index)") }
    for other in reach(of: id) where config.voters.contains(other) || config.learners.contains(other) {
      if let node = node(other), let reason = lag(of: node, behind: leader) { reasons.append("\(nodeName(other)) \(reason)") }
    }
    return reasons + obstructions.prefix(3)
  }

  /// Describes why no quorum is available.
  package var noQuorumReason: String {
    let stalled = nodes.filter { $0.isAlive && $0.isDiskStalled }.map { $0.id }
    if stalled.isEmpty { return "no quorum is up and connected" }
    return "no quorum is up, connected and able to write: \(stalled.count == 1 ? "the disk" : "the disks") of \(nodeNames(stalled)) "
      + (stalled.count == 1 ? "is stalled" : "are stalled")
  }

  /// A description of each link that is cut in only one direction, and of each blocked message kind.
  private var obstructions: [String] {
    let oneWay = network.cutLinks.filter { !network.isCut($0.reversed) }
      .map { "the link from \(nodeName($0.from)) to \(nodeName($0.to)) is cut" }
    return oneWay + network.blocked.map { "\($0.kind) is blocked from \(nodeName($0.link.from)) to \(nodeName($0.link.to))" }
  }

  private var leaderless: String {
    let candidates = nodes.filter { $0.raft.map { $0.replica.role == .candidate || $0.replica.role == .preCandidate } ?? false }
    let term = nodes.compactMap { $0.raft?.replica.term }.max() ?? 0
    return candidates.isEmpty
      ? "term \(term) has no leader, and no node has started an election"
      : "term \(term) has no leader; \(nodeNames(candidates.map { $0.id })) campaigned"
  }

  private func lag(of node: SimulatedNode, behind leader: RunningNode) -> String? {
    guard let replica = node.raft?.replica else { return nil }
    let last = leader.replica.log.lastIndex
    if replica.term != leader.replica.term { return "is in term \(replica.term), but the leader is in term \(leader.replica.term)" }
    if replica.leader != leader.replica.id { return "does not know the leader" }
    if replica.log.lastPosition != leader.replica.log.lastPosition {
      return "has entries up to index \(replica.log.lastIndex), and the leader up to index \(last)"
    }
    if replica.log.committed != last { return "has committed up to index \(replica.log.committed) of \(last)" }
    if !node.isApplicationHeld && node.application.appliedIndex != last {
      return "has applied up to index \(node.application.appliedIndex) of \(last)"
    }
    if !node.isApplicationHeld && !node.reads.isEmpty { return "has not yet answered \(counted(node.reads.count, "read"))" }
    return replica.proposer.pending.isEmpty ? nil : "is waiting for the outcome of \(counted(replica.proposer.pending.count, "proposal"))"
  }
}
