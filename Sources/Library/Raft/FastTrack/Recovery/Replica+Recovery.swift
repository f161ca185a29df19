/// Rule R10: a new leader must keep a value that is reported by more than half of the nodes that elected it, because a fast quorum may
/// have committed that value.
///
/// Any fast quorum makes up more than half of any majority (rule R1), so no other value can have been committed on the fast track. Without
/// such a value, it is safe to keep any reported one, and also to stop.
struct RecoveryChoice {
  /// The most reported value.
  var entry: Entry
  var supporters: Int
  /// The number of nodes that voted for the new leader, itself included.
  var grants: Int
  /// Whether to keep a value without a majority. Stopping instead keeps abandoned proposals from returning (rule E5).
  var keepsMinority: Bool

  var hasMajority: Bool { supporters >= QuorumSize.reports(grants: grants) }
  var isKept: Bool { hasMajority || keepsMinority }
}

extension Replica {
  /// Returns the entries that a new leader must append because they may have committed on the fast track, judging by what its voters
  /// reported. It stops at the first index where it keeps nothing: fast commits are in order, so no later one is committed.
  mutating func recoveredEntries(from candidacy: Candidacy) -> [Entry] {
    let grants: [NodeID] = tracker.config.voters.voters.ids.filter { candidacy.votes.vote(of: $0) == true }
    var recovered: [Entry] = []
    var index: LogIndex = log.lastIndex + 1
    while true {
      let reports: [Entry?] = grants.map { reportedEntry(of: $0, at: index, in: candidacy) }
      let entries: [Entry] = reports.compactMap { $0 }
      let mostReported: RecoveryChoice? = recoveryChoice(among: entries, grants: grants.count)
      guard let choice = mutated(mostReported, at: index, among: entries, grants: grants.count), choice.isKept else { break }
      let entry: Entry = choice.entry
      recovered.append(Entry(term: entry.term, index: index, kind: entry.kind, content: entry.content, data: entry.data))
      observe(choice, at: index, reports: reports, grants: grants)
      index += 1
    }
    record(.recoveryEnded(index: index, grants: grants))
    return recovered
  }

  /// The entry that a voter reported with its vote for an index beyond the candidate's log. For the candidate, it is the one in its own
  /// slot.
  private func reportedEntry(of voter: NodeID, at index: LogIndex, in candidacy: Candidacy) -> Entry? {
    if voter == id { return broken.contains(.ownSlotsNotRecovered) ? nil : slots.entry(at: index) }
    // A moved entry counts as no report (rule E10.1).
    guard let entry: Entry = candidacy.report(of: voter)?.entry(at: index), entry.isAllowedInSlot(broken) else { return nil }
    return entry
  }

  /// Returns the most reported value, or nil if there is no report. A tie goes to the lowest content ID.
  private mutating func recoveryChoice(among entries: [Entry], grants: Int) -> RecoveryChoice? {
    for entry in entries {
      if let same = entries.first(where: { $0.content == entry.content }) { requireSamePayload(same, entry) }
    }
    guard let index = entries.first?.index else { return nil }
    let best = Plurality(count: entries.count, at: index, tieBreaks: broken) { position in
      entries[position].content
    } supporters: { content in
      entries.count { $0.content == content }
    }
    guard let best else { return nil }
    return RecoveryChoice(
      entry: entries[best.position], supporters: best.supporters, grants: grants, keepsMinority: !config.rules.boundsProposals)
  }

  /// Appends a recovered entry with the new leader's term. With its old term, it could match another entry at the same index.
  mutating func appendRecovered(_ entry: Entry, _ leadership: inout Leadership) {
    if mutantAppends(recovered: entry, &leadership) { return }
    appendUnlimited(entry, cause: nil, &leadership)
  }
}
