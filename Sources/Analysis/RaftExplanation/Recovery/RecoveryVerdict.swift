import Raft
import RaftSession
import RaftSimulation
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
    indexes = OpenIndex.all(in: before, reported: reported).indexes
    outcome = ElectionOutcome(of: election, at: indexes, in: before)
    if indexes.indices.contains(where: { !valuesLeft(at: $0).isEmpty }) { alternatives = ElectionForecast(of: before) }
  }

  package var nodeIDs: [NodeID] { before.nodes.map { $0.id } }

  package var headline: String {
    guard !before.settings.fastPath else { return outcome.summary(indexes, isPast: true) }
    let loss = alternatives == nil ? "" : ", which overwrites \(outcome.overwrites(indexes))"
    return "\(nodeName(outcome.winner)) kept its own log\(loss)."
  }

  /// The values at an open index that the winner did not keep, as positions in ``OpenIndex/values``.
  package func valuesLeft(at position: Int) -> [Int] { indexes[position].values.indices.filter { $0 != outcome.choices[position].kept } }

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

  /// Says that a value which was left behind may return, if its proposer was still waiting for it.
  package func retry(of value: Int, at position: Int) -> String? {
    let content = indexes[position].values[value].entry.content
    return before.nodes.first { $0.proposedEntries.contains { $0.content == content } }.map { "\(nodeName($0.id)) may propose it again." }
  }

  /// Says which voters would have kept a value that was left behind. Nil until ``alternatives`` is complete.
  package func rescue(of value: Int, at position: Int) -> String? {
    guard let forecast = alternatives, forecast.isComplete else { return nil }
    let entry = indexes[position].values[value].entry
    guard let place = forecast.indexes.firstIndex(where: { $0.index == entry.index }) else { return nil }
    func keeps(_ row: ElectionForecast.Row) -> Bool {
      row.outcome.choices[place].kept.map { before.isSameEntry(forecast.indexes[place].values[$0].entry, entry) } ?? false
    }
    let own = forecast.rows.filter { $0.ballot.candidate == outcome.winner }
    let deciding = forecast.nodeIDs.filter { node in
      let rows = own.filter { $0.ballot.supporters.contains(node) }
      return !rows.isEmpty && rows.allSatisfy(keeps)
    }
    let name = nodeName(outcome.winner)
    if !deciding.isEmpty { return "With \(ElectionForecast.alternatives(deciding)) among the voters, \(name) would have kept it." }
    func likeness(_ row: ElectionForecast.Row) -> Int { row.outcome.voters.count(where: outcome.voters.contains) }
    if let row = own.filter(keeps).max(by: { likeness($0) < likeness($1) }) {
      return "With the votes of \(nodeNames(row.ballot.supporters)), \(name) would have kept it."
    }
    if let row = forecast.rows.first(where: keeps) {
      return "\(nodeName(row.ballot.candidate)) would have kept it, if elected by \(nodeNames(row.outcome.voters))."
    }
    return forecast.untried.isEmpty ? "No other election would have kept it." : nil
  }

  /// Says whether a committed entry was lost. Nil if nothing was left behind.
  package var safety: (isSafe: Bool, text: String)? {
    guard alternatives != nil else { return nil }
    for position in indexes.indices {
      guard let lost = valuesLeft(at: position).map({ indexes[position].values[$0] }).first(where: { $0.isCommitted }) else { continue }
      return (false, "\(lost.phrase.asSentence) was committed at index \(indexes[position].index), so losing it violates safety.")
    }
    let voterCount = before.replica(of: outcome.winner)?.tracker.voterNodes.count ?? 0
    let isUsual = before.settings.mutants.isEmpty && before.diskFaults.isEmpty && !isJoint
    guard isUsual, outcome.choices.contains(where: { $0.usesReports }) else { return (true, "No committed entry is lost.") }
    let holderCount = QuorumSize.fast(voters: voterCount)
    let overlap = "\(holderCount + outcome.voters.count - voterCount) of any \(outcome.voters.count) voters"
    return (true, "No committed entry is lost. A fast commit leaves its value on \(holderCount) nodes, so at least \(overlap) report it.")
  }
}
