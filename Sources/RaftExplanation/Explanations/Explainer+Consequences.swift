import Raft
import RaftSimulation

/// What came of an input where no node decided anything: it was passed on, refused, or not needed.
extension Explainer {
  func consequence(_ fact: Fact) -> Sentence? {
    switch fact {
    case .passedOn(let node, let leader, .transfer):
      return Sentence(node, "does not lead, and passes that on to \(nodeName(leader)), its leader", .neutral, .throughLeader)
    case .passedOn(let node, let leader, let errand):
      let isRead = errand == .read
      return Sentence(
        node,
        isRead
          ? "asks \(nodeName(leader)), its leader, at which index it may read"
          : "passes the proposal on to \(nodeName(leader)), its leader",
        isRead ? .read : .neutral, .throughLeader)
    case .confirming(let node, let index):
      return Sentence(node, "asks a quorum whether it still leads; then the read may be answered at index \(index)", .read, .r16)
    case .progressed(let leader, let follower, let from, let to):
      return Sentence(leader, "knows of \(nodeName(follower)): \(Self.words(from: from, to: to))", .neutral, .flowControl)
    case .unneeded(let node, .answer(let role, let term)):
      return Sentence(node, uncounted(node, role, term).text, .refused, .majority)
    case .unneeded(let node, .acknowledgement(_, let term, let hasLed)):
      let why = hasLed ? "it leads term \(term) no more" : "it does not lead in term \(term)"
      return Sentence(node, "does not need the answer: \(why)", .refused, hasLed ? nil : .terms)
    case .unneeded(let node, .membership):
      return Sentence(
        node, "has its members that way already: the change goes through the log, and changes nothing", .membership, .oneChange)
    case .transferReplaced(let node, let former):
      return Sentence(node, "gives up handing over to \(nodeName(former))", .refused, .leadershipTransfer)
    case .unneeded(let node, .refusal(let index, let follower, let progress)):
      return Sentence(node, unheeded(index, follower, progress), .refused, .flowControl)
    case .unneeded(let node, .entries(let commit)):
      return Sentence(node, "has all of it, and knows it to be committed: commit is \(commit)", .neutral, .logMatching)
    case .forgot(let node, let leader, leaseTicks: nil):
      return Sentence(node, "forgets that \(nodeName(leader)) leads, until it hears from a leader again", .election, .throughLeader)
    case .forgot(let node, let leader, _):
      return Sentence(node, "forgets that \(nodeName(leader)) leads, and may vote for another", .election, .leaderLease)
    case .transferGivenUp(let node, let successor, let ticks):
      return Sentence(
        node,
        "gives up handing over to \(nodeName(successor)), which was not elected within \(counted(ticks, "tick")), and remains the leader",
        .refused,
        .leadershipTransfer)
    case .successorDemoted(let node, let successor):
      return Sentence(node, "gives up handing over to \(nodeName(successor)): it is no voter any more", .refused, .leadershipTransfer)
    case .readsLost(let node, let reads):
      let keys = list(reads.map { "‘\($0.key)’" })
      return Sentence(
        node, "loses the \(reads.count == 1 ? "read" : "reads") of \(keys): nobody will answer any more", .fault, .throughLeader)
    case .readRepeated(let read):
      return Sentence(read.node, "has heard nothing of its read of ‘\(read.key)’, and asks again", .read, .throughLeader)
    case .denied(let node, let denial): return denied(node, denial)
    case .leaseOverrun(let overrun): return leaseOverrun(overrun)
    default: return nil
    }
  }

  /// Why a leader sends nothing else for a follower's refusal.
  private func unheeded(_ index: LogIndex, _ follower: NodeID, _ progress: ProgressMark) -> String {
    if progress.state == .snapshot { return "does not heed it: \(nodeName(follower)) is being sent a snapshot" }
    if index > progress.match { return "does not heed it: it has sent something else since" }
    return "goes back no further than \(progress.match): \(nodeName(follower)) has acknowledged all up to that before"
  }

  /// `match 0 → 1`, `next 5 → 3, now probed`.
  static func words(from: ProgressMark, to: ProgressMark) -> String {
    var parts: [String] = []
    if from.match != to.match { parts.append("match \(from.match) → \(to.match)") }
    if to.next < from.next { parts.append("next \(from.next) → \(to.next)") }
    if from.state != to.state { parts.append("now \(words(for: to.state))") }
    return parts.isEmpty ? "match \(to.match), next \(to.next)" : parts.joined(separator: ", ")
  }

  /// How a leader sends to a follower, in a word.
  static func words(for state: ProgressState) -> String {
    switch state {
    case .probe: "probed"
    case .replicate: "replicated to"
    case .snapshot: "sent a snapshot"
    }
  }

  private func leaseOverrun(_ overrun: LeaseOverrun) -> Sentence {
    let who = "\(nodeName(overrun.leader)) leads term \(overrun.term)"
    guard let missed = overrun.missed else {
      return Sentence(nil, "the lease behind this answer did not hold: \(who) already; the answer is no older for that", .read, .leaseReads)
    }
    return Sentence(
      nil,
      "the answer is of the past: \(who), and ‘\(missed.value)’ was committed at \(missed.index) in event \(missed.event), before the read began; "
        + "leases do not promise otherwise", .fault, .leaseReads)
  }
}
