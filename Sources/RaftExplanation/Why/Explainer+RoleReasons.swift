import Raft
import RaftSimulation

extension Explainer {
  /// Why a node changed its role or term.
  func changed(_ node: NodeID, _ role: Role, _ term: Term, _ leader: NodeID, _ before: NodeStateSummary?) -> Reason {
    let name = nodeName(node)
    switch role {
    case .leader:
      let first =
        settings.fastPath
        ? "It recovers any possibly committed values from the reports that came with the votes, then appends a no-op in its own "
          + "term."
        : "It appends a no-op in its own term. Once that commits, so do all earlier entries."
      let votes = guarantee(
        "A quorum voted for \(name) in term \(term), so no other node can win that term.", by: .elections,
        disks: .votes(nil, term))
      return Reason("\(votes) \(first)")
    case .candidate:
      return Reason(
        before?.role == .preCandidate
          ? "\(name) has won the pre-vote, so it moves to term \(term), votes for itself and asks the others for their votes."
          : "\(causeOfElection(at: node)) It moves to term \(term), votes for itself and asks the others for their votes."
      )
    case .preCandidate:
      return Reason(
        "\(causeOfElection(at: node)) Before raising its term, it asks whether a quorum would vote for it.")
    case .follower: return following(node, term, leader, before)
    }
  }

  func causeOfElection(at node: NodeID) -> String {
    let name = nodeName(node)
    switch happened.first {
    case .campaignAsked?: return "\(name) was told to start an election."
    case .ticked?: return "\(name) has not heard from a leader for an election timeout."
    case .delivered(let item)? where item.message.kind == .timeoutNow:
      return "\(nodeName(item.message.from)) is transferring leadership and told \(name) to start an election."
    case .delivered(let item)? where item.message.kind == .preVoteResponse: return "\(name) has won the pre-vote."
    case .persisted?: return "\(name) has won the pre-vote."
    default: return "\(name) starts an election."
    }
  }

  private func following(_ node: NodeID, _ term: Term, _ leader: NodeID, _ before: NodeStateSummary?) -> Reason {
    let name = nodeName(node)
    guard let before else { return Reason("\(name) is a follower in term \(term) and waits to hear from a leader.") }
    if before.term < term {
      let end =
        leader == noNode
        ? "It does not know the leader of that term yet."
        : "\(nodeName(leader)) sent a message that only a leader sends."
      return Reason(
        "\(name) was \(Self.words(for: before)) and received a message from term \(term). A node that sees a higher term adopts "
          + "it and becomes a follower. \(end)",
        ["\(term) > \(before.term)"])
    }
    if leader != noNode {
      return Reason(
        "\(nodeName(leader)) sent a message that only the leader of term \(term) sends, so \(name) follows it. "
          + guarantee("Each term has at most one leader.", by: .elections, disks: .votes(nil, term)))
    }
    switch before.role {
    case .leader:
      return Reason(
        "\(name) was the leader of term \(term). "
          + (before.isVoter
            ? "It has not heard from a quorum, so it cannot commit anything, and the others may have elected a new leader."
            : "The change that removes it from the voters has been committed.")
          + " It becomes a follower and waits to hear from a leader.")
    case .candidate:
      return Reason("So many voters refused \(name) in term \(term) that it cannot reach a quorum. It becomes a follower again.")
    case .preCandidate:
      return Reason(
        "So many voters refused the pre-vote that \(name) could not win. It stays in term \(term), so the cluster is not "
          + "disrupted.")
    case .follower:
      let isRestarted = happened.contains { if case .restarted(node, _) = $0 { true } else { false } }
      return Reason(
        "\(name) is \(Self.words(for: before)) and does not know of a leader"
          + (isRestarted && term > 0 ? ". The leader's identity is not stored on disk, so it waits to hear from one." : " yet."))
    }
  }

  /// `the leader of term 2`, `a learner in term 2`.
  private static func words(for standing: NodeStateSummary) -> String {
    switch standing.role {
    case .leader: "the leader of term \(standing.term)"
    case .candidate: "a candidate in term \(standing.term)"
    case .preCandidate: "a pre-candidate in term \(standing.term)"
    case .follower: "a \(standing.isLearner ? "learner" : "follower") in term \(standing.term)"
    }
  }

