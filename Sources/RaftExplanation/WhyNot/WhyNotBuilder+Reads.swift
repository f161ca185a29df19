import Raft
import RaftSimulation

extension WhyNotBuilder {
  /// Why a read is not answered: it is on its way to the leader, waits for the leader's first commit or for a quorum, or for the application.
  func whyNotRead(_ number: Int) -> WhyNot {
    let subject = WhyNot.Subject.read(number)
    let rule = cluster.settings.readsByLease ? Rule.leaseReads : .r16
    if let answer = cluster.readAnswers.last(where: { $0.request.number == number }) {
      let found = answer.value.map { "‘\($0)’" } ?? "nothing"
      return WhyNot(
        subject: subject, hasHappened: true,
        headline: "\(nodeName(answer.request.node)) read \(found) under ‘\(answer.request.key)’ in event \(answer.event)", rule: rule)
    }
    guard let node = cluster.nodes.first(where: { $0.reads.contains { $0.number == number } }),
      let read = node.reads.first(where: { $0.number == number })
    else {
      let hasBegun = (1...max(1, cluster.readCount)).contains(number) && cluster.readCount > 0
      let headline = hasBegun ? "read \(number) is lost: the node that asked has crashed since" : "there is no read \(number)"
      return WhyNot(subject: subject, hasHappened: false, isOutOfQuestion: true, headline: headline, rule: rule)
    }
    var answer = WhyNot(
      subject: subject, hasHappened: false, headline: "\(nodeName(node.id))'s read of ‘\(read.key)’ is not answered", rule: rule)
    if let index = read.index {
      answer.headline += ": it waits until \(index) is applied, and \(nodeName(node.id)) has applied \(node.application.appliedIndex)"
      let blockage = cluster.actingLeader.flatMap { self.blockage(between: node.id, and: $0, of: Self.replicating + [.heartbeat]) }
      if let reason = applicationHold(of: node.id) ?? blockage { answer.obstacles.append(WhyNot.Obstacle(node: node.id, text: reason)) }
      addReadWays(to: &answer, receiver: node.id, direct: [.append, .heartbeat, .snapshot])
      return answer
    }
    if let item = cluster.network.messages.first(where: { $0.message.carries(read) }) {
      let name = "\(item.number) \(item.message.kind) \(item.link)"
      switch cluster.network.passage(of: item) {
      case .inFlight:
        answer.headline += ": \(name) is on its way"
        if item.message.kind == .readIndex { answer.headline += noWayBack(from: item.message.to, to: node.id) }
      default: answer.headline += ": \(name) cannot arrive, \(hindrance(of: item))"
      }
      addReadWays(to: &answer, receiver: item.message.to, direct: [.readIndex, .readIndexResponse])
      return answer
    }
    // A leader that was deposed and has not heard of it keeps the reads that it was asked.
    let holder = cluster.nodes.first { $0.raft?.replica.holds(read) == true }?.id
    if holder == nil, let replica = node.raft?.replica, replica.leader == noNode, replica.tracker.progress[node.id] == nil {
      answer.headline +=
        ": \(nodeName(node.id)) is no member any more, so it hears from no leader that it could ask; another node has to be asked"
      answer.rule = .throughLeader
      addWays(to: &answer, from: cluster)
      return answer
    }
    guard let leader = holder ?? cluster.leader, let replica = cluster.running(leader)?.replica, let leadership = replica.leadership
    else {
      answer.headline += ": nobody leads, and only a leader knows how far the log is committed"
      answer.rule = .throughLeader
      addWays(to: &answer, from: cluster)
      return answer
    }
    if replica.postponedReads.contains(where: { $0.carries(read) }) {
      return postponed(answer, read, leader, replica, noop: leadership.fast.noop)
    }
    return unconfirmed(answer, read, leader, replica, leadership.readOnly)
  }

  /// That a leader's answer to a read cannot come back to the node that asked; empty where it can.
  private func noWayBack(from leader: NodeID, to node: NodeID) -> String {
    guard leader != node, let closure = closure(of: Link(from: leader, to: node), to: .readIndexResponse) else { return "" }
    return ", but its answer cannot come back: \(closure)"
  }

