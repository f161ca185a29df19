import Raft
import RaftSimulation

extension Explainer {
  /// Why a node changed its role or term.
  func changed(_ node: NodeID, _ role: Role, _ term: Term, _ leader: NodeID, _ before: NodeStanding?) -> Reason {
    let name = nodeName(node)
    switch role {
    case .leader:
      let first =
        settings.fastPath
        ? "From the reports that came with the votes it recovers what may be committed, then appends a no-op of its own term."
        : "It appends a no-op of its own term: once that is committed, so is everything before it."
      let votes = claim(
        "A quorum granted \(name) its vote in term \(term), and nobody else can get one in that term.", by: .elections,
        disks: .votes(nil, term))
      return Reason("\(votes) \(first)")
    case .candidate:
      return Reason(
        before?.role == .preCandidate
          ? "A quorum said that it would vote for \(name). So it takes term \(term), votes for itself and asks for their votes."
          : "\(causeOfElection(at: node)) It takes term \(term), votes for itself and asks the others."
      )
    case .preCandidate:
      return Reason(
        "\(causeOfElection(at: node)) Before it takes a new term it asks whether a quorum would vote for it.")
    case .follower: return following(node, term, leader, before)
    }
  }

  /// Why a node starts an election, by what happened in the event.
  func causeOfElection(at node: NodeID) -> String {
    let name = nodeName(node)
    switch happened.first {
    case .campaignAsked?: return "\(name) was told to start an election."
    case .ticked?: return "\(name) heard from no leader for an election timeout."
    case .delivered(let item)? where item.message.kind == .timeoutNow:
      return "\(nodeName(item.message.from)) hands leadership over, and told \(name) to start an election."
    case .delivered(let item)? where item.message.kind == .preVoteResponse: return "A quorum said that it would vote for \(name)."
    case .persisted?: return "A quorum said that it would vote for \(name)."
    default: return "\(name) starts an election."
    }
  }

  private func following(_ node: NodeID, _ term: Term, _ leader: NodeID, _ before: NodeStanding?) -> Reason {
    let name = nodeName(node)
    guard let before else { return Reason("\(name) follows in term \(term), and waits to hear who leads.") }
    if before.term < term {
      let end =
        leader == noNode
        ? "Who leads that term it does not know yet."
        : "\(nodeName(leader)) sent what only the leader of a term sends."
      return Reason(
        "\(name) was \(Self.words(for: before)) and got a message of term \(term). A node that sees a higher term takes it over and follows. \(end)",
        ["\(term) > \(before.term)"])
    }
    if leader != noNode {
      return Reason(
        "\(nodeName(leader)) sent what only the leader of term \(term) sends, so \(name) follows. "
          + claim("A term has one leader at most.", by: .elections, disks: .votes(nil, term)))
    }
    switch before.role {
    case .leader:
      return Reason(
        "\(name) led term \(term). "
          + (before.isVoter
            ? "It has not heard from a quorum, so it can commit nothing, and others may have elected a leader."
            : "It was removed from the voters, and the change is committed.")
          + " It follows, and waits to hear who leads.")
    case .candidate: return Reason("So many voters refused \(name) in term \(term) that no quorum is left for it. It follows, and waits.")
    case .preCandidate:
      return Reason(
        "So many said no that no quorum would vote for \(name). It keeps term \(term), and nobody was disturbed by its question.")
    case .follower:
      let isRestarted = happened.contains { if case .restarted(node, _) = $0 { true } else { false } }
      return Reason(
        "\(name) is \(Self.words(for: before)), and knows no leader"
          + (isRestarted && term > 0 ? ": who leads stands on no disk, so it waits to hear from a leader." : " yet."))
    }
  }

