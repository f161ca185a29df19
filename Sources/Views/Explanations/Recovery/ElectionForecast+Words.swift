import Raft
import Runs
import Simulation
import TextFormats

extension ElectionForecast {
  /// The sentence about the winners has at most this many groups of them.
  private static let conditionCountMax: Int = 3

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

  /// The answer is the same whichever table is shown, except that it names the contingency of that table.
  package func answer(at position: Int?) -> Answer {
    let rest = Self.joined(position == nil ? refusal : "", safety(at: position), caveat)
    if let other = comparedTable(at: position) {
      let lead = "It depends on \(tables[other].contingency.phrase)."
      return Answer(lead: lead, detail: Self.joined(comparison(with: other, at: position), rest))
    }
    guard !rows.isEmpty else { return Answer(lead: isExhaustive ? "No node can win." : "No election could be won.", detail: caveat) }
    guard let position else {
      // A proposer may still retry at a new index.
      let isSettled = indexes.isEmpty && start.nodes.allSatisfy { $0.proposedEntries.isEmpty }
      let calm = isFastPath && isSettled && hasEveryContingency ? "There is nothing to recover." : ""
      return Answer(lead: whoCanWin(in: tables[0]).asSentence + ".", detail: Self.joined(rest, calm))
    }
    return Answer(lead: conclusion(at: position), detail: rest)
  }

  /// The condition under which a table holds, such as `if it arrives`. Nil if no other table differs.
  package func condition(ofTable number: Int, at position: Int?) -> String? {
    if number > 0 { return tables[number].contingency.conditions.with }
    let others = otherTables(at: position)
    guard let compared = comparedTable(at: position) else { return others.isEmpty ? nil : "before any resend" }
    let contingency = tables[compared].contingency
    let isOnlyCause = others.allSatisfy { tables[$0].contingency.overlaps(contingency) }
    return isOnlyCause ? contingency.conditions.without : Contingency.presentCondition
  }

  private func comparison(with other: Int, at position: Int?) -> String {
    var results = [0, other].map { number in position.map { result(of: tables[number], at: $0) } ?? whoCanWin(in: tables[number]) }
    if position == nil, let lost = valuesAtRisk(inTable: other, at: nil).first {
      let loss = lost.holders.isEmpty ? "no node has" : "the winner can overwrite"
      results = ["the winner keeps \(lost.phrase)", "\(loss) \(lost.phrase)"]
    }
    guard results[0] != results[1] else { return "Either way, \(results[0])." }
    let conditions = [0, other].map { condition(ofTable: $0, at: position) ?? "" }
    return zip(conditions, results).map { "\($0.asSentence), \($1)." }.joined(separator: " ")
  }

  private func result(of table: ElectionTable, at position: Int) -> String {
    guard let first = table.rows.first else { return "nobody wins" }
    guard table.keptValues(at: position).count == 1 else { return "the voters decide" }
    return "the winner keeps " + (first.outcome.choices[position].kept.map { table.indexes[position].values[$0].phrase } ?? "nothing")
  }

  /// Gives each winner the fewest repairs with which it can win.
  func whoCanWin(in table: ElectionTable) -> String {
    var named = table.winnersUnderWay
    var groups: [(condition: String?, nodes: [NodeID])] = named.isEmpty ? [] : [(nil, named)]
    for row in table.rows where !named.contains(row.ballot.candidate) {
      named.append(row.ballot.candidate)
      let condition = row.repairs.condition
      if groups.isEmpty || groups[groups.count - 1].condition != condition { groups.append((condition, [])) }
      groups[groups.count - 1].nodes.append(row.ballot.candidate)
    }
    if groups.count > Self.conditionCountMax {
      let rest = groups.dropFirst(Self.conditionCountMax - 1).flatMap { $0.nodes }
      groups = Array(groups.prefix(Self.conditionCountMax - 1)) + [("after other repairs", rest)]
    }
    let clauses = groups.enumerated().map { position, group in
      Self.joined(nodeNames(group.nodes.sorted()), position == 0 ? "can win" : "too", group.condition ?? "")
    }
    guard let last = clauses.last else { return "nobody wins" }
    return clauses.count == 1 ? last : clauses.dropLast().joined(separator: ", ") + ", and " + last
  }

  private var refusal: String { losers.isEmpty ? "" : "\(nodeNames(losers)) cannot: every quorum has a voter with a more up-to-date log." }

  private static func joined(_ sentences: String...) -> String { sentences.filter { !$0.isEmpty }.joined(separator: " ") }

  private func conclusion(at position: Int) -> String {
    guard tables[0].keptValues(at: position).count == 1 else { return "It depends on the voters." }
    let choices = tables.flatMap { $0.rows }.map { $0.outcome.choices[position] }
    let everyone = isExhaustive ? "Every possible winner" : "Every winner found"
    if let kept = choices[0].kept {
      let isForced = hasEveryContingency && choices.allSatisfy { $0.isForced }
      return "\(everyone) \(isForced ? "must" : "would") keep \(indexes[position].values[kept].phrase)."
    }
    let isUndecided = choices.contains { $0.isUndecided }
    return isUndecided ? "\(everyone) would recover nothing there, but may choose a value later." : "\(everyone) would keep nothing there."
  }

