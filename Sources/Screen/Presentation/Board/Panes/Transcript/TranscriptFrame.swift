import Pictures
import Raft
import Runs
import TerminalUI
import Transcripts

/// Draws one frame of the transcript pane.
struct TranscriptFrame {
  struct Layout {
    let nodes: Rect
    let waiting: Rect
    let directive: Rect
    let outputs: Rect

    /// Returns nil if there is room only for the status line.
    init?(_ step: TranscriptStep, in whole: Rect) {
      guard whole.height > 6, whole.width > 30 else { return nil }
      var free = whole.rows(1)
      nodes = free.takeTop(min(step.environment.nodes.count + 1, 10))
      waiting = free.takeTop(1)
      directive = free.takeTop(min(step.directive.input.split(separator: "\n").count + 1, 3))
      outputs = free
    }
  }

  var canvas: Canvas
  /// The first visible line of output.
  let firstLine: Int
  let transcript: ShownTranscript
  var glyphs: GlyphSet { canvas.glyphs }

  private var step: TranscriptStep? { transcript.step }

  mutating func draw(in whole: Rect) {
    canvas.hit(whole, .pane(.transcript))
    drawStatus(in: whole.row(0))
    guard let step, let layout = Layout(step, in: whole) else { return }
    drawNodes(step.environment.nodes, in: layout.nodes)
    write(waiting(in: step.environment), row: 0, in: layout.waiting)
    for (row, line) in lines(of: step.directive).enumerated() { write(line, row: row, in: layout.directive) }
    TranscriptOutputs(step, in: layout.outputs).draw(from: firstLine, on: &canvas)
  }

  mutating func write(_ text: StyledText, row: Int, column: Int = 0, in rect: Rect) {
    canvas.write(text, row: row, column: column, in: rect)
  }

  private mutating func drawStatus(in rect: Rect) {
    let failed = transcript.steps.count { !$0.passed }
    let left =
      StyledText(" fastraft", .statusBarStrong, .bold)
      + StyledText("   \(transcript.name)   directive \(transcript.event)/\(transcript.steps.count)", .statusBar)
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
