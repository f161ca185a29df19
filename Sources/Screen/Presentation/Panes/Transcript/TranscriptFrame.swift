import Raft
import RaftTranscripts
import TerminalUI

/// Draws one frame of the transcript pane.
struct TranscriptFrame {
  var canvas: Canvas
  /// The first visible line of output. If nil, drawing chooses it.
  var firstLine: Int?
  let transcript: TranscriptSource
  var glyphs: GlyphSet { canvas.glyphs }

  private var step: TranscriptStep? { transcript.step }

  mutating func draw(in whole: Rect) {
    canvas.hit(whole, .pane(.transcript))
    drawStatus(in: whole.row(0))
    guard let step, whole.height > 6, whole.width > 30 else { return }
    let nodes = step.environment.nodes
    let directiveLines = lines(of: step.directive)
    let upper = min(nodes.count + 1, 10)
    drawNodes(nodes, in: whole.rows(1, count: upper))
    write(waiting(in: step.environment), row: upper + 1, in: whole)
    let top = upper + 2
    for (row, line) in directiveLines.prefix(3).enumerated() { write(line, row: top + row, in: whole) }
    let body = top + min(directiveLines.count, 3)
    let room = whole.rows(body)
    drawOutputs(of: step, in: room)
  }

  mutating func write(_ text: StyledText, row: Int, column: Int = 0, in rect: Rect) {
    canvas.write(text, row: row, column: column, in: rect)
  }

  private mutating func drawStatus(in rect: Rect) {
    let failed = transcript.steps.count { !$0.passed }
    let left =
      StyledText(" fastraft", .statusBarStrong, .bold)
      + StyledText("   \(transcript.name)   directive \(transcript.bookmark.event)/\(transcript.steps.count)", .statusBar)
    let right = failed == 0 ? StyledText("all as expected ", .statusBar) : StyledText("\(failed) differ ", .error, .bold)
    Bar(.statusBar, left: glyphs.show(left), right: right).draw(in: rect, glyphs: glyphs, on: &canvas.buffer)
  }

  private func lines(of directive: Directive) -> [StyledText] {
    let verdict =
      step?.passed == true
      ? StyledText("  \(glyphs.check) as expected", .success) : StyledText("  \(glyphs.crossMark) differs", .error, .bold)
    var lines = [StyledText(" line \(directive.line)  ", .dim) + StyledText(directive.text, .text, .bold) + verdict]
    lines += directive.input.split(separator: "\n").map { StyledText("          \($0)", .text) }
    return lines
  }
}
