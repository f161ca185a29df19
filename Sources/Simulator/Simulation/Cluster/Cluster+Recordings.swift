import Raft

/// Replays recordings of real nodes. Each node receives the same inputs as the real node did, and calls `ready` and `advance` at the same
/// points. The simulation generates no inputs of its own.
extension Cluster {
  /// How long a message may stay in flight before it is presumed lost, in microseconds.
  private static let messageLossTimeout: UInt64 = 2_000_000

  /// Replays one recorded step.
  mutating func follow(_ step: RecordedStep) {
    guard settings.isRecorded else { return noteImpossible("this cluster is simulated, not replayed from a recording") }
    time = max(time, step.time)
    nextTickAt = max(nextTickAt, time + settings.tickMicroseconds)
    defer { dropExpiredMessages() }
    switch step.event {
    case .begins(let recorded, let beginning): begin(recorded.node, beginning)
    case .ends(let reason): endRecording(of: step.node, reason)
    case .faultApplied(let fault, let links):
      draft.add(.recorded(step.node, .faultApplied(fault)))
      if let links { applyRecordedLinkChange(links) }
    case .takes(let inputs):
      guard let position = position(of: step.node), nodes[position].isAlive, nodes[position].recorded?.isFollowing == true else {
        return noteImpossible("\(nodeName(step.node)) has no recording")
      }
      let tickCount = inputs.prefix { $0 == .tick }.count
      // A step may begin with ticks. Show them in the event log only if they triggered work or the step contains no other input.
      if tickCount > 0 && (tickCount == inputs.count || inputs[tickCount].isFollowUp(at: step.node)) {
        draft.add(tickCount > 1 ? .recorded(step.node, .ticked(tickCount)) : .ticked(step.node))
      }
      for (place, input) in inputs.enumerated() {
        if place >= tickCount { replay(input, at: position) }
        take(input, at: position)
      }
      observeRecordedNode(at: position)
    }
  }

  /// Switches all nodes from replay to simulation, continuing from their current state.
  mutating func stopReplay() {
    for position in nodes.indices where nodes[position].recorded?.isFollowing == true {
      nodes[position].recorded?.isFollowing = false
      guard nodes[position].isAlive else { continue }
      let changes = nodes[position].recorded?.unappliedChanges ?? []
      nodes[position].recorded?.unappliedChanges = []
      for entry in changes { applyConfChange(entry, at: position) }
      if writesAsynchronously(position) { applyWaiting(at: position) } else { nodes[position].raft?.raw.advance() }
      pump(at: position)
    }
  }
}

extension Cluster {
  private mutating func begin(_ node: RawNode<MemoryStorage>, _ beginning: RecordedStep.Beginning) {
    let id = node.replica.id
    if position(of: id) == nil {
      let place = nodes.firstIndex { $0.id > id } ?? nodes.count
      nodes.insert(SimulatedNode(id: id, confState: node.replica.tracker.confState), at: place)
    }
    guard let position = position(of: id) else { return }
    nodes[position].follow(node, continuesRecording: beginning == .continues)
    network.setDown(id, false)
    for entry in node.replica.log.allEntries + node.replica.slots.entries { values.learn(entry) }
    if beginning == .continues { return draft.add(.recorded(id, .continues)) }
    let applied = nodes[position].application.appliedIndex
    draft.add(.recorded(id, beginning == .first ? .begins(applied: applied) : .beginsAgain(applied: applied)))
    if beginning == .afterGap { draft.mark(.heal) }
    noteLeader(nodes[position].id, of: nodes[position].observed.leaderTerm)
    check(.started(id, applied: applied))
  }

  /// Applies a recorded command that injects or removes a link fault. Another client of the real cluster may already have made the same
  /// change, so it is not an error if nothing changes.
  private mutating func applyRecordedLinkChange(_ input: Input) {
    let before = draft
    execute(input)
    if case .impossible? = draft.facts.last { draft = before }
  }

