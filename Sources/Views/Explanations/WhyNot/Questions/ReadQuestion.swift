import Raft
import Simulation

/// Explains why a read has not been answered. A read is forwarded to the leader, and then waits for the leader's no-op to commit, for a
/// quorum to confirm the leader, and for the read index to be applied.
struct ReadQuestion: Question {
  let cluster: Cluster
  let number: Int

  func investigate() -> Findings {
    let goal = Goal(subject: .read(number))
    let rule: Rule = cluster.settings.readMethod.rule
    if let answer = cluster.readAnswers.last(where: { $0.request.number == number }) {
      return Findings(goal: goal, status: .happened, summary: [.readAnswered(answer: answer)], rule: rule)
    }
    guard let read = cluster.pendingRead(number), let node = cluster.node(read.node) else {
      return Findings(goal: goal, status: .impossible, summary: facts(.readLost(read: number), .noSuchRead(read: number)))
    }
    var findings = Findings(goal: goal, summary: summary(of: read), rule: rule)
    findings.add(facts(.fault(fault: .armedCrash(node.id))), to: node.id)
    if read.index != nil {
      findings.search = goal.search(in: cluster) { steps(in: $0, to: node.id, [.append, .heartbeat, .snapshot]) }
      let links: [Fault] =
        cluster.actingLeader.map { cluster.faults(on: Link(from: $0, to: node.id), [.append, .snapshot, .heartbeat]) } ?? []
      findings.add(pendingWrites(of: node.id) + claims(cluster.faults(of: node.id) + links), to: node.id)
    } else if let item = cluster.network.messages.first(where: { $0.message.carries(read) }) {
      findings.rule = nil
      findings.search = goal.search(in: cluster) { steps(in: $0, to: item.message.to, [.readIndex, .readIndexResponse]) }
      if item.message.kind == .readIndex { addReturnPath(from: item.message.to, to: node.id, &findings) }
    } else if let leader = cluster.leader(queuing: read) {
      addQueued(read, at: leader, to: &findings)
      addReturnPath(from: leader, to: node.id, &findings)
    } else {
      findings.rule = Claim.knowsNoLeader(node: node.id).holds(in: cluster) ? .throughLeader : nil
      findings.search = goal.search(in: cluster)
    }
    return findings
  }

  /// Says what the read is waiting for, without searching for a way forward.
  private func summary(of read: ReadRequest) -> [Claim] {
    // A node ignores a read index from a leader that has been removed.
    let ignored: NodeID? = read.index == nil && cluster.leader != read.node ? cluster.leader : nil
    // A removed node is sent no more entries, so it never applies its read index.
    let removal = facts(cluster.leader.map { .notMember(node: read.node, viewer: $0) })
    let start: [Claim] = [.notYet(subject: .read(number))] + removal + facts(ignored.map { .notMember(node: $0, viewer: read.node) })
    if let index = read.index {
      let applied: LogIndex = cluster.node(read.node)?.application.appliedIndex ?? 0
      return start + [.readAwaitsApply(read: number, node: read.node, index: index, applied: applied)] + facts(.noLeader)
    }
    if let item = cluster.network.messages.first(where: { $0.message.carries(read) }) { return start + claims(about: item) }
    if let leader = cluster.leader(queuing: read) {
      let held = facts(cluster.index(holding: read, at: leader).map { .readHeld(read: number, leader: leader, index: $0) })
      return start
        + facts(.readAwaitsQuorum(read: number, leader: leader), .readAwaitsNoop(read: number, leader: leader, noop: noop(of: leader)))
        + held
        + lostLeadership(of: leader)
    }
    let link: [Fault] =
      cluster.replica(of: read.node).map { replica in
        cluster.faults(on: Link(from: read.node, to: replica.leader), [.readIndex])
          + cluster.faults(on: Link(from: replica.leader, to: read.node), [.readIndexResponse])
      } ?? []
    return start + [.readDropped(read: number, retryTicks: cluster.settings.electionTicks)]
      + (removal.isEmpty ? facts(.notMember(node: read.node, viewer: read.node)) : [])
      + facts(cluster.leader == nil ? .noLeader : .knowsNoLeader(node: read.node))
      + claims(link)
  }

  private func noop(of leader: NodeID) -> LogIndex { cluster.replica(of: leader)?.leadership?.fast.noop ?? 0 }

  func action(in state: Cluster) -> Input? {
    guard let leader = state.leader, let node = state.pendingRead(number)?.node else { return nil }
    if !state.isVoter(leader, at: leader) {
      return state.nodes.first { $0.isAlive && state.isVoter($0.id, at: leader) }.map { .transfer(to: $0.id) }
    }
    guard state.progress(of: node, at: leader) == nil else { return nil }
    return state.replica(of: leader)?.tracker.config.voters.isJoint == true ? .leaveJoint : .member(MemberChange(kind: .add, node: node))
  }

  private func addQueued(_ read: ReadRequest, at leader: NodeID, to findings: inout Findings) {
    guard let round = cluster.round(confirming: read, at: leader) else {
      findings.rule = cluster.settings.fastPath ? .r16 : .noop
      let released = cluster.index(holding: read, at: leader)
      if released != nil { findings.rule = .e6 }
      findings.search = findings.goal.search(in: cluster) { CandidateSteps.replication(in: $0, at: leader) }
      return addQuorum(.acknowledgements(index: released ?? noop(of: leader)), at: leader, to: &findings)
    }
    findings.rule = .readIndex
    findings.search = findings.goal.search(in: cluster) { state in
      CandidateSteps(cluster: state, receiver: leader, direct: [.heartbeatResponse], answered: [.heartbeat]).steps { next in
        guard let replica = next.replica(of: leader), let reads = replica.leadership?.readOnly else { return [] }
        return [UInt64(reads.pending.count)] + replica.tracker.voterNodes.map(reads.acknowledged)
      }
    }
    addQuorum(.confirmations(round: round), at: leader, to: &findings)
  }

  private func addReturnPath(from leader: NodeID, to node: NodeID, _ findings: inout Findings) {
    findings.add(claims(cluster.faults(on: Link(from: leader, to: node), [.readIndexResponse])), to: node)
  }

  private func steps(in state: Cluster, to receiver: NodeID, _ kinds: [MessageKind]) -> [WhyNot.Step] {
    CandidateSteps(cluster: state, receiver: receiver, direct: kinds).steps { next in
      [next.node(receiver)?.application.appliedIndex ?? 0, UInt64(next.readAnswers.count)]
    }
  }
}
