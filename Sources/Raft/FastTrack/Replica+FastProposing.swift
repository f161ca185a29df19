extension Replica {
  /// Proposes payloads: straight to all nodes where the fast track can take them, else through the leader (rules L1, L2, L6).
  ///
  /// A leader gains nothing from the fast track: its append is the broadcast already.
  ///
  /// - Returns: what became of the first of them. The others stand behind it.
  mutating func propose(_ entries: consuming [Entry]) throws(RaftError) -> ProposalReceipt {
    if let haltReason { throw .halted(haltReason) }
    if fastPath && role != .leader {
      if let reason = reasonForClassic(count: entries.count) {
        record(.classicProposed(leader: leader.ifAny, reason: reason))
        if config.yieldsUnderContention && leader != noNode { proposer.contention.pass(entries.count) }
      } else {
        return .fast(proposeFast(entries))
      }
    }
    let count = entries.count
    guard var leadership = takeLeadership() else {
      try step(Message(kind: .propose, from: id, entries: entries))
      return .forwarded(leader: leader)
    }
    defer { giveBack(leadership) }
    try handleProposal(entries, &leadership.wrappedValue)
    return receiptForAppended(count)
  }

  /// The receipt of the first of so many entries that the leader has just appended.
  func receiptForAppended(_ count: Int) -> ProposalReceipt {
    let first = log.lastIndex + 1 - LogIndex(count)
    return .appended(index: first, term: term, content: log.entry(at: first)?.content ?? .none)
  }

  /// Why the fast track cannot take a proposal here and now, nil if it can.
  private mutating func reasonForClassic(count: Int) -> ClassicReason? {
    if proposer.isSuspended { return .off }
    if leader == noNode { return .noLeader }
    if log.lastPosition.term != term { return .gateClosed }
    if config.yieldsUnderContention && !proposer.contention.isQuiet {
      return .contention(quiet: proposer.contention.quiet, caution: proposer.contention.caution)
    }
    if proposer.inFlight.count + count > config.fastProposalsMax { return .proposalsFull(countMax: config.fastProposalsMax) }
    if nextAim() + LogIndex(count) - 1 > log.lastIndex + config.fastWindow { return .windowFull }
    return nil
  }

  /// The first index after everything that this node holds, has in flight, or was told is taken (rule L6). What it has passed to the leader will
  /// stand behind the log.
  private mutating func nextAim() -> LogIndex {
    let last = log.lastIndex + LogIndex(proposer.contention.unplacedCount)
    return max(last, slots.lastIndex, proposer.lastIndex, min(proposer.taken, log.lastIndex + config.fastWindow)) + 1
  }

  /// Where a proposal that lost its index is to be live next: ``nextAim()``, if that is in the window. It may not be, for ever: what a
  /// refusal said, nobody vouches for, and the node's own slots reach beyond the window where they were demoted (rule L5). Then first what
  /// was said counts no more, and then the last index of the window is taken where nothing of this node is live, an empty slot before a filled
  /// one. With the proposal there, the leader decides everything below, so that the log gets on and the window with it, even if the proposal
  /// loses again.
  ///
  /// - Returns: nil while this node's own proposals take all of the window. They get on by themselves.
  private mutating func nextAimInWindow() -> LogIndex? {
    let first = log.lastIndex + 1
    let last = log.lastIndex + config.fastWindow
    let told = nextAim()
    if told <= last { return told }
    let held = max(log.lastIndex, slots.lastIndex, proposer.lastIndex) + 1
    if held <= last { return held }
    let live = Set(proposer.inFlight.indices.map { proposer.inFlight[$0].entry.index })
    let free = (first...last).reversed().filter { !live.contains($0) }
    return free.first { slots.entry(at: $0) == nil } ?? free.first
  }

  /// - Returns: the name of the first entry.
  private mutating func proposeFast(_ entries: consuming [Entry]) -> ContentID {
    let first = nextAim()
    for position in entries.indices {
      entries[position].index = first + LogIndex(position)
      entries[position].content = proposer.nextContent()
      proposer.add(entries[position])
      record(.fastProposed(index: entries[position].index, content: entries[position].content, attempt: 1))
    }
    let content = entries[0].content
    broadcastProposal(entries)
    return content
  }

  /// Hands consecutive entries to every node, this one included.
  private mutating func broadcastProposal(_ entries: [Entry]) {
    let message = Message(kind: .fastProposal, from: id, index: entries[0].index, entries: entries)
    for node in tracker.progress.ids where node != id {
      var copy = message
      copy.to = node
      send(copy)
    }
    handleFastProposal(message)
  }

  /// Sends again what may have been lost, and aims again what has backed off for long enough (rule L1).
  mutating func tickProposals() {
    guard !proposer.inFlight.isEmpty, !broken.contains(.proposalsSentOnce) else { return }
    // A leader's own proposals may commit others while they are sent, which takes those out of the list.
    for due in proposer.tick(retransmitTicks: config.fastRetransmitTicks) {
      guard let position = proposer.inFlight.firstIndex(where: { $0.entry.content == due }) else { continue }
      let entry = proposer.inFlight[position].entry
      if let lostAt = proposer.inFlight[position].lostAt {
        aimAgain(position, lostAt: lostAt)
      } else if asksLeaderAlone && proposer.inFlight[position].attempt > 1 {
        ask(entry)
      } else {
        record(.fastProposalRepeated(index: entry.index, content: entry.content))
        broadcastProposal([entry])
      }
    }
  }

  /// Makes a proposal that lost its index live at a new one, as soon as this node can.
  private mutating func aimAgain(_ position: Int, lostAt: LogIndex) {
    guard role == .leader || leader != noNode, log.lastPosition.term == term, let aim = nextAimInWindow() else { return }
    // The leader's log goes on while the value travels, so that a value that keeps losing is aimed further and further ahead.
    let spare: LogIndex = asksLeaderAlone ? (1 << LogIndex(min(proposer.inFlight[position].attempt - 1, 8))) - 1 : 0
    let index = min(aim + spare, max(aim, log.lastIndex + config.fastWindow))
    proposer.aim(position, at: index)
    let pending = proposer.inFlight[position]
    let outcome = FastOutcome.reproposed(content: pending.entry.content, from: lostAt, to: index)
    fastOutcomes.append(outcome)
    record(.proposalSettled(outcome))
    record(.fastProposed(index: index, content: pending.entry.content, attempt: pending.attempt))
    if asksLeaderAlone { ask(pending.entry) } else { broadcastProposal([pending.entry]) }
  }

  /// Whether a value that has lost its index goes to the leader alone.
  private var asksLeaderAlone: Bool { config.yieldsUnderContention && role == .follower && leader != noNode }

  /// Rule L1: hands a value to the leader alone, who appends it at its index at once, or not at all. It is live there and nowhere else.
  private mutating func ask(_ entry: Entry) {
    var message = Message(kind: .fastProposal, to: leader, from: id, index: entry.index, entries: [entry])
    message.context = FastProposer.alone
    send(message)
  }

  /// Aims the values that have just lost their index, without a wait: the leader decides, so contenders need not part.
  private mutating func aimLost() {
    guard asksLeaderAlone else { return }
    for position in proposer.inFlight.indices where proposer.inFlight[position].ticks == 0 {
      if let lostAt = proposer.inFlight[position].lostAt { aimAgain(position, lostAt: lostAt) }
    }
  }

  /// Looks at what was committed where this node's proposals are live (rule L1: only that moves them).
  mutating func settleProposals() {
    guard fastPath else { return }
    let known = min(log.frontier, log.lastIndex)
    if config.yieldsUnderContention { proposer.contention.commit(through: known) }
    if proposer.firstIndex > known { return }
    let first = log.firstIndex
    for position in proposer.inFlight.indices where proposer.inFlight[position].lostAt == nil {
      if proposer.inFlight[position].entry.index <= known { settle(position, first: first) }
    }
    proposer.removeSettled()
    aimLost()
  }

  /// Ends a proposal that is committed or whose outcome a snapshot hides; backs off with one that lost its index.
  private mutating func settle(_ position: Int, first: LogIndex) {
    let entry = proposer.inFlight[position].entry
    let isHidden = entry.index < first
    let winner = isHidden ? nil : log.entry(at: entry.index)
    // What stands there cannot be read now; ``resumeReading()`` looks again.
    if !isHidden && winner == nil { return }
    if let winner, winner.content != entry.content {
      if config.yieldsUnderContention {
        proposer.contention.lose()
        return proposer.backOff(position, ticks: 0)
      }
      // A random wait that grows with each attempt, so that contenders part.
      let doublings = min(proposer.inFlight[position].attempt, Int.bitWidth / 2)
      proposer.backOff(position, ticks: 1 + draw(below: min(1 << doublings, config.fastBackOffTicksMax)))
      return
    }
    let outcome: FastOutcome =
      isHidden ? .unknown(content: entry.content, index: entry.index) : .committed(content: entry.content, index: entry.index)
    fastOutcomes.append(outcome)
    record(.proposalSettled(outcome))
    if config.yieldsUnderContention { proposer.contention.win(since: proposer.inFlight[position].strangersBefore) }
    proposer.settle(position)
  }
}
