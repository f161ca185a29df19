import Raft
import Simulation

extension EventWording {
  func readIndexed(_ node: NodeID, _ index: LogIndex, _ from: NodeID) -> Line {
    let text: String = "assigns read index \(index) to \(from == node ? "its own" : from == noNode ? "a" : "\(nodeName(from))'s") read"
    if let held = claims.details.first { return line(node, text, .read, .e6).because(sentence(held) + ".") }
    let isByLease: Bool = settings.readMethod != .quorum && message?.kind != .heartbeatResponse
    if isByLease { return line(node, "\(text), relying on its lease", .read, settings.readMethod.rule) }
    return line(node, text, .read, .readIndex)
      .inGeneral(
        "A quorum confirmed \(nodeName(node))'s leadership after the read arrived, so the read index covers every commit before the read.")
  }

  func readPostponed(_ node: NodeID, _ noop: LogIndex) -> Line {
    line(node, "postpones a read until its no-op at index \(noop) is committed", .read, settings.fastPath ? .r16 : .noop)
      .because("Until then, a new leader may not know how far its predecessor had committed.")
  }

  func confirming(_ node: NodeID) -> Line {
    let cause: String = settings.readMethod == .timedLease ? "has no valid lease, so it " : ""
    return line(node, "\(cause)asks a quorum to confirm its leadership before it serves the read", .read, .readIndex)
      .because(
        "A leader may not know that it has been replaced. Replies from a quorum prove that it was still the leader when the read began.")
  }

  func readAnswered(_ answer: ReadAnswer) -> Line {
    let text: String =
      "answers the read (read index \(answer.request.index ?? 0)): \(GoalOutcome.reading(answer.request.key, answer.value))"
    return line(answer.request.node, text, .read, settings.readMethod.rule)
      .inGeneral(settings.readMethod != .quorum ? "" : "The store includes every write committed before the read began.")
  }

  func readsLost(_ node: NodeID, _ reads: [ReadRequest]) -> Line {
    let text: String = "loses the pending \(reads.count == 1 ? "read" : "reads") of \(list(reads.map { "‘\($0.key)’" }))"
    return line(node, text, .fault)
      .because("Pending reads are kept only in memory. The clients have to retry, which is safe because a read changes nothing.")
  }

  func leaseOverrun(_ overrun: LeaseOverrun) -> Line {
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
}