  private mutating func endRecording(of id: NodeID, _ reason: String) {
    guard let position = position(of: id) else { return }
    nodes[position].crash()
    nodes[position].recorded?.isKnown = false
    nodes[position].recorded?.isFollowing = false
    network.setDown(id, true)
    draft.add(.recorded(id, .ends(reason: reason)))
    draft.mark(.fault)
  }

  /// Adds a description of a recorded input to the current event. Call this before the node processes the input.
  private mutating func replay(_ input: NodeInput, at position: Int) {
    let id = nodes[position].id
    switch input {
    case .bootstrap(let peers): draft.add(.recorded(id, .founded(peers.map { $0.id }.sorted())))
    case .tick, .tickQuiesced: draft.add(.ticked(id))
    case .campaign: draft.add(.campaignAsked(id))
    case .propose(let payloads): draft.add(.recorded(id, .proposed(payloads.map { EntryValue(Entry(data: $0)) })))
    case .proposeConfChange(let change): draft.add(.recorded(id, .proposedChange(Self.value(of: change))))
    case .suspendFastProposals(let suspends): draft.add(.recorded(id, .fastProposalsSwitched(!suspends)))
    case .suspendDirectCommits(let suspends): draft.add(.recorded(id, .directCommitsSwitched(!suspends)))
    case .readIndex: draft.add(.recorded(id, .readAsked))
    case .transferLeader(let successor): draft.add(.transferAsked(from: id, to: successor))
    case .forgetLeader: draft.add(.forgetAsked(id))
    case .reportUnreachable(let other): draft.add(.recorded(id, .unreachable(other)))
    case .reportSnapshot(let other, let succeeded): draft.add(.snapshotReported(id, to: other, succeeded: succeeded))
    case .step(let message) where !input.isFollowUp(at: id): arrive(message, at: id)
    case .compacted(let first): draft.add(.compacted(id, first - 1))
    // The remaining kinds of input only complete work that an earlier input started, so show them only if the event has no other facts.
    case .applyConfChange(let change): if draft.facts.isEmpty { draft.add(.recorded(id, .appliedChange(Self.value(of: change)))) }
    case .snapshotRead(let snapshot): if draft.facts.isEmpty { draft.add(.recorded(id, .snapshotRead(snapshot.index))) }
    case .ready, .advance, .step: if draft.facts.isEmpty { draft.add(.recorded(id, .worked)) }
    }
  }

  private static func value(of change: AnyConfChange) -> EntryValue {
    let (kind, data) = change.encoded()
    return EntryValue(Entry(kind: kind, data: data))
  }

  /// Records the arrival of a message. If the sender's recording shows it being sent, also removes it from the simulated network.
  private mutating func arrive(_ message: Message, at id: NodeID) {
    let isSame: (InFlightMessage) -> Bool = { item in
      guard item.message.from == message.from, item.message.to == id else { return false }
      return item.message == message || item.message.withoutNewerFields == message.withoutNewerFields
    }
    if !network.messages.contains(where: isSame), let sender: Int = position(of: message.from), isFollowingRecording(sender) {
      // A response may have to wait for a disk write at the sender. The receiver can record the response's arrival before the sender
      // records that this write finished. Complete the write now, so that the response is sent.
      finishWrites(answeredBy: message, at: sender)
    }
    guard let item: InFlightMessage = network.messages.first(where: isSame) else { return draft.add(.recorded(id, .arrived(message))) }
    _ = network.take(item.number)
    draft.add(.delivered(item))
    cause = Cause(delivering: item)
  }

  /// Drops messages that have been in flight for longer than `messageLossTimeout`. They must have been lost, or the receiver's recording
  /// would show their arrival by now.
  private mutating func dropExpiredMessages() {
    let late = network.messages.filter { $0.sentAt + Self.messageLossTimeout < time }
    if late.isEmpty { return }
    for item in late { _ = network.take(item.number) }
    for id in nodes.map({ $0.id }) {
      let count = late.count { $0.message.to == id && !$0.isHeartbeat }
      if count > 0 && node(id)?.recorded?.isKnown == true { draft.add(.recorded(id, .lost(count: count, to: id))) }
    }
  }
}