  /// `the leader of term 2`, `a learner in term 2`.
  private static func words(for standing: NodeStanding) -> String {
    switch standing.role {
    case .leader: "the leader of term \(standing.term)"
    case .candidate: "a candidate in term \(standing.term)"
    case .preCandidate: "about to start an election after term \(standing.term)"
    case .follower: "a \(standing.isLearner ? "learner" : "follower") in term \(standing.term)"
    }
  }

  private func refusedTransfer(to successor: String, _ reason: TransferRefusal, _ name: String) -> String {
    switch reason {
    case .alreadyLeader: "\(successor) leads already, so nobody has to take over."
    case .learner: "\(successor) is a learner: it has no vote, and nobody could elect it. \(name) remains the leader."
    case .stranger: "\(successor) is no member for \(name), so nobody could elect it. \(name) remains the leader."
    case .underWay: "\(name) is handing over to \(successor) already. Asking again changes nothing."
    case .noLeader: "Only a leader can hand over, and \(name) knows none."
    }
  }

  /// Why a leader appended, sent a snapshot, or refused a change of the membership; why a membership took effect.
  func logReason(_ decision: Decision, _ name: String) -> Reason? {
    switch decision {
    case .appended(let index, let term, _, .noop):
      return Reason(
        "\(name) is new as the leader of term \(term). It may commit by counting only entries of that term, so it begins with an empty one at "
          + "\(index): once it is committed, so is everything before it.")
    case .appended(let index, let term, _, .confChange):
      return Reason(
        "The change stands in \(name)'s log at \(index), term \(term), like any entry. It takes effect at each node when that node applies it. "
          + claim("The next change waits until then.", by: .changes))
    case .snapshotSent(let to, let position):
      return Reason(
        "\(nodeName(to)) lacks entries that \(name) has cut from its log. So \(name) sends the state at \(place(position)) instead, and nothing else until "
          + "it hears how that ended.")
    case .confChangeRefused(let objection):
      let rule =
        if case .changePending = objection { "Two changes that are under way at once could have quorums without a common voter. " } else {
          ""
        }
      return Reason(
        "\(rule)Here \(Self.plain(objection: objection)). So an empty entry takes the place of the change, and it does not alter the membership."
      )
    case .snapshotRestored(let position, rebased: true):
      return Reason(
        "The leader has cut the entries that \(name) lacks. The snapshot stands for all of them up to \(position.index), and \(name)'s log continues behind it."
      )
    case .snapshotWithheld(let to, let position):
      return Reason(
        "\(nodeName(to)) joined after the snapshot at \(place(position)) was taken, so it is no member there and would refuse it, again and again. \(name) "
          + "has asked its application for a newer one, and sends that as soon as it is there.")
    case .readFailed(let what, let error, let ticks):
      return Reason(
        "The disk of \(name) did not give \(what): \(error). That may pass, so \(name) carries on and asks again after \(counted(ticks, "tick"))."
      )
    case .transferRefused(let to, let reason):
      return Reason(refusedTransfer(to: nodeName(to), reason, name))
    case .transferStarted(let to):
      return Reason(
        claim("\(name) stops taking proposals, brings \(nodeName(to)) up to date, and then tells it to campaign at once.", by: .transfers)
          + " If that takes an election timeout it stays the leader.")
    case .readIndexed(let index, _) where settings.readsByLease:
      return Reason(
        "\(name) takes its lease as proof that it still leads, and asks nobody. The read may be answered once \(index) is applied. If another leader was "
          + "elected meanwhile, the answer can be of the past.")
    case .readIndexed(let index, _) where !holds(.reads, disks: .all):
      return Reason(
        "The read may be answered once \(index) is applied. "
          + claim(
            "A quorum confirmed that \(name) still leads, after the read had come, and nothing newer than \(index) was committed before the read began.",
            by: .reads, disks: .all))
    case .readIndexed(let index, _):
      return Reason(
        "A quorum confirmed that \(name) still leads, after the read had come. So nothing newer than \(index) was committed before the read began, and it may be "
          + "answered once \(index) is applied.")
    default: return nil
    }
  }
}
