import Explanations
import Narration
import Raft
import Runs
import Simulation
import TerminalUI

/// Shows what the winner of an election kept and left behind, and the reports from which it chose (R9, R10).
struct RecoveryOverlay: TextDialog {
  static let place = "the recovery view"
  static let allKeyHints =
    [
      KeyHintSpec(.choose, label: "try other voters", place: .bar), KeyHintSpec(.nextPane, label: "forecast", place: .bar),
      KeyHintSpec(.columnLeft, .columnRight, label: "elections", place: .frame), KeyHintSpec.rows("scroll", place: .help),
      KeyHintSpec(fixed: "1-9", label: "go to a vote", place: .frame), KeyHintSpec(.why, label: "why", place: .frame),
      KeyHintSpec(.end, label: "go to the end of the election", place: .help),
    ] + KeyHintSpec.view(openedBy: .recovery)
  static let openingKey = OpeningKey(
    [.character("R")], .recovery, .view, "recovery",
    HelpText("Show what the leader kept from its election", "Without a leader, show what each quorum would keep, and hold that election.")
  ) { context, run in
    if let refusal = context.refusal(of: .recovery) { return refusal }
    // A lesson or a talk must not give away what comes later.
    let mayLookAhead = !context.ui.isInExercise && context.ui.stage == nil && context.ui.viewer.looksAhead
    if mayLookAhead, let later = run.comingRecovery {
      return [
        .pause, .seek(later.cursor), .inform("Went to the recovery in event \(later.cursor)."), .open(RecoveryOverlay(latestIn: later)),
      ]
    }
    let hasHistory = !run.cluster.elections.elections.isEmpty
    if hasHistory && (run.cluster.actingLeader != nil || context.ui.isInExercise) {
      return [.open(RecoveryOverlay(latestIn: run, isInExercise: context.ui.isInExercise))]
    }
    guard !context.ui.isInExercise else {
      return [.problem("No election yet. Press \(context.keys.name(of: .campaign)) to start one at the selected node.")]
    }
    return [.open(ForecastOverlay(of: run.cluster, candidate: context.ui.selectedNode, followed: context.followed?.value(in: run)))]
  }

  private var reports: [RecoveryReport]
  private var leader: NodeID?
  private let isInExercise: Bool
  /// A position in `reports`.
  private var election: Int = 0
  private var verdict: RecoveryVerdict?
  /// The place in the run up to which the verdict has followed the values.
  private var followed: Bookmark?
  let shape: DialogShape = .view(.explanation, height: 15)
  var cursor = ListCursor()

  /// Opens on the present leader's election, or else on the latest one. The run must have an election.
  init(latestIn run: Run, isInExercise: Bool = false) {
    let leader = run.cluster.leader
    reports = run.recoveries
    self.leader = leader
    self.isInExercise = isInExercise
    show(reports.lastIndex { $0.candidate == leader && $0.wonByEvent != nil } ?? reports.count - 1, in: run)
  }

  private mutating func show(_ position: Int, in run: Run) {
    election = min(max(position, 0), reports.count - 1)
    verdict = RecoveryVerdict(of: report, in: run)
    followed = run.bookmark
    cursor = ListCursor()
    _ = elapse(milliseconds: 0)
  }

  private var report: RecoveryReport { reports[election] }

  var keyHints: [KeyHintSpec] {
    if reports.isEmpty { return KeyHintSpec.view(openedBy: .recovery) }
    return Self.allKeyHints.compactMap { hint in
      let opensForecast = hint.actions == [.choose] || hint.actions == [.nextPane]
      if opensForecast && isInExercise { return nil }
      guard hint.actions == [.nextPane], let leader else { return hint }
      return KeyHintSpec(.nextPane, label: "if \(nodeName(leader)) crashed now", place: .bar)
    }
  }

  var wakeAfterMilliseconds: Int? { verdict?.alternatives?.isComplete == false ? 1 : nil }

