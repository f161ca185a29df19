/// What only a candidate has: the votes of its campaign, and what its voters have reported, the entries that each holds above the candidate's
/// log (rule R9).
package struct Candidacy: Hashable, Sendable {
  /// One voter's hints, which may arrive in parts.
  package struct Report: Hashable, Sendable {
    /// The voter.
    package fileprivate(set) var voter: NodeID
    /// In how many parts the hints travel.
    fileprivate(set) var partCount: UInt32
    /// The parts that came, by number.
    var parts: [UInt32] = []
    /// The reported entries of these parts, ascending by index once the report is complete.
    package fileprivate(set) var entries: [Entry] = []

    /// Whether all parts have come.
    var isComplete: Bool { parts.count == Int(max(partCount, 1)) }

    /// What the voter holds at `index`.
    package func entry(at index: LogIndex) -> Entry? { entries.first { $0.index == index } }
  }

  /// The votes.
  package var votes = CampaignVotes()
  /// The reports, in the order of arrival.
  package private(set) var reports: [Report] = []

  init() {}

  /// Begins a campaign with what mutants keep from the one before.
  init(after older: RoleState, broken: BrokenRules) {
    if broken.contains(.olderGrantsKept), let kept = older.votes { votes = kept }
    if broken.contains(.olderReportsKept), case .candidate(let candidacy) = older { reports = candidacy.reports }
  }

  /// Takes a part of a voter's hints.
  ///
  /// - Returns: whether all of them have come, so that the grant counts.
  mutating func add(_ message: Message) -> Bool {
    let position = reportPosition(of: message.from, partCount: message.hintPartCount)
    if reports[position].isComplete || reports[position].parts.contains(message.hintPart) { return reports[position].isComplete }
    reports[position].parts.append(message.hintPart)
    reports[position].entries.append(contentsOf: message.entries)
    reports[position].entries.sort { $0.index < $1.index }
    return reports[position].isComplete
  }

  /// The report to add to. A voter that answers again with another number of parts starts over, unless its first answer is complete: only a
  /// whole set from one answer counts.
  private mutating func reportPosition(of voter: NodeID, partCount: UInt32) -> Int {
    if let known = reports.firstIndex(where: { $0.voter == voter }) {
      if reports[known].isComplete || reports[known].partCount == partCount { return known }
      reports.remove(at: known)
    }
    reports.append(Report(voter: voter, partCount: partCount))
    return reports.count - 1
  }

  /// What `voter` reported, if anything came.
  package func report(of voter: NodeID) -> Report? { reports.first { $0.voter == voter } }
}

extension Candidacy: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(votes)
    // Reports are weighed by index, in whatever order they came (rule R10).
    encoder.encode(encoder.known(reports) { $0.voter }.sorted { $0.voter < $1.voter })
  }
}

extension Candidacy.Report: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(voter)
    encoder.encode(Int(partCount))
    encoder.encode(parts.sorted().map(UInt64.init))
    encoder.encode(entries)
  }
}

extension Candidacy: StateArchivable {
  package mutating func pass(through archive: inout some StateArchive) {
    archive.pass(&votes)
    archive.pass(&reports, blank: Report(voter: noNode, partCount: 0))
  }
}

extension Candidacy.Report: StateArchivable {
  package mutating func pass(through archive: inout some StateArchive) {
    archive.pass(&voter)
    archive.pass(&partCount)
    archive.pass(&parts, blank: 0) { $0.pass(&$1) }
    archive.pass(&entries)
  }
}
