import Raft
import Simulation

extension ScheduleReader {
  /// Executes the macro steps that correspond to one simulation event.
  mutating func read(_ input: Input, before: Cluster, after: Cluster) throws(ScheduleReadingError) {
    switch input {
    case .deliver(let number):
      if let item = before.network.message(number) { try readDelivery(item.message, before, after) }
    case .propose(let id, _), .put(let id, _, _): try readSlots(id, before, after)
    // A node of the model restarts at once, and then gets no input while the simulated one is down.
    case .crash(let id, .now): if id <= NodeID(bounds.nodeCount) { try take(.restart(id)) }
    case .restart: break
    case .crash: throw failure("the search cannot model a crash during a write; expected a crash between two events")
    case .compact(let id, _): if id <= NodeID(bounds.nodeCount) { try take(.compact(id)) }
    case .drop, .duplicate, .hold, .release, .reorder, .delay, .tick, .setClock, .campaign, .read: break
    // In a search any message may be late or lost, so a faulty link adds nothing.
    case .cut, .reconnect, .block, .unblock, .loseMessages, .setLatency, .heal: break
    default:
      throw failure(
        "a search cannot model this command; expected proposals, elections, deliveries, ticks, link faults, crashes and compactions, "
          + "or use fastraft onward")
    }
    try readElections(before, after)
    try readDecisions(before, after)
  }

  private mutating func readDelivery(_ message: Message, _ before: Cluster, _ after: Cluster) throws(ScheduleReadingError) {
    // Ignore learners: they hold and propose values but do not count towards quorums.
    let voters = 1...NodeID(bounds.nodeCount)
    guard voters.contains(message.to), after.node(message.to)?.isAlive == true else { return }
    if message.kind == .fastProposal {
      for entry in message.entries { try take(.propose(message.to, index: Int(entry.index), value: try value(of: entry))) }
      return
    }
    guard voters.contains(message.from) else { return }
    switch message.kind {
    case .vote: if isCandidate(message.from, of: message.term) { try take(.answer(message.to, candidate: message.from)) }
    case .voteResponse: try readGrant(message, before, after)
    case .append: try replicate(message, behind: message.index, through: message.entries.last?.index ?? message.index)
    case .heartbeat: try replicate(message, behind: message.commit, through: message.commit)
    case .snapshot: try take(.snapshot(from: message.from, to: message.to))
    default: break
    }
  }

  private func isCandidate(_ id: NodeID, of term: Term) -> Bool {
    let summary = model.summary(state, Int(id) - 1)
    return summary.role == .candidate && summary.term == Int(term.value)
  }

  private mutating func readGrant(_ message: Message, _ before: Cluster, _ after: Cluster) throws(ScheduleReadingError) {
    guard !message.reject, before.node(message.to)?.raft?.replica.term == message.term else { return }
    var granters = grants[message.to] ?? []
    if !granters.contains(message.from) { granters.append(message.from) }
    grants[message.to] = granters
    let wins = role(message.to, before) == .candidate && role(message.to, after) == .leader
    if wins && isCandidate(message.to, of: message.term) { try take(.win(message.to, grants: granters)) }
  }

  private mutating func replicate(_ message: Message, behind: LogIndex, through: LogIndex) throws(ScheduleReadingError) {
    let term = Int(message.term.value)
    guard term <= Int(state.termLast), state.logs[term] > 0 else { return }
    let log = model.table.log(state.logs[term] - 1)
    guard Int(behind) >= log.first - 1, Int(through) <= log.last, behind <= through else { return }
    try take(.replicate(term: term, behind: Int(behind), through: Int(through), to: message.to))
  }

  private func value(of entry: Entry) throws(ScheduleReadingError) -> Int {
    guard let value = names.value(of: entry) else {
      throw failure("a value is proposed again, for index \(entry.index); expected each value at only one index, which a search requires")
    }
    guard value < 3 else { throw failure("a fourth value is proposed for index \(entry.index); expected at most three") }
    return value
  }

  private func role(_ id: NodeID, _ cluster: Cluster) -> Role? { cluster.node(id)?.raft?.replica.role }

  /// Handles a proposal made at voter `id`: adds a `propose` step for each new self-approved entry on that voter.
  private mutating func readSlots(_ id: NodeID, _ before: Cluster, _ after: Cluster) throws(ScheduleReadingError) {
    guard id <= NodeID(bounds.nodeCount), let now = after.node(id)?.raft?.replica, let then = before.node(id)?.raft?.replica else { return }
    for entry in now.slots.entries where !then.slots.entries.contains(where: { $0.index == entry.index && $0.content == entry.content }) {
      try take(.propose(id, index: Int(entry.index), value: try value(of: entry)))
    }
  }

  /// Adds a step for each node that has started a campaign. A campaign in term 1 needs no step, because every search starts with that
  /// term's leader already elected.
  private mutating func readElections(_ before: Cluster, _ after: Cluster) throws(ScheduleReadingError) {
    for id in 1...NodeID(bounds.nodeCount) {
      guard let now = after.node(id)?.raft?.replica, let then = before.node(id)?.raft?.replica else { continue }
      guard now.term > then.term, now.role != .follower else { continue }
      grants[id] = []
      if now.term == 1 {
        if id != 1 { throw failure("\(nodeName(id)) campaigns in term 1; expected S1, which leads term 1 in every search") }
        continue
      }
      let next = Term(state.termLast) + 1
      if now.term != next {
        throw failure("\(nodeName(id)) campaigns in term \(now.term); expected term \(next), the first unused term")
      }
      try take(.campaign(id))
    }
  }

  /// Adds a step for each entry that a leader has appended in the simulation but not yet in the model.
  private mutating func readDecisions(_ before: Cluster, _ after: Cluster) throws(ScheduleReadingError) {
    for id in 1...NodeID(bounds.nodeCount) {
      guard let now = after.node(id)?.raft?.replica, let then = before.node(id)?.raft?.replica else { continue }
      guard now.role == .leader, then.role == .leader, now.term == then.term, now.log.lastIndex > then.log.lastIndex else { continue }
      for index in (then.log.lastIndex + 1)...now.log.lastIndex {
        guard let entry = now.log.entry(at: index), !ContentNames.isNoop(entry) else { continue }
        try decide(id, entry)
      }
    }
  }

  private mutating func decide(_ id: NodeID, _ entry: Entry) throws(ScheduleReadingError) {
    let summary = model.summary(state, Int(id) - 1)
    guard summary.role == .leader, summary.lastIndex < Int(entry.index) else { return }
    if summary.slotBits >> UInt32(entry.index) & 1 == 1 { return try take(.decide(id)) }
    try take(.append(id, index: Int(entry.index), value: try value(of: entry)))
  }
}
