import Raft
import RaftSession
import RaftSimulation
import TextFormats

extension EventWording {
  func line(for fact: Fact) -> Line {
    func external(_ cause: String, _ node: NodeID?, _ text: String, _ kind: LineKind = .neutral, _ rule: Rule? = nil) -> Line {
      line(node, text, kind, rule).because("This is \(cause), not a step of the protocol.")
    }
    func network(_ text: String, _ kind: LineKind = .fault) -> Line { external("a change in the network", nil, text, kind) }
    func messageFault(_ text: String, _ kind: LineKind = .fault) -> Line { network(text, kind).about(.messageFault) }
    func admin(_ node: NodeID?, _ text: String, _ kind: LineKind) -> Line { external("an operator's action", node, text, kind) }
    func host(_ node: NodeID, _ text: String, _ kind: LineKind) -> Line { external("a fault or its repair", node, text, kind) }
    func name(_ item: InFlightMessage) -> String { "\(item.message.kind.name(number: item.number)) \(item.link.phrase)" }
    func names(_ links: [Link]) -> String { Explainer.words(for: links) }
    func noun(_ links: [Link]) -> String { Set(links.flatMap { [$0.from, $0.to] }).count == 2 ? "link" : "links" }
    switch fact {
    case .decision(let node, let decision): return line(for: decision, of: node)
    case .direct(let node, let fact): return line(for: fact.step, of: node)
    case .recorded(let node, let fact): return line(for: fact, of: node)

    // MARK: Requests

    case .requested(let request, let value):
      return external("a client's request", request.client, "is asked to propose \(value.phrase)").about(.proposal)
    case .readAsked(let request): return external("a client's request", request.node, "is asked to read the key ‘\(request.key)’", .read)
    case .campaignAsked(let node): return admin(node, "is asked to start an election", .election)
    case .transferAsked(let node, let to): return admin(node, "is asked to transfer leadership to \(nodeName(to))", .election)
    case .forgetAsked(let node): return admin(node, "is asked to forget its leader", .election)
    case .memberAsked(let change, let leader) where change.node == leader && change.kind == .remove:
      return admin(leader, "is asked to remove itself from the cluster", .membership)
    case .memberAsked(let change, let leader): return admin(leader, "is asked to \(change.words)", .membership)
    case .jointAsked(let change, let leader): return admin(leader, "is asked to \(change.words)", .membership)
    case .leaveAsked(let leader): return admin(leader, "is asked to leave the joint configuration", .membership)
    case .configured(let node, let setting, let isUp):
      return admin(node, "will run with \(setting.text) \(isUp ? "after a restart" : "when it starts")", .neutral)
    case .fastProposalsSwitched where !settings.fastPath:
      return line(nil, "nothing changes: this cluster has no fast track", .refused)
    case .fastProposalsSwitched(let isOn):
      let text: String = isOn ? "may use the fast track" : "use the classic track; votes in flight still count"
      return external("an operator's action", nil, "new proposals \(text)", .neutral, .r17)
    case .refused(let node, let reason): return line(node, "rejects the request: \(reason)", .refused)
    case .impossible(let reason, let isCompactionLimit):
      return line(nil, "nothing happens: \(reason)", .refused, isCompactionLimit ? .r12 : nil)
    case .denied(let node, let reason): return rejected(node, reason)
    case .unneeded(let node, let reason): return ignored(node, reason)
    case .forwarded(let node, let leader, let request):
      if request == .read { return line(node, "asks its leader, \(nodeName(leader)), for a read index", .read, .throughLeader) }
      let what: String = request == .proposal ? "proposal" : "transfer request"
      return line(node, "forwards the \(what) to its leader, \(nodeName(leader))", .neutral, .throughLeader)

    // MARK: The network and the clocks

    case .delivered(let item): return delivered(item)
    case .dropped(let item): return lost(item, "\(name(item)) is dropped. Contents: \(explainer.text(of: item.message))")
    case .lost(let item, .receiverDown): return lost(item, "\(name(item)) is lost: \(nodeName(item.message.to)) was down")
    case .lost(let item, .swallowed): return lost(item, "\(name(item)) is lost: the link is lossy")
    case .lost(let item, _):
      let isCut: Bool = claims.details.contains(.afterwards(.fault(fault: .cut(item.link))))
      return lost(item, "\(name(item)) is lost: the link \(isCut ? "is cut" : "blocks \(item.message.kind)")")
    case .duplicated(let item):
      let copy = MessageNames.current == .plain ? "" : " as #\(item.number)"
      return messageFault("\(item.message.kind.name(number: item.copyOf ?? 0)) \(item.link.phrase) is duplicated\(copy)")
    case .held(let item): return messageFault("\(name(item)) is held back. Contents: \(explainer.text(of: item.message))")
    case .released(let item): return messageFault("\(name(item)) is released", .heal)
    case .reordered(let item, let place):
      return messageFault("\(name(item)) is moved to the \(place == .first ? "front" : "back") of the queue")
    case .delayed(let item, let time):
      return messageFault("\(name(item)) is delayed by \(milliseconds(time)) and now arrives at \(milliseconds(item.dueAt))")
    case .linksCut(let links): return network("\(noun(links)) cut: \(names(links))")
    case .linksHealed(let links): return network("\(noun(links)) restored: \(names(links))", .heal)
    case .kindBlocked(let links, let kind, true): return messageFault("\(kind) is blocked on \(names(links))")
    case .kindBlocked(let links, let kind, false): return messageFault("\(kind) is unblocked on \(names(links))", .heal)
    case .allKindsUnblocked: return network("all kinds of message are unblocked", .heal)
    case .lossSet(let links, 0): return network("messages are no longer lost on \(names(links))", .heal)
    case .lossSet(let links, let percent): return network("\(percent)% of messages are now lost on \(names(links))")
    case .latencySet(let links, 0): return network("latency is back to normal on \(names(links))", .heal)
    case .latencySet(let links, let time): return network("messages now take at least \(milliseconds(time)) on \(names(links))", .neutral)
    case .linksRestored: return network("message loss and latency are back to normal on all links", .heal)
    case .ticked(let node):
      return line(node, node == nil ? "all clocks tick" : "advances its clock by one tick")
        .because("Ticks drive the timers: a leader sends heartbeats, and a voter that hears from no leader for too long campaigns.")
    case .clockSet(let node, 100): return host(node, "runs its clock at normal speed again", .heal)
    case .clockSet(let node, let percent): return host(node, "now runs its clock at \(percent)% of normal speed", .fault)
    case .clockRan(let node, let ticks):
      return line(node, ticks == 0 ? "skips this tick, because its clock is slow" : "ticks \(ticks) times, because its clock is fast")
        .inGeneral("An inaccurate clock makes elections start too early or too late. It affects the safety of lease reads only.")

    // MARK: Crashes and disks

    case .crashArmed(let node, let point):
      return host(node, "will crash \(point == .beforeWrite ? "before" : "after") its next write", .fault)
    case .crashed(let node, let point): return crashed(node, point)
    case .writesLost(let node, let count):
      return line(node, "loses \(counted(count, "write")) that had not reached its disk", .fault, .r11)
    case .restarted(let node, let applied):
      return line(node, "restarts from its disk\(applied == 0 ? "" : ", with entries applied up to index \(applied)")", .heal)
        .inGeneral("A node restarts with the term, vote and log that had reached its disk.")
    case .joined(let node): return line(node, "starts with an empty log", .membership)
    case .writeWaits(let node, let write, let count):
      let isSafe: Bool = !settings.mutants.contains(where: Assumptions(.r11).areBroken)
      let text: String =
        "queues a disk write of \(write.phrase(at: node))\(count > 1 ? ", behind \(counted(count - 1, "other write"))" : "")"
        + (isSafe ? "; replies that depend on the write have to wait" : "")
      return line(node, text, .neutral, .r11)
    case .persisted(let node, let write, let waiting): return persisted(node, write, waiting)
    case .diskStalled(let node, true): return host(node, "has a stalled disk: writes queue up while time passes", .fault)
    case .diskStalled(let node, false): return host(node, "has a working disk again", .heal)
    case .diskCopySaved(let node, true):
      return host(node, "now has a disk that only pretends to write: the next crash will lose those writes", .fault)
    case .diskCopySaved(let node, false): return admin(node, "backs up its disk", .neutral)
    case .diskReplaced(let node): return host(node, "gets a replacement disk with the same contents, so nothing is lost", .neutral)
    case .diskFailed(let fault):
      return line(nil, "\(fault.words(in: event)); Raft assumes that disks never lose acknowledged writes", .fault, .r11)
        .because("A node that forgets its writes may vote twice, or help to elect a leader that lacks committed entries.")

    // MARK: Applications, snapshots and reads

    case .applied(let node, let first, _):
      var entries: [(index: LogIndex, name: String)] = []
      for case .applied(_, let index, let effect) in claims.facts where index >= first {
        entries.append((index, explainer.name(of: effect, at: index)))
      }
      return line(node, "applies \(valuesAt(entries))")
        .inGeneral("Every node applies the same entries in the same order, so they all reach the same state.")
    case .applicationHeld(let node, let isHeld):
      return host(node, "\(isHeld ? "stops" : "resumes") applying committed entries", isHeld ? .fault : .heal)
    case .snapshotTaken(let node, let index, .command), .snapshotTaken(let node, let index, .compaction):
      return line(node, "takes a snapshot at index \(index)")
    case .snapshotTaken(let node, let index, let cause):
      let reason: String = cause == .members ? "the membership has changed" : "a node has joined since the last snapshot"
      return line(node, "takes a new snapshot at index \(index), because \(reason)")
        .because("A new node may need a snapshot to catch up, but it rejects any snapshot that does not list it as a member.")
    case .snapshotWaits(let node, let index, let commit):
      return line(node, "holds back its snapshot at index \(index) until its commit index, now \(commit), reaches it", .neutral, .r15)
    case .snapshotReported(let node, let to, let succeeded):
      // The sender treats even a delivered snapshot as failed if the receiver's reply cannot reach the sender.
      let text: String =
        !succeeded && message?.kind == .snapshot
        ? "gets no confirmation of its snapshot from \(nodeName(to)) and treats the transfer as failed"
        : "learns that its snapshot \(succeeded ? "has reached" : "did not reach") \(nodeName(to))"
      return line(node, text, .neutral, .flowControl)
    case .compacted(let node, let index):
      return line(node, "compacts its log up to index \(index)", .neutral, .r12)
    case .applicationRestored(let node, let index):
      return line(node, "restores its state machine from the snapshot at index \(index)")
    case .confirming(let node, _):
      let cause: String = settings.readMethod == .timedLease ? "has no valid lease, so it " : ""
      return line(node, "\(cause)asks a quorum to confirm its leadership before it serves the read", .read, .readIndex)
        .because(
          "A leader may not know that it has been replaced. Replies from a quorum prove that it was still the leader when the read began.")
    case .readAnswered(let answer):
      let text: String = "answers the read (read index \(answer.request.index ?? 0)): \(Outcome.reading(answer.request.key, answer.value))"
      return line(answer.request.node, text, .read, settings.readMethod.rule)
        .inGeneral(settings.readMethod != .quorum ? "" : "The store includes every write committed before the read began.")
    case .readRepeated(let read): return line(read.node, "retries its read of ‘\(read.key)’, which has had no reply", .read)
    case .readsLost(let node, let reads):
      let text: String = "loses the pending \(reads.count == 1 ? "read" : "reads") of \(list(reads.map { "‘\($0.key)’" }))"
      return line(node, text, .fault)
        .because("Pending reads are kept only in memory. The clients have to retry, which is safe because a read changes nothing.")
    case .leaseOverrun(let overrun): return leaseOverrun(overrun)

    // MARK: Leadership

    case .voteSplit(let split): return voteSplit(split)
    case .progressed(let leader, let follower, let from, let to):
      let (name, who): (String, String) = (nodeName(leader), nodeName(follower))
      let mode: String =
        switch to.state {
        case .probe: "\(name) probes \(who)'s log: it sends one append at a time until one is accepted."
        case .replicate:
          from.state == .replicate ? "" : "\(name) has found where \(who)'s log matches its own, and sends entries from there on."
        case .snapshot: "\(who) needs entries that \(name) has compacted, so \(name) sends a snapshot and pauses replication."
        }
      return line(leader, "updates its progress for \(who): \(Self.change(from, to))", .neutral, .flowControl)
        .because(mode)
        .inGeneral(
          to.match > from.match ? "A node acknowledges only what it has on disk, so \(who) has stored the log up to index \(to.match)." : ""
        )
    case .forgot(let node, let leader, nil):
      return line(node, "forgets that \(nodeName(leader)) is the leader until it hears from a leader again", .election)
    case .forgot(let node, let leader, let ticks?):
      return line(node, "forgets that \(nodeName(leader)) is the leader and may now vote for another node", .election, .leaderLease)
        .because("It gives up \(nodeName(leader))'s lease, which had \(counted(ticks, "tick")) left.")
    case .transferReplaced(let node, let former): return abandons(node, former, " for a newer request")
    case .transferGivenUp(let node, let successor, let ticks):
      return abandons(node, successor, ", which did not take over within \(counted(ticks, "tick"))")
        .because("A leader appends no proposals during a transfer, so it waits at most one election timeout.")
    case .handedOver(let node, let handover): return handedOver(node, handover)
    case .successorDemoted(let node, let successor): return abandons(node, successor, ", which is no longer a voter")

    // MARK: Facts that give context for another event-log line

    case .was(let node, let summary): return line(node, "was \(summary.phrase)")
    case .leaderLastIndex(let leader, let last): return line(leader, "has a log that ends at index \(last)")
    case .committedConflictingValue(let node, let index, let value): return line(node, "commits \(value.phrase) at index \(index) instead")
    }
  }

