import Raft

/// Records outcomes that the Raft core does not report as a `Decision`, such as a request being forwarded, rejected or ignored. They are
/// used only to explain events to the user.
extension Cluster {
  /// A node's state just before it steps a message.
  struct Arrival {
    let summary: NodeStateSummary
    let progress: ProgressSummary?
    let factCount: Int
    /// The message's entries whose values are in the node's log already, with another term.
    let restamped: [Entry]
  }

  /// Captures the receiver's state before it steps the message. Returns nil if decisions are not being recorded.
  mutating func arrival(of message: Message, at position: Int) -> Arrival? {
    guard settings.recordsDecisions else { return nil }
    let count = draft.facts.count
    if let sender = self.position(of: message.from) {
      draft.context.isReceiverMember = nodes[sender].raft.map { $0.replica.tracker.progress.position(of: message.to) != nil }
    }
    return inspect(position) { node in
      Arrival(
        summary: NodeStateSummary(node.replica), progress: node.replica.tracker.progress[message.from].map(ProgressSummary.init),
        factCount: count, restamped: node.replica.log.restamped(by: message))
    }
  }

  /// The core reports a truncation only if it loses a value.
  private mutating func noteRestamping(by leader: NodeID, _ before: Arrival, at position: Int) {
    guard let first = before.restamped.first, nodes[position].logEntry(at: first.index)?.term == first.term else { return }
    for case .decision(_, .entriesCut) in draft.facts[before.factCount...] { return }
    let values = before.restamped.map { EntryValue($0) }
    draft.add(development: .truncated(nodes[position].id, from: first.index, values, leader: leader, isSameValues: true))
  }

  /// Records the effect of a delivered message, unless a `Decision` from the Raft core already explains that effect.
  mutating func noteConsequence(of message: Message, _ before: Arrival, at position: Int) {
    let id = nodes[position].id
    guard nodes[position].isAlive else { return }
    noteRestamping(by: message.from, before, at: position)
    let leadsOn = before.summary.role == .leader && inspect(position) { $0.replica.role == .leader } == true
    if message.kind == .appendResponse, leadsOn, let was = before.progress,
      let now = inspect(position, { $0.replica.tracker.progress[message.from].map(ProgressSummary.init) }) ?? nil, was != now
    {
      draft.insert(.progressed(id, message.from, from: was, to: now), at: before.factCount)
      return
    }
    // A stale leader that receives an append can step down and then reject the append because of conflicting entries. So check for a
    // conflict even if other facts have already been recorded for the event.
    if message.kind == .append, let differing = mismatch(of: message, at: position), !hasDenied(since: before.factCount) {
      draft.add(.denied(id, differing))
    }
    guard draft.facts.count == before.factCount else { return }
    switch message.kind {
    case _ where message.isCopy:
      if let reason = inspect(position, { UncountedCopy(message, at: $0.replica) }) { draft.add(.unneeded(id, .copy(reason))) }
    case .appendResponse where leadsOn && message.reject:
      if let progress = before.progress { draft.add(.unneeded(id, .refusal(index: message.index, by: message.from, progress: progress))) }
    case .voteResponse, .preVoteResponse: draft.add(.unneeded(id, .answer(role: before.summary.role, term: before.summary.term)))
    case .appendResponse where !leadsOn, .heartbeatResponse where !leadsOn:
      let role = before.summary.role
      let term = before.summary.term
      draft.add(.unneeded(id, .acknowledgement(role: role, term: term, hasLed: elections.hasLed(id, term))))
    case .append, .snapshot: draft.add(.unneeded(id, .entries(commit: inspect(position) { $0.replica.log.committed } ?? 0)))
    case .timeoutNow: denyCampaign(at: position)
    case .readIndex, .propose: noteForwarding(of: message.kind, at: position)
    default: break
    }
  }

  private func hasDenied(since count: Int) -> Bool {
    draft.facts[count...].contains { if case .denied = $0 { true } else { false } }
  }

  /// Records how a node handled a request that it could not serve immediately. A leader first confirms its leadership with a quorum before
  /// it serves a read. A non-leader forwards the request to its leader, or drops the request if it has no leader.
  mutating func noteForwarding(of kind: MessageKind, at position: Int) {
    guard settings.recordsDecisions, nodes[position].isAlive, let replica = inspect(position, { $0.replica }) else { return }
    let id = nodes[position].id
    if let leadership = replica.leadership {
      guard kind == .readIndex, let read = leadership.readOnly.pending.last else { return }
      draft.add(.confirming(id, index: read.index))
    } else if replica.leader != noNode {
      draft.add(.forwarded(id, to: replica.leader, kind == .readIndex ? .read : kind == .propose ? .proposal : .transfer))
    } else {
      draft.add(.denied(id, .noLeader(term: replica.term)))
    }
  }

  /// Records why a node did not start an election.
  mutating func denyCampaign(at position: Int) {
    let id = nodes[position].id
    let leader = leader
    let leaderReplica = leader.flatMap { self.position(of: $0) }.flatMap { place in inspect(place) { $0.replica } }
    recordRejection(at: position) { replica in
      let rejection = replica.campaignRejectionReason()
      // A leader that counts the node as a voter has either applied a promotion first, or has yet to apply a removal.
      if let leader, let leaderReplica, leaderReplica.tracker.config.voters.contains(id), leaderReplica.log.applied > replica.log.applied,
        rejection == .learner(id) || rejection == .stranger(id)
      {
        return .promotionUnapplied(leader: leader)
      }
      return rejection
    }
  }

  /// Records why a request had no effect.
  mutating func recordRejection(at position: Int, _ reason: (Replica) -> RejectionReason?) {
    guard settings.recordsDecisions, let rejection = inspect(position, { reason($0.replica) }) ?? nil else { return }
    draft.add(.denied(nodes[position].id, rejection))
  }
}

extension RaftLog {
  fileprivate func restamped(by message: Message) -> [Entry] {
    guard message.kind == .append, message.index < lastIndex else { return [] }
    return message.entries.filter { new in
      guard !new.content.isNone, let old = entry(at: new.index) else { return false }
      return old.content == new.content && old.term != new.term
    }
  }
}
