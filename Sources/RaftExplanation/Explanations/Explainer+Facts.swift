import Raft
import RaftSimulation

extension Explainer {
  /// The line for a fact that the simulation recorded, as opposed to a decision of the core.
  func sentence(for fact: Fact) -> Sentence? {
    message(fact) ?? order(fact) ?? fault(fact) ?? impairment(fact) ?? application(fact) ?? consequence(fact) ?? recorded(fact)
  }

  private func message(_ fact: Fact) -> Sentence? {
    switch fact {
    case .delivered(let item):
      return Sentence(item.message.to, "receives \(name(item)) from \(nodeName(item.sender)): \(text(of: item.message))")
    case .dropped(let item): return Sentence(nil, "\(name(item)) \(item.link) is dropped: \(text(of: item.message))", .fault)
    case .duplicated(let item):
      return Sentence(nil, "\(item.message.kind) \(item.copyOf ?? 0) \(item.link) is duplicated as message \(item.number)", .fault)
    case .held(let item): return Sentence(nil, "\(name(item)) \(item.link) is held back: \(text(of: item.message))", .fault)
    case .released(let item): return Sentence(nil, "\(name(item)) \(item.link) is released", .heal)
    case .reordered(let item, let place):
      return Sentence(nil, "\(name(item)) \(item.link) is moved to the \(place == .first ? "front" : "back") of the queue", .fault)
    case .delayed(let item, let microseconds):
      return Sentence(
        nil, "\(name(item)) \(item.link) is delayed by \(milliseconds(microseconds)) and now arrives at \(milliseconds(item.dueAt))", .fault
      )
    case .lost(let item, let status):
      let why =
        switch status {
        case .receiverDown: "\(nodeName(item.message.to)) is down"
        case .swallowed: "the link is lossy"
        default: "the link is cut or blocks it"
        }
      return Sentence(nil, "\(name(item)) \(item.link) is lost: \(why)", .fault)
    default: return nil
    }
  }

  private func name(_ item: InFlightMessage) -> String { "\(item.message.kind) \(item.number)" }

  private func order(_ fact: Fact) -> Sentence? {
    switch fact {
    case .voteSplit(let split): return voteSplit(split)
    case .requested(let request, let value): return Sentence(request.client, "is asked to propose \(value.phrase)")
    case .readAsked(let request): return Sentence(request.node, "is asked to read ‘\(request.key)’", .read)
    case .ticked(let node): return node.map { Sentence($0, "advances its clock by one tick") } ?? Sentence(nil, "all clocks tick")
    case .campaignAsked(let node): return Sentence(node, "is told to start an election", .election)
    case .transferAsked(let from, let to): return Sentence(from, "is told to transfer leadership to \(nodeName(to))", .election)
    case .forgetAsked(let node): return Sentence(node, "is told to forget its leader", .election)
    case .fastProposalsSwitched where !settings.fastPath:
      return Sentence(nil, "nothing changes: this cluster has only one way to propose", .refused, .throughLeader)
    case .fastProposalsSwitched(let isOn):
      return Sentence(
        nil, isOn ? "new proposals may use the fast track" : "new proposals use the classic track; votes in flight still count", .neutral,
        .r17)
    case .memberAsked(let change, let leader): return Sentence(leader, "is asked to \(change.words)", .membership)
    case .jointAsked(let change, let leader): return Sentence(leader, "is asked to \(change.words)", .membership)
    case .leaveAsked(let leader): return Sentence(leader, "is asked to leave the joint configuration", .membership)
    case .refused(let node, let reason): return Sentence(node, "rejects the request: \(reason)", .refused)
    case .impossible(let reason):
      return Sentence(nil, "nothing happens: \(reason)", .refused, reason.contains("compact its log") ? .r12 : nil)
    default: return nil
    }
  }

