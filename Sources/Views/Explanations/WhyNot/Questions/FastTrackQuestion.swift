import Raft
import Simulation

/// Explains why the fast track is closed, or why nothing commits on it although it is open.
struct FastTrackQuestion: Question {
  let cluster: Cluster
  let goal = Goal(subject: .fastTrack)

  func investigate(_ findings: inout Findings) {
    guard cluster.settings.fastPath else { return findings.conclude(.impossible, [.fastPathOff], rule: .r17) }
    let switchedOff: [Claim] = cluster.fastProposalsOn ? [] : [.fastProposalsOff]
    guard let leader = cluster.actingLeader, let raft = cluster.running(leader) else {
      findings.summary += switchedOff
      return addMissingLeader(to: &findings)
    }
    guard let closure = raft.fastStatus.closedReason else {
      findings.conclude(.happened, [.fastTrack(leader: leader, closure: nil)])
      if cluster.fastProposalsOn && !cluster.isTooBusyToSearch { addTrial(under: raft.replica, to: &findings) }
      findings.summary += switchedOff + transfer(at: leader)
      return
    }
    let config: TrackerConfig = raft.replica.tracker.config
    let isExplicit: Bool = config.voters.isJoint && !config.autoLeave && cluster.pendingChange(at: leader) == nil
    findings.summary = [.fastTrack(leader: leader, closure: closure)] + (isExplicit ? [.explicitJoint(leader: leader)] : []) + switchedOff
    findings.rule = closure.rule
    findings.add(claims(.pausedApplication(leader), at: leader), to: leader)
    switch closure {
    case .noopUncommitted(let index, _), .confChangePending(let index), .barrierUncommitted(let index, _):
      addQuorum(.acknowledgements(index: index), at: leader, to: &findings)
    case .jointConfiguration where config.autoLeave && raft.knownCommit < raft.replica.log.lastIndex:
      addQuorum(.acknowledgements(index: raft.replica.log.lastIndex), at: leader, to: &findings)
    case .jointConfiguration, .notLeader: break
    }
  }

  func action(in state: Cluster) -> Input? {
    state.leader.flatMap(state.replica)?.tracker.config.voters.isJoint == true ? .leaveJoint : nil
  }

  /// Proposes a value on a copy of the cluster. If it misses the fast track, gives the reason that Results would give.
  private func addTrial(under leader: Replica, to findings: inout Findings) {
    // The question is most likely about the node at which the user last proposed.
    let followers: [NodeID] = cluster.nodes.filter { $0.raft?.role == .follower }.map { $0.id }
    let proposer: NodeID = followers.first { $0 == cluster.requests.last?.id.client } ?? followers.first ?? leader.id
    let position: Int = cluster.requestHistory.records.count
    func trial(in state: Cluster) -> RequestRecord? { state.requestHistory.records.dropFirst(position).first }
    var future = Future(cluster, after: [.propose(node: proposer, value: "new")], isTimed: !cluster.unusualTimings.isEmpty)
    let end: Cluster = future.play(atMost: cluster.settings.electionTicks) { trial(in: $0)?.answer != nil }.state
    guard let record = trial(in: end), record.directTrack != .fast else { return }
    if record.commit != nil && end.commits[record.index]?.track == .fast { return }
    findings.summary.append(.missesFastTrack(node: proposer, record.commit == nil ? nil : record.fallBacks.last))
    for voter in leader.tracker.voterNodes {
      let proposal = Link(from: proposer, to: voter)
      let vote = Link(from: voter, to: leader.id)
      let slow: [Fault] = cluster.unusualTimings.filter {
        if case .slow(let link, _, _) = $0 { link == proposal || link == vote } else { false }
      }
      findings.add(obstacles(at: voter, .fastVotes(index: 0), receiver: leader.id, term: leader.term), to: voter)
      findings.add(claims(cluster.faults(on: proposal, [.fastProposal]) + slow), to: voter)
    }
  }
}
