/// Tracks a node's own fast proposals: their content IDs and target indexes (rules L1, L2, L6).
package struct FastProposer: Hashable, Sendable {
  /// A proposal whose outcome is not yet known.
  package struct Pending: Hashable, Sendable {
    /// The proposed entry. Its index is the one that the proposal currently targets, or 0 during a backoff.
    package var entry: Entry
    /// The number of indexes the proposal has targeted.
    package var attempt = 1
    /// Ticks since the last transmission or, once the proposal has lost its index, ticks until the retry or the handover.
    var ticks = 0
    /// Ticks since the proposal was made. Counted only with `ProtocolRules.boundsProposals`.
    package var age: Int = 0
    /// The previous target index, at which another value was committed. Set only while the proposal is backing off or awaits its handover.
    var lostAt: LogIndex?
    /// The value of `ContentionDetector.foreignEntryCount` (the number of appended entries that came from other nodes) when the proposal
    /// was made.
    var foreignEntryCountBefore: UInt64 = 0
    package internal(set) var move = PendingMove()
    /// Whether the term has changed since the proposal was made.
    var hasOutlivedLeader: Bool = false
    /// Whether the outcome is known and the proposal is awaiting removal.
    var isResolved = false

    init(entry: Entry) {
      self.entry = entry
    }
  }

  let node: NodeID
  /// The number of times the node has been started from this storage, or 0 if the fast track is off.
  package internal(set) var incarnation: UInt64
  /// Whether the current value of `incarnation` has been persisted.
  var isIncarnationStable = false
  /// Whether the application has forced new proposals onto the classic track.
  var isSuspended = false
  /// The proposals in flight, oldest first.
  var inFlight = FrontTrimmedArray<Pending>()
  /// Whether every proposal in flight still targets its first index, and those indexes ascend. That spares most scans of `inFlight`.
  private(set) var isInOrder: Bool = true
  /// How many proposals in flight are marked as resolved.
  var resolvedCount: Int = 0
  /// The proposals that lost their indexes and have yet to be submitted as classic proposals (rule E4).
  var lost: [Pending] = []
  package var pending: [Pending] { lost.isEmpty ? inFlight.elements : lost + inFlight.elements }
  package var pendingCount: Int { lost.count + inFlight.count }
  /// The lowest index targeted by a proposal, or `LogIndex.max` if there is none.
  var firstIndex: LogIndex = .max
  /// The highest index targeted by a proposal, or 0 if there is none.
  var lastIndex: LogIndex = 0
  /// The highest index that other nodes have reported as occupied when rejecting this node's proposals in this term (rule L5).
  package var taken: LogIndex = 0
  /// Whether the leader of this term offers to move losing proposals (rule E10.2).
  package internal(set) var isMoveOffered: Bool = false
  /// Only in replays of 0.11 and earlier: whether the last leader that this node heard from, or was, offered moves.
  package internal(set) var wasMoveOffered: Bool = false
  /// The highest index that moved entries of the proposals in flight are expected to take (rule L6).
  package internal(set) var reserved: LogIndex = 0
  /// The index up to which the committed log has been searched for this node's moved entries.
  var searched: LogIndex = 0

  /// Nil in a replay of a release that resent every proposal on a timer of its own.
  var resendTimer: ResendTimer?

  /// Detects concurrent proposals from other nodes.
  package var contention = ContentionDetector()

  /// The number of content IDs assigned since the node last started.
  package var sequence: UInt64 = 0

  init(node: NodeID, incarnation: UInt64) {
    self.node = node
    self.incarnation = incarnation
  }

  /// Returns a new unique content ID, or `.none` if the fast track is off.
  mutating func nextContent() -> ContentID {
    if incarnation == 0 { return .none }
    sequence += 1
    return ContentID(node: node, incarnation: incarnation, sequence: sequence)
  }

  /// Advances the backoffs and the timer for resending by one tick.
  ///
  /// - Parameter resendsAll: Whether every proposal is resent after the shortest timeout, as in a replay or a mutant.
  /// - Returns: The IDs of the proposals that are due to be resent, or to be retried at a new index.
  mutating func tick(resendTimeouts: ClosedRange<Int>, resendsAll: Bool) -> [ContentID] {
    var due: [ContentID] = []
    for position in inFlight.indices {
      if inFlight[position].lostAt == nil {
        inFlight[position].ticks += 1
        let isResent: Bool =
          if resendsAll {
            inFlight[position].ticks >= resendTimeouts.lowerBound
          } else {
            isOldestWaiting(position) && resendTimer?.tick(timeouts: resendTimeouts) == true
          }
        guard isResent else { continue }
        inFlight[position].ticks = 0
      } else {
        inFlight[position].ticks = max(inFlight[position].ticks - 1, 0)
        guard inFlight[position].ticks == 0 else { continue }
      }
      due.append(inFlight[position].entry.content)
    }
    return due
  }

  /// Whether every earlier proposal in flight is backing off, so that the timer for resending is this one's.
  private func isOldestWaiting(_ position: Int) -> Bool { (0..<position).allSatisfy { inFlight[$0].lostAt != nil } }

  private mutating func noteAnswer(to position: Int) {
    guard isOldestWaiting(position), inFlight[position].lostAt == nil else { return }
    let waitedTicks: Int = inFlight[position].ticks
    let hasSuccessor: Bool = position + 1 < inFlight.count
    resendTimer?.noteAnswer(after: waitedTicks, hasSuccessor: hasSuccessor)
  }

  /// Notes that the proposals in flight were made to an earlier leader.
  mutating func noteNewTerm() {
    resendTimer?.noteNewTerm()
    for position in inFlight.indices { inFlight[position].hasOutlivedLeader = true }
  }
}

