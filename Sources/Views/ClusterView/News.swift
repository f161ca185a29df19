import Raft

/// What happened between two moments of a run, most important first. It depends only on those two moments, so it is never out of date.
package struct News: Hashable, Sendable {
  /// A headline looks back on so many of the moments before its lead, the most important ones.
  private static let earlierMomentCountMax: Int = 2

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

  package var headline: Headline {
    var headline = Headline(lead)
    // Nothing may crowd out what the violation is.
    if lead.kind == .violation { return headline }
    let rest = items.dropFirst().filter { $0.standing != .outdated }
    // A no-op matters only as the lead. A new election always does, or its votes would seem to belong to the last one.
    let others = rest.filter { ($0.kind.isMoment && $0.kind != .leadersCommit) || $0.kind == .campaign }
    headline.moments = moments(besideLead: others)
    let hasRoomForProgress = headline.moments.isEmpty && (lead.reasons.isEmpty || !lead.kind.isMoment)
    // The board shows all other progress.
    let untold: [NewsItem.Kind] = [.remark, .ballots, .lostMessages]
    guard hasRoomForProgress, let next = rest.first(where: { untold.contains($0.kind) }) else { return headline }
    let isOfEarlierCampaign = lead.kind == .campaign && next.kind == .ballots && next.event < lead.event
    headline.explanations.append(isOfEarlierCampaign ? Self.lookingBack(next.sentence) : next.sentence)
    return headline
  }

  /// In the order of their ranks, the moments could be read backwards.
  private func moments(besideLead others: [NewsItem]) -> [String] {
    let start = lead.sumsUpStep ? 0 : lead.event
    let later = Self.inOrderOfTime(others.filter { $0.event >= start })
    let earlier = Self.inOrderOfTime(Array(others.filter { $0.event < start }.prefix(Self.earlierMomentCountMax)))
    guard let oldest = earlier.first else { return later }
    let lookBack = [Self.lookingBack(oldest)] + earlier.dropFirst()
    // What came later must not crowd out something more important.
    return others[0].event < start ? lookBack : later + lookBack
  }

  private static func inOrderOfTime(_ items: [NewsItem]) -> [String] { items.sorted { $0.event < $1.event }.map { $0.sentence } }

  /// A node's name, such as `S1`, keeps its capital.
  private static func lookingBack(_ sentence: String) -> String {
    let opening = sentence.prefix { $0 != " " }
    return "Before that, " + (opening.allSatisfy { $0.isLetter } ? opening.lowercased() + sentence.dropFirst(opening.count) : sentence)
  }
}

/// One piece of news. It merges the facts of one kind, whichever events of the step carried them.
package struct NewsItem: Hashable, Sendable {
  /// Most important first.
  package enum Kind: Int, Hashable, Sendable {
    case violation
    // What the user or a client did.
    case crash, restart, network, command, request
    // The fate of a value.
    case loss, commit, secondCommit, retry, read
    // Leadership.
    case election, splitVote, stepDown, failedCandidacy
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
  /// The sentences that explain it, most important first.
  package var reasons: [String] = []
  /// The nodes that the sentence is about.
  package var nodes: [NodeID] = []
  package var indexes: [LogIndex] = []
  /// The positions of the requests whose outcome it tells, as in the results.
  package var requests: [Int] = []
  package var term: Term?
  /// Whether it covers the whole step, so that no moment comes before it.
  package var sumsUpStep: Bool = false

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