  mutating func elapse(milliseconds: Int) -> Bool {
    guard var alternatives = verdict?.alternatives, !alternatives.isComplete else { return false }
    ForecastOverlay.advance(&alternatives)
    verdict?.alternatives = alternatives
    return wakeAfterMilliseconds == nil
  }

  func outcomes(_ context: RenderContext) -> [Action: [ScreenAction]] {
    if reports.isEmpty { return [:] }
    let end = ScreenAction.seek(report.wonByEvent ?? report.event)
    return [.end: [.close, end], .why: [.close, end, .main(.why)]]
  }

  mutating func handleOwnKey(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    guard var run = context.source.run, !reports.isEmpty else { return nil }
    if let digit = press.digit { return Self.go(toAnswerOf: NodeID(digit), in: report, context.keys) }
    switch press.action {
    case .columnLeft where election == 0:
      return [.inform("There is no earlier election. Press \(context.keys.name(of: .previousWave)) to step back.")]
    case .columnRight where election == reports.count - 1:
      return [.inform("There is no later election. Press \(context.keys.name(of: .nextWave)) to step forward.")]
    case .columnLeft: show(election - 1, in: run)
    case .columnRight: show(election + 1, in: run)
    case .nextPane:
      return [
        .close, .open(ForecastOverlay(of: run.cluster, candidate: context.ui.selectedNode, followed: context.followed?.value(in: run))),
      ]
    case .choose:
      run.seek(to: report.event - 1)
      let forecast = ForecastOverlay(of: run.cluster, candidate: report.candidate, followed: context.followed?.value(in: run))
      return [.close, .pause, .seek(run.cursor), .clearNotice, .open(forecast)]
    default: return nil
    }
    return []
  }

  /// Goes to the event in which a voter's response reached the candidate.
  private static func go(toAnswerOf voter: NodeID, in report: RecoveryReport, _ keys: KeyMap) -> [ScreenAction] {
    let event = report.grants.first { $0.voter == voter }?.event ?? report.refusals.first { $0.voter == voter }?.event
    guard let event else { return [.problem("S\(voter) did not respond in this election.")] }
    let answer = "This is S\(voter)'s response in term \(report.term)."
    let next = "Press \(keys.name(of: .why)) to see why."
    return [.close, .seek(event), .showNotice(Notice(text: "\(answer) \(next)", kind: .information))]
  }

  mutating func follow(_ context: RenderContext) {
    guard let run = context.source.run, run.bookmark != followed else { return }
    let before = reports
    let isSameBranch = run.branch == followed?.branch
    reports = run.recoveries
    leader = run.cluster.leader
    followed = run.bookmark
    if reports.isEmpty {
      verdict = nil
    } else if !isSameBranch || reports.map({ $0.event }) != before.map({ $0.event }) {
      let lastTerm = reports.map { $0.term }.max()
      show(reports.lastIndex { $0.term == lastTerm && $0.wonByEvent != nil } ?? reports.count - 1, in: run)
    } else if let decided = reports.indices.last(where: { reports[$0].wonByEvent != before[$0].wonByEvent }) {
      show(decided, in: run)
    } else {
      verdict?.follow(to: run.cluster)
    }
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    if reports.isEmpty { return DialogContent(title: "Recovery", body: [.paragraph("No election has begun yet.")]) }
    let title = "Recovery \(context.ui.glyphs.middleDot) election \(election + 1) of \(reports.count), term \(report.term)"
    let text = RecoveryText(report: report, verdict: verdict, width: room.width, context: context)
    var content = DialogContent(title: title, body: text.lines)
    if reports.count > 1 { content.buttons = [(.columnLeft, "Earlier election"), (.columnRight, "Later election")] }
    content.buttons.append((.nextPane, leader.map { "If \(nodeName($0)) crashed now" } ?? "Forecast"))
    content.buttons.append((.choose, "Try other voters"))
    return content
  }
}