  private func fault(_ fact: Fact) -> Sentence? {
    switch fact {
    case .crashed(let node, let point):
      let when =
        switch point {
        case .now where hasLied(node): "crashes and loses its memory, along with the writes that its disk only pretended to make"
        case .now: "crashes: its memory is lost, but its disk survives"
        case .beforeWrite: "crashes before its write: the write is lost, and no message is sent"
        case .afterWrite: "crashes after its write: the write survives, but no message is sent"
        }
      return Sentence(node, when, .fault)
    case .crashArmed(let node, let point):
      return Sentence(node, "will crash \(point == .beforeWrite ? "before" : "after") its next write", .fault)
    case .restarted(let node, let applied):
      return Sentence(node, "restarts from its disk\(applied == 0 ? "" : ", with entries applied up to index \(applied)")", .heal)
    case .writesLost(let node, let count):
      return Sentence(node, "loses \(counted(count, "write")) that had not reached its disk", .fault, .r11)
    case .writeWaits(let node, let write, let waiting):
      // No message waits for a write that holds only the commit index.
      if !write.promises { return nil }
      let rest = waiting > 1 ? ", after \(counted(waiting - 1, "other write"))" : ""
      let promise = holds(.durability) ? "; replies that depend on it have to wait" : ""
      return Sentence(
        node, "queues \(write.phrase) for its disk\(rest)\(promise)", .neutral, .r11)
    case .persisted(let node, let write, _) where crashesBeforeWriting(node):
      return Sentence(node, "starts writing \(write.phrase) to disk", .neutral, .r11)
    case .persisted(let node, let write, _) where write.isEmpty:
      return Sentence(node, "has nothing new to write, and releases the replies that were waiting for its disk", .neutral, .r11)
    case .persisted(let node, let write, let waiting):
      let rest = waiting == 0 ? "" : "; \(counted(waiting, "more write")) queued"
      if circumstances.lyingDisks.contains(node) {
        return Sentence(node, "believes it has written \(write.phrase), but its disk is lying\(rest)", .fault, .r11)
      }
      return Sentence(node, "writes \(write.phrase) to disk\(rest)", .neutral, .r11)
    case .applicationHeld(let node, let isHeld):
      return isHeld
        ? Sentence(node, "stops applying committed entries", .fault)
        : Sentence(node, "resumes applying committed entries", .heal)
    case .joined(let node): return Sentence(node, "starts with an empty log", .membership)
    case .kindBlocked(let links, let kind, let isBlocked):
      return Sentence(
        nil, "\(kind) is \(isBlocked ? "blocked" : "unblocked") on \(Self.words(for: links))", isBlocked ? .fault : .heal)
    case .everythingPasses: return Sentence(nil, "all kinds of message are unblocked", .heal)
    case .diskStalled(let node, let isStalled):
      return Sentence(
        node, isStalled ? "has a stalled disk: writes queue up while time passes" : "has a working disk again",
        isStalled ? .fault : .heal, .r11)
    case .diskKept(let node, let isLying):
      return isLying
        ? Sentence(node, "has a lying disk from now on: the next crash will lose whatever it writes", .fault, .r11)
        : Sentence(node, "has its disk backed up")
    case .diskReplaced(let node): return Sentence(node, "gets a replacement disk with the same contents, so nothing is lost")
    case .diskFailed(let fault):
      return Sentence(
        nil, "\(fault.words(in: eventNumber)); Raft assumes that disks never lose acknowledged writes", .fault, .r11)
    case .linksCut(let links):
      return Sentence(
        nil,
        "\(links.count <= 2 && Set(links.map(\.from) + links.map(\.to)).count == 2 ? "link" : "links") cut: "
          + "\(Self.words(for: links))", .fault)
    case .linksMended(let links):
      return Sentence(
        nil,
        "\(links.count <= 2 && Set(links.map(\.from) + links.map(\.to)).count == 2 ? "link" : "links") restored: "
          + "\(Self.words(for: links))", .heal)
    default: return nil
    }
  }

  func crashesBeforeWriting(_ node: NodeID) -> Bool { happened.contains(.crashed(node, .beforeWrite)) }

  /// Whether the event revealed that the node's disk was lying.
  func hasLied(_ node: NodeID) -> Bool {
    happened.contains { if case .diskFailed(let fault) = $0 { fault.node == node && fault.kind == .lied } else { false } }
  }

  /// `no candidate can win term 1: S1 has 2 votes, S2 has 2 votes; 3 are needed`.
  private func voteSplit(_ split: SplitVote) -> Sentence {
    let isJoint = split.shares.contains { $0.count.outgoing != nil }
    let shares = split.shares.map { share in
      let votes =
        isJoint
        ? share.count.words { half, name in "\(half.agreeing.count) of the \(half.needed) votes it needs from the \(name) voters" }
        : counted(share.count.agreeing.count, "vote")
      return "\(nodeName(share.candidate)) has \(votes)"
    }
    let needed = isJoint ? "" : split.shares.prefix(1).map { "; \($0.count.incoming.needed) are needed" }.joined()
    return Sentence(
      nil, "no candidate can win term \(split.term): \(shares.joined(separator: isJoint ? "; " : ", "))\(needed)", .election,
      isJoint ? .jointQuorums : .oneVote)
  }

  /// Lists links, merging the two directions of each: `S1-S2, S3>S4`.
  static func words(for links: [Link]) -> String {
    let known = Set(links)
    return links.compactMap { link -> String? in
      guard known.contains(link.reversed) else { return "\(link)" }
      return link.from < link.to ? "\(nodeName(link.from))-\(nodeName(link.to))" : nil
    }.joined(separator: ", ")
  }

  private func application(_ fact: Fact) -> Sentence? {
    switch fact {
    case .snapshotTaken(let node, let index, let cause):
      let what =
        switch cause {
        case .order, .compaction: "takes a snapshot at index \(index)"
        case .members: "takes a new snapshot at index \(index), because the membership has changed"
        case .newcomer: "takes a new snapshot at index \(index), because the old one does not list the node that needs it"
        }
      return Sentence(node, what, .neutral, .r12)
    case .snapshotWaits(let node, let index, let commit):
      return Sentence(node, "holds back its snapshot at index \(index) until its commit index, now \(commit), reaches it", .neutral, .r15)
    case .snapshotReported(let node, let to, let succeeded):
      // If the receiver cannot reply, the sender treats even a delivered snapshot as failed.
      let isUnconfirmed = !succeeded && arrived?.kind == .snapshot
      let text =
        isUnconfirmed
        ? "gets no confirmation of its snapshot from \(nodeName(to)) and treats the transfer as failed"
        : "learns that its snapshot \(succeeded ? "has reached" : "did not reach") \(nodeName(to))"
      return Sentence(node, text, .neutral, .flowControl)
    case .compacted(let node, let index): return Sentence(node, "compacts its log up to index \(index)", .neutral, .r12)
    case .applicationRestored(let node, let index): return Sentence(node, "restores its state machine from the snapshot at index \(index)")
    case .readAnswered(let answer):
      let found = answer.value.map { "‘\(answer.request.key)’ is ‘\($0)’" } ?? "‘\(answer.request.key)’ has no value"
      return Sentence(
        answer.request.node, "answers the read at index \(answer.request.index ?? 0): \(found)", .read,
        settings.readsByLease ? .leaseReads : .r16)
    default: return nil
    }
  }
}