  private func safety(at position: Int?) -> String {
    let present = position.map { tables[0].indexes[$0].values } ?? tables[0].indexes.flatMap { $0.values }
    if let gone = present.first(where: { $0.isCommitted && $0.holders.isEmpty && !$0.diskFaults.isEmpty }) {
      return "\(gone.phrase.asSentence) is committed at index \(gone.entry.index), but is on no node, because \(gone.diskFaults.phrase)."
    }
    guard let position else {
      for table in tables {
        guard let lost = table.rows.lazy.compactMap({ $0.outcome.lostCommit(among: table.indexes) }).first else { continue }
        return "\(lost.phrase.asSentence) is committed at index \(lost.entry.index), so overwriting it would violate safety."
          + lost.diskFaultRemark
      }
      return ""
    }
    let values = indexes[position].values
    guard let committed = values.firstIndex(where: { $0.isCommitted }) else { return "Nothing is committed there yet." }
    guard let table = tables.first(where: { !$0.keptValues(at: position).isSubset(of: [committed]) }) else { return "It is committed." }
    let lost = table.indexes[position].values[committed]
    return "\(lost.phrase.asSentence) is committed, so losing it would violate safety." + lost.diskFaultRemark
  }

  private var caveat: String {
    let crowd = hasEveryContingency ? "" : "Too many messages and writes are pending to try them all."
    guard let first = untried.first else { return crowd }
    return Self.joined(crowd, "\(counted(untried.count, "election")) could not be tried (\(first.reason)).")
  }

  /// What the rows that need a repair need, such as `if S1 restarts`.
  package var repairCondition: String {
    let conditions = Set(rows.compactMap { $0.repairs.condition })
    return conditions.count > 1 ? "after repairs that depend on the voters" : conditions.first ?? ""
  }

  static func alternatives(_ nodes: [NodeID]) -> String {
    guard let last = nodes.last, nodes.count > 1 else { return nodeNames(nodes) }
    return nodes.dropLast().map(nodeName).joined(separator: ", ") + " or " + nodeName(last)
  }

  /// Counts the quorums by what their winner keeps, such as `9 of 10 quorums would keep ‘x’`. In a classic cluster, says who can win.
  package var tally: [String] {
    guard isFastPath, let open = indexes.first else { return ["Can win: \(nodeNames(Set(tables.flatMap { $0.winners }).sorted()))"] }
    if let other = qualifyingTable(at: 0) { return ["It depends on \(tables[other].contingency.phrase)"] }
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
    for value in position.map({ indexes[$0].values }) ?? [] where !value.holders.isEmpty {
      lines.append("\(value.phrase.asSentence) is on \(nodeNames(value.holders)).")
    }
    guard let other = qualifyingTable(at: position) else {
      let resend = otherTables(at: position).first.map { ["Some rows depend on \(tables[$0].contingency.phrase) first."] } ?? []
      return lines + rowLines(at: position, under: nil) + resend + fateLines(at: position)
    }
    for number in [0, other] {
      var forecast = self
      forecast.shown = number
      lines += forecast.rowLines(at: position, under: condition(ofTable: number, at: position)) + forecast.fateLines(at: position)
    }
    return lines
  }

  private func rowLines(at position: Int?, under condition: String?) -> [String] {
    var lines: [String] = []
    var repairs: Repairs?
    for group in groups(at: position, listingUpTo: .max) {
      let row = rows[group.rows[0]]
      let conditions = [condition, row.repairs.condition].compactMap { $0 }
      if repairs != row.repairs && !conditions.isEmpty { lines.append(conditions.joined(separator: ", and ").asSentence + ":") }
      repairs = row.repairs
      let verb = row.outcome.voters.count == 1 ? "elects" : "elect"
      let election = "\(nodeNames(row.outcome.voters)) \(verb) \(Self.alternatives(group.rows.map { rows[$0].ballot.candidate }))"
      let isLater = group.rows.allSatisfy { !rows[$0].earlierRounds.isEmpty }
      lines.append("  \(election)\(isLater ? " in a later round" : ""), \(result(of: row.outcome, at: position))")
    }
    return lines
  }

  /// Follows each value to its end, after the first election that leaves it behind.
  private func fateLines(at position: Int?) -> [String] {
    var examples: [Int] = []
    for place in position.map({ [$0] }) ?? Array(indexes.indices) {
      for value in indexes[place].values.indices {
        let example = rows.firstIndex { indexes[place].values(leftBy: $0.outcome.choices[place]).contains(value) }
        if let example, !examples.contains(example) { examples.append(example) }
      }
    }
    return examples.sorted().compactMap { number in
      let fates = fates(after: rows[number], at: position)
      return fates.isEmpty ? nil : "After `\(rows[number].ballot.command)`: \(fates.joined(separator: " "))"
    }
  }

  private func result(of outcome: ElectionOutcome, at position: Int?) -> String {
    guard let position else {
      return "which overwrites \(outcome.overwrites(indexes))" + (outcome.lostCommit(among: indexes) == nil ? "" : " (a safety violation)")
    }
    let open = indexes[position]
    let choice = outcome.choices[position]
    let reports = outcome.voters.compactMap { voter in choice.reports[voter].map { "\(nodeName(voter)) \(open.values[$0].phrase)" } }
    let evidence = reports.isEmpty ? "" : ". Reports: " + reports.joined(separator: ", ")
    let kept = choice.kept.map { open.values[$0].phrase } ?? "nothing"
    return "which \(choice.isUndecided ? "leaves the index undecided" : "keeps " + kept) (\(outcome.brief(choice, at: open)[0]))" + evidence
  }
}
