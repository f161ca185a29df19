import ClusterView
import ClusterViewBuilder
import Explanations
import Narration
import Pictures
import Raft
import Runs
import Simulation
import TerminalUI

/// Explains why an event happened. The user selects one of the event's log lines, and sees the protocol rule that applied, the values that
/// were compared and the causes.
struct EventAnswer: Sendable {
  static let allKeyHints: [KeyHintSpec] = [
    KeyHintSpec.rows("lines", place: .frame), KeyHintSpec(.choose, label: "last cause"),
    KeyHintSpec(.changeLook, label: "another cause", help: "Select the next cause.", place: .frame),
    KeyHintSpec(fixed: "1-9", label: "cause by number; a digit also starts a number, as in 3x", place: .help),
  ]

  /// The followed request's latest step, or else the event behind the headline.
  static func subject(_ context: RenderContext) -> Int {
    context.followed?.life.lastStep(upTo: context.cursor) ?? context.news?.lead.event ?? context.cursor
  }

  static func startText(_ keys: KeyMap) -> String {
    "This is the start of the run. Press \(keys.name(of: .forward)) to step forward."
  }

  private let whys: [Why]
  private var selectedLine: Int
  /// The number of the cause that the user has selected, which stays in view.
  private var chosenCause: Int?
  /// The place in the run at which the explanation was made.
  private var followed: Bookmark

  /// Selects the event's most important line.
  init(_ event: Int, of run: Run) {
    whys = run.lines(of: event).compactMap { run.explainWhy(event: $0.event, part: $0.part) }
    let mainLine = run.mainLine(of: event)?.part
    selectedLine = whys.firstIndex { $0.part == mainLine } ?? max(whys.count - 1, 0)
    followed = run.bookmark
  }

  mutating func follow(_ run: Run, _ context: RenderContext) {
    guard run.bookmark != followed else { return }
    let event = Self.subject(context)
    if event != why?.event || run.branch != followed.branch { self = EventAnswer(event, of: run) }
    followed = run.bookmark
  }

  var isEmpty: Bool { whys.isEmpty }

  private var why: Why? { whys.dropFirst(selectedLine).first }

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

  /// The causes' rows follow those of the event's lines.
  mutating func click(row: Int, in run: Run) -> [ScreenAction] {
    chosenCause = nil
    guard row < whys.count else { return jump(toCause: row - whys.count + 1, in: run) ?? [] }
    selectedLine = row
    return []
  }

  /// Returns nil for a key that is not its own.
  mutating func handle(_ press: KeyPress, in run: Run) -> [ScreenAction]? {
    switch press.action {
    case .changeLook:
      guard causeCount > 1 else { return [.inform("There is no other cause.")] }
      chosenCause = selectedCause % causeCount + 1
      return []
    case .choose: return jump(toCause: selectedCause, in: run) ?? [.inform("No earlier event caused this one.")]
    case .rowDown: return move(by: press.count ?? 1)
    case .rowUp: return move(by: -(press.count ?? 1))
    default:
      chosenCause = nil
      return press.digit.flatMap { jump(toCause: $0, in: run) }
    }
  }

  private mutating func move(by steps: Int) -> [ScreenAction] {
    chosenCause = nil
    var cursor = ListCursor(selected: selectedLine)
    cursor.move(by: steps, count: whys.count)
    guard cursor.selected != selectedLine else { return [.refuseKey(steps < 0 ? "This is the first line." : "This is the last line.")] }
    selectedLine = cursor.selected
    return []
  }

  /// Goes to the event that caused this one and explains that event. Pressing Enter repeatedly thus leads back to the root cause.
  private mutating func jump(toCause number: Int, in run: Run) -> [ScreenAction]? {
    guard let why, number > 0, number <= why.causes.count else { return nil }
    let event = why.causes[number - 1].event
    self = EventAnswer(event, of: run)
    followed.event = event
    return [.pause, .seek(event)]
  }

  func content(firstChoice: Int, _ context: RenderContext) -> DialogContent {
    guard let why else { return DialogContent(title: "Why", body: [.paragraph(StyledText(Self.startText(context.keys)))]) }
    let selected: Int? = chosenCause == nil ? firstChoice + selectedLine : nil
    var lines = whys.indices.map { DialogLine.item(heading($0, context)).choosing(firstChoice + $0, selected: selected) }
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
      var line = DialogLine.item(text, target: .choice(firstChoice + whys.count + position))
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
    let isSelected = position == selectedLine
    var line = StyledText(isSelected ? "\(context.ui.glyphs.pointer) " : "  ", .borderFocused, .bold)
    line.append("\(why.label) ".padded(toColumns: 7), .dim)
    line.append(why.node.map { nodeName($0) + " " } ?? "", .text, .bold)
    line.append(context.namingAsPictures(why.headline), isSelected ? .title : .dim, isSelected ? .bold : [])
    return line
  }
}
