import Raft
import Runs
import Simulation

/// Every election that can come next, and what its winner would keep.
///
/// No rule is repeated here: each election is held on a copy of the cluster. There is one table for the logs as they are, and one for each
/// contingency that changes them. That takes time in a large cluster, so it is done in slices.
package struct ElectionForecast: Sendable {
  package typealias Row = ElectionTable.Row

  /// The leaders that the forecast assumes to crash first.
  package let crashed: [NodeID]
  /// The first one is for the logs as they are.
  package private(set) var tables: [ElectionTable] = []
  /// The position of the table that ``rows``, ``indexes`` and the commands refer to.
  package var shown: Int = 0
  /// The number of open indexes after those in ``indexes``.
  package let omittedIndexCount: Int

  /// The cluster after the assumed crashes.
  let start: Cluster
  let hasEveryContingency: Bool
  /// For each open index, the positions of the tables that differ there from the first one.
  private var differingTables: [[Int]] = []
  private var cache = ElectionCache()

  /// Creates a forecast in which no election has been held yet.
  ///
  /// - Parameter index: The only index to look at. If it is nil, the forecast covers the open ones.
  package init(of cluster: Cluster, at index: LogIndex? = nil) {
    crashed = cluster.nodes.filter { $0.raft?.role == .leader }.map { $0.id }
    var start = cluster
    for leader in crashed { start.apply(.crash(leader, .now)) }
    self.start = start
    let list = ContingencyList(in: start)
    hasEveryContingency = list.isComplete
    let states = list.contingencies.map { Self.readyToVote($0.state) }
    let open = index.map { [$0] } ?? Set(states.flatMap { OpenIndex.indexes(in: $0) }).sorted()
    omittedIndexCount = max(open.count - OpenIndex.countMax, 0)
    let indexes = OpenIndex.describe(Array(open.prefix(OpenIndex.countMax)), in: states)
    for (number, contingency) in list.contingencies.enumerated() {
      let table = ElectionTable(contingency, from: start, ready: states[number], indexes: indexes[number], cache: &cache)
      tables.append(table)
    }
    if isComplete { compareTables() }
  }

  /// Creates a complete forecast.
  package init(completing cluster: Cluster, at index: LogIndex? = nil) {
    self.init(of: cluster, at: index)
    advance(by: .max)
  }

  /// Removes every fault and lets every lease expire. That changes each node by itself, so all elections can share the result.
  private static func readyToVote(_ cluster: Cluster) -> Cluster {
    var rehearsal = Rehearsal(cluster)
    for input in cluster.allRepairs { rehearsal.apply(input) }
    for node in cluster.nodes {
      var trial = rehearsal
      trial.prepareToVote([node.id])
      // The only voter of a configuration may elect itself meanwhile.
      if trial.state.leader == nil { rehearsal = trial }
    }
    return rehearsal.state
  }

  package var rows: [Row] { tables[shown].rows }
  package var indexes: [OpenIndex] { tables[shown].indexes }
  package var winners: [NodeID] { tables[shown].winners }
  package var ballotCount: Int { tables.reduce(0) { $0 + $1.ballotCount } }
  package var doneCount: Int { tables.reduce(0) { $0 + $1.doneCount } }
  package var isComplete: Bool { tables.allSatisfy { $0.isComplete } }
  package var isFastPath: Bool { start.settings.fastPath }
  package var nodeIDs: [NodeID] { start.nodes.map { $0.id } }

  /// The elections that could not be tried in some table.
  package var untried: [(ballot: Ballot, reason: String)] {
    var seen: Set<Ballot> = []
    return tables.flatMap { $0.untried }.filter { seen.insert($0.ballot).inserted }
  }

  /// Whether the tables have everything that can happen, without which nothing can be said about every winner.
  var isExhaustive: Bool { hasEveryContingency && tables.allSatisfy { $0.untried.isEmpty } }

  /// The voters that every quorum refuses, in every table.
  package var losers: [NodeID] {
    guard hasEveryContingency else { return [] }
    return tables[0].candidates.filter { node in tables.allSatisfy { $0.isAlwaysRefused(node) } }
  }

  /// Holds up to `count` more elections.
  package mutating func advance(by count: Int) {
    if isComplete { return }
    var heldCount = 0
    for number in tables.indices {
      while !tables[number].isComplete && heldCount < count {
        if tables[number].advance(&cache) { heldCount += 1 }
      }
    }
    if isComplete { compareTables() }
  }

  /// The supporters that are known to refuse the candidate's log.
  package func opponents(of ballot: Ballot) -> [NodeID] { tables[shown].opponents(of: ballot) }

  /// The commands that hold an election in the cluster as it is now.
  package func commands(for ballot: Ballot) -> [String] { preparation(for: ballot).map { $0.command } + [ballot.command] }

  /// The steps before an election, from the cluster as it is now.
  func preparation(for ballot: Ballot) -> [Script.Step] {
    crashed.map { .input(.crash($0, .now)) } + tables[shown].preparation(for: ballot)
  }

  /// Says what would become of the values that a row's winner leaves behind at one index, or at all of them.
  package func fates(after row: Row, at position: Int?) -> [String] {
    let positions = position.map { [$0] } ?? Array(indexes.indices)
    let left = positions.flatMap { place in indexes[place].values(leftBy: row.outcome.choices[place]).map { indexes[place].values[$0] } }
    let followed = left.filter { !$0.isCommitted && !$0.entry.data.isEmpty }
    if followed.isEmpty { return [] }
    var script = Script(start)
    do { try script.run(tables[shown].preparation(for: row.ballot) + [.election(row.ballot)]) } catch { return [] }
    var finder = StatusFinder(script.state)
    return followed.compactMap { finder.sentence(aboutLeft: $0.entry, called: $0.phrase) }
  }
}

