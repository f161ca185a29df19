import Raft

extension Cluster {
  /// Looks at a running node in place. That makes it this cluster's own, so it is for a node that the event changes anyway.
  @inline(__always)
  mutating func inspect<Value>(_ position: Int, _ look: (inout RawNode<MemoryStorage>) -> Value) -> Value? {
    nodes[position].isAlive ? look(&nodes[position].raft!.raw) : nil
  }

  /// A node's disk. To ask a running node for it would copy the node.
  func disk(at position: Int) -> MemoryStorage {
    if let raft = nodes[position].raft { return raft.storage }
    return nodes[position].disk
  }

  /// Not inlined, or the recorded state would be copied for each message of every cluster.
  @inline(never)
  private func isFollowingRecording(_ position: Int) -> Bool { nodes[position].recorded?.isFollowing == true }

  /// Carries out everything that a node wants done, in the order in which a ready asks for it, until it wants nothing more.
  mutating func pump(at position: Int) {
    while inspect(position, { $0.hasReady() }) == true {
      let hasty = inspect(position) { $0.messagesBeforeDurable } ?? []
      let ready = nodes[position].raft!.raw.ready()
      collectDecisions(at: position)
      noteCampaign(at: position)
      noteLed(ready.entries, at: position)
      if settings.hasSlowDisks {
        carryOutBesideDisk(ready, at: position)
        continue
      }
      var messages = ready.messages
      if !hasty.isEmpty {
        send(hasty, from: position)
        messages.removeAll { message in hasty.contains { $0.kind == message.kind } }
      }
      guard write(ready, at: position) else { return }
      send(messages, from: position)
      install(ready.snapshot, at: position)
      noteFrontiers(at: position)
      applyEntries(ready.committedEntries, at: position)
      fixReads(ready.readStates, at: position)
      if ready.snapshotRequest != nil {
        takeSnapshot(at: position, .newcomer)
        publishSnapshot(at: position)
      }
      nodes[position].raft?.raw.advance()
    }
    guard nodes[position].isAlive else { return }
    collectDecisions(at: position)
    noteFrontiers(at: position)
    noteRole(at: position)
    publishSnapshot(at: position)
    answerReads(at: position)
    noteHalt(at: position)
    if settings.recordsDecisions { nodes[position].observed.standing = inspect(position) { NodeStanding($0.replica) } }
  }

  /// Makes a ready's writes durable. False when the node crashed over it.
  private mutating func write(_ ready: Ready, at position: Int) -> Bool {
    write(ready.storageWrite, at: position)
  }

  /// Makes a write durable. False when the node crashed over it.
  package mutating func write(_ write: StorageWrite, at position: Int) -> Bool {
    guard !write.isEmpty else {
      traceWrite(at: position)
      return true
    }
    if nodes[position].crashPoint == .beforeWrite {
      goDown(at: position, .beforeWrite)
      return false
    }
    let id = nodes[position].id
    do throws(StorageError) {
      try nodes[position].raft?.storage.write(write)
    } catch {
      judge(.halted(id, reason: "its disk refuses a write: \(error)"))
    }
    traceWrite(at: position)
    noteWritten(write, at: position)
    noteLie(at: position)
    if nodes[position].crashPoint == .afterWrite {
      goDown(at: position, .afterWrite)
      return false
    }
    return true
  }

  private mutating func traceWrite(at position: Int) {
    // A simulated disk can always be read.
    if traceLogger != nil { try? nodes[position].raft?.raw.traceWrite() }
  }

  mutating func send(_ messages: [Message], from position: Int) {
    for message in messages {
      judgeSending(message, at: position)
      if settings.readsByLease && message.kind == .readIndexResponse { noteLease(message, at: position) }
      // What a real node is said to have sent may name anybody.
      guard !message.to.isLocalThread, self.position(of: message.to) != nil, self.position(of: message.from) != nil else { continue }
      network.send(
        message, from: nodes[position].id, at: time, cause: cause, event: eventCount,
        isReal: settings.isRecorded && isFollowingRecording(position))
      if settings.recordsDecisions {
        draft.circumstances.sent.append(
          Circumstances.Sending(number: network.sentCount, kind: message.kind, link: Link(from: nodes[position].id, to: message.to)))
      }
    }
  }

