/// One node's state machine (etcd/raft's `raft` struct): a message or a tick in, changed state and queued messages out.
///
/// ```
///             times out,                receives votes
///             asks for votes            of a quorum
///  follower ───────────────▶ candidate ───────────────▶ leader
///     ▲    (pre-candidate first, with pre-vote)            │
///     └──────────── sees a higher term, or its leader ─────┘
/// ```
///
/// Many methods that change nothing are `mutating` all the same: they run with each message, and the compiler gives a method that is not
/// `mutating` a copy of the whole state.
///
/// One file for each concern: election, replication, following, snapshots, reads, transfer, membership; and for the fast track: proposing,
/// voting, deciding, recovering.
@usableFromInline
package struct Replica: Sendable {
  package let config: Config
  /// The node.
  package var id: NodeID { config.id }
  /// The latest term seen.
  package internal(set) var term: Term = 0
  /// Whom the node voted for in that term.
  package internal(set) var vote: NodeID = noNode
  /// The leader of the term, as far as known.
  package internal(set) var leader: NodeID = noNode
  /// The node's role, with what only a node in this role has.
  package internal(set) var state = RoleState.follower
  /// The leader-approved log.
  package var log: RaftLog
  /// The self-approved entries above it.
  package internal(set) var slots: SelfApprovedSlots
  /// The membership and the members' progress.
  package internal(set) var tracker: ProgressTracker
  /// This node's own fast proposals whose outcome it does not know.
  package var proposer: FastProposer
  /// Whether the node itself is a learner.
  package internal(set) var isLearner = false

  var lastVotingOccasion: VotingOccasion?
  var messages: [Message] = []
  var messagesAfterAppend: [Message] = []
  /// How many messages the last ready took, for room for the next ones.
  private var messageCountLast = 0
  private var messageAfterAppendCountLast = 0
  /// Reads that came to this node as a leader and wait for an entry of its term to be committed. They outlast a change of role: if the node
  /// leads again, its first commit answers them (etcd/raft's `pendingReadIndexMessages`).
  package internal(set) var postponedReads: [Message] = []
  var readStates: [ReadState] = []
  var fastOutcomes: [FastOutcome] = []
  /// What the application is to be asked for.
  var snapshotRequest: SnapshotRequest?

  /// Ticks since the last contact with the leader, or, at a leader, since the last quorum check.
  package var electionElapsed = 0
  /// The election timeout in ticks, drawn anew in each term.
  package var randomizedElectionTimeout = 0
  private var draws: UInt64 = 0

  /// Safety rules that are switched off on purpose; none in a correct node.
  package var broken: BrokenRules = []

  /// What the last step left, at a node that checks itself: in tests and simulations. Nil in a user's
  /// program, where nothing is checked.
  var stateBeforeStep: MonotonicState?
  /// Whether the node checks its own state after each step.
  package var checksItself: Bool { stateBeforeStep != nil }

  /// Why the node stopped itself, if it did.
  package internal(set) var haltReason: String?
  var decisions: [Decision] = []
  var logger: (any RaftLogger)?
  var traceLogger: (any TraceLogger)?
  /// Who takes note of the node's inputs, if anybody does.
  var recorder: (any InputRecorder)? {
    didSet { isRecorded = recorder != nil }
  }
  /// Whether anybody does. Every input asks, and to look into ``recorder`` would copy it.
  private(set) var isRecorded = false

  init(
    config: Config, storage: AnyStorage, initial: InitialState, logger: (any RaftLogger)?, traceLogger: (any TraceLogger)? = nil,
    broken: BrokenRules = []
  ) throws(RaftError) {
    self.config = config
    self.logger = logger
    self.broken = broken
    self.traceLogger = traceLogger
    do { log = try RaftLog(storage: storage, applyingSizeMax: config.committedSizePerReadyMax) } catch { throw .storage(error) }
    slots = SelfApprovedSlots(stored: initial.slots)
    tracker = ProgressTracker(inflightMessagesMax: config.inflightMessagesMax, inflightBytesMax: config.inflightBytesMax)
    let incarnation = broken.contains(.incarnationForgotten) ? 1 : initial.hardState.incarnation + 1
    proposer = FastProposer(node: config.id, incarnation: config.enableFastPath ? incarnation : 0)
    if !broken.contains(.otherFastPathAccepted) { try requireSameFastPath(as: initial) }
    slots.keepsFormer = broken.contains(.formerSlotContentWins)
    try tracing(as: .start) { replica throws(RaftError) in
      try replica.start(from: initial)
      return .index(replica.log.applied)
    }
  }

  /// Takes over what storage holds, and follows nobody yet.
  private mutating func start(from initial: InitialState) throws(RaftError) {
    trace(.initState)
    try restoreMembership(initial.confState)
    try load(initial.hardState)
    try loadApplied()
    slots.removeCovered(through: log.lastIndex)
    becomeFollower(term: term, leader: noNode)
    let last = log.lastPosition
    let peers = tracker.voterNodes.map(\.hexadecimalName).joined(separator: ",")
    note(
      .info,
      "newRaft \(name) [peers: [\(peers)], term: \(term), commit: \(log.committed), applied: \(log.applied), "
        + "lastindex: \(last.index), lastterm: \(last.term)]")
  }

  /// Rule R17: the fast path is on or off for the life of a storage.
  private func requireSameFastPath(as initial: InitialState) throws(RaftError) {
    let newest = try newestPlainEntry()
    let wasFast = initial.hardState.incarnation > 0 || !initial.slots.isEmpty || newest?.content.isNone == false
    if config.enableFastPath {
      if !wasFast && newest != nil {
        throw .fastPathMismatch("storage was written with the fast path off; enableFastPath must stay off (R17)")
      }
    } else if wasFast {
      throw .fastPathMismatch("storage was written with the fast path on; enableFastPath must stay on (R17)")
    }
  }

  /// The last stored entry that is no conf change: whether it has a name tells which setting wrote it.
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
    if state.commit < log.committed || state.commit > log.lastIndex {
      throw .halted("\(name) state.commit \(state.commit) is out of range [\(log.committed), \(log.lastIndex)]")
    }
    log.committed = state.commit
    term = state.term
    vote = broken.contains(.voteForgotten) ? noNode : state.voteOrNoNode
  }

  /// Takes over how far the application is.
  ///
  /// What it has applied was committed, but the commit index that said so may have been lost with a crash: it may be written later than the
  /// application's state, and need not be forced to disk. Without the fast track it is therefore raised to what is applied. With it, what is
  /// applied may be committed on the fast track only, and the classic frontier stays where it is (rule R15).
  private mutating func loadApplied() throws(RaftError) {
    if !fastPath && config.applied > log.committed {
      if config.applied > log.lastIndex {
        throw .halted("\(name) applied \(config.applied) is out of range [\(log.applied), \(log.lastIndex)]")
      }
      log.committed = config.applied
    }
    if config.applied > 0 { log.applied(to: config.applied, sizeInBytes: 0) }
  }

  /// The node's name in etcd/raft's log lines.
  var name: String { id.hexadecimalName }

  /// Whether the fast track exists for this node (rule R17).
  var fastPath: Bool { config.enableFastPath }

  /// What must be durable.
  @inline(__always)
  package var hardState: HardState {
    // Rule R15: the classic frontier.
    let commit = broken.contains(.hardStateStoresFast) ? min(log.frontier, log.lastIndex) : log.committed
    return HardState(term: term, vote: vote, commit: commit, incarnation: proposer.incarnation)
  }

  /// What an application may want to know.
  @inline(__always)
  var softState: SoftState { SoftState(leader: leader.ifAny, role: role) }
}

