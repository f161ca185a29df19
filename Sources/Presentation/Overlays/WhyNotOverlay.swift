import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// Explains why something, such as a commit, has not happened yet. Shows what is required, which nodes are blocked and why, and which
/// message deliveries would make it happen.
struct WhyNotOverlay: Component {
  static let place = "what is missing"
  let backdrop: Backdrop = .logs
  static let allKeyHints =
    [KeyHintSpec(.nextPane, label: "next topic"), KeyHintSpec(.choose, label: "do it"), KeyHintSpec(.pageDown, label: "scroll")]
    + KeyHintSpec.close(opener: .whyNot)
    + [
      KeyHintSpec(.rowDown, .rowUp, .columnLeft, .columnRight, .previousPane, label: "next topic", place: .help),
      KeyHintSpec(.pageUp, label: "scroll up", place: .help),
    ]
  static let opener = Opener(
    [.character("W")], .whyNot, .view, "why not",
    "Explain what is blocking a commit, an election or the fast track."
  ) { context in
    guard let run = context.source.run else { return WhyOverlay.opener.screenActions(context) }
    return context.refusal(of: .whyNot) ?? [.open(WhyNotOverlay(run, about: context.ui.selectedNode))]
  }

  private let subjects: [WhyNot]
  private var selected = 0
  private var scrolling = Scrolling()

  private init(_ run: Run, about node: NodeID) { subjects = run.openQuestions(about: node).map(run.whyNot) }

  var keyHints: [KeyHintSpec] { Self.allKeyHints.filter { $0.actions != [.choose] || !subjects[selected].ways.isEmpty } }

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    if scrolling.turnPage(press.action) { return [] }
    scrolling = Scrolling()
    switch press.action {
    case .nextPane, .columnRight, .rowDown: selected = (selected + 1) % subjects.count
    case .previousPane, .columnLeft, .rowUp: selected = (selected + subjects.count - 1) % subjects.count
    case .choose: return subjects[selected].ways.first.map { [.close, .applySolution($0, opening: subjects[selected].opening)] }
    default: return context.keys.keys(of: .choose).contains(press.key) ? [.problem(subjects[selected].noSolutionText)] : press.closing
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
    var lines = [tabs, StyledText(), StyledText(subject.headline, .title, .bold)]
    lines += subject.needs.map { StyledText("  \($0.text)", $0.short == 0 ? .reached : .shortfall) }
    lines += subject.obstacles.map { StyledText("  \(nodeName($0.node))  ", .text, .bold) + StyledText($0.text, .text) }
    if !subject.hasHappened && !subject.isImpossible { lines += [StyledText()] + Self.solutionLines(subject, canvas.glyphs) }
    if let rule = subject.rule { lines += [StyledText(), StyledText(rule.citation, .explanation)] }
    let wrapped = lines.flatMap(ReasonText(glyphs: canvas.glyphs, width: width - 4).wrap)
    canvas.text(subject.hasHappened ? "Already happened" : "Why not yet", wrapped, from: &scrolling.line, width: width, keyHints)
    // The tabs are on the first line of the text, so they are out of view once the text has scrolled.
    if scrolling.line > 0 { return }
    hitTabs(in: canvas.dock ?? rect.centered(Size(width: width, height: min(wrapped.count + 2, rect.height - 2))), on: &canvas)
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

  private static func solutionLines(_ subject: WhyNot, _ glyphs: GlyphSet) -> [StyledText] {
    if subject.ways.isEmpty { return [StyledText(subject.noSolutionText, .warning)] }
    var lines = [StyledText(subject.waysTitle, .dim)]
    let texts = subject.wayTexts
    for text in texts.prefix(8) { lines.append(StyledText("  \(glyphs.middleDot) ", .dim) + StyledText(text, .text)) }
    if texts.count > 8 { lines.append(StyledText("  and \(texts.count - 8) others", .dim)) }
    if !subject.isComplete {
      lines.append(StyledText("  the search did not try every delivery order, so there may be other solutions", .dim))
    }
    return lines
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
