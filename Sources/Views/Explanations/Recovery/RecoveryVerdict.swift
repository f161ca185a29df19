import Raft
import Runs
import Simulation
import TextFormats

/// What the winner of a past election kept and left behind, and what other voters would have changed.
package struct RecoveryVerdict: Sendable {
  package let indexes: [OpenIndex]
  package let outcome: ElectionOutcome
  /// The other elections that the same logs allowed. Nil if nothing was left behind.
  package var alternatives: ElectionForecast?
  /// The cluster just before the last vote arrived.
  private let before: Cluster
  private let isJoint: Bool
  /// The leader of a later term, if the last vote arrived only after that one had been elected.
  private let successor: NodeID?
  /// What becomes of each value that was left behind.
  private var fates: [Entry: String] = [:]

  /// Returns nil unless the election was won, in an event that the run still has.
  package init?(of report: RecoveryReport, in run: Run) {
    guard let event = report.wonByEvent, event > 0 else { return nil }
    var state = run.at(event - 1).cluster
    before = state
    guard let input = run.input(of: event) else { return nil }
    state.apply(input)
    let election = state.elections.elections.last { $0.candidate == report.candidate && $0.outcome == .won(event: event) }
    guard let election else { return nil }
    let reported = election.answers.filter { election.grants.contains($0.voter) }.flatMap { $0.entries }
    isJoint = report.isJoint
    successor = before.latestLeader.flatMap { $0.term > election.term ? $0.node : nil }
    // The results call a value recovered even if every log had it.
    let uncommitted = before.node(report.candidate)?.logEntries(from: before.commits.lastIndex + 1) ?? []
    let inherited = uncommitted.filter { $0.isClientsValue }
    let open = OpenIndex.indexes(in: before).union((reported + inherited).map { $0.index })
    indexes = OpenIndex.describe(Array(open.sorted().prefix(OpenIndex.countMax)), in: [before], reported: reported)[0]
    outcome = ElectionOutcome(of: election, at: indexes, before: before, victory: state)
    if indexes.indices.contains(where: { !valuesLeft(at: $0).isEmpty }) { alternatives = ElectionForecast(of: before) }
    follow(to: run.cluster)
  }

  /// Brings the fates of the values that were left behind up to date with a later state of the run.
  package mutating func follow(to cluster: Cluster) {
    let left = indexes.indices.flatMap { position in valuesLeft(at: position).map { indexes[position].values[$0].entry } }
    var finder = StatusFinder(cluster)
    for entry in left { fates[entry] = finder.sentence(aboutLeft: entry, called: "it") }
  }

  /// Whether the winner recovered a value or left one behind.
  package var isEventful: Bool { alternatives != nil || outcome.choices.contains { $0.usesReports && $0.kept != nil } }

  package var nodeIDs: [NodeID] { before.nodes.map { $0.id } }

  package var headline: String {
    guard !before.settings.fastPath else { return outcome.summary(indexes, isPast: true) }
    let loss = alternatives == nil || successor != nil ? "" : ", which would overwrite \(outcome.overwrites(indexes))"
    return "\(nodeName(outcome.winner)) kept its own log\(loss)."
  }

  /// The values at an open index that the winner did not keep, as positions in ``OpenIndex/values``.
  package func valuesLeft(at position: Int) -> [Int] { indexes[position].values(leftBy: outcome.choices[position]) }

  /// Says who had a value that was left behind.
  package func whereabouts(of value: Int, at position: Int) -> String {
    let left = indexes[position].values[value]
    let choice = outcome.choices[position]
    let uncounted = left.holders.filter { !outcome.voters.contains($0) }
    var text = "\(left.phrase.asSentence) was on \(left.holders.isEmpty ? "no node any more" : nodeNames(left.holders))"
    if choice.usesReports && !uncounted.isEmpty {
      let votes = uncounted.count == 1 ? "vote was not counted" : "votes were not counted"
      text += uncounted == left.holders ? ", whose \(votes)" : ", but \(list(uncounted.map { nodeName($0) + "'s" })) \(votes)"
    }
    let silent = left.holders.filter { choice.usesReports && outcome.voters.contains($0) && choice.reports[$0] != value }
    return text + (silent.isEmpty ? "." : ". \(nodeNames(silent)) voted without reporting it.")
  }

  /// Says what becomes of a value that was left behind. Nil for a no-op or a committed entry.
  package func fate(of value: Int, at position: Int) -> String? {
    let left = indexes[position].values[value]
    return left.isCommitted ? nil : fates[left.entry]
  }

  /// Says which voters would have kept a value that was left behind. Nil until ``alternatives`` is complete.
  package func rescue(of value: Int, at position: Int) -> String? {
    guard let forecast = alternatives, forecast.isComplete else { return nil }
    let entry = indexes[position].values[value].entry
    guard let place = forecast.indexes.firstIndex(where: { $0.index == entry.index }) else { return nil }
    func keeps(_ row: ElectionTable.Row) -> Bool {
      row.outcome.choices[place].kept.map { before.isSameEntry(forecast.indexes[place].values[$0].entry, entry) } ?? false
    }
    let own = forecast.rows.filter { $0.ballot.candidate == outcome.winner }
    let deciding = forecast.nodeIDs.filter { node in
      let rows = own.filter { $0.ballot.supporters.contains(node) }
      return !rows.isEmpty && rows.allSatisfy(keeps)
    }
    let name = nodeName(outcome.winner)
    if !deciding.isEmpty { return "With \(ElectionForecast.alternatives(deciding)) among the voters, \(name) would have kept it." }
    func likeness(_ row: ElectionTable.Row) -> Int { row.outcome.voters.count(where: outcome.voters.contains) }
    if let row = own.filter(keeps).max(by: { likeness($0) < likeness($1) }) {
      return "With the votes of \(nodeNames(row.ballot.supporters)), \(name) would have kept it."
    }
    if let row = forecast.rows.first(where: keeps) {
      return "\(nodeName(row.ballot.candidate)) would have kept it, if elected by \(nodeNames(row.outcome.voters))."
    }
    let isCertain = forecast.isExhaustive && !forecast.tables.contains { $0.rows.contains(where: keeps) }
    return isCertain ? "No other election would have kept it." : nil
  }

  /// Says whether a committed entry was lost. Nil if nothing was left behind.
  package var safety: (isSafe: Bool, text: String)? {
    guard alternatives != nil else { return nil }
    if let successor {
      return (true, "\(nodeName(successor)) had already won a later term, so \(nodeName(outcome.winner)) can commit nothing.")
    }
    if let lost = outcome.lostCommit(among: indexes) {
      return (
        false, "\(lost.phrase.asSentence) was committed at index \(lost.entry.index), so losing it violates safety." + lost.diskFaultRemark
      )
    }
    let voterCount = before.replica(of: outcome.winner)?.tracker.voterNodes.count ?? 0
    let isUsual = before.settings.mutants.isEmpty && before.diskFaults.isEmpty && !isJoint
    guard isUsual, outcome.choices.contains(where: { $0.usesReports }) else { return (true, "No committed entry is lost.") }
    let holderCount = QuorumSize.fast(voters: voterCount)
    let overlap = "\(holderCount + outcome.voters.count - voterCount) of any \(outcome.voters.count) voters"
    return (true, "No committed entry is lost. A fast commit leaves its value on \(holderCount) nodes, so at least \(overlap) report it.")
  }
}
