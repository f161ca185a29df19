import Raft
import Simulation

/// Explains why a read has not been answered. A read is forwarded to the leader, and then waits for the leader's no-op to commit, for a
/// quorum to confirm the leader, and for the read index to be applied.
struct ReadQuestion: Question {
  let cluster: Cluster
  let number: Int

  var goal: Goal { Goal(subject: .read(number)) }

  func investigate(_ findings: inout Findings) {
    let rule: Rule = cluster.settings.readMethod.rule
    if let answer = cluster.readAnswers.last(where: { $0.request.number == number }) {
      return findings.conclude(.happened, [.readAnswered(answer: answer)], rule: rule)
    }
    guard let read = cluster.pendingRead(number), let node = cluster.node(read.node) else {
      return findings.conclude(.impossible, [number > cluster.readCount ? .noSuchRead(read: number) : .readLost(read: number)])
    }
    if let position = cluster.requestHistory.records.lastIndex(where: { $0.subject == .read(number: number) }) {
      let status: RequestStatus = findings.finder.status(ofRequestAt: position)
      if status.cause?.isOrdinary == false { findings.summary.append(.readStatus(read: number, status)) }
    }
    // A removed node is sent no more entries, and a node ignores a read index from a leader that has been removed.
    findings.summary += nonMembership(of: node.id, at: cluster.leader)
    if read.index == nil && cluster.leader != node.id { findings.summary += nonMembership(of: cluster.leader, at: node.id) }
    findings.add(claims(.armedCrash(node.id), at: node.id), to: node.id)
    if let index = read.index {
      findings.rule = rule
      findings.summary.append(.readAwaitsApply(read: number, node: node.id, index: index, applied: node.application.appliedIndex))
      findings.add(pendingWrites(of: node.id) + claims(cluster.faults(of: node.id)), to: node.id)
    } else if let item = cluster.network.messages.first(where: { $0.message.carries(read) }) {
      findings.summary += claims(about: item)
    } else if let leader = cluster.leader(queuing: read) {
      addQueued(read, at: leader, to: &findings)
      findings.summary += lostLeadership(of: leader)
    } else if cluster.leader != nil && !missingLeader(at: node.id).isEmpty {
      findings.rule = .throughLeader
      findings.summary += missingLeader(at: node.id)
    }
    if let leader = cluster.actingLeader, read.index == nil, cluster.leader(queuing: read) == nil {
      let link = Link(from: node.id, to: leader)
      findings.add(claims(cluster.faults(on: link, [.readIndex]) + cluster.faults(on: link.reversed, [.readIndexResponse])), to: node.id)
    }
  }

  func action(in state: Cluster) -> Input? {
    guard let leader = state.leader, let node = state.pendingRead(number)?.node else { return nil }
    if !state.isVoter(leader, at: leader) {
      return state.nodes.first { $0.isAlive && state.isVoter($0.id, at: leader) }.map { .transfer(to: $0.id) }
    }
    guard state.progress(of: node, at: leader) == nil else { return nil }
    return state.replica(of: leader)?.tracker.config.voters.isJoint == true ? .leaveJoint : .member(MemberChange(kind: .add, node: node))
  }

  private func addQueued(_ read: ReadRequest, at leader: NodeID, to findings: inout Findings) {
    if let round = cluster.round(confirming: read, at: leader) {
      findings.rule = .readIndex
      findings.summary.append(.readAwaitsQuorum(read: number, leader: leader))
      addQuorum(.confirmations(round: round), at: leader, to: &findings)
    } else if let released = cluster.index(holding: read, at: leader) {
      findings.rule = .e6
      findings.summary.append(.readHeld(read: number, leader: leader, index: released))
      addQuorum(.acknowledgements(index: released), at: leader, to: &findings)
    } else if let noop = cluster.replica(of: leader)?.leadership?.fast.noop {
      findings.rule = cluster.settings.fastPath ? .r16 : .noop
      findings.summary.append(.readAwaitsNoop(read: number, leader: leader, noop: noop))
      addQuorum(.acknowledgements(index: noop), at: leader, to: &findings)
    }
  }
}
