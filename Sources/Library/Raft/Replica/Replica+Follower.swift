/// A node's two commit indexes (rule R15).
struct CommitIndexes {
  var classic: LogIndex
  var fast: LogIndex
}

extension Replica {
  /// Handles a current-term message as a follower.
  mutating func stepFollower(_ message: Message) throws(RaftError) {
    switch message.kind {
    case .propose: if !dropsAsRepeat(message) { try forwardProposal(message) }
    case .append:
      follow(message.from)
      try handleAppend(message)
    case .heartbeat:
      follow(message.from)
      try handleHeartbeat(message)
    case .snapshot:
      follow(message.from)
      try handleSnapshot(message)
    case .transferLeader: forward(message, or: "dropping leader transfer msg")
    case .forgetLeader: forgetLeader()
    case .timeoutNow:
      note(
        .info,
        "\(name) [term \(term)] received MsgTimeoutNow from \(message.from.hexadecimalName) and starts an election to get leadership.")
      // Skip pre-vote: the leader requested this election, so there is no need to check whether the leader is still alive.
      hup(.transfer)
    case .readIndex: forward(message, or: "dropping index reading msg")
    case .readIndexResponse: takeReadIndex(message)
    case .appendResponse: if countsAsCopy(message) { countAcknowledgement(in: message) }
    case .hup, .beat, .vote, .voteResponse, .heartbeatResponse, .unreachable, .snapshotStatus, .checkQuorum, .preVote,
      .preVoteResponse, .storageAppend, .storageAppendResponse, .storageApply, .storageApplyResponse, .fastProposal, .fastVote:
      break
    }
  }

  private mutating func follow(_ newLeader: NodeID) {
    electionElapsed = 0
    leader = newLeader
  }

  private mutating func forwardProposal(_ message: Message) throws(RaftError) {
    if leader == noNode {
      note(.info, "\(name) no leader at term \(term); dropping proposal")
      throw .proposalDropped(.noLeader)
    }
    if config.disableProposalForwarding {
      note(.info, "\(name) not forwarding to leader \(leader.hexadecimalName) at term \(term); dropping proposal")
      throw .proposalDropped(.forwardingDisabled(leader: leader))
    }
    var message = message
    message.to = leader
    // The proposer sends nothing again to this other leader.
    if message.from != id { message.resendTerm = 0 }
    send(message)
  }

  /// Sends a request on to the leader. Without a leader, it logs `consequence` and drops the request.
  private mutating func forward(_ message: Message, or consequence: String) {
    if leader == noNode {
      note(.info, "\(name) no leader at term \(term); \(consequence)")
      return
    }
    var message = message
    message.to = leader
    send(message)
  }

  private mutating func forgetLeader() {
    if config.readOnlyOption == .leaseBased || config.rules.usesTimedLeases {
      note(.error, "ignoring MsgForgetLeader due to ReadOnlyLeaseBased")
      return
    }
    guard leader != noNode else { return }
    note(.info, "\(name) forgetting leader \(leader.hexadecimalName) at term \(term)")
    leader = noNode
  }

  /// Throws if the message would advance the commit index beyond the end of the log, which no correct leader does. A commit index that this
  /// node has already reached is always accepted.
  private mutating func validateCommitIndexes(_ message: Message) throws(RaftError) {
    if message.commit > log.committed && message.commit > log.lastIndex && !broken.contains(.commitBeyondLogTaken) {
      throw .malformedMessage("\(message.kind) commits \(message.commit), beyond the last index \(log.lastIndex)")
    }
  }

  /// Takes the leader's commit indexes and responds, with a promise for its lease if it asks for one. On the fast track, also sends any
  /// votes that this leader has not had, and commits what the node can count itself.
  mutating func handleHeartbeat(_ message: Message) throws(RaftError) {
    noteVoteFormat(ofLeader: message)
    try validateCommitIndexes(message)
    noteMoveOffer(in: message)
    if matchesLeader(upTo: message) { learnCommitIndexes(message, lastMatching: log.lastIndex) }
    var response = Message(kind: .heartbeatResponse, to: message.from)
    if !message.context.isEmpty { response.context = message.context }
    response.leaderTick = makePromise(for: message)
    send(response)
    voteForHeldSlots()
    if config.rules.commitsDirectly { commitDirectly() }
  }

