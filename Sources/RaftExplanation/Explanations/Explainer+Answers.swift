import Raft
import RaftSimulation

/// Replies that a candidate does not count, and commit indexes that a follower learns.
extension Explainer {
  /// The message whose delivery started the event.
  var arrived: Message? { if case .delivered(let item)? = happened.first { item.message } else { nil } }

  /// Why a node does not count a vote reply, or not yet.
  func uncountedReply(_ node: NodeID, _ role: Role, _ term: Term) -> (text: String, reason: String) {
    let name = nodeName(node)
    let voter = arrived.map { nodeName($0.from) } ?? "the voter"
    switch role {
    case .leader:
      return (
        "ignores the reply: it has already won term \(term)",
        "\(name) already has a quorum of votes, so further replies change nothing."
      )
    case .candidate where arrived?.kind == .preVoteResponse:
      return (
        "ignores the reply: it has already won the pre-vote",
        "This reply belongs to the pre-vote. \(name) has since started the election for term \(term) and is waiting for real "
          + "votes."
      )
    case .candidate where (arrived?.hintPartCount ?? 0) > 1:
      let (part, count) = ((arrived?.hintPart ?? 0) + 1, arrived?.hintPartCount ?? 0)
      return (
        "has part \(part) of \(count) of \(voter)'s reply; the vote counts once all parts have arrived",
        "\(voter)'s report does not fit into one message. \(name) may need all of it to recover committed entries, so it counts "
          + "the vote only when the report is complete."
      )
    case .candidate, .preCandidate:
      return (
        "ignores the reply: it has already counted \(voter)", "Each voter is counted once, however often its reply arrives."
      )
    case .follower where arrived?.kind == .preVoteResponse:
      return (
        "ignores the reply: its pre-vote is over, and it is a follower in term \(term)",
        "The reply is too late. \(name) has ended its pre-vote and is a follower in term \(term)."
      )
    case .follower:
      return (
        "ignores the reply: its election is over, and it is a follower in term \(term)",
        "The reply is too late. \(name) has ended its campaign and is a follower in term \(term)."
      )
    }
  }

  /// A follower adopts the leader's commit index only as far as its log is known to match.
  func learned(_ node: NodeID, _ leader: NodeID, commit: LogIndex, fast: LogIndex) -> String {
    let (name, track) = (nodeName(node), onTrack(.classic))
    guard let said = arrived?.commit, said > commit, fast <= commit else {
      return "\(leading(leader)), and reported commits up to index \(commit)\(track)"
        + (fast > commit ? " and up to index \(fast) on the fast track" : "") + ". "
        + guarantee("\(name) has these entries.", by: .frontiers) + " " + application(node, upTo: max(commit, fast))
    }
    return "\(leading(leader)), and reported commits up to index \(said)\(track). "
      + guarantee("\(name)'s log is only known to match the leader's up to index \(commit).", by: .frontiers) + " "
      + application(node, upTo: commit)
  }

  /// Whether the node can apply the entries that it now knows to be committed.
  private func application(_ node: NodeID, upTo last: LogIndex) -> String {
    let name = nodeName(node)
    if let applied = circumstances.standing(of: node)?.applied, applied >= last {
      let track = settings.fastPath ? ", when they committed on the fast track. Now \(name) may also compact them" : ""
      return "It had already applied the entries up to index \(last)\(track)."
    }
    guard let backlog = circumstances.backlogs[node], backlog.applied < last else { return "It can now apply them." }
    if backlog.isHeld { return "It cannot apply them now, because its application is paused." }
    if backlog.written < last { return "It only applies entries that are on its disk, where its log ends at index \(backlog.written)." }
    return "So far it has applied the entries up to index \(backlog.applied)."
  }
}
