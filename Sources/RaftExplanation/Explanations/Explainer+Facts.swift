import Raft
import RaftSimulation

extension Explainer {
  /// The sentence for what the cluster itself did.
  func sentence(for fact: Fact) -> Sentence? {
    message(fact) ?? order(fact) ?? fault(fact) ?? impairment(fact) ?? application(fact) ?? consequence(fact) ?? recorded(fact)
  }

  private func message(_ fact: Fact) -> Sentence? {
    switch fact {
    case .delivered(let item):
      return Sentence(item.message.to, "gets \(name(item)) from \(nodeName(item.sender)): \(text(of: item.message))")
    case .dropped(let item): return Sentence(nil, "\(name(item)) \(item.link) is dropped: \(text(of: item.message))", .fault)
    case .duplicated(let item):
      return Sentence(nil, "\(item.message.kind) \(item.copyOf ?? 0) \(item.link) is doubled; the copy is \(item.number)", .fault)
    case .held(let item): return Sentence(nil, "\(name(item)) \(item.link) is held back: \(text(of: item.message))", .fault)
    case .released(let item): return Sentence(nil, "\(name(item)) \(item.link) may travel again", .heal)
    case .reordered(let item, let place):
      return Sentence(nil, "\(name(item)) \(item.link) is moved to the \(place == .first ? "front" : "end")", .fault)
    case .delayed(let item, let microseconds):
      return Sentence(
        nil, "\(name(item)) \(item.link) is delayed by \(milliseconds(microseconds)); it is due at \(milliseconds(item.dueAt))", .fault)
    case .lost(let item, let status):
      let why =
        switch status {
        case .receiverDown: "\(nodeName(item.message.to)) is down"
        case .swallowed: "the link loses some messages"
        default: "the link does not let it pass"
        }
      return Sentence(nil, "\(name(item)) \(item.link) is lost: \(why)", .fault)
    default: return nil
    }
  }

  private func name(_ item: InFlightMessage) -> String { "\(item.message.kind) \(item.number)" }

  private func order(_ fact: Fact) -> Sentence? {
    switch fact {
    case .voteSplit(let split): return voteSplit(split)
    case .requested(let request, let value): return Sentence(request.client, "is asked to propose \(value.quoted)")
    case .readAsked(let request): return Sentence(request.node, "is asked to read ‘\(request.key)’", .read)
    case .ticked(let node): return node.map { Sentence($0, "counts a tick of its clock") } ?? Sentence(nil, "all clocks tick")
    case .campaignAsked(let node): return Sentence(node, "is told to start an election", .election)
    case .transferAsked(let from, let to): return Sentence(from, "is told to hand leadership over to \(nodeName(to))", .election)
    case .forgetAsked(let node): return Sentence(node, "is told to forget its leader", .election)
    case .fastProposalsSwitched where !settings.fastPath:
      return Sentence(nil, "nothing changes: this cluster has one way for proposals only", .refused, .throughLeader)
    case .fastProposalsSwitched(let isOn):
      return Sentence(
        nil, isOn ? "new proposals may go fast" : "new proposals use the classic track; votes in flight still count", .neutral, .r17)
    case .memberAsked(let change, let leader): return Sentence(leader, "is asked to \(change.words)", .membership)
    case .jointAsked(let change, let leader): return Sentence(leader, "is asked to \(change.words)", .membership)
    case .leaveAsked(let leader): return Sentence(leader, "is asked to leave the joint configuration", .membership)
    case .refused(let node, let reason): return Sentence(node, "refuses: \(reason)", .refused)
    case .impossible(let reason):
      return Sentence(nil, "nothing happens: \(reason)", .refused, reason.contains("drop its log") ? .r12 : nil)
    default: return nil
    }
  }