extension FastProposer {
  /// Starts tracking a proposal that targets `entry.index`. `moveTerm` is the term whose leader may append it at a later index if it loses
  /// this one, or 0.
  package mutating func add(_ entry: Entry, moveTerm: Term = 0) {
    if inFlight.isEmpty {
      resendTimer?.suspectsLoss = false
    } else if entry.index <= inFlight[inFlight.count - 1].entry.index {
      isInOrder = false
    }
    inFlight.append(Pending(entry: entry))
    inFlight[inFlight.count - 1].move.term = moveTerm
    inFlight[inFlight.count - 1].foreignEntryCountBefore = contention.foreignEntryCount
    firstIndex = min(firstIndex, entry.index)
    lastIndex = max(lastIndex, entry.index)
  }

  /// Assigns a new target index to a proposal that lost its previous index to another value.
  mutating func aim(_ position: Int, at index: LogIndex) {
    inFlight[position].lostAt = nil
    inFlight[position].ticks = 0
    inFlight[position].attempt += 1
    isInOrder = false
    inFlight[position].entry.index = index
    firstIndex = min(firstIndex, index)
    lastIndex = max(lastIndex, index)
  }

  /// Delays the retry of a proposal by `ticks` ticks, after the proposal has lost its index to another value.
  mutating func backOff(_ position: Int, ticks: Int) {
    noteAnswer(to: position)
    inFlight[position].lostAt = inFlight[position].entry.index
    inFlight[position].ticks = ticks
    inFlight[position].entry.index = 0
    isInOrder = false
  }

  /// Resends a proposal at the next tick, if the timer is its own.
  mutating func resendSoon(_ position: Int, retransmitTicks: Int) {
    if resendTimer == nil {
      inFlight[position].ticks = min(retransmitTicks, tickCountMax) - 1
    } else if isOldestWaiting(position) {
      resendTimer?.suspectsLoss = true
    }
  }

  /// Injects the bug `refusalMovesProposal` for tests: a proposal gives up its index although nothing has committed there.
  mutating func moveProposal(at index: LogIndex) {
    guard let position = inFlight.indices.first(where: { inFlight[$0].entry.index == index && inFlight[$0].lostAt == nil }) else { return }
    backOff(position, ticks: 1)
  }

