import Raft
import Simulation

/// Explains why the fast track is closed, or why nothing commits on it although it is open.
struct FastTrackQuestion: Question {
  let cluster: Cluster

  func investigate() -> Findings {
    let goal = Goal(subject: .fastTrack)
    guard cluster.settings.fastPath else { return Findings(goal: goal, status: .impossible, summary: [.fastPathOff], rule: .r17) }
    guard let leader = cluster.actingLeader, let raft = cluster.running(leader) else {
      return leaderless(Findings(goal: goal, summary: [.notYet(subject: .fastTrack)] + facts(.fastProposalsOff)))
    }
    let closure: FastTrackClosedReason? = raft.fastStatus.closedReason
    var findings = Findings(goal: goal, summary: [.fastTrack(leader: leader, closure: closure)], rule: closure?.rule)
    guard let closure else {
      findings.status = .happened
      addMissingFastQuorum(at: leader, raft.replica, to: &findings)
      findings.summary += facts(.fastProposalsOff) + transfer(at: leader)
      return findings
    }
    findings.summary += facts(.explicitJoint(leader: leader), .stuckJoint(leader: leader), .fastProposalsOff)
    findings.add(facts(.fault(fault: .pausedApplication(leader))), to: leader)
    findings.search = goal.search(in: cluster) { CandidateSteps.replication(in: $0, at: leader) }
    switch closure {
    case .noopUncommitted(let index, _), .confChangePending(let index), .barrierUncommitted(let index, _):
      addQuorum(.acknowledgements(index: index), at: leader, to: &findings)
    case .jointConfiguration where raft.replica.tracker.config.autoLeave && !findings.summary.contains(.stuckJoint(leader: leader)):
      addQuorum(.acknowledgements(index: raft.replica.log.lastIndex), at: leader, to: &findings)
    case .jointConfiguration, .notLeader: break
    }
    return findings
  }

  func action(in state: Cluster) -> Input? {
    guard let leader = state.leader else { return nil }
    let staysJoint = Claim.explicitJoint(leader: leader).holds(in: state) || Claim.stuckJoint(leader: leader).holds(in: state)
    return staysJoint ? .leaveJoint : nil
  }

  /// Tries a proposal from each node on a copy of the cluster. If no proposal commits on the fast track, explains why the proposal with the
  /// most votes did not reach a fast quorum.
  private func addMissingFastQuorum(at leader: NodeID, _ replica: Replica, to findings: inout Findings) {
    guard cluster.fastProposalsOn else {
      for voter in replica.tracker.voterNodes where !cluster.hasFastQuorum(at: leader) {
        findings.add(obstacles(at: voter, .fastVotes(index: 0), receiver: leader, term: replica.term), to: voter)
      }
      return
    }
    let probes: [FastProbe] = FastProbe.all(in: cluster, leader: leader)
    guard probes.allSatisfy({ $0.playout.isComplete && !$0.commitsFast }), let best = FastProbe.best(of: probes) else { return }
    let voters: [NodeID] = replica.tracker.voterNodes
    let needed: Int = replica.fastCommitQuorum(voters: voters.count)
    findings.summary.append(.noFastCommit(leader: leader, voters: best.voters, needed: needed, hindrance: best.hindrance))
    for proposer in probes.map({ $0.proposer }) where best.voters.allSatisfy({ $0 == leader }) && !cluster.isRemoved(proposer) {
      for case .decision(proposer, .classicProposed(_, let reason)) in cluster.facts(proposingAt: proposer) {
        findings.add([.wouldProposeClassic(node: proposer, reason: reason)], to: proposer)
      }
      findings.add(
        facts(cluster.replica(of: proposer).map { $0.reasonToForward }), to: proposer)
    }
    for voter in voters where !best.voters.contains(voter) && (voter != leader || !cluster.faults(of: leader).isEmpty) {
      if let refusal = best.refusals[voter] {
        findings.add([.after(inputs: [best.input], claim: refusal.claim(about: voter, in: cluster))], to: voter)
      }
      findings.add(obstacles(at: voter, .fastVotes(index: 0), receiver: leader, term: replica.term), to: voter)
      let isSaid: Bool = findings.rows[voter]?.contains(.wouldProposeClassic(node: voter, reason: .noLeader)) == true
      findings.add(
        facts(isSaid ? nil : .knowsNoLeader(node: voter))
          + claims(cluster.faults(on: Link(from: best.proposer, to: voter), [.fastProposal])), to: voter)
    }
    // The leader has to receive the proposal too, so also list the faults on the link from the proposer to the leader.
    findings.add(claims(cluster.faults(on: Link(from: best.proposer, to: leader), [.fastProposal])), to: best.proposer)
  }
}

extension Replica {
  fileprivate var reasonToForward: Claim {
    awaitsMoveOffer && !hasStaleSlots ? .awaitsMoveOffer(node: id) : .wouldForward(node: id, hasStaleSlots: hasStaleSlots)
  }
}
