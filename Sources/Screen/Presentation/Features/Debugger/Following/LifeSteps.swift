import ClusterView
import Narration
import Runs
import TerminalUI

/// Lists every step of the followed request, with its time.
struct LifeSteps: Sendable {
  static let keyHints: [KeyHintSpec] = [
    KeyHintSpec(.nextMilestone, .previousMilestone, label: "its next or previous step", place: .bar).passingThrough(),
    KeyHintSpec(.why, label: "why", place: .bar).passingThrough(), KeyHintSpec(.whyNot, label: "why not", place: .bar).passingThrough(),
    KeyHintSpec.rows("scroll", place: .frame), KeyHintSpec(.choose, label: "go to the longest wait", place: .frame),
    KeyHintSpec(.close, label: "stop following", place: .frame),
  ]
  private static let timeWidth: Int = " 0.75 ms".count

  private var shownPlace: Bookmark?
  /// The line to scroll to in this frame: at first the longest wait, and after a move the current step.
  private var revealed: Int?

  init() {}

  mutating func reveal(_ context: RenderContext) {
    defer { shownPlace = context.source.bookmark }
    revealed = nil
    guard shownPlace != context.source.bookmark, let lines = context.followed?.life.lines else { return }
    let longest = shownPlace == nil ? lines.firstIndex { $0.isLongestWait } : nil
    revealed = longest ?? Self.current(among: lines, context) ?? 0
  }

  private static func current(among lines: [RequestLife.Line], _ context: RenderContext) -> Int? {
    lines.lastIndex { $0.step?.event ?? .max <= context.cursor }
  }

  static func goingToLongestWait(_ context: RenderContext) -> [ScreenAction] {
    guard let life = context.followed?.life, let longest = life.longestWait else {
      return [.inform("It has waited no longer than a message takes.")]
    }
    let advice = "The longest wait begins here. Press \(context.keys.name(of: .whyNot)) to see what is missing."
    return [.pause, .reach(life.waits[longest].events.lowerBound), .inform(advice)]
  }

  /// - Parameter firstChoice: A click on a step chooses this number plus the step's event.
  func content(in room: Size, firstChoice: Int, _ context: RenderContext) -> DialogContent {
    guard let followed = context.followed else { return DialogContent() }
    let lines = followed.life.lines
    let current = Self.current(among: lines, context)
    let eventWidth = "\(followed.life.lastStep(upTo: .max))".count
    var content = DialogContent(title: "The life of \(followed.life.name)", scrolling: .table)
    content.body = lines.indices.map { position in
      var line = Self.line(lines[position], isCurrent: position == current, eventWidth: eventWidth, context)
      line.target = lines[position].step.map { .choice(firstChoice + $0.event) }
      // The line after a step says what it led to.
      if let revealed { line.isSelected = position == revealed || position == revealed + 1 }
      return line
    }
    let rowCount = content.body.flatMap { $0.wrapped(toColumns: room.width, context.ui.glyphs) }.count
    if rowCount > room.height || context.ui.paintsVectors, let longest = lines.first(where: { $0.isLongestWait }) {
      content.header = [.paragraph(StyledText("Longest wait: ", .warning, .bold) + StyledText(longest.text), hangingIndent: 2)]
    }
    content.buttons = [(.previousMilestone, "Previous step"), (.nextMilestone, "Next step"), (.whyNot, "Why not?")]
    return content
  }

  private static func line(_ line: RequestLife.Line, isCurrent: Bool, eventWidth: Int, _ context: RenderContext) -> DialogLine {
    let event = line.step.map { "\($0.event)" } ?? ""
    let time = line.step.map { durationText($0.microseconds) } ?? ""
    var text = StyledText(line.text, line.step?.kind.role ?? .dim, isCurrent ? .bold : [])
    if line.isLongestWait { text = StyledText(line.text, .warning) + StyledText(": the longest wait", .warning, .bold) }
    if context.ui.paintsVectors {
      return DialogLine(cells: [StyledText(time.isEmpty ? "" : time + ": ", .dim) + text], isSelected: isCurrent)
    }
    var margin = StyledText(isCurrent ? "\(context.ui.glyphs.pointer) " : "  ", .borderFocused, .bold)
    margin.append(event.padded(toColumns: eventWidth, .right) + time.padded(toColumns: timeWidth, .right) + "  ", isCurrent ? .text : .dim)
    return DialogLine(cells: [margin + text], hangingIndent: margin.columns + 2)
  }
}

extension RequestLife.Step.Kind {
  fileprivate var role: StyleRole {
    switch self {
    case .progress, .repair: .text
    case .rival: .rival
    case .fault, .loss: .fault
    case .election: .candidate
    case .commit, .answer: .committedFast
    }
  }
}
