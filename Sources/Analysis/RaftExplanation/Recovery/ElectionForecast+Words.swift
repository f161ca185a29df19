import Raft
import RaftSession
import RaftSimulation
import TextFormats

extension ElectionForecast {
  /// An answer in two parts, of which the first is the conclusion.
  package struct Answer: Sendable {
    package let lead: String
    package let detail: String

    package var text: String { detail.isEmpty ? lead : "\(lead) \(detail)" }
  }

  /// Asks about one open index or, if `position` is nil, about the winner.
  package func question(at position: Int?) -> String {
    let question = position.map { "what would the next leader keep at index \(indexes[$0].index)?" } ?? "who could win an election?"
    return crashed.isEmpty ? question.asSentence : "If \(nodeNames(crashed)) crashed now, \(question)"
  }

  package func answer(at position: Int?) -> Answer {
    guard !rows.isEmpty else { return Answer(lead: untried.isEmpty ? "No node can win." : "No election could be won.", detail: caveat) }
    guard let position else {
      let refused = losers.isEmpty ? "" : "\(nodeNames(losers)) cannot: every quorum has a voter with a more up-to-date log."
      let calm = isFastPath && indexes.isEmpty ? "There is nothing to recover." : ""
      return Answer(lead: whoCanWin, detail: Self.joined(refused, calm, caveat))
    }
    return Answer(lead: conclusion(at: position), detail: Self.joined(safety(at: position), caveat))
  }

  private var whoCanWin: String {
    let ready = winners.filter { winner in rows.contains { $0.ballot.candidate == winner && !$0.needsRepair } }
    let later = winners.filter { !ready.contains($0) }
    if later.isEmpty { return "\(nodeNames(ready)) can win." }
    if ready.isEmpty { return "\(nodeNames(later)) can win \(repairCondition)." }
    return "\(nodeNames(ready)) can win, and \(nodeNames(later)) too \(repairCondition)."
  }

  private static func joined(_ sentences: String...) -> String { sentences.filter { !$0.isEmpty }.joined(separator: " ") }

  private func conclusion(at position: Int) -> String {
    let choices = rows.map { $0.outcome.choices[position] }
    guard Set(choices.map { $0.kept }).count == 1 else { return "It depends on the voters." }
    let everyone = untried.isEmpty ? "Every possible winner" : "Every winner found"
    guard let kept = choices[0].kept else { return "\(everyone) would keep nothing there." }
    return "\(everyone) \(choices.allSatisfy { $0.isForced } ? "must" : "would") keep \(indexes[position].values[kept].phrase)."
  }

  private func safety(at position: Int) -> String {
    let values = indexes[position].values
    guard let committed = values.firstIndex(where: { $0.isCommitted }) else {
      return start.commits[indexes[position].index] == nil ? "Nothing is committed there yet." : "No node has the entry committed there."
    }
    let isKept = rows.allSatisfy { $0.outcome.choices[position].kept == committed }
    return isKept ? "It is committed." : "\(values[committed].phrase.asSentence) is committed, so losing it would violate safety."
  }

  private var caveat: String {
    guard let first = untried.first else { return "" }
    return "\(counted(untried.count, "election")) could not be tried (\(first.reason))."
  }

  /// A condition that is enough for all the rows that need a repair, such as `if S1 restarts`.
  package var repairCondition: String {
    let down = start.nodes.filter { !$0.isAlive }.map { $0.id }
    var conditions = down.isEmpty ? [] : ["\(nodeNames(down)) \(down.count == 1 ? "restarts" : "restart")"]
    if start.hasLinkFaults { conditions.append("the network heals") }
    if nodeIDs.contains(where: { id in start.faults(of: id).contains { $0 != .down(id) } }) {
      conditions.append("the nodes' faults are removed")
    }
    return "if " + conditions.joined(separator: ", and ")
  }

  static func alternatives(_ nodes: [NodeID]) -> String {
    guard let last = nodes.last, nodes.count > 1 else { return nodeNames(nodes) }
    return nodes.dropLast().map(nodeName).joined(separator: ", ") + " or " + nodeName(last)
  }

  /// Counts the quorums by what their winner keeps, such as `9 of 10 quorums would keep ‘x’`. In a classic cluster, says who can win.
  package var tally: [String] {
    guard isFastPath, let open = indexes.first else { return ["Can win: \(nodeNames(winners))"] }
    let quorumCount = Set(rows.map { $0.outcome.voters }).count
    let outcomes: [Int?] = open.values.indices.map { $0 } + [nil]
    return outcomes.compactMap { kept in
      let matching = rows.filter { $0.outcome.choices[0].kept == kept }
      if matching.isEmpty { return nil }
      let share = "\(Set(matching.map { $0.outcome.voters }).count) of \(quorumCount) quorums"
      guard let kept else { return "\(share) would keep nothing" }
      return "\(share) \(matching.allSatisfy { $0.outcome.choices[0].isForced } ? "must" : "would") keep \(open.values[kept].phrase)"
    }
  }

  /// The whole forecast as plain text.
  package var lines: [String] {
    let positions: [Int?] = isFastPath && !indexes.isEmpty ? indexes.indices.map { $0 } : [nil]
    let omission = omittedIndexCount == 0 ? [] : ["\(counted(omittedIndexCount, "more open index is", "more open indexes are")) left out."]
    return positions.flatMap { lines(at: $0) + [""] }.dropLast() + omission
  }

  private func lines(at position: Int?) -> [String] {
    var lines = [question(at: position), answer(at: position).text]
    for value in position.map({ indexes[$0].values }) ?? [] {
      lines.append("\(value.phrase.asSentence) is on \(nodeNames(value.holders)).")
    }
    var isRepairNamed = false
    for group in groups(at: position, listingUpTo: .max) {
      if group.needsRepair && !isRepairNamed { lines.append(repairCondition.asSentence + ":") }
      isRepairNamed = group.needsRepair
      let outcome = rows[group.rows[0]].outcome
      let verb = outcome.voters.count == 1 ? "elects" : "elect"
      let election = "\(nodeNames(outcome.voters)) \(verb) \(Self.alternatives(group.rows.map { rows[$0].ballot.candidate }))"
      lines.append("  \(election), \(result(of: outcome, at: position))")
    }
    return lines
  }

  private func result(of outcome: ElectionOutcome, at position: Int?) -> String {
    guard let position else { return "which overwrites \(outcome.overwrites(indexes))" }
    let open = indexes[position]
    let choice = outcome.choices[position]
    let reports = outcome.voters.compactMap { voter in choice.reports[voter].map { "\(nodeName(voter)) \(open.values[$0].phrase)" } }
    let evidence = reports.isEmpty ? "" : ". Reports: " + reports.joined(separator: ", ")
    return "which keeps \(choice.kept.map { open.values[$0].phrase } ?? "nothing") (\(outcome.brief(choice, at: open)[0]))" + evidence
  }
}