  /// Advances the fast commit index. A fast commit does not advance the classic commit index (rule R15).
  @inline(__always)
  mutating func raiseFastCommitIndex(to index: LogIndex) {
    log.commitFast(to: index)
    if broken.contains(.fastCommitRaisesCommit) { log.commit(to: min(index, log.lastIndex)) }
  }

  /// Rule R15: updates the classic and fast commit indexes together, clamping both to the last index known to match the leader's log.
  mutating func learnCommitIndexes(_ message: Message, lastMatching: LogIndex) {
    let committedBefore = log.committed
    let knownBefore = log.knownCommit
    let clamped = CommitIndexes(classic: min(message.commit, lastMatching), fast: min(message.fastCommit, lastMatching))
    let learned: CommitIndexes = mutated(learned: clamped, from: message)
    if committedBefore == 0 && mayBeInsideBootstrap(max(learned.classic, learned.fast)) { return }
    log.commit(to: learned.classic)
    if fastPath { raiseFastCommitIndex(to: learned.fast) }
    // Stop here if nothing new was committed. The fast commit index may have increased, but that commits nothing new unless it exceeds the
    // classic commit index.
    guard log.committed != committedBefore || log.knownCommit != knownBefore else { return }
    trace(.learn, in: .full)
    record(.frontiersLearned(leader: message.from, commit: log.committed, fast: log.fast))
    resolveProposals()
  }

  /// Appends the leader's entries if the log matches at the preceding index.
  mutating func handleAppend(_ message: Message) throws(RaftError) {
    noteVoteFormat(ofLeader: message)
    noteMoveOffer(in: message)
    if awaitsSnapshotWrite { return }
    if message.index < settledIndex {
      // The append starts below the commit index, so just tell the leader how far this log is committed.
      send(Message(kind: .appendResponse, to: message.from, index: settledIndex))
      return
    }
    let previous = EntryPosition(term: message.logTerm, index: message.index)
    guard try continuesLog(after: previous) else {
      rejectAppend(message, previous: previous)
      return
    }
    let lastNew = message.index + LogIndex(message.entries.count)
    let release: DirectRelease? = config.rules.commitsDirectly ? message.release : nil
    let isNew: Bool = release != nil && log.termOrZero(at: lastNew) != term
    try append(message.entries, lastNew: lastNew, from: message.from)
    if message.hasAttachments { takePlacements(from: message) }
    record(.appendAccepted(leader: message.from, previous: previous, last: lastNew, entries: message.entries.count))
    learnCommitIndexes(message, lastMatching: lastNew)
    acknowledge(through: lastNew, to: message.from)
    voteForHeldSlots()
    if let release { handleRelease(release, lastNew: lastNew, isNew: isNew) }
    if config.rules.commitsDirectly { commitDirectly() }
  }

  /// The index up to which the log can never change. That is the classic commit index, because the term of a fast-committed entry can
  /// still change (rule R15).
  @inline(__always)
  private var settledIndex: LogIndex { broken.contains(.appendShortcutReadsFast) ? log.knownCommit : log.committed }

  /// Raft's consistency check: whether the log has the entry that precedes those of an append.
  @inline(__always)
  private mutating func continuesLog(after previous: EntryPosition) throws(RaftError) -> Bool {
    try matches(previous) || (broken.contains(.previousEntryUnchecked) && previous.index <= log.lastIndex)
  }

  /// Acknowledges only the entries that are known to match the leader's.
  @inline(__always)
  private mutating func acknowledge(through lastMatching: LogIndex, to leader: NodeID) {
    send(Message(kind: .appendResponse, to: leader, index: broken.contains(.acknowledgesBeyondMatch) ? log.lastIndex : lastMatching))
  }

