import Raft
import RaftSimulation

extension Explainer {
  /// The contents of a message, without its kind and link.
  func text(of message: Message) -> String {
    switch message.kind {
    case .append: append(message)
    case .appendResponse:
      message.reject
        ? "no match at index \(message.index), try \(logPosition(EntryPosition(term: message.logTerm, index: message.rejectHint)))"
        : message.index == 0 ? "term \(message.term)" : "acknowledges index \(message.index)"
    case .propose: list(message.entries.map { EntryValue($0).phrase })
    case .fastProposal: valuesAt(message.entries)
    case .fastVote: fastVote(message)
    case .vote, .preVote:
      "term \(message.term), log \(logEnd(EntryPosition(term: message.logTerm, index: message.index)))"
    case .voteResponse, .preVoteResponse: grant(message)
    case .snapshot: message.snapshot.map { "snapshot at index \($0.index) (term \($0.term))" } ?? "no snapshot"
    case .heartbeat, .heartbeatResponse: "term \(message.term)" + frontiers(message)
    case .timeoutNow: "campaign now (term \(message.term))"
    case .transferLeader: "transfer leadership to \(nodeName(message.from))"
    case .readIndex: "asks for a read index"
    case .readIndexResponse: "read index \(message.index)"
    case .hup, .beat, .unreachable, .snapshotStatus, .checkQuorum, .forgetLeader, .storageAppend, .storageAppendResponse, .storageApply,
      .storageApplyResponse:
      "term \(message.term)"
    }
  }

  private func append(_ message: Message) -> String {
    if message.entries.isEmpty { return "no entries, \(frontier(message))" }
    return valuesAt(message.entries) + frontiers(message)
  }

  private func frontiers(_ message: Message) -> String {
    if message.kind == .heartbeatResponse { return "" }
    return ", " + frontier(message)
  }

  /// Both frontiers, in the notation of the screen: `commit 6+1` is classic 6 and fast 7.
  private func frontier(_ message: Message) -> String {
    let ahead = message.fastCommit > message.commit ? "+\(message.fastCommit - message.commit)" : ""
    return "commit \(message.commit)\(ahead)"
  }

  private func fastVote(_ message: Message) -> String {
    if message.reject {
      let state = message.entries.isEmpty ? "index \(message.index) is taken" : "already has \(valuesAt(message.entries)) from the leader"
      return "\(state), next free index is \(message.rejectHint)"
    }
    return "\(valuesAt(message.entries)), term \(message.term)"
  }

  private func grant(_ message: Message) -> String {
    if message.reject {
      return message.kind == .preVoteResponse
        ? "refuses the pre-vote, in term \(message.term)" : "refuses its vote for term \(message.term)"
    }
    let part = message.hintPartCount > 1 ? " (part \(message.hintPart + 1) of \(message.hintPartCount))" : ""
    let hints = message.entries.isEmpty ? "" : ", reports \(valuesAt(message.entries))"
    return "grants its \(message.kind == .preVoteResponse ? "pre-vote" : "vote") for term \(message.term)\(hints)\(part)"
  }

}
