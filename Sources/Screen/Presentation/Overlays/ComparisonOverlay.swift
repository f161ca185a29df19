import RaftExplanation
import RaftSimulation
import TerminalUI

/// Compares two states. Shows where their branches diverge and lists every difference, highlighting the first.
struct ComparisonOverlay: TextDialog {
  static let place = "a comparison"
  static let allKeyHints =
    [KeyHintSpec.rows("scroll"), KeyHintSpec(.choose, label: "go to the divergence")] + KeyHintSpec.close() + KeyHintSpec.pages()

  let comparison: StateComparison
  let shape: DialogShape = .text(width: 110)
  var cursor = ListCursor()

  init(_ comparison: StateComparison) { self.comparison = comparison }

  var keyHints: [KeyHintSpec] {
    var keyHints = Self.allKeyHints
    if comparison.branchDivergence == nil { keyHints[1].label = "go to the first state" }
    return keyHints
  }

  func outcomes(_ context: RenderContext) -> [Action: [ScreenAction]] {
    [.choose: [.close, .seek(comparison.branchDivergence?.event ?? comparison.one.event)]]
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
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
    let body = lines.map { DialogLine.paragraph($0, hangingIndent: 6) }
    return DialogContent(title: "Compare", body: body, buttons: [(.choose, "Go there")])
  }
}
