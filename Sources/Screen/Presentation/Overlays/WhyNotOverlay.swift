import ClusterViewBuilder
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// Explains why something, such as a commit, has not happened yet. Shows the commands that would make it happen, what is required, which
/// nodes are blocked and why, and every request that is still waiting.
struct WhyNotOverlay: ListDialog {
  static let place = "what is missing"
  static let allKeyHints =
    [KeyHintSpec(.nextPane, label: "next topic"), KeyHintSpec(.choose, label: "do it"), KeyHintSpec(.pageDown, label: "scroll")]
    + KeyHintSpec.close(openedBy: .whyNot)
    + [
      KeyHintSpec(.rowDown, .rowUp, .columnLeft, .columnRight, .previousPane, label: "next topic", place: .help),
      KeyHintSpec(.pageUp, label: "scroll up", place: .help),
    ]
  static let openingKey = OpeningKey(
    [.character("W")], .whyNot, .view, "why not",
    "Explain what is blocking a commit, an election or the fast track."
  ) { context in
    guard let run = context.source.run else { return WhyOverlay.openingKey.screenActions(context) }
    return context.refusal(of: .whyNot) ?? [.open(WhyNotOverlay(run, about: context.ui.selectedNode))]
  }

  private static let waitingCountMax: Int = 100

  private let subjects: [WhyNot]
  private let waiting: (texts: [String], omittedCount: Int)
  let shape: DialogShape = .docked(width: 92)
  var cursor = ListCursor()

  private init(_ run: Run, about node: NodeID) {
    subjects = run.openQuestions(about: node).map(run.whyNot)
    waiting = run.waitingRequests(countMax: Self.waitingCountMax)
  }

  private var subject: WhyNot { subjects[cursor.selected] }
  var keyHints: [KeyHintSpec] { Self.allKeyHints.filter { $0.actions != [.choose] || subject.advice != nil } }

  func rowCount(_ context: RenderContext) -> Int { subjects.count }
  func isChosenByClick(_ row: Int) -> Bool { false }

  func choose(_ context: RenderContext) -> [ScreenAction] {
    subject.advice.map { [.close, .followAdvice($0)] } ?? [.problem("There are no commands to run.")]
  }

  mutating func move(by steps: Int, _ context: RenderContext) -> [ScreenAction] {
    select((cursor.selected + subjects.count + steps) % subjects.count, context)
  }

  mutating func handleOwnKey(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    if cursor.turnPage(press.action) { return [] }
    cursor.offset = 0
    switch press.action {
    case .nextPane, .columnRight: return move(by: 1, context)
    case .previousPane, .columnLeft: return move(by: -1, context)
    // Without advice, the key is not among the hints.
    default: return context.keys.keys(of: .choose).contains(press.key) ? choose(context) : nil
    }
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    let causes = subject.mainCauses.map { " " + $0 }.joined()
    var lines: [DialogLine] = [tabs, .blank, .reason(StyledText(subject.conclusion, .title, .bold) + StyledText(causes))]
    if let outlook = subject.outlook { lines.append(.reason(StyledText(outlook))) }
    if let advice = subject.advice { lines += Self.lines(of: advice, width: room.width) }
    let details = subject.details.map { DialogLine.item(StyledText("  " + $0)) }
    let fates = subject.fates.map { DialogLine.reason(StyledText($0)) }
    for section in [details, fates] where !section.isEmpty { lines += [.blank] + section }
    if !waiting.texts.isEmpty { lines += [.blank, .paragraph(StyledText("Still waiting", .dim))] }
    lines += waiting.texts.map { .item(StyledText("  " + $0)) }
    if waiting.omittedCount > 0 { lines.append(.item(StyledText("  and \(waiting.omittedCount) more", .dim))) }
    if let rule = subject.rule { lines += [.blank, .reason(StyledText(rule.citation, .explanation))] }
    return DialogContent(title: title, body: lines, buttons: [(.choose, "Do it")])
  }

  private var title: String {
    guard subject.hasHappened else { return "Why not yet" }
    // An open fast track may still commit nothing.
    return subject.subject == .fastTrack ? "Fast track" : "Already happened"
  }

  private var tabs: DialogLine {
    var line = DialogLine(kind: .tabs(selected: cursor.selected))
    for (position, other) in subjects.enumerated() {
      let style = position == cursor.selected ? Style(.tabActive, .bold) : Style(.tab)
      line.append(link: StyledText(" \(Self.name(of: other.subject)) ", style), to: .choice(position))
    }
    return line
  }

  /// Lays out the commands so that none is split between lines, if it fits on one.
  private static func lines(of advice: WhyNot.Advice, width: Int) -> [DialogLine] {
    var lines: [StyledText] = [StyledText("Run")]
    for command in advice.commands.map({ StyledText(command: $0) }) {
      if lines[lines.count - 1].columns + 2 + command.columns > width { lines.append(StyledText("   ")) }
      lines[lines.count - 1] += StyledText("  ") + command
    }
    return lines.map { DialogLine.item($0) } + [.reason(StyledText("Then \(advice.outcome)."))]
  }

  private static func name(of subject: WhyNot.Subject) -> String {
    switch subject {
    case .commit(let index, _): "commit \(index)"
    case .elect(let node): "elect \(nodeName(node))"
    case .fastTrack: "fast track"
    case .read(let number): "read \(number)"
    case .lag(let node): "\(nodeName(node)) lags"
    }
  }
}