  private func abandons(_ node: NodeID, _ successor: NodeID, _ clause: String) -> Line {
    line(node, "abandons the transfer to \(nodeName(successor))\(clause)", .refused, .leadershipTransfer)
  }

  private func crashed(_ node: NodeID, _ point: CrashPoint) -> Line {
    for case .diskFailed(let fault) in facts where fault.node == node {
      let text: String = "crashes and loses its memory, along with the writes that its disk only pretended to make"
      return line(node, text, .fault)
    }
    let text: String =
      switch point {
      case .now: "crashes: its memory is lost, but its disk survives"
      case .beforeWrite: "crashes before writing to disk: the write and its unsent messages are lost"
      case .afterWrite: "crashes after writing to disk: the write survives, but its unsent messages are lost"
      }
    return line(node, text, .fault).inGeneral("No other node relies on what was only in memory, because replies wait for the disk.")
  }

  private func persisted(_ node: NodeID, _ write: StorageWrite, _ waiting: Int) -> Line {
    let rest: String = waiting == 0 ? "" : "; \(counted(waiting, "more write")) queued"
    if facts.contains(.crashed(node, .beforeWrite)) {
      return line(node, "starts writing \(write.phrase(at: node)) to disk", .neutral, .r11)
    }
    if write.isEmpty {
      return line(node, "completes a queued write that has no new data\(rest)")
        .because("Replies go through the disk's queue even if there is nothing to write. So do a node's own vote and acknowledgement.")
    }
    if claims.details.contains(.lyingDisk(node: node)) {
      let text: String = "believes it has written \(write.phrase(at: node)), but its disk only pretended to\(rest)"
      return line(node, text, .fault, .r11).because("\(sentence(.lyingDisk(node: node))). \(nodeName(node)) cannot detect that.")
    }
    let isStart: Bool = !write.isReliedOn && write.hardState?.incarnation ?? 0 > 0
    return line(node, "writes \(write.phrase(at: node)) to disk\(rest)", .neutral, write.isReliedOn ? .r11 : nil)
      .because(isStart ? "This number grows with each start and is part of every content ID, so that no ID is reused after a crash." : "")
  }

