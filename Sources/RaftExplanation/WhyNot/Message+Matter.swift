import Raft

extension Message {
  /// Whether the message brings what stands at an index, or says how far a log matches that reaches it.
  func brings(_ place: LogIndex) -> Bool {
    switch kind {
    case .append, .propose: entries.contains { $0.index == place }
    case .appendResponse: !reject && index >= place
    case .snapshot: (snapshot?.index ?? 0) >= place
    default: false
    }
  }

  /// Whether the message brings entries behind those that a log is known to match, or says of some that they match.
  func bringsCloser(_ match: LogIndex) -> Bool {
    switch kind {
    case .append: (entries.last?.index ?? 0) > match
    case .appendResponse: !reject && index > match
    default: false
    }
  }

  /// Whether the message belongs to a round that asks a quorum whether its leader still leads, as a read needs it.
  var asksWhetherOneLeads: Bool { (kind == .heartbeat || kind == .heartbeatResponse) && !context.isEmpty }
}

extension MessageKind {
  /// Whether a candidate, or a node that wants to be one, asks by it for a vote.
  var asksForVote: Bool { self == .vote || self == .preVote }
}
