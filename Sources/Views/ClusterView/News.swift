import Raft

/// What happened between two moments of a run, most important first. It depends only on those two moments, so it is never out of date.
package struct News: Hashable, Sendable {
  /// Never empty: a step in which nothing happened has a quiet item.
  package let items: [NewsItem]

  /// - Parameter items: Within a kind, they keep their order.
  package init(_ items: [NewsItem]) {
    precondition(!items.isEmpty, "a quiet step says that it is quiet")
    let order = items.indices.sorted { one, other in
      (items[one].tier, items[one].kind.rawValue, one) < (items[other].tier, items[other].kind.rawValue, other)
    }
    self.items = order.map { items[$0] }
  }

  package var lead: NewsItem { items[0] }
  package var isQuiet: Bool { lead.kind == .quiet }

  /// A headline tells one moment. The timeline and the results have the others.
  package var headline: Headline { Headline(lead) }
}

/// One piece of news. It merges the facts of one kind, whichever events of the step carried them.
package struct NewsItem: Hashable, Sendable {
  /// Most important first.
  package enum Kind: Int, Hashable, Sendable {
    case violation
    // What the user or a client did.
    case crash, restart, network, command, request
    // The fate of a value.
    case loss, commit, secondCommit, read
    case election
    /// It ranks below an election, which is often its cause.
    case retry
    // Other changes of leadership.
    case splitVote, stepDown, failedCandidacy
    // A log is changed or repaired.
    case membership, truncation, replacement, snapshot, catchUp
    /// The commit of a no-op or a membership change.
    case leadersCommit
    case answer
    // Progress.
    case choice, campaign, remark, ballots, poll, lag, holding, counting, appending, acknowledgement, following, learning, readRound, resend
    case diskWrite, lostMessages
    /// A role, a term or a log changed, and no other kind tells it.
    case stateChange
    case quiet

    /// Whether the story would be incomplete without it.
    package var isMoment: Bool { rawValue <= Kind.answer.rawValue }
    package var isAction: Bool { (Kind.crash.rawValue...Kind.request.rawValue).contains(rawValue) }
  }

  /// How the item relates to the end of its step.
  package enum Standing: Hashable, Sendable {
    case current
    /// It still holds, but the step went on to something else.
    case earlier
    /// It no longer holds, so the headline leaves it out.
    case outdated
  }

  package let kind: Kind
  package var standing: Standing = .current
  /// The last event behind the item.
  package let event: Int
  package let tone: Headline.Tone
  package let sentence: String
  private(set) var clauses: Headline.Clauses?
  /// The sentences that explain it, most important first. A headline has only the first, unless it tells a violation.
  package var reasons: [String] = []
  /// The nodes that the sentence is about.
  package var nodes: [NodeID] = []
  package var indexes: [LogIndex] = []
  /// The positions of the requests whose outcome it tells, as in the results.
  package var requests: [Int] = []
  package var term: Term?

  package init(_ kind: Kind, event: Int, _ tone: Headline.Tone, _ sentence: String) {
    self.kind = kind
    self.event = event
    self.tone = tone
    self.sentence = sentence
  }

  /// An item whose sentence ends with its cause, if there is one. Neither part has a full stop.
  package init(_ kind: Kind, event: Int, _ tone: Headline.Tone, _ statement: String, cause: String?, nodes: [NodeID] = []) {
    self.init(kind, event: event, tone, statement + (cause.map { ": " + $0 } ?? "") + ".")
    clauses = cause.map { Headline.Clauses(statement: statement, cause: $0 + ".") }
    self.nodes = nodes
  }

  package var withoutReasons: NewsItem {
    var item = self
    item.reasons = []
    return item
  }

  /// The latest moments come first, then the earlier ones, then progress.
  fileprivate var tier: Int {
    switch standing {
    case .current: kind.isMoment ? 0 : 2
    case .earlier: 1
    case .outdated: 3
    }
  }
}
