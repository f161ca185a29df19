import ClusterView
import ClusterViewBuilder
import Explanations
import Narration
import Pictures
import Raft
import Runs
import Simulation
import TerminalUI

/// Explains why an event happened. The user selects one of the event's log lines, and the dialog shows the protocol rule that applied, the
/// values that were compared and the causes.
struct WhyOverlay: ListDialog {
  static let place = "the explanation"
  static let allKeyHints =
    [
      KeyHintSpec.rows("lines", place: .frame), KeyHintSpec(.choose, label: "last cause"),
      KeyHintSpec(.changeLook, label: "another cause", help: "Select the next cause.", place: .frame),
      KeyHintSpec(fixed: "1-9", label: "cause by number; a digit also starts a number, as in 3x", place: .help),
    ] + KeyHintSpec.view(openedBy: .why)
  static let openingKey = OpeningKey(
    [.character("w")], .why, .view, "why", "Explain this event: its cause, the rule that applied and the values that were compared."
  ) { context in
    if let trace = context.source as? TraceSource { return [.open(TextOverlay(title: "Report", text: trace.report))] }
    return context.source.run.map { open(at: subject(context), $0, context.keys) } ?? []
  }

  /// The followed request's latest step, or else the event behind the headline.
  private static func subject(_ context: RenderContext) -> Int {
    context.followed?.life.lastStep(upTo: context.cursor) ?? context.news?.lead.event ?? context.cursor
  }

  private var whys: [Why] = []
  /// The number of the cause that the user has selected, which stays in view.
  private var chosenCause: Int?
  /// The place in the run at which the explanation was made.
  private var followed: Bookmark
  let shape: DialogShape = .view(.explanation, height: 13)
  var cursor = ListCursor()

  static func open(at event: Int, _ run: Run, _ keys: KeyMap) -> [ScreenAction] {
    var overlay = WhyOverlay(followed: run.bookmark)
    overlay.explain(event, of: run)
    return [overlay.whys.isEmpty ? .problem(startText(keys)) : .open(overlay)]
  }

  private static func startText(_ keys: KeyMap) -> String {
    "This is the start of the run. Press \(keys.name(of: .forward)) to step forward."
  }

  /// Selects the event's most important line.
  private mutating func explain(_ event: Int, of run: Run) {
    whys = run.lines(of: event).compactMap { run.explainWhy(event: $0.event, part: $0.part) }
    chosenCause = nil
    let mainLine = run.mainLine(of: event)?.part
    cursor = ListCursor(selected: whys.firstIndex { $0.part == mainLine } ?? max(whys.count - 1, 0))
  }

  mutating func follow(_ context: RenderContext) {
    guard let run = context.source.run, run.bookmark != followed else { return }
    let event = Self.subject(context)
    if event != why?.event || run.branch != followed.branch { explain(event, of: run) }
    followed = run.bookmark
  }

  private var why: Why? { whys.dropFirst(cursor.selected).first }

  private var causeCount: Int { why?.causes.count ?? 0 }

  /// The number of the cause that Enter goes to.
  private var selectedCause: Int { min(chosenCause ?? causeCount, causeCount) }

  var keyHints: [KeyHintSpec] {
    Self.allKeyHints.map { hint in
      var hint = hint
      switch hint.actions.first {
      case .choose where causeCount == 0, .changeLook where causeCount < 2: hint.place = .help
      // That cause may be out of view.
      case .choose: hint.label = "to cause \(selectedCause)"
      default: break
      }
      return hint
    }
  }

  func rowCount(_ context: RenderContext) -> Int { whys.count }
  func isChosenByClick(_ row: Int) -> Bool { false }

  mutating func choose(_ context: RenderContext) -> [ScreenAction] {
    jump(toCause: selectedCause, context) ?? [.inform("No earlier event caused this one.")]
  }

  /// The causes' rows follow those of the event's lines.
  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    chosenCause = nil
    guard case .choice(let row) = target, row >= whys.count else { return clickRow(target, context) }
    return jump(toCause: row - whys.count + 1, context) ?? []
  }

  mutating func handleOwnKey(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    if press.action == .changeLook {
      guard causeCount > 1 else { return [.inform("There is no other cause.")] }
      chosenCause = selectedCause % causeCount + 1
      return []
    }
    if press.action != .choose { chosenCause = nil }
    if cursor.turnPage(press.action) { return [] }
    cursor.offset = 0
    return press.digit.flatMap { jump(toCause: $0, context) }
  }

  /// Goes to the event that caused this one and explains that event. Pressing Enter repeatedly thus leads back to the root cause.
  private mutating func jump(toCause number: Int, _ context: RenderContext) -> [ScreenAction]? {
    guard let why, number > 0, number <= why.causes.count, let run = context.source.run else { return nil }
    let event = why.causes[number - 1].event
    explain(event, of: run)
    followed.event = event
    return [.pause, .seek(event)]
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    guard let why else { return DialogContent(title: "Why", body: [.paragraph(StyledText(Self.startText(context.keys)))]) }
    let selectedLine = chosenCause == nil ? cursor.selected : nil
    var lines = whys.indices.map { DialogLine.item(heading($0, context)).choosing($0, selected: selectedLine) }
    lines += [.blank, .reason(StyledText(context.namingAsPictures(why.paragraph)))]
    lines += why.arithmetic.map { .item(StyledText("    ") + StyledText($0, .match)) }
    if !why.causes.isEmpty { lines += [.blank, .paragraph(StyledText("caused by", .dim))] }
    for (position, cause) in why.causes.enumerated() {
      let number = "\(position + 1)"
      let isChosen = position + 1 == chosenCause
      let pointer = isChosen ? "\(context.ui.glyphs.pointer)" : " "
      let text =
        StyledText("\(pointer) \(number) ", .text, .bold) + StyledText("event \(cause.event)  ", .dim)
        + StyledText(context.namingAsPictures(cause.text))
      var line = DialogLine.item(text, target: .choice(whys.count + position))
      line.isSelected = isChosen
      lines.append(line)
    }
    if let citation = why.citation { lines += [.blank, .reason(StyledText(citation, .explanation))] }
    // The keys step from the run's event, not from the explained one.
    let place = why.event == context.cursor ? "" : " (the run is at \(context.cursor))"
    return DialogContent(title: "Why, event \(why.event)" + place, body: lines, scrolling: chosenCause == nil ? .text : .table)
  }

  private func heading(_ position: Int, _ context: RenderContext) -> StyledText {
    let why = whys[position]
    let isSelected = position == cursor.selected
    var line = StyledText(isSelected ? "\(context.ui.glyphs.pointer) " : "  ", .borderFocused, .bold)
    line.append("\(why.label) ".padded(toColumns: 7), .dim)
    line.append(why.node.map { nodeName($0) + " " } ?? "", .text, .bold)
    line.append(context.namingAsPictures(why.headline), isSelected ? .title : .dim, isSelected ? .bold : [])
    return line
  }
}
