/// The Raft state machine of one node (etcd/raft's `raft` struct). It consumes messages and ticks, updates its state and queues outgoing
/// messages.
///
/// ```
///             times out,                receives votes
///             requests votes            from a quorum
///  follower ───────────────▶ candidate ───────────────▶ leader
///     ▲    (pre-candidate first, with pre-vote)            │
///     └──────────── sees a higher term, or its leader ─────┘
/// ```
///
/// Many read-only methods are declared `mutating` because they run for every message, and the compiler would otherwise copy the whole state
/// for each call.
///
/// Each concern has its own file: election, replication, following, snapshots, reads, transfer and membership. The folder `FastTrack` adds
/// proposing, voting, deciding, committing and recovery.
///
/// Three kinds of line change nothing in a node that ships. `record`, `trace` and `observe` tell observers what has happened. `broken`
/// injects a bug for tests (a *mutant*): `broken.mutated(x)` returns `x` in a correct node. `legacy` replays the runs of old releases.
@usableFromInline
package struct Replica: Sendable {
  package let config: Config
  let policies: Policies
  package var id: NodeID { config.id }
  package internal(set) var term: Term = 0
  /// The highest term whose write has been acknowledged (rule R19).
  var durableTerm: Term = 0
  /// The candidate that the node voted for in the current term, or `noNode`.
  package internal(set) var vote: NodeID = noNode
  /// The leader of the current term, or `noNode` if it is unknown.
  package internal(set) var leader: NodeID = noNode
  /// The node's role and role-specific state.
  package internal(set) var state = RoleState.follower
  /// The Raft log. Its entries are *leader-approved*: a leader has appended them.
  package var log: RaftLog
  /// The *self-approved* entries: fast proposals and truncated entries that the node keeps beyond the end of the log, in one *slot* per
  /// index.
  package internal(set) var slots: SelfApprovedSlots
  /// The configuration and each member's progress.
  package internal(set) var tracker: ProgressTracker
  /// This node's in-flight fast proposals.
  package var proposer: FastProposer
  /// Unused without `ProtocolRules.commitsDirectly`.
  package internal(set) var direct = DirectState()
  package internal(set) var isLearner = false

  /// Whether this node and its leader both have `ProtocolRules.votesByContentID` enabled (rule E2).
  var leaderAcceptsVotesByID: Bool = false
  var lastVoteTarget: LastVoteTarget?
  var messages: [Message] = []
  var messagesAfterAppend: [Message] = []
  /// The lengths that the two queues had at the last `Ready`. The next queues reserve as much.
  var messageCountLast: Int = 0
  var messageAfterAppendCountLast: Int = 0
  /// Read requests that this node received as leader before it had committed an entry in its term (etcd/raft's `pendingReadIndexMessages`).
  package internal(set) var postponedReads: [Message] = []
  package internal(set) var readStates: [ReadState] = []
  var fastOutcomes: [FastOutcome] = []
  var fastHandovers: [FastHandover] = []
  var placements: [Placement] = []
  /// The number of the next entry that this node forwards. No two runs of a node use the same numbers (rule D4).
  var nextProposalNumber: UInt64 = 0
  var appendedForwards = AppendedForwards()
  package internal(set) var unplacedForwards = UnplacedForwards()
  /// The term that the node started in. It has forgotten what it appended up to then (rule E13).
  var termAtStart: Term = 0
  @Boxed var reads: OpenReads
  /// Whether the application has reported a snapshot's arrival in this run, and so can be relied on to report every transfer (rule D10).
  package internal(set) var hearsSnapshotReports: Bool = false
  /// A request for a newer snapshot, to be delivered in the next `Ready`.
  var snapshotRequest: SnapshotRequest?

  /// Ticks since the last contact with the leader or, on the leader, since the last quorum check.
  package var electionElapsed = 0
  /// The election timeout in ticks, randomized again in each term.
  package var randomizedElectionTimeout = 0
  /// The ticks left of the node's promise to elect no other leader (rule T1). Unlike `electionElapsed`, it survives a change of term.
  package internal(set) var promiseTicks: Int = 0
  var draws: UInt64 = 0

  /// Safety rules that are deliberately disabled. Empty in a correct node.
  package var broken: BrokenRules = []

  /// The state after the previous step, used for invariant checks in tests and simulations. Nil in production, where the checks are off.
  var stateBeforeStep: MonotonicState?
  /// Whether the node checks its invariants after each step.
  package var checksItself: Bool { stateBeforeStep != nil }

  /// The reason the node halted, or nil if it is running.
  package internal(set) var haltReason: String?
  /// Whether it halted because it has lost acknowledged state (rule D6).
  var hasLostState: Bool = false
  /// Whether the application has yet to store that. Until then it is not told of the halt, because it might stop at once.
  package internal(set) var isStoringLoss: Bool = false
  package internal(set) var decisions: [Decision] = []
  package internal(set) var directCommit = DirectCommitMark()
  var logger: (any RaftLogger)?
  var traceLogger: (any TraceLogger)?
  /// The recorder of the node's inputs, if any.
  var recorder: (any InputRecorder)? {
    didSet { isRecorded = recorder != nil }
  }
  /// Caches `recorder != nil`. This is checked for every input, and reading ``recorder`` would copy it.
  private(set) var isRecorded = false

  /// - Parameter entropy: Random bits that differ at each start.
  init(
    config: Config, storage: AnyStorage, initial: InitialState, logger: (any RaftLogger)?, traceLogger: (any TraceLogger)?,
    entropy: UInt64, broken: BrokenRules
  ) throws(RaftError) {
    self.config = config
    policies = Policies(of: config)
    self.logger = logger
    self.broken = broken
    self.traceLogger = traceLogger
    do { log = try RaftLog(storage: storage, applyingSizeMax: config.committedSizePerReadyMax) } catch { throw .storage(error) }
    slots = SelfApprovedSlots(stored: initial.slots)
    tracker = ProgressTracker(inflightMessagesMax: config.inflightMessagesMax, inflightBytesMax: config.inflightBytesMax)
    let incarnation: UInt64 = config.enableFastPath ? broken.mutated(incarnation: initial.hardState.incarnation + 1) : 0
    proposer = FastProposer(node: config.id, incarnation: incarnation)
    if !config.rules.legacy.resendsWholeBacklog { proposer.resendTimer = ResendTimer() }
    // A start count could not tell this run's requests from an earlier run's, because a crash can lose it (rules D4, D9).
    let firstNumber: UInt64 = 1 + entropy % (numberMax / 2)
    reads = OpenReads(firstNumber: firstNumber)
    nextProposalNumber = firstProposalNumber(drawn: firstNumber)
    try requireSameFastPath(as: initial)
    slots.keepsFormer = broken.restoresFormerSlots
    try tracing(as: .start) { replica throws(RaftError) in
      try replica.start(from: initial)
      return .index(replica.log.applied)
    }
  }

  /// Loads the stored state and becomes a follower with no leader.
  private mutating func start(from initial: InitialState) throws(RaftError) {
    trace(.initState)
    try restoreMembership(initial.confState)
    try load(initial.hardState)
    if !config.rules.legacy.needsAtomicWrites { try catchUpWithLog() }
    try loadApplied()
    slots.removeCovered(through: log.lastIndex)
    // A slot must not hold a moved entry (rule E10.1), but the storage may come from a node that did not know that.
    for entry in slots.entries where entry.content.isMoved && !entry.isAllowedInSlot(broken) { slots.remove(at: entry.index) }
    becomeFollower(term: term, leader: noNode)
    termAtStart = term
    assumePromiseAfterRestart()
    let last = log.lastPosition
    let peers = tracker.voterNodes.map { $0.hexadecimalName }.joined(separator: ",")
    note(
      .info,
      "newRaft \(name) [peers: [\(peers)], term: \(term), commit: \(log.committed), applied: \(log.applied), "
        + "lastindex: \(last.index), lastterm: \(last.term)]")
    if initial.hardState.marksLostState { haltAfterEarlierLoss() }
  }

  /// Whether the storage holds nothing from a leader, but at most what a bootstrap leaves: membership changes or a snapshot at index 1,
  /// both of term 1. A later snapshot may hide a leader's entries.
  func holdsOnlyBootstrap(_ initial: InitialState) throws(RaftError) -> Bool {
    try newestPlainEntry() == nil && initial.slots.isEmpty && log.firstIndex <= 2 && log.lastPosition.term <= 1
  }

  /// Rule R17: `Config.enableFastPath` must not change once the storage holds anything from a leader. Until then, a node that was
  /// started with the wrong setting can be corrected.
  private func requireSameFastPath(as initial: InitialState) throws(RaftError) {
    if broken.contains(.otherFastPathAccepted) { return }
    let newest = try newestPlainEntry()
    let wasFast = initial.hardState.incarnation > 0 || !initial.slots.isEmpty || newest?.content.isNone == false
    if config.enableFastPath {
      if !wasFast && newest != nil {
        throw .fastPathMismatch("storage was written with the fast track off; enableFastPath must stay off (R17)")
      }
    } else if wasFast, try !holdsOnlyBootstrap(initial) {
      throw .fastPathMismatch("storage was written with the fast track on; enableFastPath must stay on (R17)")
    }
  }

  /// Returns the last stored entry that is not a configuration change. Such an entry has a content ID only if it was written with the fast
  /// track enabled. The caller can therefore use it to tell whether `Config.enableFastPath` was on when the storage was written.
  private func newestPlainEntry() throws(RaftError) -> Entry? {
    var index = log.lastIndex
    while index >= log.firstIndex {
      let entries: [Entry]
      do { entries = try log.storage.entries(from: index, to: index + 1, sizeInBytesMax: .max) } catch { throw .storage(error) }
      if let entry = entries.first, !entry.kind.isConfChange { return entry }
      index -= 1
    }
    return nil
  }

  private mutating func load(_ state: HardState) throws(RaftError) {
    if state.isEmpty { return }
    // Rule D1: a snapshot may have been stored without the commit index that covers it.
    let isBehindSnapshot: Bool = state.commit < log.committed && config.rules.legacy.needsAtomicWrites
    if isBehindSnapshot || state.commit > log.lastIndex {
      throw .halted("\(name) state.commit \(state.commit) is out of range [\(log.committed), \(log.lastIndex)]")
    }
    log.commit(to: state.commit)
    term = state.term
    durableTerm = state.term
    vote = broken.contains(.voteForgotten) || state.marksLostState ? noNode : state.voteOrNoNode
  }

  /// Initializes the applied index from `Config.applied`.
  ///
  /// After a crash, the stored commit index can be lower than the applied index, because it is not synced and may be written after the
  /// application's state. Without the fast track, every applied entry is classically committed, so the commit index is raised to the
  /// applied index. With the fast track, an applied entry may be only fast-committed, so the commit index is left unchanged (rule R15).
  private mutating func loadApplied() throws(RaftError) {
    if config.applied > log.lastIndex && !(fastPath && holdsDemotedEntries(through: config.applied)) {
      throw .halted(
        "\(name) applied \(config.applied) is out of range [\(log.applied), \(log.lastIndex)]: the log is older than the state machine, "
          + "so it has lost entries; remove this node from the cluster, and add it again under a new ID")
    }
    if !fastPath { log.commit(to: config.applied) }
    if config.applied > 0 { log.applied(to: config.applied, sizeInBytes: 0) }
    if config.rules.sharesCommitInElections { try recommitAppliedConfChanges() }
  }

  /// Whether every index from the end of the log through `last` has a slot with an entry of an earlier term. Only that explains a log that
  /// ends before the applied index: a later leader truncated fast-committed entries, and they were kept in slots (rules R7, R15).
  private func holdsDemotedEntries(through last: LogIndex) -> Bool {
    if !broken.isSound { return true }
    return (log.lastIndex + 1...last).allSatisfy { index in
      guard let entry: Entry = slots.entry(at: index) else { return false }
      return entry.term < term
    }
  }

  /// The node's ID as it appears in etcd/raft's log messages.
  var name: String { id.hexadecimalName }

  /// Whether the fast track is enabled (rule R17).
  var fastPath: Bool { config.enableFastPath }

  @inline(__always)
  package var hardState: HardState {
    // Rule R15: persist the classic commit index, never the fast commit index.
    let commit = broken.contains(.hardStateStoresFast) ? min(log.knownCommit, log.lastIndex) : log.committed
    return HardState(term: term, vote: hasLostState ? HardState.lostStateMark : vote, commit: commit, incarnation: proposer.incarnation)
  }

  @inline(__always)
  var softState: SoftState { SoftState(leader: leader.ifAny, role: role) }
}

