/// Why a node ignored a message. ``Decision/messageIgnored(kind:from:reason:)`` is public and holds only the text, so code that needs the
/// cause compares that with ``reason`` and never looks for words in it.
package enum IgnoreCause: Hashable, Sendable {
  case staleTerm(Term, own: Term, isAnswered: Bool)
  case fastPathOff
  case senderHasFastPathOff
  /// A fast vote reached a node that is not the leader of this term.
  case notLeader(Term)

  package var reason: String {
    switch self {
    case .staleTerm(let term, let own, let isAnswered):
      "term \(term) is older than \(own)" + (isAnswered ? ", and it answers with its own" : "")
    case .fastPathOff: "the fast track is off (R17)"
    case .senderHasFastPathOff: "its sender has the fast track off (R17)"
    case .notLeader(let term): "only the leader of term \(term) counts votes"
    }
  }
}

extension Decision {
  static func ignored(_ message: Message, _ cause: IgnoreCause) -> Decision {
    .messageIgnored(kind: message.kind, from: message.from, reason: cause.reason)
  }
}