extension ElectionForecast {
  /// The positions of the tables that differ from the first at an open index or, if `position` is nil, at any or in their winners.
  ///
  /// The tables that put a value at risk come first. Then come those that need no resend, and among them those that change the answer.
  package func otherTables(at position: Int?) -> [Int] {
    let differing =
      position.map { differingTables[$0] }
      ?? tables.indices.filter { number in !tables[number].hasSameWinners(as: tables[0]) || differingTables.contains { $0.contains(number) }
      }
    let results = position.map { tables[0].keptValues(at: $0) }
    func rank(_ number: Int) -> Int {
      let table = tables[number]
      let changesAnswer = position.map { table.keptValues(at: $0) != results } ?? !table.hasSameWinners(as: tables[0])
      let atRisk = valuesAtRisk(inTable: number, at: position)
      let needsResend = !table.contingency.resends.isEmpty
      if atRisk.contains(where: { $0.isCommitted }) { return 0 }
      if !atRisk.isEmpty { return needsResend ? 2 : 1 }
      return (needsResend ? 5 : 3) + (changesAnswer ? 0 : 1)
    }
    let ranked = differing.map { (number: $0, rank: rank($0)) }
    return ranked.sorted { ($0.rank, $0.number) < ($1.rank, $1.number) }.map { $0.number }
  }

  /// The values that every winner of the first table keeps, and some winner of this one does not. An uncommitted no-op is no loss.
  func valuesAtRisk(inTable number: Int, at position: Int?) -> [OpenIndex.Value] {
    let table = tables[number]
    return (position.map { [$0] } ?? Array(table.indexes.indices)).compactMap { place in
      guard differingTables[place].contains(number), let kept = tables[0].rows.first?.outcome.choices[place].kept else { return nil }
      guard tables[0].keptValues(at: place).count == 1, !table.keptValues(at: place).isSubset(of: [kept]) else { return nil }
      let value = table.indexes[place].values[kept]
      return value.isCommitted || !value.entry.data.isEmpty ? value : nil
    }
  }

  /// The table that the answer has to name, if there is one.
  ///
  /// An open proposal is always sent again sooner or later, so that counts only if the answer would otherwise be about every winner.
  package func qualifyingTable(at position: Int?) -> Int? {
    guard let first = otherTables(at: position).first else { return nil }
    guard let position, !tables[first].contingency.resends.isEmpty else { return first }
    return tables[0].keptValues(at: position).count > 1 ? nil : first
  }

  /// Whether the voters or a contingency decide what is kept at an open index.
  package func isInDoubt(at position: Int) -> Bool { tables[0].keptValues(at: position).count > 1 || !differingTables[position].isEmpty }

  private mutating func compareTables() {
    let positions = tables[0].indexes.indices
    differingTables = positions.map { position in tables.indices.dropFirst().filter { tables[$0].differs(from: tables[0], at: position) } }
    guard tables.count > 1 else { return }
    for voters in Set(tables.flatMap { $0.rowsByVoters.keys }) {
      let places = tables.indices.flatMap { table in (tables[table].rowsByVoters[voters] ?? []).map { (table: table, row: $0) } }
      for position in positions {
        let choices = places.map { tables[$0.table].rows[$0.row].outcome.choices[position] }
        let isAlwaysForced = choices.allSatisfy { $0.isForced && $0.kept == choices[0].kept }
        // If it takes a contingency to make these voters a quorum, an untried part of it may do so too.
        let mayHaveUntriedCase = tables[0].rowsByVoters[voters] == nil && isInDoubt(at: position)
        if isAlwaysForced && !mayHaveUntriedCase { continue }
        for place in places { tables[place.table].rows[place.row].outcome.choices[position].isContingent = true }
      }
    }
  }
}

extension ElectionTable {
  /// What some winner keeps at an open index.
  func keptValues(at position: Int) -> Set<Int?> { Set(rows.map { $0.outcome.choices[position].kept }) }

  /// It also matters whether a node can win without a repair.
  fileprivate func hasSameWinners(as other: ElectionTable) -> Bool { winners == other.winners && readyWinners == other.readyWinners }

  private var readyWinners: Set<NodeID> { Set(winnersUnderWay + rows.filter { !$0.needsRepair }.map { $0.ballot.candidate }) }

  fileprivate func differs(from other: ElectionTable, at position: Int) -> Bool {
    if keptValues(at: position) != other.keptValues(at: position) { return true }
    return rowsByVoters.contains { voters, own in
      guard let others = other.rowsByVoters[voters] else { return false }
      return Set(own.map { rows[$0].outcome.choices[position].kept }) != Set(others.map { other.rows[$0].outcome.choices[position].kept })
    }
  }
}
