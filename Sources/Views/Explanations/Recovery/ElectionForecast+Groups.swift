import Raft
import Runs
import Simulation

extension ElectionForecast {
  /// Rows with the same outcome.
  package struct Group: Sendable {
    /// Positions in ``ElectionForecast/rows``.
    package var rows: [Int]
    package var quorumCount: Int
    package let needsRepair: Bool
  }

  private struct Result: Hashable {
    let kept: Int?
    let reason: ElectionOutcome.Reason
    let isForced: Bool
    let isUndecided: Bool
    /// The table states it for a majority, so it must hold for the whole group.
    let reportCount: Int?

    init(_ choice: ElectionOutcome.Choice) {
      kept = choice.kept
      reason = choice.reason
      isForced = choice.isForced
      isUndecided = choice.isUndecided
      reportCount = choice.reason == .majority ? choice.reportCount(of: choice.kept) : nil
    }
  }

  private struct GroupKey: Hashable {
    var needsRepair: Bool
    var voters: [NodeID]?
    var repairs: Repairs?
    var winner: NodeID?
    var result: Result?
    var resultBeside: Result?
  }

  /// The table that is compared with the first: the one that is shown, or else the one that the answer names.
  package func comparedTable(at position: Int?) -> Int? { shown > 0 ? shown : qualifyingTable(at: position) }

  /// Groups the rows by their choice at one open index or, if `position` is nil, by their winner. Rows that end differently in the table
  /// beside this one are kept apart.
  ///
  /// - Parameter quorumCountMax: The rows that need a repair, and those that do not, keep a group for each quorum if they have no more
  ///   quorums than this.
  package func groups(at position: Int?, listingUpTo quorumCountMax: Int) -> [Group] {
    let rows = rows
    let isListed = [false, true].map { needsRepair in
      Set(rows.filter { $0.needsRepair == needsRepair }.map { $0.outcome.voters }).count <= quorumCountMax
    }
    let beside = shown > 0 ? 0 : qualifyingTable(at: position)
    var groups: [Group] = []
    var places: [GroupKey: Int] = [:]
    for (number, row) in rows.enumerated() {
      var key = GroupKey(needsRepair: row.needsRepair)
      if isListed[row.needsRepair ? 1 : 0] {
        key.voters = row.outcome.voters
        key.repairs = row.repairs
      }
      if let position {
        key.result = Result(row.outcome.choices[position])
        key.resultBeside = beside.flatMap { tables[$0].row(like: row.outcome) }.map { Result($0.outcome.choices[position]) }
      } else {
        key.winner = row.ballot.candidate
      }
      guard let place = places[key] else {
        places[key] = groups.count
        groups.append(Group(rows: [number], quorumCount: 1, needsRepair: row.needsRepair))
        continue
      }
      if groups[place].rows.last.map({ rows[$0].outcome.voters }) != row.outcome.voters { groups[place].quorumCount += 1 }
      groups[place].rows.append(number)
    }
    if position != nil { return groups }
    // Listed quorums stay under their repairs.
    func rank(_ group: Group) -> (Int, NodeID, Int) {
      let row = rows[group.rows[0]]
      let isUnderRepairs = isListed[row.needsRepair ? 1 : 0]
      let section = rows.firstIndex { isUnderRepairs ? $0.repairs == row.repairs : $0.needsRepair == row.needsRepair }
      return (section ?? 0, row.ballot.candidate, group.rows[0])
    }
    return groups.map { (group: $0, rank: rank($0)) }.sorted { $0.rank < $1.rank }.map { $0.group }
  }
}
