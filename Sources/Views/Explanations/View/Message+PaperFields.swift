import Raft
import Simulation

/// An argument or a result of an RPC, under its name in the Raft paper.
package struct PaperField: Hashable, Sendable {
  package let name: String
  package let value: String

  fileprivate init(_ name: String, _ value: String) {
    self.name = name
    self.value = value
  }
}

extension Message {
  /// The fields that Figures 2 and 13 of the Raft paper give this kind of message. Empty if the paper has no such message.
  package var paperFields: [PaperField] {
    let own = kindsOwnFields
    return own.isEmpty ? [] : [PaperField("term", "\(term)")] + own
  }

  private var kindsOwnFields: [PaperField] {
    let leader = PaperField("leaderId", nodeName(from))
    let leaderCommit = PaperField("leaderCommit", "\(commit)")
    let isAccepted = reject ? "false" : "true"
    switch kind {
    case .append:
      let values = entries.map { EntryValue($0).tag }.joined(separator: ", ")
      return [
        leader, PaperField("prevLogIndex", "\(index)"), PaperField("prevLogTerm", "\(logTerm)"), PaperField("entries", "[\(values)]"),
        leaderCommit,
      ]
    case .heartbeat: return [leader, leaderCommit]
    case .appendResponse: return [PaperField("success", isAccepted)]
    case .vote, .preVote:
      return [PaperField("candidateId", nodeName(from)), PaperField("lastLogIndex", "\(index)"), PaperField("lastLogTerm", "\(logTerm)")]
    case .voteResponse, .preVoteResponse: return [PaperField("voteGranted", isAccepted)]
    case .snapshot:
      guard let snapshot else { return [leader] }
      return [leader, PaperField("lastIncludedIndex", "\(snapshot.index)"), PaperField("lastIncludedTerm", "\(snapshot.term)")]
    default: return []
    }
  }
}
