import Raft
import Simulation

/// A walk along the edge of every quorum. A rule that matters only across three or four terms, such as that of Figure 8 in the Raft paper,
/// needs a narrow margin in each of them, which plain random steps almost never produce.
///
/// The first leader leaves some values on too few nodes for a classic commit. Each later one is elected by the nodes that know least, and
/// is interrupted after its first appends.
extension LargeStepWalk {
  mutating func walkNarrowly(electionCount: Int) {
    if walker.cluster.leader == nil { electNarrowly(returning: nil) }
    guard let first: NodeID = walker.cluster.leader else { return }
    // The fast track opens only once the leader's no-op has committed.
    replicateToAll(from: first)
    leaveValues(under: first)
    var previous: NodeID?
    for _ in 0..<electionCount where !walker.hasSucceeded {
      let leader: NodeID? = walker.cluster.leader
      electNarrowly(returning: happens(2, inEvery: 3) ? previous : nil)
      previous = leader
      if let successor: NodeID = walker.cluster.leader, happens(2, inEvery: 3) { sendFirstAppends(of: successor) }
    }
    if let leader: NodeID = walker.cluster.leader { replicateToAll(from: leader) }
  }

  private mutating func happens(_ count: Int, inEvery total: Int) -> Bool { walker.draw(below: total) < count }

  /// One node proposes one or two values. The leader's log may then reach as many followers as fall just short of a majority.
  private mutating func leaveValues(under leader: NodeID) {
    guard let proposer: NodeID = happens(1, inEvery: 2) ? leader : walker.draw(from: peers(of: leader)) else { return }
    let others: [NodeID] = walker.shuffled(peers(of: proposer).filter { $0 != leader })
    let fastQuorum: [NodeID] = [leader, proposer] + others.prefix(max(QuorumSize.fast(voters: voterCount(at: leader)) - 2, 0))
    for _ in 0...walker.draw(below: 2) {
      let sentBefore: MessageNumber = walker.cluster.network.sentCount
      if let action: OnwardChoice = drawAction(.propose, at: proposer) { perform(action) }
      let proposals: [InFlightMessage] = deliverable { $0.number > sentBefore && [.fastProposal, .propose].contains($0.message.kind) }
      for item in proposals where fastQuorum.contains(item.message.to) { applyWithReplies(.deliver(item.number)) }
    }
    guard happens(1, inEvery: 2) else { return }
    for follower in others.prefix(max(majorityFollowerCount(of: leader) - 1, 0)) {
      replicate(from: leader, to: follower, appendCountMax: Self.catchUpAppendCount)
    }
  }

  /// Just enough followers for a majority get one or two appends: either those that hold most, or those that hold least.
  private mutating func sendFirstAppends(of leader: NodeID) {
    var followers: [NodeID] = leastInformedFirst(peers(of: leader))
    if happens(1, inEvery: 2) { followers.reverse() }
    let appendCount: Int = 1 + walker.draw(below: 2)
    for follower in followers.prefix(majorityFollowerCount(of: leader)) {
      dropAppendsOfEarlierTerms(from: leader, to: follower)
      replicate(from: leader, to: follower, appendCountMax: appendCount)
    }
  }

  /// They would use up the few appends that the follower gets.
  private mutating func dropAppendsOfEarlierTerms(from leader: NodeID, to follower: NodeID) {
    guard let term: Term = walker.cluster.running(leader)?.term else { return }
    let appends: [InFlightMessage] = deliverable { $0.sender == leader && $0.message.to == follower && $0.message.kind == .append }
    for append in appends where append.message.term < term { walker.apply(.drop(append.number)) }
  }

  /// - Parameter returning: A former leader that campaigns, or nil for any node.
  private mutating func electNarrowly(returning: NodeID?) {
    let followers: [NodeID] = runningNodes.filter { walker.cluster.running($0)?.role != .leader }
    guard let candidate: NodeID = followers.first(where: { $0 == returning }) ?? walker.draw(from: followers) else { return }
    // A value of its own can tie with one that it should recover.
    if returning != nil, happens(1, inEvery: 2), let action: OnwardChoice = drawAction(.propose, at: candidate) { perform(action) }
    elect(candidate, asking: leastInformedFirst(peers(of: candidate)))
    // The other nodes hear of the election when it is over. That deposes the old leader, so that it can return.
    for request in deliverable(where: { $0.sender == candidate && $0.message.kind == .vote }) { applyWithReplies(.deliver(request.number)) }
  }

  private func voterCount(at node: NodeID) -> Int { walker.cluster.running(node)?.replica.tracker.voterNodes.count ?? 0 }

  /// How many followers make a majority together with the leader.
  private func majorityFollowerCount(of leader: NodeID) -> Int { QuorumSize.classic(voters: voterCount(at: leader)) - 1 }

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
