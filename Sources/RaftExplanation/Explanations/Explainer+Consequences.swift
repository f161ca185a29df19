import Raft
import RaftSimulation

/// Lines for inputs that led to no decision, because they were forwarded, rejected or redundant.
extension Explainer {
  func consequence(_ fact: Fact) -> Sentence? {
    switch fact {
    case .passedOn(let node, let leader, .transfer):
      return Sentence(node, "forwards the transfer request to its leader, \(nodeName(leader))", .neutral, .throughLeader)
    case .passedOn(let node, let leader, let errand):
      let isRead = errand == .read
      return Sentence(
        node,
        isRead
          ? "asks its leader, \(nodeName(leader)), for a read index"
          : "forwards the proposal to its leader, \(nodeName(leader))",
        isRead ? .read : .neutral, .throughLeader)
    case .confirming(let node, let index):
      return Sentence(node, "asks a quorum to confirm its leadership before serving the read at index \(index)", .read, .r16)
    case .progressed(let leader, let follower, let from, let to):
      return Sentence(leader, "updates its progress for \(nodeName(follower)): \(Self.words(from: from, to: to))", .neutral, .flowControl)
    case .unneeded(let node, .answer(let role, let term)):
      return Sentence(node, uncountedReply(node, role, term).text, .refused, .majority)
    case .unneeded(let node, .acknowledgement(_, let term, let hasLed)):
      let why = hasLed ? "it is no longer the leader of term \(term)" : "it is not the leader of term \(term)"
      return Sentence(node, "ignores the reply: \(why)", .refused, hasLed ? nil : .terms)
    case .unneeded(let node, .membership):
      return Sentence(
        node, "already has that membership: the change goes through the log but has no effect", .membership, .oneChange)
    case .transferReplaced(let node, let former):
      return Sentence(node, "abandons the transfer to \(nodeName(former))", .refused, .leadershipTransfer)
    case .unneeded(let node, .refusal(let index, let follower, let progress)):
      return Sentence(node, staleRejection(index, follower, progress), .refused, .flowControl)
    case .unneeded(let node, .entries(let commit)):
      return Sentence(node, "ignores the entries: it has already committed up to index \(commit)", .neutral, .logMatching)
    case .forgot(let node, let leader, leaseTicks: nil):
      return Sentence(node, "forgets that \(nodeName(leader)) is the leader until it hears from a leader again", .election, .throughLeader)
    case .forgot(let node, let leader, _):
      return Sentence(node, "forgets that \(nodeName(leader)) is the leader and may now vote for another node", .election, .leaderLease)
    case .transferGivenUp(let node, let successor, let ticks):
      return Sentence(
        node,
        "abandons the transfer to \(nodeName(successor)), which did not take over within \(counted(ticks, "tick"))",
        .refused,
        .leadershipTransfer)
    case .successorDemoted(let node, let successor):
      return Sentence(node, "abandons the transfer to \(nodeName(successor)), which is no longer a voter", .refused, .leadershipTransfer)
    case .readsLost(let node, let reads):
      let keys = list(reads.map { "‘\($0.key)’" })
      return Sentence(
        node, "loses the pending \(reads.count == 1 ? "read" : "reads") of \(keys)", .fault, .throughLeader)
    case .readRepeated(let read):
      return Sentence(read.node, "retries its read of ‘\(read.key)’, which has had no reply", .read, .throughLeader)
    case .denied(let node, let denial): return denied(node, denial)
    case .leaseOverrun(let overrun): return leaseOverrun(overrun)
    default: return nil
    }
  }

  private func staleRejection(_ index: LogIndex, _ follower: NodeID, _ progress: ProgressSummary) -> String {
    if progress.state == .snapshot { return "ignores the rejection: it is already sending \(nodeName(follower)) a snapshot" }
    if index > progress.match { return "ignores the rejection: it has sent a newer append since" }
    return "ignores the rejection: \(nodeName(follower)) has already acknowledged index \(progress.match)"
  }

  /// `match 0 → 1`, `next 5 → 3, now probing`.
  static func words(from: ProgressSummary, to: ProgressSummary) -> String {
    var parts: [String] = []
    if from.match != to.match { parts.append("match \(from.match) → \(to.match)") }
    if to.next < from.next { parts.append("next \(from.next) → \(to.next)") }
    if from.state != to.state { parts.append("now \(words(for: to.state))") }
    return parts.isEmpty ? "match \(to.match), next \(to.next)" : parts.joined(separator: ", ")
  }

  static func words(for state: ProgressState) -> String {
    switch state {
    case .probe: "probing"
    case .replicate: "replicating"
    case .snapshot: "sending a snapshot"
    }
  }

  private func leaseOverrun(_ overrun: LeaseOverrun) -> Sentence {
    let who = "\(nodeName(overrun.leader)) is already the leader of term \(overrun.term)"
    guard let missed = overrun.missed else {
      return Sentence(nil, "the lease was no longer valid, because \(who), but the read did not miss any write", .read, .leaseReads)
    }
    return Sentence(
      nil,
      "the read is stale: \(who), and ‘\(missed.value)’ was committed at index \(missed.index) in event \(missed.event), before "
        + "the read began. Lease reads can be stale", .fault, .leaseReads)
  }
}