  /// Replaces the application's state by a snapshot's, unless it knows as much already (rule R15).
  mutating func install(_ snapshot: Snapshot?, at position: Int) {
    guard let snapshot, snapshot.index > nodes[position].application.appliedIndex else { return }
    let id = nodes[position].id
    let unknown = nodes[position].recorded.map { _ in Application(unknownAt: snapshot.index) }
    let isFollowing = nodes[position].recorded?.isFollowing == true
    guard let application = isFollowing ? unknown : Application(decoding: snapshot.data) ?? unknown else {
      judge(.halted(id, reason: "the snapshot at \(snapshot.index) is not readable"))
      return
    }
    nodes[position].application = application
    nodes[position].confState = snapshot.confState
    draft.add(.applicationRestored(id, snapshot.index))
    judge(.restored(id, application: application, index: snapshot.index))
  }

  mutating func applyEntries(_ entries: [Entry], at position: Int) {
    guard !entries.isEmpty else { return }
    let id = nodes[position].id
    let frontier = nodes[position].observed.frontier
    for entry in entries {
      // What a real application does with an entry nobody knows.
      let isForeign = nodes[position].recorded?.isFollowing == true
      let effect = isForeign ? nodes[position].application.pass(entry) : nodes[position].application.apply(entry)
      judge(.applied(id, entry, history: nodes[position].application.history, frontier: frontier))
      noteEffect(effect, of: entry, at: position)
      draft.add(.applied(id, entry.index, effect))
      guard entry.kind.isConfChange else { continue }
      if nodes[position].recorded?.isFollowing == true {
        // Its recording says when.
        nodes[position].recorded?.unappliedChanges.append(entry)
      } else {
        applyConfChange(entry, at: position)
      }
    }
  }

  mutating func applyConfChange(_ entry: Entry, at position: Int) {
    let successor = inspect(position) { $0.replica.transferee } ?? noNode
    defer { noteSuccessor(successor, at: position) }
    do throws(RaftError) {
      guard let change = try entry.confChange(), let confState = try nodes[position].raft?.raw.applyConfChange(change) else { return }
      nodes[position].confState = confState
      if settings.isApplicationDurable { nodes[position].raft?.storage.appliedConfState = confState }
      draft.mark(.membership)
      // Newcomers cannot start from a snapshot that does not name them, and behind a cut log nothing else is left for them.
      if nodes[position].disk.firstIndex() > 1 { takeSnapshot(at: position, .members) }
    } catch {
      let leavesNoVoter = (try? entry.confChange()).map { !nodes[position].confState.keepsVoter(after: $0) } ?? false
      draft.add(
        leavesNoVoter
          ? .denied(nodes[position].id, .noVoterLeft(index: entry.index)) : .refused(nodes[position].id, reason: error.description))
    }
  }

  /// Says so when a leader has given up handing over, because the membership that it has applied has no vote for the successor.
  private mutating func noteSuccessor(_ successor: NodeID, at position: Int) {
    guard settings.recordsDecisions, successor != noNode,
      inspect(position, { $0.replica.role == .leader && $0.replica.transferee == noNode }) == true
    else { return }
    collectDecisions(at: position)
    draft.add(.successorDemoted(nodes[position].id, successor: successor))
  }

  /// Takes over the decisions that a core recorded.
  mutating func collectDecisions(at position: Int) {
    guard settings.recordsDecisions, let decisions = inspect(position, { $0.takeDecisions() }), !decisions.isEmpty else { return }
    let id = nodes[position].id
    for decision in decisions {
      if let standing = nodes[position].observed.standing, standing.explains(decision, isBroken: !settings.mutants.isEmpty) {
        draft.add(.was(id, standing))
      }
      nodes[position].observed.standing?.follow(decision, of: id)
      if case .entriesCut(let leader, _, _) = decision, let place = self.position(of: leader),
        let last = inspect(place, { $0.replica.log.lastIndex })
      {
        draft.add(.leaderReaches(leader, last))
      }
      draft.add(.decision(id, decision))
      if let kind = decision.milestone { draft.mark(kind) }
    }
  }
}
