extension RawNode {
  /// Takes what there is to do. It has to be carried out before the next call, and then be confirmed by ``advance()``, unless storage
  /// writes are asynchronous.
  public mutating func ready() -> Ready {
    var ready = Ready()
    collect(into: &ready)
    if replica.traces(.full) {
      let isWritten = !isAsync || ready.messages.contains { $0.kind == .storageAppend }
      replica.trace(.ready, in: .full, .work(committed: ready.committedEntries, isWritten: isWritten))
    }
    noteInput(.ready)
    return ready
  }

  private mutating func collect(into ready: inout Ready) {
    replica.trace(.ready, in: .etcd)
    ready.entries = replica.log.unstable.nextEntries
    let delaysSlots = replica.broken.contains(.slotsWrittenAfterEntries) && !ready.entries.isEmpty
    if !delaysSlots { ready.slotWrites = replica.slots.nextWrites }
    do { ready.committedEntries = try replica.log.nextCommittedEntries(allowUnstable: appliesUnstable) } catch {
      replica.noteUnreadable("the entries to apply", error)
    }
    if ready.committedEntries.isEmpty && hasEntriesToApply { replica.halt("storage has none of the entries to apply") }
    ready.snapshot = replica.log.unstable.nextSnapshot
    takeState(into: &ready)
    takeAnswers(into: &ready)
    takeMessages(into: &ready)
    replica.log.unstable.acceptInProgress()
    if !delaysSlots { replica.slots.acceptWrites() }
    if let last = ready.committedEntries.last?.index {
      replica.log.acceptApplying(to: last, sizeInBytes: ready.committedEntries.sizeInBytes, allowUnstable: appliesUnstable)
    }
  }

  @inline(__always)
  var hasEntriesToApply: Bool {
    replica.haltReason == nil && replica.log.hasNextCommittedEntries(allowUnstable: appliesUnstable)
  }

  /// Whether entries are applied before they are on this node's disk: only where the application writes before it applies.
  @inline(__always)
  private var appliesUnstable: Bool { !isAsync || replica.broken.contains(.unwrittenEntriesApplied) }

  /// Messages that do not wait until what they promise is durable: none in a correct node (rules R11, R18).
  package var messagesBeforeDurable: [Message] {
    replica.broken.isEmpty ? [] : replica.messages.filter { replica.broken.leavesEarly($0.kind) && $0.to != replica.id }
  }

  private mutating func takeState(into ready: inout Ready) {
    let softState = replica.softState
    if softState != previousSoftState {
      ready.softState = softState
      previousSoftState = softState
    }
    var hardState = replica.hardState
    // Rule R14.4; the mutant writes the commit index with the next ready.
    if replica.broken.contains(.commitIndexStoredLate) && !ready.entries.isEmpty { hardState.commit = previousHardState.commit }
    ready.mustSyncBesideSnapshot =
      !ready.entries.isEmpty || hardState.voteOrNoNode != previousHardState.voteOrNoNode || hardState.term != previousHardState.term
      || !ready.slotWrites.isEmpty || hardState.incarnation != previousHardState.incarnation
    guard hardState != previousHardState else { return }
    ready.hardState = hardState
    if !hardState.isEmpty { previousHardState = hardState }
  }

  private mutating func takeAnswers(into ready: inout Ready) {
    if !replica.readStates.isEmpty { swap(&ready.readStates, &replica.readStates) }
    if !replica.fastOutcomes.isEmpty { swap(&ready.fastOutcomes, &replica.fastOutcomes) }
    if replica.snapshotRequest != nil { swap(&ready.snapshotRequest, &replica.snapshotRequest) }
  }

  /// Moves the messages out, those that promise something behind the others.
  private mutating func takeMessages(into ready: inout Ready) {
    replica.noteMessageCount()
    swap(&ready.messages, &replica.messages)
    if isAsync {
      addStorageMessages(to: &ready)
      replica.messagesAfterAppend = []
      return
    }
    precondition(stepsOnAdvance.isEmpty, "two readies were taken without advance() between them")
    takePromises(into: &ready)
    if needsAppendResponse(snapshot: ready.snapshot) { stepsOnAdvance.append(appendResponse(snapshot: ready.snapshot)) }
    if !ready.committedEntries.isEmpty { stepsOnAdvance.append(applyResponse(to: ready.committedEntries)) }
  }

  /// Sends what the node promises others once the ready is durable, and keeps what it promises itself until then. Mostly it is all of the one
  /// or all of the other kind, at a follower or at a leader; then nothing is copied.
  private mutating func takePromises(into ready: inout Ready) {
    let id = replica.id
    let count = replica.messagesAfterAppend.count
    if count == 0 { return }
    var ownCount = 0
    for position in 0..<count where replica.messagesAfterAppend[position].to == id { ownCount += 1 }
    if ownCount == count {
      swap(&stepsOnAdvance, &replica.messagesAfterAppend)
    } else if ownCount == 0 && ready.messages.isEmpty {
      swap(&ready.messages, &replica.messagesAfterAppend)
    } else {
      for position in 0..<count {
        let message = replica.messagesAfterAppend[position]
        if message.to == id { stepsOnAdvance.append(message) } else { ready.messages.append(message) }
      }
      replica.messagesAfterAppend.removeAll(keepingCapacity: true)
    }
  }

  /// Confirms that the last ready was carried out. Not with asynchronous storage writes.
  public mutating func advance() {
    precondition(!isAsync, "advance() must not be called with asynchronous storage writes")
    var steps: [Message] = []
    swap(&steps, &stepsOnAdvance)
    // Taken from the back, each is moved and not copied.
    if steps.count > 1 { steps.reverse() }
    while let step = steps.popLast() { try? replica.step(step) }
    swap(&steps, &stepsOnAdvance)
    if replica.snapshotOutgrown > 0 { replica.sendAwaitedSnapshot() }
    replica.checkItself()
    noteInput(.advance)
  }
}
