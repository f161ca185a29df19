import Raft
import RaftSimulation

extension WhyNotBuilder {
  /// Why a node is behind the leader: what it lacks, how the leader sends to it, and what would move it.
  func whyNotCaughtUp(_ id: NodeID) -> WhyNot {
    var answer = WhyNot(subject: .lag(id), hasHappened: false, headline: "", rule: .flowControl)
    let name = nodeName(id)
    guard let node = cluster.node(id) else {
      answer.headline = "there is no \(name)"
      answer.isOutOfQuestion = true
      return answer
    }
    guard let leader = cluster.actingLeader, let replica = cluster.running(leader)?.replica else {
      if isRemoved(id) {
        answer.headline = "\(name) is no member, and no leader sends it anything (add \(id) makes it one)"
        answer.rule = .oneChange
        answer.isOutOfQuestion = true
        return answer
      }
      answer.headline = "\(cluster.leaderless), so nobody sends \(name) anything"
      answer.headline += elections
      if !node.isAlive { answer.obstacles.append(WhyNot.Obstacle(node: id, text: "is down")) }
      answer.rule = .throughLeader
      return leaderless(answer)
    }
    let last = replica.log.lastIndex
    guard let progress = replica.tracker.progress[id] else {
      let admission = admission(of: id)
      answer.headline =
        admission.map { "\(name) is no member yet, and is sent nothing: \($0)" }
        ?? "\(name) is no member of \(nodeName(leader))'s configuration, and is sent nothing"
      if admission != nil {
        answer.rule = .oneChange
        if let hold = applicationHold(of: leader) { answer.obstacles.append(WhyNot.Obstacle(node: leader, text: hold)) }
      }
      addWays(to: &answer, from: cluster)
      return answer
    }
    let held = node.raft?.replica.log.lastIndex ?? node.disk.lastIndex()
    if held < progress.match, node.isAlive || id != leader { return lost(answer, id, leader, progress, held: held) }
    if answer.subject.hasHappened(in: cluster) {
      answer.hasHappened = true
      answer.headline =
        id == leader ? "\(name) leads: the others follow its log" : "\(name) has all of \(nodeName(leader))'s log, up to \(last)"
      return answer
    }
    if !node.isAlive {
      answer.headline = "\(name) is down: \(difference(of: node, from: leader, held: held)), and it takes nothing before it is restarted"
      answer.obstacles = [WhyNot.Obstacle(node: id, text: "is down")]
      return answer
    }
    if isWithoutSnapshot(id, replica, progress), let sender = cluster.node(leader), !node.holds(sender.disk.snapshot()) {
      explainMissingSnapshot(to: &answer, id, sender)
      return answer
    }
    answer.headline = headline(name, leader, progress, last: last, held: held, node)
    if let departure = departure(of: id) { answer.headline += "; \(departure)" }
    answer.needs.append(
      WhyNot.Need(what: "progress", nodes: [], needed: Int(clamping: last - progress.match), text: Self.words(for: progress, leader)))
    answer.obstacles.append(WhyNot.Obstacle(node: id, text: movement(of: id, leader, progress, last: last)))
    addLagWays(to: &answer, from: cluster, id, leader)
    return answer
  }

  private func headline(
    _ name: String, _ leader: NodeID, _ progress: PeerProgress, last: LogIndex, held: LogIndex, _ node: SimulatedNode
  ) -> String {
    if progress.match == last {
      let commit = node.raft?.replica.log.frontier ?? node.disk.hardState.commit
      let knows = commit < last ? "but knows only \(commit) to be committed" : "and knows them to be committed"
      let applied = "has applied \(node.application.appliedIndex)"
      return "\(name) has all entries up to \(last), \(knows)\(commit < last ? " and" : ", but") \(applied)"
    }
    if let conflict = conflict(of: node, with: leader, after: progress.match) {
      return
        "\(name) lags: \(nodeName(leader)) knows its log to match up to \(progress.match) of \(last); what it holds from \(conflict) on is of another "
        + "term, and will be cut"
    }
    let lacks = held < last ? "it lacks \(indexes(held + 1, last))" : "its own log reaches \(held), which \(nodeName(leader)) has not heard"
    return "\(name) lags: \(nodeName(leader)) knows its log to match up to \(progress.match) of \(last); \(lacks)"
  }

  /// How the log of a node that is down differs from the leader's.
  private func difference(of node: SimulatedNode, from leader: NodeID, held: LogIndex) -> String {
    let (leading, last) = (nodeName(leader), cluster.running(leader)?.replica.log.lastIndex ?? 0)
    if let conflict = conflict(of: node, with: leader, after: 0) {
      return "what it holds from \(conflict) on differs from \(leading)'s log"
    }
    if held < last { return "it lacks \(indexes(held + 1, last))" }
    return held == last ? "its log is \(leading)'s, up to \(held)" : "its log has \(indexes(last + 1, held)), which \(leading)'s has not"
  }

  /// The first index behind the match at which a node's log differs from the leader's; nil when it does not.
  private func conflict(of node: SimulatedNode, with leader: NodeID, after match: LogIndex) -> LogIndex? {
    guard let other = cluster.running(leader)?.replica.log else { return nil }
    let own = node.raft?.replica.log
    let shared = min(own?.lastIndex ?? node.disk.lastIndex(), other.lastIndex)
    let from = max(match + 1, own?.firstIndex ?? node.disk.firstIndex(), other.firstIndex)
    if from > shared { return nil }
    return (from...shared).first { (own?.termOrZero(at: $0) ?? (try? node.disk.term(at: $0)) ?? 0) != other.termOrZero(at: $0) }
  }

