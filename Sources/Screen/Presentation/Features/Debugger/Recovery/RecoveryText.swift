import ClusterView
import Explanations
import Raft
import Simulation
import TerminalUI
import TextFormats

/// The text about one election: the verdict, then the reports at each index, and last the votes.
struct RecoveryText {
  private static let rowNameWidth: Int = 14

  let report: RecoveryReport
  /// Nil unless the election was won.
  let verdict: RecoveryVerdict?
  let width: Int
  let context: RenderContext

  var lines: [DialogLine] {
    guard let verdict else { return paragraph(StyledText(report.headline, .title, .bold)) + preview + [DialogLine.blank] + votes }
    var lines = paragraph(StyledText(verdict.headline, .title, .bold))
    if let safety = verdict.safety, !safety.isSafe { lines += paragraph(StyledText(safety.text, .error, .bold)) }
    let shown = Self.shownPositions(of: verdict)
    for position in shown {
      lines += [DialogLine.blank] + table(at: position, of: verdict) + reasons(at: position, of: verdict)
    }
    if let safety = verdict.safety, safety.isSafe {
      lines += [DialogLine.blank] + paragraph(StyledText(context.ui.glyphs.check + " ", .success) + StyledText(safety.text), indent: 2)
    }
    if !context.ui.isInExercise && shown.isEmpty { lines += [.blank, stagingAdvice] }
    return lines + [DialogLine.blank] + votes
  }

  /// The reader is looking for a value, and above all for one that was left behind.
  private static func shownPositions(of verdict: RecoveryVerdict) -> [Int] {
    let indexes = verdict.indexes
    let contested = indexes.indices.filter { !verdict.valuesLeft(at: $0).isEmpty }
    let recovered = indexes.indices.filter { !contested.contains($0) && verdict.outcome.choices[$0].usesReports }
    let eventful = contested + recovered
    let values = eventful.filter { indexes[$0].hasValue }
    // If no value was contested or recovered, the winner had them all in its own log.
    let first = values.isEmpty ? indexes.indices.filter { indexes[$0].hasValue } : values
    return first + eventful.filter { !indexes[$0].hasValue }
  }

  private var stagingAdvice: DialogLine {
    let keys = context.keys
    let text =
      "To stage a recovery, press \(keys.name(of: .propose)) and then Tab, which sends a value to chosen nodes only. "
      + "Then crash the leader with \(keys.name(of: .killLeader)), and press \(keys.name(of: .recovery)) to choose the voters."
    let button = "“Recover a value” crashes the leader while a value is on its way."
    return DialogLine(cells: [StyledText(text, .explanation)], textBesideButtons: StyledText(button, .explanation))
  }

  private func paragraph(_ text: StyledText, indent: Int = 0) -> [DialogLine] { [.paragraph(text, hangingIndent: indent)] }

  private func table(at position: Int, of verdict: RecoveryVerdict) -> [DialogLine] {
    let open = verdict.indexes[position]
    let nodes = verdict.nodeIDs
    let voters = verdict.outcome.voters
    let cells = HoldingCells(open, nodes: nodes, width: width - Self.rowNameWidth, view: context.cluster)
    func row(_ name: String, _ role: StyleRole, _ cells: [StyledText]) -> DialogLine {
      DialogLine(
        kind: role == .heading ? .tableHeader : .tableRow, cells: [StyledText(name.padded(toColumns: Self.rowNameWidth), role)] + cells)
    }
    var rows = [
      row("index \(open.index)", .heading, cells.names),
      row("voted", .text, cells.reports(of: voters, in: verdict.outcome.choices[position])),
    ]
    let others = nodes.filter { !voters.contains($0) }
    if !others.isEmpty { rows.append(row("not counted", .dim, cells.holdings(of: others))) }
    return rows
  }

  private func reasons(at position: Int, of verdict: RecoveryVerdict) -> [DialogLine] {
    var texts = [verdict.outcome.explanation(verdict.outcome.choices[position], at: verdict.indexes[position])]
    for value in verdict.valuesLeft(at: position) {
      // Naming the voters that would have kept the value would solve an exercise.
      let rescue = context.ui.isInExercise ? nil : verdict.rescue(of: value, at: position)
      texts.append(
        [verdict.whereabouts(of: value, at: position), rescue, verdict.fate(of: value, at: position)].compactMap { $0 }.joined(
          separator: " "))
    }
    return texts.flatMap { paragraph(StyledText($0), indent: 2) }
  }

  /// What a candidate would recover from the votes that it has so far.
  private var preview: [DialogLine] {
    guard report.isRunning else { return [] }
    return report.slots.flatMap { slot in
      let value = EntryValue.quoted(tag: slot.choice.tag)
      let holders = nodeNames(slot.choice.voters)
      return paragraph(
        StyledText("With only these votes it would keep \(value) at index \(slot.index), reported by \(holders)."), indent: 2)
    }
  }

  private var votes: [DialogLine] {
    let hasQuorumSize = !report.isJoint && report.quorum > 0
    let count = "\(report.grantCount)" + (hasQuorumSize ? " of \(report.quorum) needed" : "")
    let isReached = hasQuorumSize ? report.grantCount >= report.quorum : report.wonByEvent != nil
    let log = "   \(nodeName(report.candidate)) campaigned with a log up to index \(report.logEnd.index), term \(report.logEnd.term)"
    var lines = [StyledText("votes  ", .dim) + StyledText(count, isReached ? .reached : .shortfall, .bold) + StyledText(log, .dim)]
    lines += report.grants.map(line(of:))
    for refusal in report.refusals {
      let message = refusal.message.map { "   message \($0), event \(refusal.event)" } ?? ", event \(refusal.event)"
      lines.append(StyledText("  \(nodeName(refusal.voter))  rejects\(message)", .messageLost))
    }
    return lines.flatMap { paragraph($0, indent: 6) }
  }

  private func line(of grant: RecoveryReport.Grant) -> StyledText {
    var parts = grant.messages.isEmpty ? ["own vote"] : grant.messages.map { "message \($0)" }
    if grant.isEventKnown { parts.append("event \(grant.event)") }
    // The candidate's own entries are known only as far as they were recovered.
    if report.isFastPath && !grant.messages.isEmpty { parts.append("reports \(counted(grant.reportedCount, "entry", "entries"))") }
    if grant.isLate { parts.append("too late to count") }
    return StyledText("  \(nodeName(grant.voter))  " + parts.joined(separator: ", "), grant.isLate ? .dim : .text)
  }
}