extension Cluster {
  private mutating func take(_ input: NodeInput, at position: Int) {
    var changeIndex: LogIndex?
    switch input {
    case .step(let message) where [.localAppendThread, nodes[position].id].contains(message.from):
      finishWrites(answeredBy: message, at: position)
    case .step(let message) where message.from == .localApplyThread && !nodes[position].waitingApplies.isEmpty:
      nodes[position].waitingApplies.removeFirst()
    case .applyConfChange where nodes[position].recorded?.unappliedChanges.isEmpty == false:
      changeIndex = nodes[position].recorded?.unappliedChanges.removeFirst().index
    default: break
    }
    let ready: Ready?
    do throws(BrokenInvariant) { ready = try nodes[position].raft!.raw.follow(input) } catch {
      return noteImpossible("\(nodeName(nodes[position].id)) cannot replay this input: \(error)")
    }
    collectDecisions(at: position)
    if case .applyConfChange = input {
      let members = inspect(position) { $0.replica.tracker.confState } ?? nodes[position].confState
      if let changeIndex { noteMembership(changingTo: members, at: position, index: changeIndex) }
      nodes[position].confState = members
      nodes[position].raft?.storage.appliedConfState = members
      draft.mark(.membership)
    }
    if let ready { handleRecordedReady(ready, at: position) }
  }

  private mutating func handleRecordedReady(_ ready: Ready, at position: Int) {
    noteHandovers(in: ready, at: position)
    noteCampaign(at: position)
    checkLeaderAppend(ready.entries, at: position)
    let isAsync = nodes[position].recorded?.config?.asyncStorageWrites == true
    if isAsync {
      nodes[position].addWaiting(ready.messages)
      send(ready.messages.filter { $0.kind != .storageAppend && $0.kind != .storageApply }, from: position)
      finishUnansweredWrites(at: position)
    } else {
      guard write(ready.storageWrite, at: position) else { return }
      send(ready.messages, from: position)
      install(ready.snapshot, at: position)
    }
    noteCommitIndexes(at: position)
    let applied = nodes[position].application.appliedIndex
    applyEntries(ready.committedEntries.filter { $0.index > applied }, at: position)
  }

  /// Completes the queued writes up to and including the one that produced this response.
  private mutating func finishWrites(answeredBy answer: Message, at position: Int) {
    guard let last = nodes[position].waitingWrites.firstIndex(where: { $0.responses.contains(answer) }) else { return }
    // A write can produce several responses addressed to the node itself, and each response is recorded as a separate input. The first
    // response proves that the write has finished, so complete the write without waiting for the others.
    for _ in 0...last { finishWrite(at: position) }
    finishUnansweredWrites(at: position)
  }

  /// Completes queued writes, oldest first, as long as they have no response addressed to the node itself. The recording does not show when
  /// such writes finish.
  private mutating func finishUnansweredWrites(at position: Int) {
    let id = nodes[position].id
    while let first = nodes[position].waitingWrites.first, !first.responses.contains(where: { $0.to == id }) { finishWrite(at: position) }
  }

  private mutating func finishWrite(at position: Int) {
    let id = nodes[position].id
    let message = nodes[position].waitingWrites.removeFirst()
    guard write(message.storageWrite, at: position) else { return }
    install(message.snapshot, at: position)
    send(message.responses.filter { $0.to != id }, from: position)
  }

  /// Reports a replayed node's commits, role and halt status to the checkers after it has processed a recorded step.
  private mutating func observeRecordedNode(at position: Int) {
    guard nodes[position].isAlive else { return }
    noteCommitIndexes(at: position)
    noteRole(at: position)
    noteHalt(at: position)
    if settings.recordsDecisions { nodes[position].observed.summary = inspect(position) { NodeStateSummary($0.replica) } }
  }
}
