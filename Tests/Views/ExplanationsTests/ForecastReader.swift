import Raft
import Simulation

/// Reads the text of a forecast as a user would, and finds the sentences that an actual election contradicts.
struct ForecastReader {
  private struct Section {
    /// Nil for the question of who can win.
    let index: LogIndex?
    let answer: String
    let lines: [String]

    var isQualified: Bool { answer.hasPrefix("It depends on") && !answer.hasPrefix("It depends on the voters.") }
    var awaitsResend: Bool { lines.contains { $0.hasPrefix("Some rows depend on") } }
  }

  private let start: Cluster
  private let sections: [Section]
  private let knownContents: Set<ContentID>

  init(_ lines: [String], about cluster: Cluster) {
    start = cluster
    sections = lines.split(separator: "").map { Array($0) }.filter { $0.count > 1 }.map { lines in
      let index = Self.text(in: lines[0], after: "at index ", before: "?").flatMap { LogIndex($0) }
      return Section(index: index, answer: lines[1], lines: Array(lines.dropFirst(2)))
    }
    var entries = cluster.network.messages.flatMap(\.message.entries)
    for node in cluster.nodes {
      let stored = stride(from: node.disk.firstIndex(), through: node.disk.lastIndex(), by: 1).compactMap { node.disk.entry(at: $0) }
      entries += [node.logEntries(from: 1), node.slotEntries, node.proposedEntries, node.disk.slots, stored].joined()
    }
    knownContents = Set(entries.map(\.content))
  }

  var isQualified: Bool { sections.contains(where: \.isQualified) }
  var awaitsResend: Bool { sections.contains(where: \.awaitsResend) }
  var universalCount: Int { sections.count { $0.answer.contains("Every possible") || $0.answer.contains("cannot") } }

  static func text(in line: String, after opening: String, before closing: String) -> String? {
    guard let start = line.firstRange(of: opening)?.upperBound else { return nil }
    return String(line[start..<(line[start...].firstRange(of: closing)?.lowerBound ?? line.endIndex)])
  }

  private static func nodes(in text: some StringProtocol) -> [NodeID] {
    text.split { !$0.isLetter && !$0.isNumber }.compactMap { $0.first == "S" ? UInt64($0.dropFirst()).map { NodeID($0) } : nil }
  }

  /// How the forecast would call what the winner has at an index. An entry that the winner has created is nothing that it kept.
  func name(at index: LogIndex, of winner: SimulatedNode, in cluster: Cluster) -> String {
    guard let entry = index < winner.firstLogIndex ? cluster.commits[index]?.entry : winner.logEntry(at: index) else { return "nothing" }
    let isOld = entry.term < winner.currentHardState.term || start.settings.fastPath && knownContents.contains(entry.content)
    guard isOld else { return "nothing" }
    return entry.data.isEmpty && !entry.kind.isConfChange ? "the no-op" : EntryValue(entry).quoted
  }

  /// The sentences that are false of a winner, and whether it differs from a row that holds only under a stated condition.
  func check(_ winner: SimulatedNode, in cluster: Cluster, hasTicked: Bool) -> (contradictions: [String], showsDependence: Bool) {
    let election = cluster.elections.elections.last { $0.candidate == winner.id }
    let voters = Set((election?.grants ?? []) + [winner.id]).sorted()
    var contradictions: [String] = []
    var showsDependence = false
    for section in sections {
      let kept = section.index.map { name(at: $0, of: winner, in: cluster) }
      if isContradicted(section, by: winner, keeping: kept, hasRecovered: election?.recoveries.isEmpty == false) {
        contradictions.append(section.answer)
      }
      let isConditional = section.isQualified || section.awaitsResend && hasTicked
      for line in section.lines where Self.isRow(line, of: voters, winner.id) {
        if matches(line, winner, keeping: kept, in: cluster) { continue }
        if isConditional && !line.contains("(must") {
          showsDependence = showsDependence || section.isQualified
        } else {
          contradictions.append(line)
        }
      }
    }
    return (contradictions.map { "\(nodeNames(voters)) elect \(nodeName(winner.id)) against: \($0)" }, showsDependence)
  }

  private func isContradicted(_ section: Section, by winner: SimulatedNode, keeping kept: String?, hasRecovered: Bool) -> Bool {
    let answer = section.answer
    if answer.hasPrefix("No node can win") || answer.contains("There is nothing to recover") && hasRecovered { return true }
    if let index = section.index, let kept {
      let claim = answer.hasPrefix("Every possible winner") ? String(answer.split(separator: " ", maxSplits: 5)[5]) : kept
      let isLost = start.commits[index].map { !hasEntry($0.entry, winner) } ?? false
      return !claim.hasPrefix(kept) || isLost && !answer.contains("violate safety")
    }
    let sentences = answer.split(separator: ". ")
    let isRefused = sentences.contains { $0.contains(" cannot: ") && Self.nodes(in: $0).contains(winner.id) }
    let isUnlisted =
      !section.isQualified && !answer.contains(" to try") && !answer.contains("be tried")
      && !section.lines.contains { Self.candidates(in: $0).contains(winner.id) }
    let losesCommit = start.commits.records.contains { !hasEntry($0.entry, winner) }
    return isRefused || isUnlisted || losesCommit && !answer.contains("violate safety")
  }

  private func hasEntry(_ entry: Entry, _ node: SimulatedNode) -> Bool {
    if entry.index < node.firstLogIndex { return true }
    guard let own = node.logEntry(at: entry.index), own.data == entry.data else { return false }
    return start.settings.fastPath ? own.content == entry.content : own.term == entry.term
  }

  private static func candidates(in line: String) -> [NodeID] {
    line.hasPrefix("  ") ? nodes(in: text(in: line, after: " elect", before: ", which") ?? "") : []
  }

  private static func isRow(_ line: String, of voters: [NodeID], _ winner: NodeID) -> Bool {
    candidates(in: line).contains(winner) && nodes(in: text(in: line, after: "  ", before: " elect") ?? "") == voters
  }

  private func matches(_ row: String, _ winner: SimulatedNode, keeping kept: String?, in cluster: Cluster) -> Bool {
    if let kept { return (Self.text(in: row, after: "which keeps ", before: " (") ?? "nothing").hasPrefix(kept) }
    // A list of overwritten entries starts with one that the winner lacks.
    guard let losses = Self.text(in: row, after: "which overwrites ", before: " on "), losses != "nothing" else {
      return start.nodes.allSatisfy { node in
        let isInMemoryOfLeader = node.raft?.role == .leader
        return isInMemoryOfLeader || node.logEntries(from: node.currentHardState.commit + 1).allSatisfy { hasEntry($0, winner) }
      }
    }
    let first = losses.split(separator: " ").last?.split(separator: "–").first.flatMap { LogIndex($0) } ?? 0
    let value = Self.text(in: " " + losses, after: " ", before: " at index")
    return value.map { name(at: first, of: winner, in: cluster) != "‘\($0)’" } ?? true
  }
}