  /// Whether the log contains an entry with this index and term.
  ///
  /// - Throws: ``RaftError/storage(_:)`` if the entry is temporarily unreadable. The leader will retry.
  @inline(__always)
  mutating func matches(_ position: EntryPosition) throws(RaftError) -> Bool {
    do { return try log.matches(position) } catch { throw .storage(error) }
  }

  /// Rejects an append, with a hint of where the logs may match: the last entry whose index and term don't exceed those in the message.
  private mutating func rejectAppend(_ message: Message, previous: EntryPosition) {
    let ownTerm = log.termOrZero(at: message.index)
    note(
      .debug,
      "\(name) [logterm: \(ownTerm), index: \(message.index)] rejected MsgApp [logterm: \(message.logTerm), index: \(message.index)] from "
        + "\(message.from.hexadecimalName)")
    let hint = log.conflictByTerm(at: min(message.index, log.lastIndex), term: message.logTerm)
    record(.appendRejected(leader: message.from, previous: previous, ownTerm: ownTerm, hint: hint.index))
    send(
      Message(
        kind: .appendResponse, to: message.from, logTerm: hint.term, index: message.index, reject: true, rejectHint: hint.index))
  }

  /// Appends the entries that the log doesn't have yet. On the fast track, truncated entries beyond `lastNew` are kept as self-approved
  /// entries (rule R7).
  private mutating func append(_ entries: [Entry], lastNew: LogIndex, from leader: NodeID) throws(RaftError) {
    var found: LogIndex?
    do { found = try log.conflict(with: entries) } catch { throw .storage(error) }
    if broken.contains(.matchingTailCut), let first = entries.first { found = max(first.index, log.committed + 1) }
    guard let conflict = found, conflict <= lastNew else { return }
    if conflict <= log.committed {
      throw .malformedMessage("entry \(conflict) conflicts with a committed entry [committed(\(log.committed))]")
    }
    if conflict <= log.lastIndex {
      let existing = log.termOrZero(at: conflict)
      let conflicting = entries[Int(conflict - entries[0].index)].term
      note(.info, "found conflict at index \(conflict) [existing term: \(existing), conflicting term: \(conflicting)]")
    }
    let isConflict = conflict <= log.lastIndex
    let new = entries.part(Int(conflict - entries[0].index)..<entries.count)
    if config.rules.sharesCommitInElections && conflict <= log.applied { try requireNoConfChangeAtAppliedIndex(new) }
    if fastPath && (isConflict || !slots.isEmpty) { try requireSamePayloads(new) }
    let cut = try entriesToDemote(above: lastNew)
    if isConflict && config.recordsDecisions { recordTruncation(from: conflict, by: leader, keeping: cut, taking: new) }
    logTruncation(before: conflict)
    log.append(new)
    defer { trace(.accept, demoting: cut) }
    guard fastPath else { return }
    if config.rules.yieldsUnderContention { proposer.contention.note(new, of: id, leader: leader) }
    if policies.stepsAside && config.rules.legacy.stepsAsideWithoutProof { stepAsideIfDiskLags(behind: new) }
    recordReplacedSlots(through: lastNew, by: leader)
    slots.removeCovered(through: lastNew, cancelsInserts: !config.rules.legacy.writesCoveredSlots)
    // Rule R7: keep the truncated entries as self-approved entries. Also keep the existing self-approved entries after the conflict.
    demote(mutated(truncated: cut, isConflict: isConflict))
  }

  private mutating func logTruncation(before index: LogIndex) {
    if index == log.unstable.offset + LogIndex(log.unstable.held.count) { return }
    if index <= log.unstable.offset {
      note(.info, "replace the unstable entries from index \(index)")
    } else {
      note(.info, "truncate the unstable entries before index \(index)")
    }
  }
}
