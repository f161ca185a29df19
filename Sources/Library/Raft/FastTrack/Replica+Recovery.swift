extension Replica {
  /// Rule R9: returns the recovery hints for a candidate, which are all the entries that this node holds above the candidate's last index,
  /// with their payloads. They include both self-approved entries and stale leader-approved entries, but never configuration changes
  /// or moved entries (rules R13, E10.1).
  ///
  /// - Throws: Any storage error. A node that cannot report its entries must not grant its vote.
  func hints(above index: LogIndex) throws(StorageError) -> [Entry] {
    if broken.contains(.nothingReported) { return [] }
    var held = try log.entries(from: max(index + 1, log.firstIndex), sizeInBytesMax: .max)
    held.removeAll { !$0.isAllowedInSlot(broken) }
    if broken.contains(.staleEntriesUnreported) { held = [] }
    held.append(contentsOf: slots.entries.filter { $0.index > index })
    return brokenHints(held, above: index)
  }

  /// Grants a vote and attaches the recovery hints (the entries that this node holds beyond the end of the candidate's log). Hints that
  /// exceed the size limit are split across messages, never truncated (rule R9).
  mutating func grantVote(to candidate: NodeID, term grantTerm: Term, hints: [Entry]) {
    var rest = hints
    var parts: [[Entry]] = []
    while !rest.isEmpty {
      let part = rest.prefix(sizeInBytesMax: config.sizePerMessageMax)
      rest.removeFirst(part.count)
      parts.append(part)
      if broken.contains(.hintsCutBySize) { break }
    }
    if parts.count <= 1 {
      send(Message(kind: .voteResponse, to: candidate, term: grantTerm, entries: parts.first ?? []))
      return
    }
    for (number, part) in parts.enumerated() {
      var message = Message(kind: .voteResponse, to: candidate, term: grantTerm, entries: part)
      message.hintPart = UInt32(number)
      message.hintPartCount = UInt32(parts.count)
      send(message)
    }
  }

  /// Rule R10: returns the entries that a new leader recovers from its voters' reports, stopping at the first index with no report. A value
  /// with a strict majority of the reports must be chosen, since it may be committed. Otherwise any reported value is safe, and so
  /// is stopping, which keeps abandoned proposals from returning (rule E5).
  mutating func recoveredEntries(from candidacy: Candidacy) -> [Entry] {
    let grants = tracker.config.voters.voters.ids.filter { candidacy.votes.vote(of: $0) == true }
    var recovered: [Entry] = []
    var index = log.lastIndex + 1
    while true {
      let reports = grants.map { voter in (voter: voter, entry: reportedEntry(of: voter, at: index, in: candidacy)) }
      let entries = reports.compactMap { $0.entry }
      var found = recoveryChoice(among: entries)
      if !broken.isEmpty {
        found = brokenChoice(own: slots.entry(at: index), entries: entries, grants: grants.count, choice: found)
      }
      guard let choice = found else { break }
      let byMajority: Bool = choice.supporters >= QuorumSize.reports(grants: grants.count)
      if config.rules.boundsProposals && !byMajority && !broken.contains(.minorityRecovered) { break }
      recovered.append(
        Entry(term: choice.entry.term, index: index, kind: choice.entry.kind, content: choice.entry.content, data: choice.entry.data))
      record(
        .recovered(
          index: index, content: choice.entry.content, reports: reports.map { hintReport(of: $0.voter, entry: $0.entry) },
          grants: grants, byMajority: byMajority))
      index += 1
    }
    record(.recoveryEnded(index: index, grants: grants))
    return recovered
  }

  /// Returns the recovery decisions that a candidate would make if it won with the responses received so far, without changing any state.
  /// Empty unless the node is a candidate.
  package func recoveryPreview() -> [Decision] {
    guard case .candidate(let candidacy) = state else { return [] }
    var copy = self
    copy.decisions = []
    _ = copy.recoveredEntries(from: candidacy)
    return copy.decisions
  }

  private func reportedEntry(of voter: NodeID, at index: LogIndex, in candidacy: Candidacy) -> Entry? {
    if voter == id { return broken.contains(.ownSlotsNotRecovered) ? nil : slots.entry(at: index) }
    // An older release reports moved entries too (rule E10.1).
    guard let entry: Entry = candidacy.report(of: voter)?.entry(at: index), entry.isAllowedInSlot(broken) else { return nil }
    return entry
  }

  private func hintReport(of voter: NodeID, entry: Entry?) -> HintReport {
    guard let entry else { return HintReport(voter: voter, content: .none, term: 0, insertedBy: .unknown) }
    return HintReport(voter: voter, content: entry.content, term: entry.term, insertedBy: entry.insertedBy)
  }

  /// Returns the most reported value, breaking ties by lowest content ID.
  private mutating func recoveryChoice(among entries: [Entry]) -> (entry: Entry, supporters: Int)? {
    for entry in entries {
      if let same = entries.first(where: { $0.content == entry.content }) { requireSamePayload(same, entry) }
    }
    guard let index = entries.first?.index else { return nil }
    let best = Plurality(count: entries.count, at: index, tieBreaks: broken) { position in
      entries[position].content
    } supporters: { content in
      entries.count { $0.content == content }
    }
    return best.map { (entries[$0.position], $0.supporters) }
  }

  /// Rule R10: appends a recovered entry with the new leader's term, which preserves the Log Matching property.
  mutating func appendRecovered(_ entry: Entry, _ leadership: inout Leadership) {
    if broken.contains(.recoveredKeepOldTerm) && entry.term > 0 {
      var old = entry
      old.insertedBy = .leader
      return appendStamped([old], tracedAs: .recover)
    }
    var entry = entry
    // A recovered entry normally has a content ID. The exception is an empty entry added by the `recoveryFillsWithoutMajority` mutant.
    let isUnnamed = entry.content.isNone || broken.contains(.recoveredRenamed)
    if isUnnamed && !entry.kind.isConfChange { entry.content = proposer.nextContent() }
    appendUnlimited(entry, cause: nil, &leadership)
  }
}
