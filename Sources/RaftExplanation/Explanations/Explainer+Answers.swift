import Raft
import RaftSimulation

/// Answers to a candidate that it does not count, and what a message said beside what its receiver took from it.
extension Explainer {
  /// The message whose arrival began the event.
  var arrived: Message? { if case .delivered(let item)? = happened.first { item.message } else { nil } }

  /// What an answer is to a node that counts it no more, or not yet.
  func uncounted(_ node: NodeID, _ role: Role, _ term: Term) -> (text: String, reason: String) {
    let name = nodeName(node)
    let voter = arrived.map { nodeName($0.from) } ?? "the voter"
    switch role {
    case .leader:
      return (
        "does not need the answer: it leads term \(term) already",
        "The election that the answer belongs to is over for \(name): a quorum had voted for it. More answers change nothing."
      )
    case .candidate where arrived?.kind == .preVoteResponse:
      return (
        "does not need the answer: a quorum has said already that it would vote for \(name)",
        "The answer belongs to the question before the election. \(name) has started its election of term \(term) since, and waits for votes."
      )
    case .candidate where (arrived?.hintPartCount ?? 0) > 1:
      let (part, count) = ((arrived?.hintPart ?? 0) + 1, arrived?.hintPartCount ?? 0)
      return (
        "gets part \(part) of \(count) of \(voter)'s answer; the vote counts once all parts are there",
        "\(voter) reports more than fits into one message. \(name) may need all of it to recover what is committed, so it counts the vote only with the whole "
          + "report."
      )
    case .candidate, .preCandidate:
      return (
        "does not need the answer: it has \(voter)'s already", "A voter is counted once, whether its answer arrives once or several times."
      )
    case .follower where arrived?.kind == .preVoteResponse:
      return (
        "does not need the answer: it asks no more, and follows in term \(term)",
        "\(name) had asked how the others would vote. It is a follower in term \(term) now, so the answer changes nothing."
      )
    case .follower:
      return (
        "does not need the answer: its election is over, and it follows in term \(term)",
        "The election that the answer belongs to is over for \(name): it is a follower in term \(term). More answers change nothing."
      )
    }
  }

  /// What a follower takes from its leader's word on what is committed: no more than its own log is known to match.
  func learned(_ node: NodeID, _ leader: NodeID, commit: LogIndex, fast: LogIndex) -> String {
    let (name, track) = (nodeName(node), onTrack(.classic))
    guard let said = arrived?.commit, said > commit, fast <= commit else {
      return "\(leading(leader)), and said how far it has committed: \(commit)\(track)"
        + (fast > commit ? ", \(fast) on the fast track" : "") + ". "
        + claim("\(name) has these entries.", by: .frontiers) + " " + application(node, upTo: max(commit, fast))
    }
    return "\(leading(leader)), and said that it has committed up to \(said)\(track). "
      + claim("\(name)'s log is known to be the leader's up to \(commit), and no further.", by: .frontiers) + " "
      + application(node, upTo: commit)
  }

  /// What a node does with entries that it knows to be committed.
  private func application(_ node: NodeID, upTo last: LogIndex) -> String {
    let name = nodeName(node)
    if let applied = circumstances.standing(of: node)?.applied, applied >= last {
      let track = settings.fastPath ? ", when it was committed on the fast track. From now on \(name) may also cut it from its log" : ""
      return "It has applied all up to \(last) before\(track)."
    }
    guard let backlog = circumstances.backlogs[node], backlog.applied < last else { return "So it applies them." }
    if backlog.isHeld { return "It applies nothing now: its application is held up." }
    if backlog.written < last { return "It applies only what is on its disk, and its log ends at \(backlog.written) there." }
    return "It has applied all up to \(backlog.applied)."
  }
}