  private func leaseOverrun(_ overrun: LeaseOverrun) -> Line {
    let leader: String = nodeName(overrun.leader)
    let way: String =
      switch overrun.way {
      case .restarts(let voters):
        "But leases are kept only in memory. \(nodeNames(voters)) restarted, forgot the lease and voted for \(leader)."
      case .transfer: "But a leadership transfer bypasses the lease, and that is how \(leader) was elected."
      case .drift: "But its clock was paused or ran more than 10% slower than another node's, so the lease lasted too long."
      case .time: "That depends on accurate clocks and timely messages, and \(leader) was elected anyway."
      }
    let who: String = "\(leader) is already the leader of term \(overrun.term)"
    let stale: String? = overrun.missed.map {
      "the read is stale: \(who), and ‘\($0.value)’ was committed at index \($0.index) in event \($0.event), before the read began. Lease "
        + "reads can be stale"
    }
    let text: String = stale ?? "the lease was no longer valid, because \(who), but the read did not miss any write"
    return line(nil, text, stale == nil ? .read : .fault, settings.readMethod.rule)
      .because("A leader that answers from its lease assumes that no other node is elected before the lease expires. \(way)")
  }

  private func line(for fact: RecordedFact, of node: NodeID) -> Line {
    switch fact {
    case .begins(let applied): line(node, "starts its recording, with entries applied up to index \(applied)", .heal)
    case .beginsAgain(let applied):
      line(node, "resumes its recording, with entries applied up to index \(applied). What it did in between is unknown", .heal)
    case .continues: line(node, "continues its recording in another file")
    case .ends(let reason): line(node, "is in an unknown state from here on: \(reason)", .fault)
    case .founded(let members): line(node, "starts a new cluster with \(nodeNames(members))", .membership)
    case .proposed(let values): line(node, "is asked to propose \(list(values.map { $0.phrase }))").about(.proposal)
    case .proposedChange(let value): line(node, "is asked to propose \(value.phrase)", .membership)
    case .appliedChange(let value): line(node, "applies \(value.phrase)", .membership)
    case .readAsked: line(node, "receives a read request", .read)
    case .arrived(let sent):
      line(node, "receives \(sent.kind) from \(nodeName(sent.from)) (no send was recorded in the last 2 s): \(explainer.text(of: sent))")
    case .ticked(let count): line(node, "advances its clock by \(counted(count, "tick"))")
    case .unreachable(let other): line(node, "learns that a message to \(nodeName(other)) was lost", .fault)
    case .fastProposalsSwitched(let isOn): line(node, isOn ? "may use the fast track again" : "proposes on the classic track from now on")
    case .directCommitsSwitched(let isOn): line(node, isOn ? "asks for direct commits again" : "stops asking for direct commits")
    case .snapshotRead(let index): line(node, "reads its snapshot at index \(index) in order to send it")
    case .faultApplied(let command): line(nil, "the real nodes execute the command: \(command)")
    case .worked: line(node, "completes its pending writes, sends messages and applies entries")
    case .lost(let count, _): line(node, "is assumed to have missed \(counted(count, "message")) that did not arrive within 2 s", .fault)
    }
  }
}