extension Replica {
  /// Writes a line to the node's logger.
  @inline(__always)
  func note(_ level: LogLevel, _ text: @autoclosure () -> String) {
    if let logger { logger.log(level, text()) }
  }

  /// Keeps a record of a decision, if they are wanted. Where a record is costly to make, the caller asks first.
  @inline(__always)
  mutating func record(_ decision: Decision) {
    if config.recordsDecisions { decisions.append(decision) }
  }

  /// Stops the node: it saw what must never be, and whatever it did next could do harm.
  mutating func halt(_ reason: String) {
    guard haltReason == nil else { return }
    haltReason = reason
    record(.halted(reason: reason))
    note(.error, "\(name) stopped: \(reason)")
  }

  /// Takes it that something could not be read. A disk that fails is left alone for a while, and the node goes on; what is gone for ever stops it.
  mutating func noteUnreadable(_ what: String, _ error: StorageError) {
    guard error.isTransient else { return halt("cannot read \(what): \(error)") }
    if log.readPause.isActive { return }
    log.readPause.begin(error, ticksMax: config.electionTicks)
    record(.readFailed(what: what, error: error, retryTicks: log.readPause.ticksLeft))
    note(.warning, "\(name) cannot read \(what), and tries again after \(log.readPause.ticksLeft) ticks: \(error)")
  }

  /// Goes on with what waited for the disk.
  mutating func resumeReading() {
    settleProposals()
    lead { replica, leadership in
      if replica.maybeCommit(&leadership) { replica.releasePostponedReads(&leadership) }
      replica.advanceFastTrack(&leadership)
      replica.broadcastAppend(&leadership)
    }
  }

  /// Enters the term of a bootstrap. No new election timeout is drawn for it: a node times out alike, however it came to its members.
  mutating func enterFirstTerm() {
    let (timeout, drawCount) = (randomizedElectionTimeout, draws)
    becomeFollower(term: 1, leader: noNode)
    (randomizedElectionTimeout, draws) = (timeout, drawCount)
  }

  /// A random number below `bound`, a function of the node's seed and the number of draws before it.
  mutating func draw(below bound: Int) -> Int {
    draws += 1
    return Int(UInt64.drawn(seed: config.seed, ordinal: draws, subject: id.value) % UInt64(bound))
  }

