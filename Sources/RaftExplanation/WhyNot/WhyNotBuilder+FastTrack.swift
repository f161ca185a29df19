import Raft
import RaftSession
import RaftSimulation

extension WhyNotBuilder {
  func whyNotOpen() -> WhyNot {
    guard cluster.settings.fastPath else {
      return WhyNot(
        subject: .fastTrack, hasHappened: false, isOutOfQuestion: true, headline: "the fast path is off for the life of this cluster",
        rule: .r17)
    }
    guard let leader = cluster.actingLeader, let raft = cluster.running(leader) else {
      return leaderless(
        WhyNot(
          subject: .fastTrack, hasHappened: false, headline: "\(cluster.leaderless): only a leader counts votes\(elections)", rule: .r3))
    }
    guard let closure = raft.fastStatus.closure else {
      let suspended = cluster.fastProposalsOn ? "" : "; new proposals go the classic way (\(Command(for: .fastProposals(true))) ends that)"
      var answer = WhyNot(
        subject: .fastTrack, hasHappened: true,
        headline: "the fast track is open at \(nodeName(leader))\(suspended)" + (handingOver.map { "; but \($0)" } ?? ""), rule: .r3)
      addShortage(to: &answer, at: leader, raft.replica)
      return answer
    }
    var answer = WhyNot(
      subject: .fastTrack, hasHappened: false,
      headline: "the fast track is closed at \(nodeName(leader)): \(closure.words)",
      rule: closure.rule)
    if raft.replica.tracker.config.voters.isJoint && !raft.replica.tracker.config.autoLeave {
      answer.headline += "; the joint configuration ends with leave"
    }
    if let hold = applicationHold(of: leader) { answer.obstacles.append(WhyNot.Obstacle(node: leader, text: hold)) }
    let goalIndex = closure.index(in: raft.replica)
    let steps = WhyNotSteps(cluster: cluster, receiver: leader, direct: [.appendResponse], answered: [.append])
      .steps { Self.openingEffect($0, leader) }
    addWays(to: &answer, from: cluster, steps)
    // A joint configuration that only an order ends waits for no acknowledgement.
    if closure != .jointConfiguration || raft.replica.tracker.config.autoLeave {
      addClassicNeeds(to: &answer, goalIndex, leader, raft.replica, steps)
    }
    return answer
  }

  private static func openingEffect(_ cluster: Cluster, _ leader: NodeID) -> [UInt64] {
    guard let replica = cluster.running(leader)?.replica, replica.role == .leader else { return [] }
    return [replica.log.committed, replica.log.applied] + replica.tracker.voterNodes.map { replica.tracker.progress[$0]?.match ?? 0 }
  }
}

extension FastTrackClosure {
  /// The index that has to be committed on the classic track before it can open.
  fileprivate func index(in replica: Replica) -> LogIndex {
    switch self {
    case .noopUncommitted(let noop, _): noop
    case .confChangePending(let index): index
    case .barrierUncommitted(let barrier, _): barrier
    case .notLeader, .jointConfiguration: replica.log.lastIndex
    }
  }
}