extension Replica {
  /// Logs a message, if the node has a logger.
  @inline(__always)
  func note(_ level: LogLevel, _ text: @autoclosure () -> String) {
    if let logger { logger.log(level, text()) }
  }

  /// Records a decision if `Config.recordsDecisions` is set. If the decision is expensive to build, check that setting before calling.
  @inline(__always)
  mutating func record(_ decision: Decision) {
    if config.recordsDecisions { decisions.append(decision) }
  }

  /// Halts the node after an invariant violation, since continuing could be unsafe.
  mutating func halt(_ reason: String) {
    guard haltReason == nil else { return }
    haltReason = reason
    record(.halted(reason: reason))
    note(.error, "\(name) stopped: \(reason)")
  }

  /// The error with which a halted node refuses an input.
  func refusal(afterHalt reason: String) -> RaftError { isStoringLoss ? .halting(reason) : .halted(reason) }

  /// Handles a failed storage read. After a transient error, the node keeps running but pauses storage reads. After a permanent error, the
  /// node halts.
  mutating func handleReadFailure(_ what: String, _ error: StorageError) {
    guard error.isTransient else { return halt("cannot read \(what): \(error)") }
    if log.readPause.isActive { return }
    log.readPause.begin(error, ticksMax: config.electionTicks)
    record(.readFailed(what: what, error: error, retryTicks: log.readPause.ticksLeft))
    note(.warning, "\(name) cannot read \(what), and tries again after \(log.readPause.ticksLeft) ticks: \(error)")
  }

  /// Retries the work that was blocked while storage reads were paused after a failure.
  mutating func resumeReading() {
    resolveProposals()
    withLeadership { replica, leadership in
      if replica.maybeCommit(&leadership) { replica.releasePostponedReads(&leadership) }
      replica.advanceFastTrack(&leadership)
      replica.broadcastAppend(&leadership)
    }
  }

  /// Enters term 1 during bootstrap, unless the node has reached a term, and may have voted in it. The election timeout is preserved, so
  /// that timing doesn't depend on how the node obtained its configuration.
  mutating func enterFirstTerm() {
    let timeout: Int = randomizedElectionTimeout
    let drawCount: UInt64 = draws
    let erasesVote: Bool = config.rules.legacy.foundsUnchecked || broken.contains(.bootstrapErasesVote)
    becomeFollower(term: erasesVote ? 1 : max(term, 1), leader: noNode)
    randomizedElectionTimeout = timeout
    draws = drawCount
  }

  /// Returns a pseudorandom number below `bound`, determined by the node's seed and the number of previous draws.
  mutating func draw(below bound: Int) -> Int {
    draws += 1
    return Int(UInt64.drawn(seed: config.seed, ordinal: draws, subject: id.value) % UInt64(bound))
  }
}