  /// Queues a message: at once, or, if it promises something, behind the writes that it promises (rules R11, R18).
  mutating func send(_ message: consuming Message) {
    if message.from == noNode { message.from = id }
    message.fastPath = fastPath
    if message.kind.carriesSenderTerm && !(message.kind == .fastVote && message.reject) { message.term = term }
    trace(sending: message)
    if waitsForWrites(message.kind) && !(broken.leavesEarly(message.kind) && message.to != id) {
      if messagesAfterAppend.capacity == 0 { messagesAfterAppend.reserveCapacity(messageAfterAppendCountLast) }
      messagesAfterAppend.append(message)
    } else {
      if messages.capacity == 0 { messages.reserveCapacity(messageCountLast) }
      messages.append(message)
    }
  }

  /// Notes how many messages there are, before they are taken.
  mutating func noteMessageCount() {
    messageCountLast = messages.count
    messageAfterAppendCountLast = messagesAfterAppend.count
  }

  /// Whether a message promises what is not durable yet (``MessageKind/promise``).
  @inline(__always)
  private func waitsForWrites(_ kind: MessageKind) -> Bool {
    switch kind.promise.order {
    case .atOnce: false
    case .afterIncarnation: !proposer.isIncarnationStable
    case .afterWrites: kind != .vote || holdsVoteRequests
    }
  }

  /// Rule R18. Where storage writes are synchronous, a ready is written before its messages are sent, so that nothing need be held back.
  @inline(__always)
  private var holdsVoteRequests: Bool {
    config.asyncStorageWrites && !config.sendsVoteRequestsBeforeDurable
  }
}

extension MessageKind {
  /// Kinds that are sent with the sender's term. Votes have the term of their campaign, what is passed on to the leader has none.
  fileprivate var carriesSenderTerm: Bool {
    switch self {
    case .vote, .preVote, .voteResponse, .preVoteResponse, .propose, .readIndex, .fastProposal: false
    case .hup, .beat, .append, .appendResponse, .snapshot, .heartbeat, .heartbeatResponse, .unreachable, .snapshotStatus, .checkQuorum,
      .transferLeader, .timeoutNow, .readIndexResponse, .storageAppend, .storageAppendResponse, .storageApply, .storageApplyResponse,
      .forgetLeader, .fastVote:
      true
    }
  }
}

extension Replica: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(term)
    for node in [vote, leader] { encoder.encode(node) }
    encoder.encode(state)
    encoder.encode(log)
    encoder.encode(slots)
    encoder.encode(tracker.config)
    // A new leader begins anew.
    if role == .leader { encoder.encode(tracker.progress) }
    encoder.encode(proposer)
    encoder.encode(isLearner)
    // One of an earlier term is like none: the next one differs from it in any case.
    encoder.encode(lastVotingOccasion?.term == term ? lastVotingOccasion : nil)
    encoder.encode(messages)
    encoder.encode(messagesAfterAppend)
    encoder.encode(postponedReads)
    encoder.encode(haltReason != nil)
    encodeClocks(into: &encoder)
  }

  private func encodeClocks(into encoder: inout StateEncoder) {
    // A leader that was heard of lately keeps others from being elected (check-quorum's lease), if leaders do step down.
    if !encoder.omits(.clocks) || config.checkQuorum || role == .leader { encoder.encode(electionElapsed) }
    if !encoder.omits(.clocks) {
      encoder.encode(randomizedElectionTimeout)
      encoder.encode(draws)
    }
  }
}

extension Replica: StateArchivable {
  /// Hands over all but the configuration, and what is there for people only. What is in storage is kept beside it.
  package mutating func pass(through archive: inout some StateArchive) {
    archive.pass(&term)
    archive.pass(&vote)
    archive.pass(&leader)
    archive.pass(&state)
    archive.pass(&log)
    archive.pass(&slots)
    archive.pass(&tracker)
    archive.pass(&proposer)
    archive.pass(&isLearner)
    archive.pass(&lastVotingOccasion, blank: VotingOccasion(term: 0, leader: noNode)) { $0.pass(&$1) }
    passQueues(through: &archive)
    // Recordings have it here, whatever the role.
    var outgrown = snapshotOutgrown
    archive.pass(counter: &outgrown)
    lead { $1.snapshotOutgrown = outgrown }
    archive.pass(natural: &electionElapsed)
    archive.pass(natural: &randomizedElectionTimeout)
    archive.pass(counter: &draws)
    archive.pass(&haltReason, blank: "") { $0.pass(&$1) }
  }

  /// What the next ready takes.
  private mutating func passQueues(through archive: inout some StateArchive) {
    archive.pass(&messages)
    archive.pass(&messagesAfterAppend)
    archive.pass(&postponedReads)
    archive.pass(&readStates, blank: ReadState(index: 0, requestContext: []))
    archive.pass(&fastOutcomes, blank: .unknown(content: .none, index: 0))
    archive.pass(&snapshotRequest, blank: SnapshotRequest(node: noNode, newerThan: 0)) { $0.pass(&$1) }
  }
}