  /// For a node whose disk has lost what it had acknowledged: the leader counts on it, and does not send it again.
  private func lost(_ answer: WhyNot, _ id: NodeID, _ leader: NodeID, _ progress: PeerProgress, held: LogIndex) -> WhyNot {
    var answer = answer
    let (name, leading) = (nodeName(id), nodeName(leader))
    answer.headline =
      "\(name)'s log ends at \(held), but \(leading) heard from it that it has all up to \(progress.match): its disk has lost what it had "
      + "acknowledged"
    answer.obstacles.append(
      WhyNot.Obstacle(
        node: id,
        text:
          "is not sent that again by this leader, since Raft relies on disks that keep what they have acknowledged. The safe way is to leave the "
          + "cluster and join anew: remove \(id), then add \(id). If a vote is lost too, a scenario needs the line ‘expect violation one-vote’ to go on"
      ))
    answer.rule = .durability
    return answer
  }

  /// `S1 replicates to it: match 2, next 6, 3 of 256 messages in flight`.
  private static func words(for progress: PeerProgress, _ leader: NodeID) -> String {
    let (numbers, inflights) = ("match \(progress.match), next \(progress.next)", progress.inflights)
    switch progress.state {
    case .probe: return "\(nodeName(leader)) probes it: \(numbers)\(progress.isPaused ? ", and waits for the answer" : "")"
    case .replicate:
      let isFullOfBytes = progress.isPaused && inflights.count < inflights.messagesMax
      let window =
        isFullOfBytes
        ? "\(counted(Int(clamping: inflights.bytes), "byte")) not acknowledged, where \(inflights.bytesMax) fill the window"
        : "\(inflights.count) of at most \(counted(inflights.messagesMax, "message")) not acknowledged"
      return "\(nodeName(leader)) replicates to it: \(numbers), \(window)\(progress.isPaused ? ", so nothing more is sent" : "")"
    case .snapshot: return "\(nodeName(leader)) sends it the snapshot at \(progress.pendingSnapshot), and nothing else: \(numbers)"
    }
  }

  /// What keeps the node where it is, or what would move it.
  private func movement(of id: NodeID, _ leader: NodeID, _ progress: PeerProgress, last: LogIndex) -> String {
    if let obstruction = obstruction(of: id, to: leader) { return obstruction }
    if let own = cluster.running(id)?.replica.term, let term = cluster.running(leader)?.replica.term, own > term {
      return "is in term \(own), and takes nothing from a leader of term \(term): it needs a leader of term \(own) or later"
    }
    if let writes = waitingWrites(of: id) { return writes }
    if progress.match < last, let stall = stalledDisk(of: id) { return stall }
    if progress.match == last, let hold = applicationHold(of: id) { return hold }
    let isUnderWay = isUnderWay(between: id, and: leader, of: Self.replicating)
    // Where nothing is left that could be acknowledged, heartbeats find out what is lacking.
    let kinds = Self.replicating + (isUnderWay ? [] : [.heartbeat, .heartbeatResponse])
    if let blockage = blockage(between: id, and: leader, of: kinds) { return blockage }
    switch progress.state {
    case .snapshot:
      return "is sent more once it has acknowledged the snapshot, or \(nodeName(leader)) hears that the transfer has ended (ReportSnapshot)"
    case .probe where !isUnderWay && progress.match < last, .replicate where !isUnderWay && progress.match < last:
      return "is sent more once it answers a heartbeat: nothing of what it was sent is on its way any more"
    case .probe where progress.isPaused: return "is sent the next message when it answers the last one, or a heartbeat"
    case .replicate where progress.isPaused: return "is sent more when it acknowledges some of that, or answers a heartbeat"
    case .probe, .replicate:
      return progress.match == last
        ? "learns the rest from the next message of \(nodeName(leader))"
        : "catches up by what is on its way, or the next heartbeat finds out what it lacks"
    }
  }

  /// Finds what lets the node have all of the leader's log, with the leader's knowledge, and apply what is committed of it.
  func addLagWays(to answer: inout WhyNot, from start: Cluster, _ id: NodeID, _ leader: NodeID) {
    let steps = WhyNotSteps(
      cluster: start, receiver: leader, direct: [.appendResponse, .heartbeatResponse], answered: [.append, .snapshot, .heartbeat]
    ).steps { state in
      guard let now = state.running(leader)?.replica, now.role == .leader, let follower = state.node(id) else { return [] }
      let progress = now.tracker.progress[id]
      return [progress?.match ?? 0, follower.application.appliedIndex, follower.raft?.replica.log.frontier ?? 0]
    }.filter { $0.peer(of: leader) == id }
    addWays(to: &answer, from: start, steps)
  }
}

extension SimulatedNode {
  /// Whether the node's own log reaches all that a snapshot stands for.
  fileprivate func holds(_ snapshot: Snapshot) -> Bool { (raft?.replica.log.committed ?? disk.hardState.commit) >= snapshot.index }
}
