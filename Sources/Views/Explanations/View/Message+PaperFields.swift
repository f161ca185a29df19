import Raft
import Simulation

/// An argument or a result of an RPC.
package struct MessageField: Hashable, Sendable {
  package let name: String
  package let value: String

  init(_ name: String, _ value: String) {
    self.name = name
    self.value = value
  }
}

extension Message {
  /// The fields that Figures 2 and 13 of the Raft paper give this kind of message. Empty if the paper has no such message.
  package var paperFields: [MessageField] {
    let own = kindsOwnFields
    return own.isEmpty ? [] : [MessageField("term", "\(term)")] + own
  }

  private var kindsOwnFields: [MessageField] {
    let leader = MessageField("leaderId", nodeName(from))
    let leaderCommit = MessageField("leaderCommit", "\(commit)")
    let isAccepted = reject ? "false" : "true"
    switch kind {
    case .append:
      let values = entries.map { EntryValue($0).tag }.joined(separator: ", ")
      return [
        leader, MessageField("prevLogIndex", "\(index)"), MessageField("prevLogTerm", "\(logTerm)"), MessageField("entries", "[\(values)]"),
        leaderCommit,
      ]
    case .heartbeat: return [leader, leaderCommit]
    case .appendResponse: return [MessageField("success", isAccepted)]
    case .vote, .preVote:
      return [
        MessageField("candidateId", nodeName(from)), MessageField("lastLogIndex", "\(index)"), MessageField("lastLogTerm", "\(logTerm)"),
      ]
    case .voteResponse, .preVoteResponse: return [MessageField("voteGranted", isAccepted)]
    case .snapshot:
      guard let snapshot else { return [leader] }
      return [leader, MessageField("lastIncludedIndex", "\(snapshot.index)"), MessageField("lastIncludedTerm", "\(snapshot.term)")]
    default: return []
    }
  }
}
