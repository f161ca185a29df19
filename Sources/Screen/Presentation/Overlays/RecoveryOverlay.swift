import ClusterViewBuilder
import Raft
import RaftExplanation
import RaftSimulation
import TerminalUI
import TextFormats

/// Shows the entries that nodes reported with their votes in an election, and the value that the new leader chose for each log index (R9,
/// R10).
struct RecoveryOverlay: Component {
  static let place = "the recovery view"
  let backdrop: Backdrop = .logs
  static let allKeyHints =
    [
      KeyHintSpec(.columnLeft, .columnRight, label: "elections"), KeyHintSpec.rows("scroll"),
      KeyHintSpec(fixed: "1-9", label: "go to a vote"),
      KeyHintSpec(.choose, label: "go to the end"),
    ] + KeyHintSpec.close(openedBy: .recovery)
  static let openingKey = OpeningKey(
    [.character("R")], .recovery, .view, "recovery", "Show how a new leader used its voters' reports to recover entries."
  ) { context, run in
    if let refusal = context.refusal(of: .recovery) { return refusal }
    let count = run.recoveries.count
    guard count > 0 else {
      return [.problem("No election yet. Press \(context.keys.name(of: .campaign)) to start one at the selected node.")]
    }
    return [.open(RecoveryOverlay(election: count - 1))]
  }

  private var election: Int
  private var scrolling = Scrolling()

