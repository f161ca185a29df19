import ClusterViewBuilder
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// Explains why something, such as a commit, has not happened yet. Shows the commands that would make it happen, what is required, which
/// nodes are blocked and why, and every request that is still waiting.
struct WhyNotOverlay: Component {
  static let place = "what is missing"
  let backdrop: Backdrop = .logs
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
  private var selected = 0
  private var scrolling = Scrolling()

  private init(_ run: Run, about node: NodeID) {
    subjects = run.openQuestions(about: node).map(run.whyNot)
    waiting = run.waitingRequests(countMax: Self.waitingCountMax)
  }

  var keyHints: [KeyHintSpec] { Self.allKeyHints.filter { $0.actions != [.choose] || subjects[selected].advice != nil } }

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    if scrolling.turnPage(press.action) { return [] }
    scrolling = Scrolling()
    switch press.action {
    case .nextPane, .columnRight, .rowDown: selected = (selected + 1) % subjects.count
    case .previousPane, .columnLeft, .rowUp: selected = (selected + subjects.count - 1) % subjects.count
    case .choose: return subjects[selected].advice.map { [.close, .followAdvice($0)] }
    default: return context.keys.keys(of: .choose).contains(press.key) ? [.problem("There are no commands to run.")] : press.closing
    }
    return []
  }

  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    if case .choice(let row) = target { selected = min(row, subjects.count - 1) }
    return []
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    let width = min(92, rect.width)
    let subject = subjects[selected]
    var tabs = StyledText()
    for (position, other) in subjects.enumerated() {
      tabs.append(" \(Self.name(of: other.subject)) ", position == selected ? .tabActive : .tab, position == selected ? .bold : [])
    }
    let causes: String = String(subject.headline.unicodeScalars.dropFirst(subject.conclusion.unicodeScalars.count))
    var lines: [StyledText] = [tabs, StyledText(), StyledText(subject.conclusion, .title, .bold) + StyledText(causes)]
    if let outlook = subject.outlook { lines.append(StyledText(outlook)) }
    if let advice = subject.advice { lines += Self.lines(of: advice, width: width - 4) }
    let details: [String] = subject.details
    if !details.isEmpty { lines += [StyledText()] + details.map { StyledText("  " + $0) } }
    if !subject.fates.isEmpty { lines += [StyledText()] + subject.fates.map { StyledText($0) } }
    if !waiting.texts.isEmpty { lines += [StyledText(), StyledText("Still waiting", .dim)] + waiting.texts.map { StyledText("  " + $0) } }
    if waiting.omittedCount > 0 { lines.append(StyledText("  and \(waiting.omittedCount) more", .dim)) }
    if let rule = subject.rule { lines += [StyledText(), StyledText(rule.citation, .explanation)] }
    // An open fast track may still commit nothing.
    let title: String = !subject.hasHappened ? "Why not yet" : subject.subject == .fastTrack ? "Fast track" : "Already happened"
    if canvas.showsSheets {
      let sheet = HostedSheet(title: title, lines: topics + lines.dropFirst().map { DialogLine(ReasonText.markingCommands(in: $0)) })
      return canvas.show(sheet, buttons: [.choose: "Do it"], among: keyHints)
    }
    let wrapped = lines.flatMap(ReasonText(glyphs: canvas.glyphs, width: width - 4).wrap)
    canvas.text(title, wrapped, from: &scrolling.line, width: width, keyHints)
    // The tabs are on the first line of the text, so they are out of view once the text has scrolled.
    if scrolling.line > 0 { return }
    hitTabs(in: canvas.dock ?? rect.centered(Size(width: width, height: min(wrapped.count + 2, rect.height - 2))), on: &canvas)
  }

  /// What stands for the tabs in the web page.
  private var topics: [DialogLine] {
    subjects.enumerated().map { position, other in
      var line = DialogLine(StyledText(Self.name(of: other.subject)), target: .choice(position))
      line.isSelected = position == selected
      return line
    }
  }

  /// Makes the tabs in the dialog's first line clickable.
  private func hitTabs(in rect: Rect, on canvas: inout Canvas) {
    var column = rect.x + 2
    for (position, subject) in subjects.enumerated() {
      let columns = Self.name(of: subject.subject).columns + 2
      canvas.hit(Rect(x: column, y: rect.y + 1, width: columns, height: 1), .choice(position))
      column += columns
    }
  }

  /// Lays out the commands so that none is split between lines, if it fits on one.
  private static func lines(of advice: WhyNot.Advice, width: Int) -> [StyledText] {
    var lines: [StyledText] = [StyledText("Run")]
    for command in advice.commands.map(ReasonText.command) {
      if lines[lines.count - 1].columns + 2 + command.columns > width { lines.append(StyledText("   ")) }
      lines[lines.count - 1] += StyledText("  ") + command
    }
    return lines + [StyledText("Then \(advice.outcome).")]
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
