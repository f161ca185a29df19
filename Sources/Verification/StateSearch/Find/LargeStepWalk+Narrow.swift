import Raft
import Simulation

/// A walk along the edge of every quorum. A rule that matters only across three or four terms, such as that of Figure 8 in the Raft paper,
/// needs a narrow margin in each of them, which plain random steps almost never produce.
extension LargeStepWalk {
  private static let narrowStepsPerTermMax: Int = 4
  private static let narrowAppendCounts: [Int] = [1, 2, catchUpAppendCount]

  mutating func walkNarrowly(electionCount: Int) {
    if walker.cluster.leader == nil { electNarrowly(formerLeaders: []) }
    // The fast track opens only once the leader's no-op has committed.
    if let leader: NodeID = walker.cluster.leader { replicateToAll(from: leader) }
    var formerLeaders: [NodeID] = []
    for round in 0..<electionCount where !walker.hasSucceeded {
      // A later leader is mostly interrupted before it has done much.
      let stepCount: Int = round == 0 ? 1 + walker.draw(below: Self.narrowStepsPerTermMax) : walker.draw(below: 2)
      for _ in 0..<stepCount { take(round == 0 ? walker.draw(from: steps) ?? .replicateNarrowly : .replicateNarrowly) }
      if let leader: NodeID = walker.cluster.leader { formerLeaders.append(leader) }
      electNarrowly(formerLeaders: formerLeaders)
    }
    if let leader: NodeID = walker.cluster.leader { replicateToAll(from: leader) }
  }

  private mutating func electNarrowly(formerLeaders: [NodeID]) {
    let deposed: [NodeID] = formerLeaders.filter { $0 != walker.cluster.leader }
    let returning: NodeID? = walker.draw(from: [true, true, false]) == true ? walker.draw(from: deposed) : nil
    guard let candidate: NodeID = drawAction(.campaign, at: returning)?.node ?? drawAction(.campaign)?.node else { return }
    let voters: [NodeID] = leastInformedFirst(peers(of: candidate))
    elect(candidate, asking: deposedFirst(voters))
  }

  /// Usually asks a leader first that holds the most, and so will probably refuse. That deposes it, so that it can campaign again.
  private mutating func deposedFirst(_ voters: [NodeID]) -> [NodeID] {
    guard let leader: NodeID = walker.cluster.leader, voters.last == leader, walker.draw(from: [true, true, false]) == true else {
      return voters
    }
    return [leader] + voters.dropLast()
  }

  mutating func proposeNarrowly() {
    guard let leader: NodeID = walker.cluster.leader, let voterCount: Int = voterCount(at: leader) else { return }
    let proposer: NodeID? = walker.draw(from: [true, false, false]) == true ? leader : nil
    guard let action: OnwardChoice = drawAction(.propose, at: proposer) else { return }
    let sentBefore: MessageNumber = walker.cluster.network.sentCount
    perform(action)
    let sent: [InFlightMessage] = deliverable { $0.number > sentBefore && [.fastProposal, .propose].contains($0.message.kind) }
    let others: [NodeID] = leastInformedFirst(peers(of: action.node).filter { $0 != leader }).reversed()
    let receivers: [NodeID] = [leader] + others.prefix(max(QuorumSize.fast(voters: voterCount) - 2, 0))
    for item in sent where receivers.contains(item.message.to) { applyWithReplies(.deliver(item.number)) }
  }

  mutating func replicateNarrowly() {
    guard let leader: NodeID = walker.cluster.leader, let voterCount: Int = voterCount(at: leader) else { return }
    let followerCount: Int = max(QuorumSize.classic(voters: voterCount) - 1 - walker.draw(below: 2), 0)
    let appendCount: Int = walker.draw(from: Self.narrowAppendCounts) ?? 1
    var followers: [NodeID] = leastInformedFirst(peers(of: leader))
    if walker.draw(from: [true, false]) == true { followers.reverse() }
    for follower in followers.prefix(followerCount) { replicate(from: leader, to: follower, appendCountMax: appendCount) }
  }

  private func voterCount(at node: NodeID) -> Int? { walker.cluster.running(node)?.replica.tracker.voterNodes.count }

  /// Orders nodes by the number of entries that they hold, and then by the length of their logs. Ties are in random order.
  private mutating func leastInformedFirst(_ nodes: [NodeID]) -> [NodeID] {
    let cluster: Cluster = walker.cluster
    func knowledge(of node: NodeID) -> [LogIndex] {
      guard let replica: Replica = cluster.running(node)?.replica else { return [] }
      return [replica.log.lastIndex + LogIndex(replica.slots.count), replica.log.lastIndex]
    }
    return walker.shuffled(nodes).sorted { knowledge(of: $0).lexicographicallyPrecedes(knowledge(of: $1)) }
  }
}
