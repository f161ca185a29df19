extension Replica {
  /// Sends every follower its missing entries, or an empty append carrying the classic and fast commit indexes.
  mutating func broadcastAppend(_ leadership: inout Leadership) {
    var batch = AppendBatch()
    for position in tracker.progress.indices where tracker.progress.ids[position] != id {
      guard maybeSendAppend(position, evenIfEmpty: true, batch: &batch, &leadership) else { continue }
      // Send the entries that did not fit into that append now, instead of a round trip later: for example, a large fast proposal after the
      // empty entry with which the leader filled a gap. With a window of 0, a follower that is being resent entries after a rejection or a
      // loss gets no more until it acknowledges some.
      if config.rules.avoidsDelays && tracker.progress.next(at: position) <= log.lastIndex {
        sendRemainingEntries(position, resendWindow: 0, &leadership)
      }
    }
  }

  /// Sends a follower its missing entries, or an empty append carrying the classic and fast commit indexes.
  mutating func sendAppend(_ position: Int, _ leadership: inout Leadership) {
    _ = maybeSendAppend(position, evenIfEmpty: true, &leadership)
  }

  /// Sends a follower the next entries, unless flow control forbids it.
  ///
  /// - Returns: whether a message was sent.
  mutating func maybeSendAppend(_ position: Int, evenIfEmpty: Bool, _ leadership: inout Leadership) -> Bool {
    var batch = AppendBatch()
    return maybeSendAppend(position, evenIfEmpty: evenIfEmpty, batch: &batch, &leadership)
  }

  /// Sends a follower the next entries, reusing `batch` for followers with the same next index.
  private mutating func maybeSendAppend(_ position: Int, evenIfEmpty: Bool, batch: inout AppendBatch, _ leadership: inout Leadership)
    -> Bool
  {
    if tracker.progress.isPaused(at: position) { return false }
    let next = tracker.progress.next(at: position)
    let isThrottled = tracker.progress.isThrottled(at: position)
    if !evenIfEmpty && next == log.lastIndex + 1 { return false }
    if batch.first != next || batch.omitsEntries != isThrottled {
      do throws(StorageError) {
        let previousTerm = try log.term(at: next - 1)
        if !evenIfEmpty && isThrottled { return false }
        // If the in-flight window is full, send only empty appends, so that the follower can still respond.
        let entries = isThrottled ? [] : try log.entries(from: next, sizeInBytesMax: config.sizePerMessageMax)
        batch = AppendBatch(first: next, previousTerm: previousTerm, entries: entries, omitsEntries: isThrottled)
      } catch {
        // A transient read failure doesn't mean that the entries were compacted, so it doesn't call for a snapshot.
        if !error.isTransient { return sendSnapshot(position, &leadership) }
        handleReadFailure("entries that a peer lacks", error)
        return false
      }
    }
    if batch.entries.isEmpty && !evenIfEmpty { return false }
    if leadership.direct.released >= next && batch.release === nil {
      let release: DirectRelease? = leadership.direct.release(from: next, through: next - 1 + LogIndex(batch.entries.count))
      batch.release = release.map { MessageAttachments(release: $0) }
    }
    send(&batch, to: tracker.progress.ids[position], offersMoves: leadership.moves.isOffered)
    tracker.progress[at: position].sentEntries(batch.entries.count, bytes: batch.payloadBytes)
    tracker.progress[at: position].sentCommit(log.committed)
    tracker.progress[at: position].sentFast(log.fast)
    return true
  }

  @inline(__always)
  private mutating func send(_ batch: inout AppendBatch, to peer: NodeID, offersMoves: Bool) {
    var message = Message(
      kind: .append, to: peer, logTerm: batch.previousTerm, index: batch.first - 1, entries: batch.entries, commit: log.committed,
      fastCommit: log.fast)
    if let release: MessageAttachments = batch.release { message = message.attaching(release) }
    message.allowsMoves = offersMoves
    send(consume message)
  }

  /// Sends a heartbeat to every peer. It identifies the newest pending read (``ReadOnlyRequests/context``).
  mutating func broadcastHeartbeat(_ leadership: Leadership) {
    let context: [UInt8] = leadership.readOnly.context
    for position in tracker.progress.indices where tracker.progress.ids[position] != id {
      sendHeartbeat(position, context: context, tick: leadership.lease.now, offersMoves: leadership.moves.isOffered)
    }
  }

  /// - Parameter tick: The leader's clock, from which a lease is counted.
  private mutating func sendHeartbeat(_ position: Int, context: [UInt8], tick: UInt64, offersMoves: Bool) {
    // Clamp the classic and fast commit indexes to the match index, because the follower may not have the entries after it (rule R15).
    let match = tracker.progress[at: position].match
    let sent: CommitIndexes = mutated(sent: CommitIndexes(classic: min(log.committed, match), fast: min(log.fast, match)))
    var message = Message(kind: .heartbeat, to: tracker.progress.ids[position], commit: sent.classic, fastCommit: sent.fast)
    if !config.rules.legacy.trustsHeartbeats { message.logTerm = log.termOrZero(at: message.acknowledgedIndex) }
    if !context.isEmpty { message.context = context }
    message.allowsMoves = offersMoves
    // Rule T3: only a follower that has stored this term and an entry keeps its promise after a restart.
    if config.rules.usesTimedLeases && match > 0 { message.leaderTick = tick }
    send(message)
    tracker.progress[at: position].sentCommit(sent.classic)
    tracker.progress[at: position].sentFast(sent.fast)
  }

  /// Handles an append response from a follower or from the leader itself.
  mutating func handleAppendResponse(_ message: Message, _ position: Int, _ leadership: inout Leadership) {
    tracker.progress[at: position].recentActive = true
    if message.reject && !broken.contains(.refusedAppendCounts) {
      handleAppendRejection(message, position, &leadership)
      return
    }
    let isProbing = tracker.progress[at: position].state == .probe
    guard tracker.progress[at: position].maybeUpdate(message.index) || (tracker.progress[at: position].match == message.index && isProbing)
    else { return }
    let inflightCount: Int = tracker.progress.inflightCount(at: position)
    resumeReplication(message, position)
    if !leadership.snapshots.isEmpty && !config.rules.legacy.expectsEveryReport {
      leadership.snapshots.forgetFinished(progress: tracker.progress)
    }
    let freedCount: Int = inflightCount - tracker.progress.inflightCount(at: position)
    let isOwn = message.from == id
    let didCommit: Bool = maybeCommit(&leadership)
    if didCommit { releasePostponedReads(&leadership) }
    if didCommit && !defersCommitIndex {
      broadcastAppend(&leadership)
    } else if !isOwn && canBumpCommitIndexes(position) {
      // The follower may not have the latest classic and fast commit indexes. Send them now instead of with the next heartbeat.
      sendAppend(position, &leadership)
    }
    if fastPath { advanceFastTrack(&leadership) }
    // The acknowledgement may have made room in the window for several messages.
    guard !isOwn, let position = tracker.progress.position(of: message.from) else { return }
    // While entries are being resent, each acknowledged append allows two new ones, as in TCP's slow start.
    sendRemainingEntries(position, resendWindow: max(inflightCount + freedCount, 1), &leadership)
    if message.from == leadership.transferee && isTransferTargetCaughtUp(position) {
      note(.info, "\(name) sent MsgTimeoutNow to \(message.from.hexadecimalName) after received MsgAppResp")
      sendTimeoutNow(to: message.from, &leadership)
    }
  }

  /// Whether the leader can delay announcing its commit index until the next append or heartbeat. This is the case if message merging is
  /// enabled and all committed entries are already fast-committed, because followers can apply such entries without the announcement.
  @inline(__always)
  private var defersCommitIndex: Bool { config.rules.mergesMessages && log.committed <= log.fast }

  /// Whether an empty append would tell a follower of a commit that it has not been sent.
  private mutating func canBumpCommitIndexes(_ position: Int) -> Bool {
    (!defersCommitIndex && tracker.progress[at: position].canBumpCommit(log.committed))
      || (fastPath && tracker.progress[at: position].canBumpFast(log.fast))
  }

  /// Moves a follower that has acknowledged new entries to the state `replicate`, or frees its acknowledged appends there.
  private mutating func resumeReplication(_ message: Message, _ position: Int) {
    switch tracker.progress[at: position].state {
    case .probe: tracker.progress[at: position].becomeReplicate()
    case .snapshot where tracker.progress[at: position].match + 1 >= log.firstIndex:
      // The follower can now catch up from the log, so resume replication even if the snapshot it installed is not the one this leader
      // sent.
      note(
        .debug,
        "\(name) recovered from needing snapshot, resumed sending replication messages to \(message.from.hexadecimalName) "
          + "[\(tracker.progress[at: position])]")
      tracker.progress[at: position].becomeProbe()
      tracker.progress[at: position].becomeReplicate()
    case .snapshot: break
    case .replicate: tracker.progress[at: position].inflights.freeTo(message.index)
    }
  }

  /// Searches for the point where the logs diverge, skipping whole terms (Raft thesis, section 3.5).
  private mutating func handleAppendRejection(_ message: Message, _ position: Int, _ leadership: inout Leadership) {
    let from = message.from.hexadecimalName
    note(
      .debug,
      "\(name) received MsgAppResp(rejected, hint: (index \(message.rejectHint), term \(message.logTerm))) from \(from) "
        + "for index \(message.index)")
    if rejectsAcknowledgedIndex(message, position) { return }
    var hint = message.rejectHint
    if message.logTerm > 0 { hint = log.conflictByTerm(at: hint, term: message.logTerm).index }
    if broken.contains(.staleRefusalsHeeded) { tracker.progress[at: position].becomeProbe() }
    let sent: LogIndex = tracker.progress.next(at: position) - 1
    guard tracker.progress[at: position].maybeDecrease(rejected: message.index, matchHint: hint) else { return }
    note(.debug, "\(name) decreased progress of \(from) to [\(tracker.progress[at: position])]")
    stopPipelining(position, sent: sent)
    sendAppend(position, &leadership)
  }

  /// Rule R6: commits the highest index replicated on a quorum, if its entry is from the leader's term (Raft thesis, section 3.6.2).
  ///
  /// - Returns: Whether the commit index advanced.
  mutating func maybeCommit(_ leadership: inout Leadership) -> Bool {
    defer { trace(.commit, in: .etcd) }
    let from = log.committed
    // Usually an acknowledgement doesn't advance the commit index, which is quick to see.
    let evidence: ClassicCommit? = tracker.mayCommit(beyond: from) ? classicCommit(at: tracker.committedIndex) : nil
    guard let commit: ClassicCommit = mutated(evidence), commit.isOfThisTerm else { return false }
    let index: LogIndex = commit.index
    log.commit(to: index)
    trace(.commit, in: .full)
    if config.recordsDecisions {
      record(.committedClassic(from: from, to: index, count: count { tracker.progress.hasMatched(index, $0) ? true : nil }))
    }
    resolveProposals()
    if config.rules.commitsDirectly { finishReleasedEntries(&leadership) }
    noteFastTrackState(&leadership)
    return true
  }

  /// Notes whether the entry at `index`, which a quorum has acknowledged, is from the leader's term, as it must be to commit. Nil if the
  /// index is already committed or beyond the log.
  @inline(__always)
  mutating func classicCommit(at index: LogIndex) -> ClassicCommit? {
    guard index > log.committed, index <= log.lastIndex else { return nil }
    return ClassicCommit(index: index, isOfThisTerm: (try? log.matches(EntryPosition(term: term, index: index))) == true)
  }

  mutating func handleHeartbeatResponse(_ message: Message, _ position: Int, _ leadership: inout Leadership) {
    tracker.progress[at: position].recentActive = true
    tracker.progress[at: position].messageAppendFlowPaused = false
    // Send an append even if the in-flight window is full, since the in-flight messages may have been lost. In that case the append
    // carries no entries, but the follower's response frees space in the window.
    if tracker.progress[at: position].match < log.lastIndex || tracker.progress[at: position].state == .probe {
      sendAppend(position, &leadership)
    }
    countPromise(in: message, &leadership)
    confirmReads(message, &leadership)
  }

  /// Handles the transport's report that a member is unreachable.
  mutating func handleUnreachable(_ message: Message, _ position: Int) {
    // Fall back to probing, since pipelined appends would probably be lost too.
    stopPipelining(position, sent: tracker.progress.next(at: position) - 1)
    note(
      .debug,
      "\(name) failed to send message to \(message.from.hexadecimalName) because it is unreachable [\(tracker.progress[at: position])]")
  }
}

/// Rule R6: an index that a quorum has acknowledged commits if its entry is from the leader's term.
struct ClassicCommit {
  var index: LogIndex
  var isOfThisTerm: Bool
}

/// The contents of one append message, cached for reuse across followers.
private struct AppendBatch {
  /// The index of the first entry, or 0 if the batch is unset.
  var first: LogIndex = 0
  /// The term of the entry before `first`.
  var previousTerm: Term = 0
  var entries: [Entry] = []
  /// Whether the entries were omitted because the in-flight window is full.
  var omitsEntries = false
  var payloadBytes: UInt64 = 0
  /// The attachments with the entries' ``DirectRelease``, which all appends of the batch share.
  var release: MessageAttachments?

  init() {}

  init(first: LogIndex, previousTerm: Term, entries: [Entry], omitsEntries: Bool) {
    self.first = first
    self.previousTerm = previousTerm
    self.entries = entries
    self.omitsEntries = omitsEntries
    payloadBytes = entries.payloadSizeInBytes
  }
}
