import Raft
import RaftSimulation

/// What the winner of an election keeps at each open index. It is read from the core's record of that election.
package struct ElectionOutcome: Hashable, Sendable {
  package enum Reason: String, Hashable, Sendable {
    // An entry is kept.
    case ownLog, majority, onlyValue, mostReports, tie
    // None is kept.
    case notInLog, unreported, noMajority, afterGap
    /// The choice follows no rule, because one is switched off.
    case brokenRule
  }

  package struct Choice: Hashable, Sendable {
    /// A position in ``OpenIndex/values``.
    package var kept: Int?
    package var reason: Reason
    /// The value that each voter reported, if it reported one.
    package var reports: [NodeID: Int] = [:]

    /// Whether the rules leave the winner no choice.
    package var isForced: Bool { reason == .ownLog || reason == .majority }
    /// Whether the index is beyond the winner's log on the fast track, where votes carry entries.
    package var usesReports: Bool { reason != .ownLog && reason != .notInLog }

    package func reportCount(of value: Int?) -> Int { reports.values.count { $0 == value } }
  }

  package let winner: NodeID
  /// The nodes whose votes counted, sorted.
  package let voters: [NodeID]
  /// One for each open index.
  package let choices: [Choice]

  /// - Parameter cluster: A state before the candidate won.
  init(of election: Election, at indexes: [OpenIndex], in cluster: Cluster) {
    let voters = Set(election.grants + [election.candidate]).sorted()
    let logEnd = min(election.logEnd.index, cluster.node(election.candidate)?.lastLogIndex ?? 0)
    winner = election.candidate
    self.voters = voters
    choices = indexes.map { open in
      if open.index <= logEnd { return Choice(kept: open.holdings[election.candidate]?.value, reason: .ownLog) }
      guard cluster.settings.fastPath else { return Choice(reason: .notInLog) }
      var choice = Choice(reason: .unreported)
      for voter in voters { choice.reports[voter] = Self.report(of: voter, at: open, in: election) }
      if let recovery = election.recoveries.first(where: { $0.index == open.index }) {
        choice.kept = open.position(of: recovery.content)
        choice.reason = recovery.isByMajority ? .majority : Self.reason(forKeeping: choice)
      } else if !choice.reports.isEmpty {
        choice.reason = open.index == election.endIndex ? Self.reason(forStoppingAt: choice, voterCount: voters.count) : .afterGap
      }
      return choice
    }
  }

  private static func report(of voter: NodeID, at open: OpenIndex, in election: Election) -> Int? {
    if voter == election.candidate { return open.holdings[voter]?.value }
    return election.source(of: voter, at: open.index)?.entries.first { $0.index == open.index }.flatMap { open.position(of: $0.content) }
  }

  private static func reason(forKeeping choice: Choice) -> Reason {
    let own = choice.reportCount(of: choice.kept)
    let rival = choice.reports.values.filter { $0 != choice.kept }.map { choice.reportCount(of: $0) }.max() ?? 0
    if own == 0 || own < rival { return .brokenRule }
    if rival == 0 { return .onlyValue }
    return own == rival ? .tie : .mostReports
  }

  private static func reason(forStoppingAt choice: Choice, voterCount: Int) -> Reason {
    let hasMajority = choice.reports.values.contains { choice.reportCount(of: $0) >= QuorumSize.reports(grants: voterCount) }
    return hasMajority ? .brokenRule : .noMajority
  }
}