  private func postponed(_ answer: WhyNot, _ read: ReadRequest, _ leader: NodeID, _ replica: Replica, noop: LogIndex) -> WhyNot {
    var answer = answer
    answer.headline +=
      ": \(nodeName(leader)) does not know yet how far earlier terms had committed; it will once its no-op at \(noop) is committed, and commit is "
      + "\(replica.log.committed)\(noWayBack(from: leader, to: read.node))"
    answer.rule = .noop
    let steps = WhyNotSteps(cluster: cluster, receiver: leader, direct: [.appendResponse], answered: [.append]).steps { state in
      guard let now = state.running(leader)?.replica else { return [] }
      return [now.log.committed] + now.tracker.voterNodes.map { now.tracker.progress[$0]?.match ?? 0 }
    }
    addWays(to: &answer, from: cluster, steps)
    addClassicNeeds(to: &answer, noop, leader, replica, steps)
    return answer
  }

  /// The read waits for a quorum's word that the leader still leads.
  private func unconfirmed(_ answer: WhyNot, _ read: ReadRequest, _ leader: NodeID, _ replica: Replica, _ readOnly: ReadOnlyRequests)
    -> WhyNot
  {
    var answer = answer
    guard let pending = readOnly.pending.first(where: { $0.request.carries(read) }) else {
      let knowsLeader = cluster.running(read.node)?.replica.leader != noNode
      let why =
        knowsLeader
        ? "\(nodeName(leader)), which leads, does not know of it, and nothing is on its way for it"
        : "\(nodeName(read.node)) knows no leader that it could ask"
      answer.headline += ": \(why); the client asks again after \(counted(cluster.settings.electionTicks, "tick")) of silence"
      answer.rule = .throughLeader
      addWays(to: &answer, from: cluster)
      return answer
    }
    answer.headline += ": \(nodeName(leader)) has to hear from a quorum that it still leads"
    if let newer = cluster.leader, newer != leader, let term = cluster.running(newer)?.replica.term, term > replica.term {
      answer.headline += ", but it does not any more: \(nodeName(newer)) leads term \(term)"
    } else if let deposal = cluster.deposal(of: leader) {
      answer.headline += ", but it does not any more: \(deposal)"
    }
    answer.headline += noWayBack(from: leader, to: read.node)
    let count = replica.count { $0 == leader || readOnly.acknowledged(by: $0) >= pending.number ? true : nil }
    let steps = WhyNotSteps(cluster: cluster, receiver: leader, direct: [.heartbeatResponse], answered: [.heartbeat]).steps { state in
      guard let now = state.running(leader)?.replica.leadership else { return [] }
      return [UInt64(now.readOnly.pending.count)] + replica.tracker.voterNodes.map(now.readOnly.acknowledged)
    }
    addWays(to: &answer, from: cluster, steps)
    for (half, name) in zip(count.halves, count.outgoing == nil ? [""] : [" in the incoming half", " in the outgoing half"]) {
      let what = "confirmations\(name)"
      answer.needs.append(
        WhyNot.Need(what: what, nodes: half.agreeing, needed: half.needed, text: Self.share(half.agreeing, of: half.needed, what)))
      for voter in half.voters where !half.agreeing.contains(voter) && !answer.obstacles.contains(where: { $0.node == voter }) {
        answer.obstacles.append(
          WhyNot.Obstacle(
            node: voter,
            text: silence(
              of: voter, to: leader, endedBy: answer.helpful + steps, through: [.heartbeat, .heartbeatResponse]
            ) { $0.asksWhetherOneLeads }))
      }
    }
    return answer
  }

  private func addReadWays(to answer: inout WhyNot, receiver: NodeID, direct: [MessageKind]) {
    let steps = WhyNotSteps(cluster: cluster, receiver: receiver, direct: direct, answered: []).steps { state in
      [state.node(receiver)?.application.appliedIndex ?? 0, UInt64(state.readAnswers.count)]
    }
    addWays(to: &answer, from: cluster, steps)
  }
}

extension Replica {
  /// Whether it leads, or thinks so, and has been asked for the read.
  fileprivate func holds(_ read: ReadRequest) -> Bool {
    guard let leadership else { return false }
    return postponedReads.contains { $0.carries(read) } || leadership.readOnly.pending.contains { $0.request.carries(read) }
  }
}

extension Message {
  /// Whether the message asks or answers for a read.
  func carries(_ read: ReadRequest) -> Bool {
    (kind == .readIndex || kind == .readIndexResponse) && entries.first?.data == read.context
      && (from == read.node || to == read.node || from == noNode)
  }
}
