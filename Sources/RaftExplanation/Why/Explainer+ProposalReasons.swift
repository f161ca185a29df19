import Raft
import RaftSimulation

/// Explanations for proposals, configurations and stale messages.
extension Explainer {
  func proposalReason(_ decision: Decision, _ node: NodeID) -> Reason? {
    let name = nodeName(node)
    switch decision {
    case .confChangeApplied(let state): return Reason(membershipReason(state, node))
    case .halted:
      return Reason(
        "\(name) detected something that cannot happen unless a rule is broken or a disk has lost data. Continuing could do "
          + "harm, so it stops until an operator intervenes.")
    case .appended(let index, _, _, .proposal):
      return Reason(
        "\(name) is the leader, so it appends the proposal at index \(index) and replicates it. "
          + (successor(of: node).map { "\($0) No quorum will accept the entry from \(name)." }
            ?? "The entry commits once a quorum has it on disk.")
      )
    case .appended(let index, _, _, .barrier):
      return Reason(
        "Votes cast under the old configuration must not count under the new one. So \(name) counts fast votes again only after "
          + "index \(index), which follows the change, has committed.")
    case .fastProposalRepeated(let index, let content):
      return Reason(
        "\(name) does not know yet what is committed at index \(index), and messages may have been lost. So it sends "
          + "\(quoted(content)) to all nodes again. No node stores it twice.")
    case .fastProposed(let index, let content, let attempt):
      let why =
        attempt > 1
        ? "\(lostIndex(of: content).map { "Index \($0)" } ?? "Its previous index") went to another value, and index \(index) is "
          + "free as far as it knows."
        : "That is the first index after all those that it knows to be taken."
      return Reason(
        "\(name) proposes the value for index \(index). \(why) \(route(of: node, isRetry: attempt > 1))")
    case .fastVoteSent(let leader, let term, let first, let last):
      let knowledge = leads(leader, term) ? "" : " as far as \(name) knows"
      return Reason(
        "A vote reports what \(name) has stored at \(indexRange(first, last)). \(nodeName(leader)) is the leader\(knowledge) "
          + "and counts the votes for each value."
      )
    case .proposalSettled(let outcome): return settledReason(outcome, name)
    case .classicProposed(let leader, let reason): return classicReason(leader ?? noNode, reason, name)
    case .messageIgnored(_, let from, let reason) where reason.contains("older"):
      return Reason(
        "\(nodeName(from)) sent it in an older term, so its contents may be out of date and are ignored."
          + (reason.contains("answers") ? " " + answerToOldTerm(from: node, to: from) : ""))
    default: return nil
    }
  }

  /// The index that the value lost in this event.
  private func lostIndex(of content: ContentID) -> LogIndex? {
    for case .decision(_, .proposalSettled(.reproposed(content, let from, _))) in happened { return from }
    return nil
  }

  private func route(of node: NodeID, isRetry: Bool) -> String {
    guard let recipients = recipients(of: node, isRetry: isRetry) else { return "Nothing has been sent yet." }
    return recipients == "all nodes"
      ? "Every node gets it directly and sends its vote to the leader, so it can commit after two message delays instead of three."
      : "It sends the value to \(recipients)."
  }

  private func settledReason(_ outcome: FastOutcome, _ name: String) -> Reason {
    switch outcome {
    case .committed(_, let index):
      Reason("\(name) knows that index \(index) is committed and has its own proposal there, so it stops resending it.")
    case .reproposed(_, let from, let to):
      Reason(
        "Index \(from) went to another value, so \(name) proposes its own again at index \(to). The proposal keeps its "
          + "identifier and cannot be committed twice."
      )
    case .unknown(_, let index):
      Reason(
        "\(name) only has a snapshot that covers index \(index). A snapshot contains the result of the entries, but not the "
          + "entries themselves.")
    }
  }

  private func classicReason(_ leader: NodeID, _ reason: ClassicReason, _ name: String) -> Reason? {
    if leader == noNode {
      return Reason("Only the leader can append a proposal. \(name) does not know of one and does not queue proposals.")
    }
    let why =
      switch reason {
      case .off: "New fast proposals are switched off."
      case .gateClosed: "\(name) has no entry from the current leader yet, so its vote would not count."
      case .windowFull: "\(name) has used all the slots in its window."
      case .proposalsFull(let countMax):
        "A node may have \(counted(countMax, "fast proposal")) pending at a time, and \(name) has reached that limit."
      case .confChange: "A membership change determines whose votes count, so it never takes the fast track."
      case .contention(let quiet, let caution):
        "Under contention the fast track is slower, so \(name) tries it only after \(counted(caution, "uncontended proposal")) "
          + "in a row. It has had \(quiet) so far."
      case .noLeader: ""
      }
    return Reason("\(why) The proposal therefore takes the classic track, on which the leader appends and replicates it.")
  }
}
