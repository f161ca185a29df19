/// Tracks proposals and determines their outcomes from a node's ``Ready`` values.
///
/// ```swift
/// let number = tracker.follow(try node.propose(payload), payload: payload)
/// // …
/// for (number, outcome) in tracker.outcomes(in: ready) { answer(number, outcome) }
/// // With every tick of the node:
/// for (number, outcome) in tracker.tick() { answer(number, outcome) }
/// ```
///
/// The leader tells a follower where it has appended a forwarded proposal. If that news is lost with the leader, or the leader runs
/// etcd/raft, the outcome is unknown. A fast proposal keeps its tracking number when it continues on the classic track (``FastHandover``).
public struct ProposalTracker: Sendable {
  private struct Appended {
    var number: UInt64
    var term: Term
    var content: ContentID
    /// The payload if the proposal was forwarded, or nil if this node appended it as the leader.
    var forwardedPayload: [UInt8]?

    /// The proposal's outcome, given the entry that has committed at its index.
    func outcome(once entry: Entry) -> ProposalOutcome {
      // Compare content IDs if the proposal has one, because recovery changes an entry's term but preserves its content ID (rule R10).
      let isSame: Bool = content.isNone ? entry.term == term : entry.content == content
      guard let forwardedPayload else { return isSame ? .committed(entry.index) : .lost }
      // A forwarded proposal is never known to be lost, because the network may have duplicated it.
      let hasPayload: Bool = entry.kind.isConfChange || entry.data == forwardedPayload
      return isSame && hasPayload ? .committed(entry.index) : .unknown
    }
  }

  private struct Forwarded {
    var number: UInt64
    var payload: [UInt8]
  }

  private var fast: [ContentID: UInt64] = [:]
  /// The fast proposals that the node has given up on. They may only be late, so the tracker waits for them as long as for any other.
  private var abandoned: [ContentID: UInt64] = [:]
  /// The proposals that a leader has appended, by index. An index can have several from different terms, and any of them may still commit.
  private var appended: [LogIndex: [Appended]] = [:]
  /// The forwarded proposals whose index is not known yet, by the number in their receipt.
  private var forwarded: [UInt64: Forwarded] = [:]
  /// The tracking number of the latest proposal.
  private var count: UInt64 = 0
  /// Outcomes that are already known but have not been returned yet.
  private var known: [(UInt64, ProposalOutcome)] = []
  /// The proposals that are no longer tracked, but not yet removed. Removing each by itself would search all the others.
  private var forgotten: Set<UInt64> = []
  /// The value of `count` at each of the latest ticks, oldest first.
  private var countsAtTicks: [UInt64] = []
  private var ticksMax: Int = 100

  /// Creates a tracker that gives up on a proposal after 100 ticks, which is ten default election timeouts.
  public init() {}

  /// Creates a tracker that gives up on a proposal after `ticksMax` calls of ``tick()``.
  public init(ticksMax: Int) { self.ticksMax = ticksMax }

  /// Advances the tracker's clock. Call this with every tick of the node, because no ``Ready`` tells of a forwarded proposal that the
  /// network or the leader has dropped.
  ///
  /// - Returns: ``ProposalOutcome/unknown`` for each proposal that has waited too long, in proposal order. These are no longer tracked.
  public mutating func tick() -> [(UInt64, ProposalOutcome)] {
    countsAtTicks.append(count)
    guard countsAtTicks.count >= ticksMax else { return [] }
    let lastExpired: UInt64 = countsAtTicks.removeFirst()
    if !forgotten.isEmpty { removeForgotten() }
    var open: [UInt64] = Array(fast.values) + Array(abandoned.values)
    for entries in appended.values { open += entries.map { $0.number } }
    open += forwarded.values.map { $0.number }
    let expired: [UInt64] = open.filter { $0 <= lastExpired }.sorted()
    if !expired.isEmpty { keepOpenProposals { $0 > lastExpired } }
    return expired.map { ($0, .unknown) }
  }

  /// Starts tracking a proposal.
  ///
  /// - Returns: A tracking number, which increases by one with each call.
  public mutating func follow(_ receipt: ProposalReceipt, payload: [UInt8]) -> UInt64 {
    count += 1
    track(count, receipt, payload: payload)
    return count
  }

