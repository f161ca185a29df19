import RaftExplanation
import RaftSimulation
import TerminalUI

/// Compares two states. Shows where their branches diverge and lists every difference, highlighting the first.
struct ComparisonOverlay: Component {
  static let place = "a comparison"
  static let allKeyHints =
    [KeyHintSpec.rows("scroll"), KeyHintSpec(.choose, label: "go to the divergence")] + KeyHintSpec.close() + KeyHintSpec.pages()

  let comparison: StateComparison
  var scrolling = Scrolling()

  init(_ comparison: StateComparison) { self.comparison = comparison }

  var keyHints: [KeyHintSpec] {
    var keyHints = Self.allKeyHints
    if comparison.branchDivergence == nil { keyHints[1].label = "go to the first state" }
    return keyHints
  }

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    if scrolling.handle(press.action) { return [] }
    return press.action == .choose ? [.close, .seek(comparison.branchDivergence?.event ?? comparison.one.event)] : press.closing
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    let width = min(110, rect.width)
    var lines = [
      StyledText(comparison.one.text, .heading, .bold) + StyledText("  versus  ", .dim)
        + StyledText(comparison.other.text, .heading, .bold)
    ]
    if let moment = comparison.momentText { lines.append(StyledText(moment, .dim)) }
    if let branchDivergence = comparison.branchDivergence {
      lines += [StyledText(), StyledText(branchDivergence.text(comparison), .text)]
      if let first = branchDivergence.differences.first {
        lines.append(StyledText("  first difference there: ", .dim) + StyledText(first.text, .conflict))
      }
    }
    lines.append(StyledText())
    if comparison.differences.isEmpty { lines.append(StyledText("The two states are identical.", .success)) }
    if let first = comparison.differences.first {
      lines.append(StyledText("first difference  ", .dim) + StyledText(first.text, .conflict, .bold))
      lines += comparison.differences.dropFirst().map { StyledText("  \($0.text)", .text) }
    }
    let wrapped = lines.flatMap { $0.isEmpty ? [$0] : canvas.glyphs.show($0).wrapped(toColumns: width - 4, hangingIndent: 6) }
    canvas.text("Compare", wrapped, from: &scrolling.line, width: width, keyHints)
  }
}
