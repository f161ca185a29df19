import Raft
import RaftSimulation

/// Why proposals go where they go, and what memberships and old messages mean.
extension Explainer {
  func proposalReason(_ decision: Decision, _ node: NodeID) -> Reason? {
    let name = nodeName(node)
    switch decision {
    case .confChangeApplied(let state): return Reason(membershipReason(state, node))
    case .halted:
      return Reason(
        "\(name) has seen what can never be while the rules hold and disks keep what they have acknowledged. Anything it did next could do harm, so it does "
          + "nothing more until a person has looked.")
    case .appended(let index, _, _, .proposal):
      return Reason(
        "\(name) leads, so it puts the proposal at the end of its log, at \(index), and sends it to all others. "
          + (successor(of: node).map { "\($0) So no quorum will take it from \(name)." } ?? "It is committed once a quorum has it on disk.")
      )
    case .appended(let index, _, _, .barrier):
      return Reason(
        "Votes that were given under the old membership must not count under the new one. So \(name) counts fast votes again only when \(index), behind the change, is "
          + "committed.")
    case .fastProposalRepeated(let index, let content):
      return Reason(
        "\(name) has not heard yet what is committed at \(index), and messages can be lost. So it sends \(quoted(content)) again, to all nodes. Nobody stores it "
          + "twice.")
    case .fastProposed(let index, let content, let attempt):
      let why =
        attempt > 1
        ? "\(lostIndex(of: content).map { "Index \($0) went to another value, and" } ?? "Its index went to another value, and") \(index) is free as far as it knows."
        : "That is the first index beyond all that it knows to be taken."
      return Reason(
        "\(name) sends the value to every node, for index \(index). \(why) The others tell the leader what they hold there, so the value can commit after two message "
          + "delays instead of three.")
    case .fastVoteSent(let leader, let term, let first, let last):
      let knowledge = leads(leader, term) ? "" : " as far as \(name) knows"
      return Reason(
        "A vote says what \(name) holds at \(indexes(first, last)). \(nodeName(leader)) leads\(knowledge), and counts equal votes at each index."
      )
    case .proposalSettled(let outcome): return settledReason(outcome, name)
    case .classicProposed(let leader, let reason): return classicReason(leader ?? noNode, reason, name)
    case .messageIgnored(_, let from, let reason) where reason.contains("older"):
      return Reason(
        "\(nodeName(from)) sent it in a term that is over. What it says may no longer hold, so it counts for nothing."
          + (reason.contains("answers") ? " " + answerToOldTerm(from: node, to: from) : ""))
    default: return nil
    }
  }

  /// The index that a value has lost, as the event says.
  private func lostIndex(of content: ContentID) -> LogIndex? {
    for case .decision(_, .proposalSettled(.reproposed(content, let from, _))) in happened { return from }
    return nil
  }

  private func settledReason(_ outcome: FastOutcome, _ name: String) -> Reason {
    switch outcome {
    case .committed(_, let index):
      Reason("\(name) knows that index \(index) is committed, and holds its own proposal there. So it need not send it again.")
    case .reproposed(_, let from, let to):
      Reason(
        "Index \(from) went to another value, which stays there. So \(name) proposes its own again, at \(to). It cannot be committed twice: it keeps its identifier."
      )
    case .unknown(_, let index):
      Reason("\(name) has a snapshot in place of index \(index). A snapshot shows what entries have led to, but not which ones they were.")
    }
  }

  private func classicReason(_ leader: NodeID, _ reason: ClassicReason, _ name: String) -> Reason? {
    if leader == noNode { return Reason("Only a leader appends what is proposed. \(name) knows none, and keeps nothing for later.") }
    let why =
      switch reason {
      case .off: "New fast proposals are switched off."
      case .gateClosed: "\(name) has no entry of the present leader yet, so its vote could not count."
      case .windowFull: "\(name) has as many slots in use as it may have."
      case .proposalsFull(let countMax):
        "A node may wait for the outcome of \(counted(countMax, "fast proposal")) at a time, and \(name) does."
      case .confChange: "A membership change decides whose votes count, so it never takes the fast track."
      case .contention(let quiet, let caution):
        "Where others propose at the same time the fast track is the slower one. So \(name) tries it only once \(counted(caution, "proposal")) of its own in a row "
          + "met nobody else's. Now it is \(quiet)."
      case .noLeader: ""
      }
    return Reason("\(why) So the proposal takes the classic track: the leader appends it and sends it to all.")
  }
}