  /// Files a proposal under what will identify it in a `Ready`: its content ID, its index, or its number as a forwarded proposal.
  private mutating func track(_ number: UInt64, _ receipt: ProposalReceipt, payload: [UInt8]) {
    switch receipt {
    case .fast(let content): fast[content] = number
    case .appended(let index, let term, let content):
      appended[index, default: []].append(Appended(number: number, term: term, content: content))
    case .forwarded(_, let proposalNumber?): forwarded[proposalNumber] = Forwarded(number: number, payload: payload)
    case .forwarded: known.append((number, .unknown))
    case .replaced: known.append((number, .lost))
    }
  }

  /// Returns the outcomes that `ready` resolves, with their tracking numbers, in proposal order.
  public mutating func outcomes(in ready: Ready) -> [(UInt64, ProposalOutcome)] {
    for handover in ready.fastHandovers {
      if let number: UInt64 = fast.removeValue(forKey: handover.content) { track(number, handover.receipt, payload: handover.payload) }
    }
    for placement in ready.placements { place(placement) }
    var outcomes: [(UInt64, ProposalOutcome)] = []
    swap(&outcomes, &known)
    for outcome in ready.fastOutcomes {
      switch outcome {
      case .committed(let content, let index):
        if let number: UInt64 = fast.removeValue(forKey: content) { outcomes.append((number, .committed(index))) }
      case .unknown(let content, _): abandoned[content] = fast.removeValue(forKey: content)
      case .reproposed: break
      }
    }
    if let snapshot = ready.snapshot { reportUnknown(through: snapshot.index, &outcomes) }
    if !appended.isEmpty {
      for position in ready.committedEntries.indices { compare(ready.committedEntries[position], &outcomes) }
    }
    if !abandoned.isEmpty {
      for entry in ready.committedEntries {
        if let number: UInt64 = abandoned.removeValue(forKey: entry.content) { outcomes.append((number, .committed(entry.index))) }
      }
    }
    if !forgotten.isEmpty { outcomes.removeAll { forgotten.remove($0.0) != nil } }
    return outcomes.count > 1 ? outcomes.sorted { $0.0 < $1.0 } : outcomes
  }

  /// Stops tracking a proposal.
  public mutating func forget(_ number: UInt64) {
    guard number <= count else { return }
    forgotten.insert(number)
    let trackedCount: Int = fast.count + abandoned.count + appended.count + forwarded.count + known.count
    if 2 * forgotten.count >= trackedCount { removeForgotten() }
  }

  private mutating func removeForgotten() {
    let numbers: Set<UInt64> = forgotten
    forgotten = []
    keepOpenProposals { !numbers.contains($0) }
    known.removeAll { numbers.contains($0.0) }
  }

  private mutating func keepOpenProposals(where isKept: (UInt64) -> Bool) {
    fast = fast.filter { isKept($0.value) }
    abandoned = abandoned.filter { isKept($0.value) }
    appended = appended.mapValues { $0.filter { isKept($0.number) } }.filter { !$0.value.isEmpty }
    forwarded = forwarded.filter { isKept($0.value.number) }
  }

  /// Reports an unknown outcome for every proposal that a snapshot may include, because a snapshot doesn't record which entries it
  /// contains.
  private mutating func reportUnknown(through index: LogIndex, _ outcomes: inout [(UInt64, ProposalOutcome)]) {
    for (place, entries) in appended where place <= index {
      outcomes += entries.map { ($0.number, .unknown) }
      appended[place] = nil
    }
    outcomes += forwarded.values.map { ($0.number, .unknown) }
    forwarded = [:]
    outcomes += abandoned.values.map { ($0, .unknown) }
    abandoned = [:]
  }

  /// Tracks a forwarded proposal by its index, now that the leader has said where it appended it. `placement.number` is the node's number
  /// from the receipt, and `own.number` is the tracking number that the caller knows.
  private mutating func place(_ placement: Placement) {
    guard let own: Forwarded = forwarded.removeValue(forKey: placement.number) else { return }
    let placed = Appended(number: own.number, term: placement.position.term, content: placement.content, forwardedPayload: own.payload)
    appended[placement.position.index, default: []].append(placed)
  }

  /// Settles the proposals that were appended at a committed entry's index, by whether each is that entry.
  private mutating func compare(_ entry: Entry, _ outcomes: inout [(UInt64, ProposalOutcome)]) {
    guard let proposals: [Appended] = appended.removeValue(forKey: entry.index) else { return }
    for proposal in proposals { outcomes.append((proposal.number, proposal.outcome(once: entry))) }
  }
}
