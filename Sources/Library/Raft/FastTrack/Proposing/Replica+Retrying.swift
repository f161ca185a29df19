/// A proposer resends its proposal until it learns which value is committed at that index. Only then may it try another index, or the
/// proposal could commit twice (rule L1).
extension Replica {
  /// Resends the oldest proposal if it may have been lost, and retries those whose backoff has expired (rule L1).
  mutating func tickProposals() {
    if config.rules.boundsProposals { tickLifetimes() }
    guard !proposer.inFlight.isEmpty, !broken.contains(.proposalsSentOnce) else { return }
    let timeoutMin: Int = config.rules.fastRetransmitTicks
    // With a longer timeout, the voters' slots would go stale between two resends (rule E5).
    let timeouts: ClosedRange<Int> = timeoutMin...max(timeoutMin, config.electionTicks)
    let resendsAll: Bool = config.rules.legacy.resendsWholeBacklog || broken.contains(.wholeBacklogResent)
    // Look up each proposal by its content ID, because on the leader, sending one proposal can commit others and remove them from
    // `inFlight`.
    for due in proposer.tick(resendTimeouts: timeouts, resendsAll: resendsAll) {
      guard let position = proposer.inFlight.firstIndex(where: { $0.entry.content == due }) else { continue }
      if let lostAt = proposer.inFlight[position].lostAt { retryAtNewIndex(position, lostAt: lostAt) } else { resend(position) }
    }
  }

  /// Resends a proposal for the same index, in case it or its answers were lost.
  private mutating func resend(_ position: Int) {
    let entry: Entry = proposer.inFlight[position].entry
    // If rejections report outcomes, a retry is resent to every node too, because any of them may know its outcome (rule E3).
    let isRetry: Bool = proposer.inFlight[position].attempt > 1
    if isRetry && retriesWithLeaderOnly && !config.rules.avoidsStalls { return sendToLeaderOnly(entry) }
    record(.fastProposalRepeated(index: entry.index, content: entry.content))
    broadcastProposal([entry], moveTerm: proposer[moveAt: position].term)
  }

  /// Retries a proposal at a new index after losing index `lostAt` to another value. Does nothing if the node cannot propose right now.
  ///
  /// - Parameter committed: The highest index that a rejection has just reported as committed, or 0.
  private mutating func retryAtNewIndex(_ position: Int, lostAt: LogIndex, committed: LogIndex = 0) {
    // A retry normally requires the last log entry to be from the current term (rule R2). With `avoidsStalls`, this check is skipped if the
    // retry is sent only to the leader: R2 restricts only voting, and the leader accepts a proposal from any node.
    let mayPropose: Bool = log.lastPosition.term == term || (config.rules.avoidsStalls && retriesWithLeaderOnly)
    let base: LogIndex = config.rules.avoidsStalls ? max(log.lastIndex, lostAt, committed) : log.lastIndex
    guard role == .leader || leader != noNode, mayPropose, let aim = nextTargetIndexInWindow(after: base) else { return }
    let skipped: LogIndex = retriesWithLeaderOnly ? Self.indexesToSkip(afterLosses: proposer.inFlight[position].attempt) : 0
    let index = min(aim + skipped, max(aim, base + config.fastWindow))
    let reason: ChoiceReason? = index > aim ? .aimsAhead(losses: proposer.inFlight[position].attempt) : reasonToSkip(to: index)
    if let reason { record(.reasoned(reason)) }
    proposer.aim(position, at: index)
    let pending = proposer.inFlight[position]
    let outcome = FastOutcome.reproposed(content: pending.entry.content, from: lostAt, to: index)
    fastOutcomes.append(outcome)
    record(.proposalSettled(outcome))
    record(.fastProposed(index: index, content: pending.entry.content, attempt: pending.attempt))
    if retriesWithLeaderOnly { sendToLeaderOnly(pending.entry) } else { broadcastProposal([pending.entry]) }
  }

  /// Whether a proposal that lost its index is resent only to the leader, instead of to every node.
  private var retriesWithLeaderOnly: Bool { policies.retry == .retryAtOnce && role == .follower && leader != noNode }

  /// How many indexes a retry skips, because the leader's log grows while it is on its way: 0, 1, 3, 7 and so on up to 255.
  private static func indexesToSkip(afterLosses losses: Int) -> LogIndex {
    let doublingsMax: Int = 8
    return (1 << LogIndex(min(losses - 1, doublingsMax))) - 1
  }

  /// Rule L1: sends a proposal only to the leader. The proposal still targets a single index: the leader either appends the entry at that
  /// index immediately or doesn't append it at all.
  private mutating func sendToLeaderOnly(_ entry: Entry) {
    var message = Message(kind: .fastProposal, to: leader, from: id, index: entry.index, entries: [entry])
    message.isForLeaderOnly = true
    message.wantsDirectCommit = asksForDirectCommits
    send(message)
  }

  /// Immediately retries each proposal whose index was just taken by another entry. Applies only when retries go to the leader alone
  /// rather than to every node. Such retries need no backoff, because the leader orders competing proposals.
  mutating func retryLostProposals(committed: LogIndex = 0) {
    guard retriesWithLeaderOnly, !proposer.isInOrder else { return }
    for position in proposer.inFlight.indices where proposer.inFlight[position].ticks == 0 {
      if let lostAt = proposer.inFlight[position].lostAt { retryAtNewIndex(position, lostAt: lostAt, committed: committed) }
    }
  }

  /// Chooses a new index inside the fast window for a proposal that lost its previous index to another value.
  ///
  /// The first choice is ``nextTargetIndex(after:)``, but its result can stay outside the window indefinitely, for two reasons (rule L5).
  /// First, the result depends on the free indexes that other nodes suggest in their rejections, and those suggestions cannot be trusted.
  /// Second, truncated entries that were kept as self-approved entries can lie beyond the window.
  ///
  /// The second choice is the next free index, ignoring the other nodes' suggestions. The last resort is the highest index in the window
  /// for which this node has no proposal in flight, preferably an index with no self-approved entry. Proposing there makes the leader
  /// decide all lower indexes, so the log and the window advance even if the proposal loses again.
  ///
  /// - Returns: Nil if this node already has a proposal in flight at every index in the window. Those proposals will advance the window.
  private mutating func nextTargetIndexInWindow(after base: LogIndex) -> LogIndex? {
    let first = base + 1
    let last = base + config.fastWindow
    let preferred = nextTargetIndex(after: base)
    if preferred <= last { return preferred }
    let held = max(base, slots.lastIndex, proposer.lastIndex) + 1
    if held <= last { return held }
    let live = Set(proposer.inFlight.indices.map { proposer.inFlight[$0].entry.index })
    let free = (first...last).reversed().filter { !live.contains($0) }
    return free.first { slots.entry(at: $0) == nil } ?? free.first
  }
}
