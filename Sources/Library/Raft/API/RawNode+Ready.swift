extension RawNode {
  /// Returns the outstanding work. Unless storage writes are asynchronous, the application must process it and call ``advance()`` before
  /// calling this method again.
  public mutating func ready() -> Ready {
    checkCompaction()
    var ready = Ready()
    collect(into: &ready)
    if slotCheck.isActive || !slotCheck.heldVotes.isEmpty { exchangeHeldVotes(in: &ready) }
    if replica.traces(.full) { trace(&ready) }
    noteInput(.ready)
    return consume ready
  }

  /// Traces a `Ready`, which is `inout` only to avoid a copy. `isWritten` says whether a ``traceWrite()`` will follow for it: always with
  /// synchronous writes, and otherwise only if it has a message for the append thread.
  @inline(never)
  private mutating func trace(_ ready: inout Ready) {
    let isWritten = !isAsync || ready.messages.contains { $0.kind == .storageAppend }
    replica.trace(.ready, in: .full, .work(committed: ready.committedEntries, isWritten: isWritten))
  }

  /// Fills `ready` with the pending writes, committed entries, results and messages, and marks them as handed to the application.
  private mutating func collect(into ready: inout Ready) {
    replica.trace(.ready, in: .etcd)
    if replica.log.unstable.hasNextEntries { ready.entries = replica.log.unstable.nextEntries }
    let delaysSlots = replica.broken.contains(.slotsWrittenAfterEntries) && !ready.entries.isEmpty
    if !delaysSlots && replica.slots.hasNextWrites { ready.slotWrites = replica.slots.nextWrites }
    let deliversEntries: Bool = replica.log.applying < replica.log.knownCommit && !awaitsDurableTerm && !replica.hasLostState
    if deliversEntries {
      do { ready.committedEntries = try replica.log.nextCommittedEntries(allowUnstable: appliesUnstable) } catch {
        replica.handleReadFailure("the entries to apply", error)
      }
    }
    let hasMovedEntry: Bool = replica.fastPath && ready.committedEntries.hasMovedEntry
    if hasMovedEntry { Self.restoreProposedIDs(in: &ready.committedEntries) }
    if deliversEntries && ready.committedEntries.isEmpty && hasEntriesToApply { replica.halt("storage has none of the entries to apply") }
    if replica.log.hasNextOrInProgressSnapshot { takeSnapshot(into: &ready) }
    let writesNewTerm = replica.term != previousHardState.term
    takeState(into: &ready)
    takeResults(into: &ready)
    takeMessages(into: &ready, writesNewTerm: writesNewTerm)
    replica.log.unstable.acceptInProgress()
    if !delaysSlots { replica.slots.acceptWrites() }
    if let last = ready.committedEntries.last?.index {
      replica.log.acceptApplying(to: last, sizeInBytes: ready.committedEntries.sizeInBytes, allowUnstable: appliesUnstable)
    }
  }

  private mutating func takeSnapshot(into ready: inout Ready) {
    guard let snapshot: Snapshot = replica.log.unstable.nextSnapshot else { return }
    ready.snapshot = snapshot
    memberships.add(snapshot.confState, from: snapshot.index)
  }

  /// Clears the mark from the content IDs of entries that the leader moved to a later index, so that the application finds the ID from its
  /// receipt (rule E10.5). This copies the array.
  @inline(never)
  private static func restoreProposedIDs(in entries: inout [Entry]) {
    for position in entries.indices where entries[position].content.isMoved {
      entries[position].content = entries[position].content.original
    }
  }

  @inline(__always)
  var hasEntriesToApply: Bool {
    guard replica.log.applying < replica.log.knownCommit else { return false }
    return replica.haltReason == nil && replica.log.hasNextCommittedEntries(allowUnstable: appliesUnstable) && !awaitsDurableTerm
  }

  /// Rule R19: nothing is applied until the current term is durable. Otherwise a crash could return the node to a term before the commit,
  /// whose leader may lack the applied entry.
  @inline(__always)
  var awaitsDurableTerm: Bool {
    guard replica.config.appliesAfterTermIsDurable, replica.durableTerm < replica.term, !isFounding else { return false }
    return !replica.broken.contains(.appliedBeforeTermDurable)
  }

  /// Whether entries that are not yet durable may be delivered to the application.
  @inline(__always)
  private var appliesUnstable: Bool {
    replica.config.deliversUnwrittenEntries || isFounding || replica.broken.contains(.unwrittenEntriesApplied)
  }

  /// Whether this is a replay of a release whose first `Ready` delivered the bootstrap's entries before they were written (see rule D7).
  @inline(__always)
  private var isFounding: Bool {
    replica.config.rules.legacy.foundsInOneReady && replica.durableTerm == 0 && !isAsync && replica.term == 1 && replica.leader == noNode
  }

  /// Messages that are sent before the state they depend on is durable. Always empty in a correct node (rules R11, R18).
  package var messagesBeforeDurable: [Message] {
    replica.broken.isEmpty ? [] : replica.messages.filter { replica.broken.sendsBeforeDurable($0.kind) && $0.to != replica.id }
  }

  /// Adds the soft and hard state to `ready` if they have changed, and works out whether its write must be synced.
  private mutating func takeState(into ready: inout Ready) {
    let softState = replica.softState
    if softState != previousSoftState {
      ready.softState = softState
      previousSoftState = softState
    }
    var hardState = replica.hardState
    // This mutant violates rule R14.4 by persisting an append's commit index one `Ready` later than that append's entries.
    if replica.broken.contains(.commitIndexStoredLate) && !ready.entries.isEmpty { hardState.commit = previousHardState.commit }
    // Rule D1: if the hard state is stored before the snapshot, its commit index must not lie beyond the old log.
    if ready.snapshot != nil && replica.writesSnapshotAlone { hardState.commit = previousHardState.commit }
    ready.mustSyncBesideSnapshot =
      !ready.entries.isEmpty || hardState.voteOrNoNode != previousHardState.voteOrNoNode || hardState.term != previousHardState.term
      || !ready.slotWrites.isEmpty || hardState.incarnation != previousHardState.incarnation
    guard hardState != previousHardState else { return }
    ready.hardState = hardState
    if !hardState.isEmpty { previousHardState = hardState }
  }

  private mutating func takeResults(into ready: inout Ready) {
    if !replica.readStates.isEmpty { swap(&ready.readStates, &replica.readStates) }
    if !replica.fastOutcomes.isEmpty { swap(&ready.fastOutcomes, &replica.fastOutcomes) }
    if !replica.fastHandovers.isEmpty { swap(&ready.fastHandovers, &replica.fastHandovers) }
    if !replica.placements.isEmpty { swap(&ready.placements, &replica.placements) }
    if replica.snapshotRequest != nil { swap(&ready.snapshotRequest, &replica.snapshotRequest) }
  }

  /// Moves the outgoing messages into `ready`. Messages that must wait for its storage write are placed last.
  private mutating func takeMessages(into ready: inout Ready, writesNewTerm: Bool) {
    replica.messageCountLast = replica.messages.count
    replica.messageAfterAppendCountLast = replica.messagesAfterAppend.count
    if replica.config.rules.mergesMessages {
      let merger: MessageMerger = MessageMerger(
        sizeMax: replica.config.sizePerMessageMax, ignoresTerms: replica.broken.contains(.mergesAcrossTerms))
      merger.merge(&replica.messages)
      merger.merge(&replica.messagesAfterAppend)
    }
    if replica.role == .leader && !replica.messages.isEmpty { replica.addPlacementsToAppends() }
    swap(&ready.messages, &replica.messages)
    if isAsync {
      addStorageMessages(to: &ready, writesNewTerm: writesNewTerm)
      replica.messagesAfterAppend = []
      return
    }
    precondition(stepsOnAdvance.isEmpty, "two readies were taken without advance() between them")
    takeMessagesAfterAppend(into: &ready)
    if ready.snapshot != nil {
      stepsOnAdvance.messages.append(appendResponse(snapshot: ready.snapshot))
    } else if hasUnstableState || writesNewTerm && awaitsDurableTerm {
      stepsOnAdvance.write = writeAcknowledgement()
    }
    if ready.committedEntries.isEmpty { return }
    stepsOnAdvance.applied = ready.committedEntries
    if awaitsAnswers { awaitAnswers(to: ready.committedEntries) }
  }

  /// Routes the messages that must wait for the storage write. Messages for peers go into `ready`, and messages that the node sends to
  /// itself are held until `advance()`. Usually a follower has only messages for peers and a leader only messages for itself, so the queue
  /// can be moved without copying.
  private mutating func takeMessagesAfterAppend(into ready: inout Ready) {
    let id = replica.id
    let count = replica.messagesAfterAppend.count
    if count == 0 { return }
    var ownCount = 0
    for position in 0..<count where replica.messagesAfterAppend[position].to == id { ownCount += 1 }
    // Rule D5: a leader may send the messages of a `Ready` while it writes.
    let sendsPromises: Bool = replica.config.rules.legacy.sendsPromisesWhileWriting || replica.broken.contains(.promisesSentWhileWriting)
    let holdsAll: Bool = replica.role == .leader && !sendsPromises
    if ownCount == count || holdsAll {
      swap(&stepsOnAdvance.messages, &replica.messagesAfterAppend)
    } else if ownCount == 0 && ready.messages.isEmpty {
      swap(&ready.messages, &replica.messagesAfterAppend)
    } else {
      for position in 0..<count {
        let message = replica.messagesAfterAppend[position]
        if message.to == id { stepsOnAdvance.messages.append(message) } else { ready.messages.append(message) }
      }
      replica.messagesAfterAppend.removeAll(keepingCapacity: true)
    }
  }

  /// Notifies the node that the last ``Ready`` has been written. The application may still be applying its entries. Must not be called with
  /// asynchronous storage writes.
  public mutating func advance() {
    precondition(!isAsync, "advance() must not be called with asynchronous storage writes")
    if slotCheck.isWaiting { checkSlotIsStored(through: replica.slots.acceptedSequence) }
    let stableEnd: LogIndex = replica.log.unstable.offset
    checkCompaction()
    if !awaitedChanges.isEmpty { stepsOnAdvance.applied = awaitedChanges.advance(past: stepsOnAdvance.applied) }
    stepsOnAdvance.drain(into: &replica)
    if previousHardState.marksLostState { replica.isStoringLoss = false }
    if replica.log.unstable.offset != stableEnd { checkLogIsStored() }
    if replica.snapshotOutgrown > 0 { replica.sendAwaitedSnapshot() }
    replica.checkInvariantsIfEnabled()
    noteInput(.advance)
  }
}
