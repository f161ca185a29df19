/// Candidate-only state: the votes received, and the entries that each voter reported holding beyond the end of the candidate's log
/// (rule R9).
package struct Candidacy: Hashable, Sendable {
  /// The entries that one voter reported with its vote (its recovery hints). They may arrive in several messages.
  package struct Report: Hashable, Sendable {
    package internal(set) var voter: NodeID
    /// The number of messages that the report is split into.
    var partCount: UInt32
    /// The part numbers received so far.
    var parts: [UInt32] = []
    /// The entries received so far, in index order.
    package internal(set) var entries: [Entry] = []

    /// Whether all parts have arrived.
    var isComplete: Bool { parts.count == Int(max(partCount, 1)) }

    /// Returns the entry that the voter reported at `index`, if any.
    package func entry(at index: LogIndex) -> Entry? { entries.first { $0.index == index } }
  }

  package var votes = CampaignVotes()
  /// The reports, in the order of arrival.
  package internal(set) var reports: [Report] = []

  init() {}

  /// Adds the entries in one vote response to the sender's report.
  ///
  /// - Returns: Whether all parts have arrived, so that the vote can be counted.
  mutating func add(_ message: Message) -> Bool {
    let position = reportPosition(of: message.from, partCount: message.hintPartCount)
    if reports[position].isComplete || reports[position].parts.contains(message.hintPart) { return reports[position].isComplete }
    reports[position].parts.append(message.hintPart)
    reports[position].entries.append(contentsOf: message.entries)
    reports[position].entries.sort { $0.index < $1.index }
    return reports[position].isComplete
  }

  /// Finds or creates the voter's report. If the voter responds again with a different part count, an incomplete report is discarded,
  /// because all parts must come from the same response.
  private mutating func reportPosition(of voter: NodeID, partCount: UInt32) -> Int {
    if let known = reports.firstIndex(where: { $0.voter == voter }) {
      if reports[known].isComplete || reports[known].partCount == partCount { return known }
      reports.remove(at: known)
    }
    reports.append(Report(voter: voter, partCount: partCount))
    return reports.count - 1
  }

  package func report(of voter: NodeID) -> Report? { reports.first { $0.voter == voter } }
}