  private func fault(_ fact: Fact) -> Sentence? {
    switch fact {
    case .crashed(let node, let point):
      let when =
        switch point {
        case .now where hasLied(node): "CRASHES: its memory is lost, and so is what its disk only seemed to have written"
        case .now: "CRASHES: its memory is lost, its disk is kept"
        case .beforeWrite: "CRASHES before it writes: the write is lost, and no message leaves"
        case .afterWrite: "CRASHES after its write: the write is kept, but no message leaves"
        }
      return Sentence(node, when, .fault)
    case .crashArmed(let node, let point):
      return Sentence(node, "is going to crash \(point == .beforeWrite ? "before" : "after") its next write", .fault)
    case .restarted(let node, let applied):
      return Sentence(node, "RESTARTS from its disk; its application knows all up to \(applied)", .heal)
    case .writesLost(let node, let count):
      return Sentence(node, "loses \(counted(count, "write")) that had not reached its disk", .fault, .r11)
    case .writeWaits(let node, let write, let waiting):
      // A commit index alone promises nothing, and nothing waits for it.
      if !write.promises { return nil }
      let rest = waiting > 1 ? ", behind \(counted(waiting - 1, "other"))" : ""
      let promise = holds(.durability) ? ", and so does what it promises" : ""
      return Sentence(
        node, "holds \(write.phrase) in memory: the write waits for its disk\(rest)\(promise)", .neutral, .r11)
    case .persisted(let node, let write, _) where crashesBeforeWriting(node):
      return Sentence(node, "begins to write \(write.phrase) to its disk", .neutral, .r11)
    case .persisted(let node, let write, _) where write.isEmpty:
      return Sentence(node, "has nothing new to write; what waited behind its disk continues", .neutral, .r11)
    case .persisted(let node, let write, let waiting):
      let rest = waiting == 0 ? "" : "; \(waiting) more \(waiting == 1 ? "waits" : "wait")"
      if circumstances.lyingDisks.contains(node) {
        return Sentence(node, "has a disk that only pretends to have written \(write.phrase)\(rest)", .fault, .r11)
      }
      return Sentence(node, "has written \(write.phrase) to its disk\(rest)", .neutral, .r11)
    case .applicationHeld(let node, let isHeld):
      return isHeld
        ? Sentence(node, "has an application that stops: what is committed from now on waits", .fault)
        : Sentence(node, "has an application that continues", .heal)
    case .joined(let node): return Sentence(node, "starts with an empty log", .membership)
    case .kindBlocked(let links, let kind, let isBlocked):
      return Sentence(
        nil, "\(kind) \(isBlocked ? "does not pass any more" : "passes again"): \(Self.words(for: links))", isBlocked ? .fault : .heal)
    case .everythingPasses: return Sentence(nil, "every kind of message passes again", .heal)
    case .diskStalled(let node, let isStalled):
      return Sentence(
        node, isStalled ? "has a disk that stalls: what has to be written waits, while time passes" : "has a disk that writes again",
        isStalled ? .fault : .heal, .r11)
    case .diskKept(let node, let isLying):
      return isLying
        ? Sentence(node, "has a disk that only pretends to write from now on: the next crash takes all of that back", .fault, .r11)
        : Sentence(node, "has a copy of its disk kept")
    case .diskReplaced(let node): return Sentence(node, "gets a disk that holds the same as the one before: nothing is lost")
    case .diskFailed(let fault):
      return Sentence(
        nil, "\(fault.words(in: eventNumber)); Raft takes for granted that disks keep what they have acknowledged", .fault, .r11)
    case .linksCut(let links): return Sentence(nil, "cut: \(Self.words(for: links))", .fault)
    case .linksMended(let links): return Sentence(nil, "mended: \(Self.words(for: links))", .heal)
    default: return nil
    }
  }

  /// Whether a node goes down in the event before a write of it has reached its disk.
  func crashesBeforeWriting(_ node: NodeID) -> Bool { happened.contains(.crashed(node, .beforeWrite)) }

  /// Whether the event has shown that a node's disk had lied.
  func hasLied(_ node: NodeID) -> Bool {
    happened.contains { if case .diskFailed(let fault) = $0 { fault.node == node && fault.kind == .lied } else { false } }
  }

  /// `nobody can win term 1 any more: S1 has 2 votes, S2 has 2 votes; 3 are needed`, in a joint configuration half by half.
  private func voteSplit(_ split: SplitVote) -> Sentence {
    let isJoint = split.shares.contains { $0.count.outgoing != nil }
    let shares = split.shares.map { share in
      let votes =
        isJoint
        ? share.count.words { half, name in "\(half.agreeing.count) of \(half.needed) needed votes in the \(name) half" }
        : counted(share.count.agreeing.count, "vote")
      return "\(nodeName(share.candidate)) has \(votes)"
    }
    let needed = isJoint ? "" : split.shares.prefix(1).map { "; \($0.count.incoming.needed) are needed" }.joined()
    return Sentence(
      nil, "nobody can win term \(split.term) any more: \(shares.joined(separator: isJoint ? "; " : ", "))\(needed)", .election,
      isJoint ? .jointQuorums : .oneVote)
  }

  /// Links in words, both directions as one: `S1-S2, S3>S4`.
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
        case .order, .compaction: "has a snapshot of all up to \(index)"
        case .members: "has a new snapshot of all up to \(index), since its members have changed"
        case .newcomer: "has a new snapshot of all up to \(index), since the older one does not name who needs it"
        }
      return Sentence(node, what, .neutral, .r12)
    case .snapshotWaits(let node, let index, let commit):
      return Sentence(node, "keeps a snapshot at \(index) to itself until commit, now \(commit), has reached it", .neutral, .r15)
    case .snapshotReported(let node, let to, let succeeded):
      // A snapshot that has arrived, but whose receiver cannot answer, counts as one that has not.
      let isUnheard = !succeeded && arrived?.kind == .snapshot
      let text =
        isUnheard
        ? "cannot hear how its snapshot to \(nodeName(to)) has ended, and takes it for failed"
        : "hears that its snapshot \(succeeded ? "has reached" : "did not reach") \(nodeName(to))"
      return Sentence(node, text, .neutral, .flowControl)
    case .compacted(let node, let index): return Sentence(node, "cuts its log up to \(index)", .neutral, .r12)
    case .applicationRestored(let node, let index): return Sentence(node, "takes over the state of the snapshot at \(index)")
    case .readAnswered(let answer):
      let found = answer.value.map { "\(answer.request.key) = \($0)" } ?? "nothing under ‘\(answer.request.key)’"
      return Sentence(
        answer.request.node, "READS \(found) at index \(answer.request.index ?? 0)", .read, settings.readsByLease ? .leaseReads : .r16)
    default: return nil
    }
  }
}