  /// Creates the overlay for an election, given its zero-based position among the run's elections.
  private init(election: Int) { self.election = election }

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    let recoveries = context.source.run?.recoveries ?? []
    guard recoveries.indices.contains(election) else { return press.closing }
    if scrolling.handle(press.action) { return [] }
    if let digit = press.digit { return Self.go(toAnswerOf: NodeID(digit), in: recoveries[election], context.keys) }
    switch press.action {
    case .columnLeft: self = RecoveryOverlay(election: max(election - 1, 0))
    case .columnRight: self = RecoveryOverlay(election: min(election + 1, recoveries.count - 1))
    case .choose: return [.close, .seek(recoveries[election].wonByEvent ?? recoveries[election].event)]
    default: return press.closing
    }
    return []
  }

  /// Goes to the event in which a voter's response reached the candidate.
  private static func go(toAnswerOf voter: NodeID, in report: RecoveryReport, _ keys: KeyMap) -> [ScreenAction] {
    let event = report.grants.first { $0.voter == voter }?.event ?? report.refusals.first { $0.voter == voter }?.event
    guard let event else { return [.problem("S\(voter) did not respond in this election.")] }
    let answer = "This is S\(voter)'s response in term \(report.term)."
    let next = "Press \(keys.name(of: .why)) to see why, or \(keys.name(of: .recovery)) to go back."
    return [.close, .seek(event), .showNotice(Notice(text: "\(answer) \(next)", kind: .information))]
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    let width = min(92, rect.width)
    let recoveries = context.source.run?.recoveries ?? []
    canvas.text(
      "Recovery \(canvas.glyphs.middleDot) election \(election + 1) of \(max(recoveries.count, election + 1))",
      lines(recoveries, context, canvas.glyphs).flatMap {
        $0.isEmpty ? [$0] : canvas.glyphs.show($0).wrapped(toColumns: max(width - 4, 1), hangingIndent: 4)
      }, from: &scrolling.line, width: width, keyHints)
  }

  private func lines(_ recoveries: [RecoveryReport], _ context: RenderContext, _ glyphs: GlyphSet) -> [StyledText] {
    guard !recoveries.isEmpty else {
      return [StyledText("No election yet. Press \(context.keys.name(of: .campaign)) to start one at the selected node.", .dim)]
    }
    let report = recoveries[min(max(election, 0), recoveries.count - 1)]
    var lines = [StyledText(report.headline, .title, .bold), StyledText()]
    lines += Self.grantLines(report)
    lines.append(StyledText())
    lines +=
      report.isFastPath
      ? Self.slotLines(report, glyphs) : [StyledText("In classic Raft, votes carry no entries. The new leader keeps its own log.", .dim)]
    if report.isFastPath && report.slots.isEmpty && report.grants.allSatisfy({ $0.reportedCount == 0 }) {
      lines += [
        StyledText(),
        StyledText(
          "The scenario leader-dies-after-fast-commit shows a recovery. Press \(context.keys.name(of: .gallery)) to find it in the contents.",
          .explanation),
      ]
    }
    return lines
  }

  private static func grantLines(_ report: RecoveryReport) -> [StyledText] {
    let count: String = "\(report.grantCount)" + (report.isJoint || report.quorum == 0 ? "" : " of \(report.quorum) needed")
    let isReached: Bool = report.isJoint || report.quorum == 0 ? report.wonByEvent != nil : report.grantCount >= report.quorum
    var lines = [
      StyledText("votes  ", .dim) + StyledText(count, isReached ? .reached : .shortfall, .bold)
        + StyledText("   it campaigned with a log up to index \(report.logEnd.index), term \(report.logEnd.term)", .dim)
    ]
    for grant in report.grants {
      let source: String = grant.messages.isEmpty ? "own vote" : grant.messages.map { "message \($0)" }.joined(separator: ", ")
      // The candidate's own entries are known only as far as they were recovered.
      let reports: String =
        report.isFastPath && !grant.messages.isEmpty ? ", reports \(counted(grant.reportedCount, "entry", "entries"))" : ""
      let event: String = grant.isEventKnown ? ", event \(grant.event)" : ""
      let text: String = "  \(nodeName(grant.voter))  \(source)\(event)\(reports)\(grant.isLate ? ", too late to count" : "")"
      lines.append(StyledText(text, grant.isLate ? .dim : .text))
    }
    for refusal in report.refusals {
      let message = refusal.message.map { "   message \($0), event \(refusal.event)" } ?? ", event \(refusal.event)"
      lines.append(StyledText("  \(nodeName(refusal.voter))  rejects\(message)", .messageLost))
    }
    return lines
  }

  private static func slotLines(_ report: RecoveryReport, _ glyphs: GlyphSet) -> [StyledText] {
    var lines: [StyledText] = report.isRunning ? [StyledText("If it could win with only these votes:", .dim)] : []
    for slot in report.slots {
      lines.append(
        StyledText("index \(slot.index)", .heading, .bold)
          + StyledText("   a value must be chosen if \(counted(report.majority, "voter reports", "voters report")) it", .dim))
      lines += slot.reports.map { line(of: $0) }
      lines += report.lateReports.filter { $0.index == slot.index }.map { line(of: $0, isLate: true) }
      let verdict = slot.isByMajority ? "must be chosen" : "may be chosen"
      var choice = StyledText("  \(glyphs.arrowRight) ", .dim)
      choice.append(EntryValue.quoted(tag: slot.choice.tag), .leaderApproved, .bold)
      choice.append(
        "  \(slot.choice.voters.count) of \(report.grantCount) reports, \(verdict)\(report.isRunning ? "" : "; appended in term \(slot.newTerm)")",
        .text)
      lines += [choice, StyledText()]
    }
    if let end = report.endIndex { lines += endLines(report, end) }
    return lines
  }

  /// Returns lines that explain why the new leader's no-op is at index `end`. The lines also list any reports for `end` or a later index
  /// that arrived too late to be used in recovery.
  private static func endLines(_ report: RecoveryReport, _ end: LogIndex) -> [StyledText] {
    let late = report.lateReports.filter { $0.index >= end }
    let who =
      report.needsMajority
      ? "no entry was reported by a majority of the counted voters" : "no voter reported an entry" + (late.isEmpty ? "" : " in time")
    return [StyledText("index \(end)   \(who), so the no-op goes here", .dim)]
      + late.map { line(of: $0, isLate: true) + StyledText($0.index == end ? "" : ", for index \($0.index)", .dim) }
  }

  private static func line(of report: RecoveryReport.Report, isLate: Bool = false) -> StyledText {
    var line = StyledText("  \(nodeName(report.voter))  ", .text)
    let entry = report.tag ?? "?"
    switch report.holding {
    case .nothing: line.append("nothing", .missing)
    case .selfApproved:
      line.append("( \(entry) )", .selfApproved)
      line.append("  self-approved", .dim)
    case .leaderApproved:
      line.append("[ \(entry) t\(report.term) ]", .leaderApproved)
      line.append("  stale, leader-approved in term \(report.term)", .dim)
    }
    let event = report.event.map { ", event \($0)" } ?? ""
    line.append(report.message.map { "   in message \($0)\(event)" } ?? "   own vote", .dim)
    if isLate { line.append("   too late to count", .warning) }
    return line
  }
}
