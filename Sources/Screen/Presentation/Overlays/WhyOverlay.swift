import ClusterView
import ClusterViewBuilder
import Pictures
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// Explains why an event happened. The user selects one of the event's log lines, and the dialog shows the protocol rule that applied, the
/// values that were compared and the causes.
struct WhyOverlay: Component {
  static let place = "the explanation"
  let backdrop: Backdrop = .logs
  static let allKeyHints =
    [
      KeyHintSpec.rows("lines"), KeyHintSpec(.pageDown, label: "scroll"), KeyHintSpec(.choose, label: "go to cause"),
      KeyHintSpec(fixed: "1-9", label: "by number"),
    ] + KeyHintSpec.close(openedBy: .why) + [KeyHintSpec(.pageUp, label: "scroll up", place: .help)]
  static let openingKey = OpeningKey(
    [.character("w")], .why, .view, "why", "Explain this event: its cause, the rule that applied and the values that were compared."
  ) { context in
    if let trace = context.source as? TraceSource { return [.open(TextOverlay(title: "Report", text: trace.report))] }
    return context.source.run.map { open(at: subject(in: $0, context), $0, context.keys) } ?? []
  }

  /// The event behind the headline. A lesson's page at rest is about what its movement led to.
  private static func subject(in run: Run, _ context: RenderContext) -> Int {
    guard let stage = context.ui.stage, stage.isAtRest, let start = stage.firstEvent else { return context.news?.lead.event ?? run.cursor }
    let items = run.news(since: start)?.items.filter { $0.kind != .quiet } ?? []
    return (items.first { !$0.kind.isAction } ?? items.first)?.event ?? run.previousMilestone(before: run.cursor + 1) ?? run.cursor
  }

  private let whys: [Why]
  private var selected: Int
  private var scrolling = Scrolling()

  /// Creates the explanation of an event, with its most important line selected.
  private init?(event: Int, of run: Run) {
    whys = run.lines(of: event).compactMap { run.explainWhy(event: $0.event, part: $0.part) }
    if whys.isEmpty { return nil }
    let mainLine = run.mainLine(of: event)?.part
    selected = whys.firstIndex { $0.part == mainLine } ?? whys.count - 1
  }

  static func open(at event: Int, _ run: Run, _ keys: KeyMap) -> [ScreenAction] {
    guard let overlay = WhyOverlay(event: event, of: run) else {
      return [.problem("This is the start of the run. Press \(keys.name(of: .forward)) to step forward.")]
    }
    return [.open(overlay)]
  }

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    if scrolling.turnPage(press.action) { return [] }
    scrolling = Scrolling()
    if let digit = press.digit { return jump(toCause: digit, context) }
    switch press.action {
    case .rowDown: selected = min(selected + 1, whys.count - 1)
    case .rowUp: selected = max(selected - 1, 0)
    case .choose: return jump(toCause: whys[selected].causes.count, context)
    default: return press.closing
    }
    return []
  }

  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    if case .choice(let row) = target { selected = min(row, whys.count - 1) }
    return []
  }

  /// Goes to the event that caused this one and explains that event. Pressing Enter repeatedly thus leads back to the root cause.
  private func jump(toCause number: Int, _ context: RenderContext) -> [ScreenAction] {
    guard number > 0, number <= whys[selected].causes.count, let run = context.source.run else { return [] }
    let event = whys[selected].causes[number - 1].event
    return [.seek(event), .close] + Self.open(at: event, run, context.keys)
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    let width = min(92, rect.width)
    let why = whys[selected]
    var lines = whys.indices.map { heading($0, canvas.glyphs) } + [StyledText()] + Self.lines(why)
    // Find the line of the first cause. The causes are at the end of the text, followed only by the rule citation.
    let firstCause = lines.count - why.causes.count - (why.citation == nil ? 0 : 2)
    var targets: [HitArea.Target?] = whys.indices.map { .choice($0) }
    targets += [HitArea.Target?](repeating: nil, count: max(firstCause - targets.count, 0))
    targets += why.causes.indices.map { $0 < 9 ? .key(.character(Character("\($0 + 1)"))) : nil }
    let title = "Why, event \(why.event)"
    if canvas.showsSheets { return canvas.show(HostedSheet(title: title, lines: sheetLines(lines, targets))) }
    (lines, targets) = ReasonText(glyphs: canvas.glyphs, width: width - 4).wrap(lines, targets)
    canvas.text(title, lines, from: &scrolling.line, width: width, keyHints, targets: targets)
  }

  private func sheetLines(_ lines: [StyledText], _ targets: [HitArea.Target?]) -> [DialogLine] {
    lines.enumerated().map { position, text in
      var line = DialogLine(ReasonText.markingCommands(in: text), target: position < targets.count ? targets[position] : nil)
      line.isSelected = position == selected
      return line
    }
  }

  private func heading(_ position: Int, _ glyphs: GlyphSet) -> StyledText {
    let (why, isSelected) = (whys[position], position == selected)
    var line = StyledText(isSelected ? "\(glyphs.pointer) " : "  ", .borderFocused, .bold)
    line.append("\(why.label) ".padded(toColumns: 7), .dim)
    line.append(why.node.map { nodeName($0) + " " } ?? "", .text, .bold)
    line.append(why.headline, isSelected ? .title : .dim, isSelected ? .bold : [])
    return line
  }

  private static func lines(_ why: Why) -> [StyledText] {
    var lines = [StyledText(why.paragraph, .text)]
    lines += why.arithmetic.map { StyledText("    ", .text) + StyledText($0, .match) }
    if !why.causes.isEmpty { lines += [StyledText(), StyledText("caused by", .dim)] }
    for (position, cause) in why.causes.enumerated() {
      lines.append(
        StyledText("  \(position + 1) ", .text, .bold) + StyledText("event \(cause.event)  ", .dim) + StyledText(cause.text, .text))
    }
    if let citation = why.citation { lines += [StyledText(), StyledText(citation, .explanation)] }
    return lines
  }
}