  /// Marks a proposal as resolved. The next ``removeResolved()`` removes it.
  mutating func markResolved(_ position: Int) {
    if inFlight[position].isResolved { return }
    noteAnswer(to: position)
    resolvedCount += 1
    inFlight[position].isResolved = true
  }

  /// Removes the resolved proposals. If they are not the oldest, this takes linear time, so call it only once per message.
  mutating func removeResolved() {
    var oldestCount: Int = 0
    while oldestCount < inFlight.count && inFlight[oldestCount].isResolved { oldestCount += 1 }
    if oldestCount > 0 { inFlight.removeFirst(oldestCount) }
    if oldestCount < resolvedCount { inFlight.removeAll { $0.isResolved } }
    resolvedCount = 0
    firstIndex = .max
    lastIndex = 0
    if isInOrder && !inFlight.isEmpty {
      firstIndex = inFlight[0].entry.index
      lastIndex = inFlight[inFlight.count - 1].entry.index
      return
    }
    for position in inFlight.indices where inFlight[position].lostAt == nil {
      firstIndex = min(firstIndex, inFlight[position].entry.index)
      lastIndex = max(lastIndex, inFlight[position].entry.index)
    }
    checkOrder()
  }

  /// Recomputes ``isInOrder``: whether every proposal in flight still targets its first index, and those indexes ascend.
  mutating func checkOrder() {
    isInOrder = inFlight.indices.allSatisfy { position in
      let hasFirstTarget: Bool = inFlight[position].attempt == 1 && inFlight[position].lostAt == nil
      return hasFirstTarget && (position == 0 || inFlight[position - 1].entry.index < inFlight[position].entry.index)
    }
  }
}

/// A proposal that has lost its index is handed over to the leader, and one that is too old expires (rule E4).
extension FastProposer {
  /// Queues a proposal for the classic track, after it has lost `proposal.entry.index` to another value.
  mutating func addLost(_ proposal: Pending) {
    var proposal: Pending = proposal
    proposal.lostAt = proposal.entry.index
    proposal.ticks = 0
    proposal.entry.index = 0
    lost.append(proposal)
  }

  /// Ends a proposal in flight, and queues it for the classic track.
  mutating func markLost(_ position: Int) {
    addLost(inFlight[position])
    markResolved(position)
  }

  /// Removes and returns the first `count` lost proposals.
  mutating func removeLost(_ count: Int) -> [Pending] {
    defer { lost.removeFirst(count) }
    return Array(lost[..<count])
  }

  /// Delays sending the proposals that lost their indexes to the leader until the next tick. The first one holds up the rest.
  mutating func postponeHandover() { lost[0].ticks = 1 }

  /// Ages every proposal by one tick, and removes and returns those that are `ticksMax` ticks old.
  mutating func age(ticksMax: Int) -> [Pending] {
    for position in lost.indices {
      lost[position].age += 1
      lost[position].ticks = 0
    }
    var expired: [Pending] = lost.filter { $0.age >= ticksMax }
    lost.removeAll { $0.age >= ticksMax }
    for position in inFlight.indices {
      inFlight[position].age += 1
      guard inFlight[position].age >= ticksMax else { continue }
      expired.append(inFlight[position])
      markResolved(position)
    }
    if !expired.isEmpty { removeResolved() }
    return expired
  }
}

/// The leader may move a proposal that has lost its index to a later one (rule E10).
extension FastProposer {
  subscript(moveAt position: Int) -> PendingMove {
    get { inFlight[position].move }
    set { inFlight[position].move = newValue }
  }

  /// The position of a proposal in flight. They are in the order of their content IDs.
  package func position(of content: ContentID) -> Int? {
    let position: Int = inFlight.partitionPoint { $0.entry.content < content }
    return position < inFlight.count && inFlight[position].entry.content == content ? position : nil
  }
}
