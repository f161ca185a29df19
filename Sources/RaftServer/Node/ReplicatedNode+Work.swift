#if RealNodes
  import Raft

  extension ReplicatedNode {
    /// Does all there is to do.
    func work() {
      if phase == .ended || failure != nil { return }
      do {
        if let ready = stalled {
          stalled = nil
          try finish(ready)
        }
        if stalled != nil { return }
        try askForAll()
        while stalled == nil && node.hasReady() { try carryOut() }
        reads.answer(upTo: state.appliedIndex)
        if stalled == nil { try shorten() }
        if let reason = node.haltReason { throw RaftError.halted(reason) }
      } catch {
        logger.critical("the node cannot go on: \(error)")
        failure = error
      }
    }

    /// Hands on what clients want.
    private func askForAll() throws {
      let isLed = node.basicStatus.softState.leader != nil
      if proposals.hasDue && isLed {
        let size = Int(min(config.raft.sizePerMessageMax, 1 << 20))
        try proposals.make(max: config.proposalsMax, byteCountMax: size) { payloads throws(RaftError) in try node.propose(batch: payloads) }
      }
      if reads.hasNew && isLed {
        let label = nextLabel()
        if node.readIndex(context: label.bytes) == nil { reads.ask(label.number, at: now) }
      }
      changes.make(at: now, patience: config.raft.electionTicks) { change throws(RaftError) in try node.proposeConfChange(change) }
    }

    private func carryOut() throws {
      let ready = node.ready()
      // The leader's appends and the like promise nothing: the network works while the disk does.
      let early = ready.messages.filter { $0.kind.promise.order == .atOnce }
      if !early.isEmpty { transport.send(early) }
      try finish(ready)
    }

    /// Writes, sends what was promised by that, and applies.
    private func finish(_ ready: Ready) throws {
      guard try write(ready) else { return }
      let promises = ready.messages.filter { $0.kind.promise.order != .atOnce }
      if !promises.isEmpty { transport.send(promises) }
      proposals.take(ready)
      if let snapshot = ready.snapshot, snapshot.index > state.appliedIndex { try install(snapshot) }
      for entry in ready.committedEntries where entry.index > state.appliedIndex { apply(entry) }
      for read in ready.readStates {
        if let label = Label(of: read.requestContext), label.session == session { reads.confirm(label.number, read.index) }
      }
      if ready.snapshotRequest != nil { keepDraft() }
      if let soft = ready.softState {
        let leader = soft.leader?.description ?? "unknown"
        logger.info("\(soft.role), leader \(leader)", metadata: ["raft.leader": "\(leader)"])
      }
      node.advance()
    }

    /// - Returns: false if the disk does not take it now: the next tick tries again.
    private func write(_ ready: Ready) throws -> Bool {
      let write = ready.storageWrite
      if write.isEmpty { return true }
      do {
        try node.storage.write(write, mustSync: ready.mustSync)
        return true
      } catch {
        guard case .failed = error, !node.storage.isBroken else { throw error }
        if now % 50 == 0 { logger.error("the disk takes nothing, and the node stands still: \(error)") }
        stalled = ready
        return false
      }
    }

    private func install(_ snapshot: Snapshot) throws {
      let former = state.book
      state = try ReplicatedState(restoring: snapshot)
      noteAddresses(since: former)
      shortenedByteCount = node.storage.byteCount
    }

    private func apply(_ entry: Entry) {
      if entry.kind != .normal { return applyConfChange(entry) }
      // A leader's own entry has none.
      guard let label = Label(of: entry.data) else { return state.pass(entry.index) }
      let answer = state.apply(Array(entry.data[Label.byteCount...]), at: entry.index)
      if label.session == session { proposals.answer(label.number, answer) }
    }

    private func applyConfChange(_ entry: Entry) {
      do {
        guard let change = try entry.confChange() else { return }
        let note = MembershipNote(decoding: change.asV2.context)
        let former = state.book
        state.take(try node.applyConfChange(change), note.addresses, at: entry.index)
        noteAddresses(since: former)
        logger.info("members are \(state.members.voters), learners \(state.members.learners)")
        changes.applied(note.label, session: session, isJoint: !state.members.votersOutgoing.isEmpty)
      } catch {
        // The same on every node: the change does not fit, and all go on without it.
        logger.warning("a change of the membership is passed over: \(error)")
        state.pass(entry.index)
      }
    }

    private func noteAddresses(since former: AddressBook) {
      if former.founders != state.book.founders { transport.setFounders(state.book.founders) }
      for node in former.addresses.keys where state.book.addresses[node] == nil { transport.setAddress(nil, of: node) }
      for (node, address) in state.book.addresses where former.addresses[node] != address { transport.setAddress(address, of: node) }
    }
  }

  extension ReplicatedNode {
    private func keepDraft() { drafts.keep(state.encoded, at: state.appliedIndex, members: state.members) }

    /// Takes a snapshot when the log has grown, and keeps it once that may be.
    private func shorten() throws {
      let limit = max(config.logByteCountMax, 2 * shortenedByteCount)
      if drafts.isEmpty && node.storage.byteCount > limit && state.appliedIndex > 0 { keepDraft() }
      if drafts.isEmpty { return }
      do {
        guard let snapshot = try drafts.publish(in: node.storage) else { return }
        try node.storage.keep(snapshot, leadingEntries: config.leadingEntries)
        shortenedByteCount = node.storage.byteCount
        logger.info("kept a snapshot", metadata: ["raft.index": "\(snapshot.index)", "raft.bytes": "\(snapshot.data.count)"])
      } catch {
        if node.storage.isBroken { throw error }
        logger.error("no snapshot is kept: \(error)")
      }
    }
  }
#endif