  private func refusedTransfer(to successor: String, _ reason: TransferRefusal, _ name: String) -> String {
    switch reason {
    case .alreadyLeader: "\(successor) is already the leader, so no transfer is needed."
    case .learner: "\(successor) is a learner and cannot be elected, so \(name) remains the leader."
    case .stranger: "\(successor) is not in \(name)'s configuration and cannot be elected, so \(name) remains the leader."
    case .underWay: "\(name) is already transferring leadership to \(successor), so a second request changes nothing."
    case .noLeader: "Only the leader can transfer leadership, and \(name) does not know of one."
    }
  }

  /// Explanations for a leader's own entries, snapshots, transfers and reads.
  func logReason(_ decision: Decision, _ name: String) -> Reason? {
    switch decision {
    case .appended(let index, let term, _, .noop):
      return Reason(
        "\(name) has just become the leader of term \(term). It may count replicas only for entries from that term, so it "
          + "starts with a no-op at index \(index). Once that commits, so do all earlier entries.")
    case .appended(let index, let term, _, .confChange):
      return Reason(
        "The change is an ordinary entry in \(name)'s log, at index \(index) (term \(term)). It takes effect at each node when "
          + "that node applies it. "
          + guarantee("The next change has to wait until then.", by: .changes))
    case .snapshotSent(let to, let position):
      return Reason(
        "\(nodeName(to)) needs entries that \(name) has compacted. \(name) sends the snapshot at \(logPosition(position)) "
          + "instead, and pauses replication until it learns how the transfer went.")
    case .confChangeRefused(let objection):
      let rule =
        if case .changePending = objection { "Two concurrent changes could produce quorums that do not overlap. " } else {
          ""
        }
      return Reason(
        "\(rule)\(name) cannot accept the change: \(Self.plain(objection: objection)). It appends a no-op instead, and the "
          + "configuration stays the same."
      )
    case .snapshotRestored(let position, rebased: true):
      return Reason(
        "The leader has compacted the entries that \(name) needs. The snapshot covers all of them up to index "
          + "\(position.index), and \(name)'s log continues after it."
      )
    case .snapshotWithheld(let to, let position):
      return Reason(
        "\(nodeName(to)) joined after the snapshot at \(logPosition(position)) was taken, so it is not listed there and would "
          + "keep rejecting it. \(name) has asked its application for a newer snapshot and will send that when it is ready.")
    case .readFailed(let what, let error, let ticks):
      return Reason(
        "\(name) failed to read \(what) from its disk: \(error). The error may be temporary, so \(name) keeps running and "
          + "retries in \(counted(ticks, "tick"))."
      )
    case .transferRefused(let to, let reason):
      return Reason(refusedTransfer(to: nodeName(to), reason, name))
    case .transferStarted(let to):
      return Reason(
        guarantee(
          "\(name) stops accepting proposals, brings \(nodeName(to)) up to date, and then tells it to campaign at once.", by: .transfers)
          + " If that takes longer than an election timeout, \(name) remains the leader.")
    case .readIndexed(let index, _) where settings.readsByLease:
      return Reason(
        "\(name) treats its lease as proof that it is still the leader and does not ask a quorum. The read can be answered once "
          + "index \(index) is applied. If another leader has been elected in the meantime, the answer may be stale.")
    case .readIndexed(let index, _) where !holds(.reads, disks: .all):
      return Reason(
        "The read can be answered once index \(index) is applied. "
          + guarantee(
            "A quorum confirmed \(name)'s leadership after the read arrived, so nothing after index \(index) was committed "
              + "before the read began.",
            by: .reads, disks: .all))
    case .readIndexed(let index, _):
      return Reason(
        "A quorum confirmed \(name)'s leadership after the read arrived, so nothing after index \(index) was committed before "
          + "the read began. The read can be answered once that index is applied.")
    default: return nil
    }
  }
}
