import Raft
import Runs
import Simulation

/// What the winner of an election keeps at each open index, read from its log. The core's record of the election supplies the reasons.
package struct ElectionOutcome: Hashable, Sendable {
  package enum Reason: String, Hashable, Sendable {
    // An entry is kept.
    case ownLog, majority, onlyValue, mostReports, tie, ownSlot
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
    /// Whether the winner's log ends before the index, so that fast votes can still put a value there.
    package var isUndecided: Bool = false
    /// Whether a message in flight or a lost write can give the same voters a choice, or make them keep another value.
    var isContingent: Bool = false

    /// Whether the rules leave the winner no choice.
    package var isForced: Bool { !isContingent && (reason == .ownLog || reason == .majority) }
    /// Whether the index is beyond the winner's log on the fast track, where votes carry entries.
    package var usesReports: Bool { reason != .ownLog && reason != .notInLog }

    package func reportCount(of value: Int?) -> Int { reports.values.count { $0 == value } }
  }

  package let winner: NodeID
  /// The nodes whose votes counted, sorted.
  package private(set) var voters: [NodeID]
  /// One for each open index.
  package internal(set) var choices: [Choice]

  /// - Parameters:
  ///   - before: A state before the candidate won.
  ///   - victory: The state after the event in which it won.
  init(of election: Election, at indexes: [OpenIndex], before: Cluster, victory: Cluster) {
    let voters = Set(election.grants + [election.candidate]).sorted()
    let logEnd = min(election.logEnd.index, before.node(election.candidate)?.lastLogIndex ?? 0)
    // A new leader goes on to decide its own slots once its first entries are on disk.
    var rehearsal = Rehearsal(victory)
    if victory.node(election.candidate)?.crashPoint == nil { rehearsal.finishWrites(of: election.candidate) }
    let after = rehearsal.state
    let leader = after.node(election.candidate)
    winner = election.candidate
    self.voters = voters
    choices = indexes.map { open in
      let entry = leader.flatMap { after.approvedEntry(of: $0, at: open.index) }
      let kept = entry.flatMap { open.position(of: $0, in: after) }
      if open.index <= logEnd { return Choice(kept: kept, reason: .ownLog) }
      guard before.settings.fastPath else { return Choice(reason: .notInLog) }
      var choice = Choice(kept: kept, reason: .unreported)
      for voter in voters { choice.reports[voter] = Self.report(of: voter, at: open, in: election) }
      if let recovery = election.recoveries.first(where: { $0.index == open.index }) {
        // A winner that crashes at its first write has no log left to read.
        choice.kept = kept ?? open.position(of: recovery.content)
        choice.reason = recovery.isByMajority ? .majority : Self.reason(forKeeping: choice)
      } else if kept != nil {
        choice.reason = .ownSlot
      } else if !choice.reports.isEmpty {
        choice.reason = open.index == election.endIndex ? Self.reason(forStoppingAt: choice, voterCount: voters.count) : .afterGap
      }
      choice.isUndecided = entry == nil && open.index > election.endIndex ?? 0
      return choice
    }
  }

  /// The same election with other supporters, each of which stands in for one that was in the same state.
  func replacing(_ supporters: [NodeID], with others: [NodeID]) -> ElectionOutcome {
    var outcome = self
    outcome.voters = (others + [winner]).sorted()
    for position in choices.indices {
      let reports = choices[position].reports
      outcome.choices[position].reports = [:]
      for (voter, other) in zip(supporters + [winner], others + [winner]) { outcome.choices[position].reports[other] = reports[voter] }
    }
    return outcome
  }

  /// The first committed value that the winner does not keep.
  package func lostCommit(among indexes: [OpenIndex]) -> OpenIndex.Value? {
    for (open, choice) in zip(indexes, choices) {
      for value in open.values(leftBy: choice) where open.values[value].isCommitted { return open.values[value] }
    }
    return nil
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
