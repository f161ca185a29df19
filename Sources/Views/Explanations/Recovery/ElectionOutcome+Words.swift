import Raft
import Simulation
import TextFormats

extension ElectionOutcome {
  /// A sentence names this many entries, and counts the rest.
  private static let namedCountMax: Int = 3

  /// Says what the winner kept and what it left behind, at all indexes.
  package func summary(_ indexes: [OpenIndex], isPast: Bool) -> String {
    var kept: [String] = []
    var left: [String] = []
    var undecided: [LogIndex] = []
    for position in indexes.positionsWithValuesFirst {
      let open = indexes[position]
      let choice = choices[position]
      let place = " at index \(open.index)"
      if let value = choice.kept { kept.append(open.values[value].phrase + place) }
      let others = open.values(leftBy: choice)
      if choice.isUndecided {
        if !others.isEmpty { undecided.append(open.index) }
        continue
      }
      let isPlaceClear = indexes.count == 1 && choice.kept != nil
      left += others.map { open.values[$0].phrase + (isPlaceClear ? "" : place) }
    }
    var leavings = left.isEmpty ? [] : ["\(Self.shortList(left)) behind"]
    if let first = undecided.min(), let last = undecided.max() { leavings.append("\(indexRange(first, last)) undecided") }
    var deeds = kept.isEmpty ? [] : ["\(isPast ? "kept" : "keep") \(Self.shortList(kept))"]
    if !leavings.isEmpty { deeds.append("\(isPast ? "left" : "leave") \(leavings.joined(separator: " and "))") }
    if deeds.isEmpty { deeds = ["\(isPast ? "had" : "have") nothing to recover"] }
    return "\(nodeName(winner)) \(isPast ? "" : "would ")\(deeds.joined(separator: ", and "))."
  }

  private static func shortList(_ entries: [String]) -> String {
    guard entries.count > namedCountMax else { return list(entries) }
    return list(entries.prefix(namedCountMax - 1) + ["\(entries.count - namedCountMax + 1) more entries"])
  }

  /// Says which entries of other nodes the winner's log would replace, such as `‘b’ at index 2 on S1 and S2`.
  package func overwrites(_ indexes: [OpenIndex]) -> String {
    var losses: [NodeID: [(index: LogIndex, label: String)]] = [:]
    for (open, choice) in zip(indexes, choices) {
      for position in open.values(leftBy: choice) {
        for node in open.values[position].holders { losses[node, default: []].append((open.index, open.values[position].label)) }
      }
    }
    var groups: [(entries: String, nodes: [NodeID])] = []
    for node in losses.keys.sorted() {
      guard let first = losses[node]?.first, let last = losses[node]?.last else { continue }
      let entries = (first.index == last.index ? "\(first.label) at " : "") + indexRange(first.index, last.index)
      if let known = groups.firstIndex(where: { $0.entries == entries }) {
        groups[known].nodes.append(node)
      } else {
        groups.append((entries, [node]))
      }
    }
    if groups.isEmpty, let lost = lostCommit(among: indexes) { return "nothing, but lacks the committed \(lost.label)" }
    return groups.isEmpty ? "nothing" : groups.map { "\($0.entries) on \(nodeNames($0.nodes))" }.joined(separator: "; ")
  }

  /// The reason for a choice in a few words. The longest form comes first.
  package func brief(_ choice: Choice, at open: OpenIndex) -> [String] {
    let share = "\(choice.reportCount(of: choice.kept)) of \(voters.count)"
    return switch choice.reason {
    case .ownLog where !choice.isForced: ["in the winner's log", "in its log"]
    case .majority where !choice.isForced: ["\(share) report it", share]
    case .ownLog: ["must: in the winner's log", "must: in its log", "must: own log", "must"]
    case .majority: ["must: \(share) report it", "must: \(share)", "must"]
    case .onlyValue: ["may: no other value reported", "may: no rival", "may"]
    case .mostReports: ["may: it has the most reports", "may: most reports", "may"]
    case .tie: ["may: a tie with \(list(tied(in: choice, at: open).map { $0.label }))", "may: a tie", "may"]
    case .ownSlot: ["may: the winner's own slot", "may: own slot", "may"]
    case .notInLog: ["not in the winner's log", "not in its log"]
    case .unreported: ["no voter reports an entry", "no report"]
    case .noMajority: ["may stop: no majority", "no majority", "may stop"]
    case .afterGap: ["recovery stops before it", "stops earlier", "a gap"]
    case .brokenRule: ["a rule is switched off", "rule off"]
    }
  }

  /// Explains a choice that the winner has made.
  package func explanation(_ choice: Choice, at open: OpenIndex) -> String {
    let name = nodeName(winner)
    let value = choice.kept.map { open.values[$0].phrase } ?? "no entry"
    let share = "\(choice.reportCount(of: choice.kept)) of \(counted(voters.count, "voter"))"
    let losesCommit = open.values(leftBy: choice).contains { open.values[$0].isCommitted }
    let freedom = "Without a majority of the reports any choice is \(losesCommit ? "allowed" : "safe")"
    let text =
      switch choice.reason {
      case .ownLog: "\(value) was in \(name)'s own log, which a leader never overwrites."
      case .majority: "\(value) was reported by \(share). That is a majority, so it might have been committed, and \(name) had to keep it."
      case .onlyValue: "\(value) was the only value reported, by \(share). \(freedom), so a single report is enough to keep it."
      case .mostReports: "\(value) was reported by \(share). \(freedom), and \(name) keeps the value with the most."
      case .tie: "\(value) tied with \(list(tied(in: choice, at: open).map { $0.phrase })), at \(share) each. \(freedom)."
      case .ownSlot: "recovery had stopped at an earlier index, but \(name) held \(value) itself, and appended it after its no-op."
      case .notInLog: "\(name)'s log did not reach this index, and in classic Raft votes carry no entries."
      case .unreported: "no voter reported an entry, so \(name) had nothing to keep."
      case .noMajority: "no value had a majority of the reports, so recovery stopped here, and \(name) wrote its no-op."
      case .afterGap: "recovery had stopped at an earlier index, so these reports were not used."
      case .brokenRule: "\(name) kept \(value) against the reports, because a rule is switched off."
      }
    return text.asSentence + tieBreak(choice, at: open)
  }

  private func tied(in choice: Choice, at open: OpenIndex) -> [OpenIndex.Value] {
    let count = choice.reportCount(of: choice.kept)
    return open.values.indices.filter { $0 != choice.kept && choice.reportCount(of: $0) == count }.map { open.values[$0] }
  }

  private func tieBreak(_ choice: Choice, at open: OpenIndex) -> String {
    guard choice.reason == .tie, let kept = choice.kept.map({ open.values[$0] }) else { return "" }
    let own = kept.entry.content
    guard let next = tied(in: choice, at: open).map({ $0.entry.content }).min(), own < next else { return "" }
    if own.node == next.node { return " A tie goes to the value that \(nodeName(own.node)) proposed first." }
    return " A tie goes to the proposer with the lower number: \(nodeName(own.node)) before \(nodeName(next.node))."
  }
}
