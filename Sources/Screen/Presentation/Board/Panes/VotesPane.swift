import ClusterView
import Pictures
import TerminalUI

/// Shows the vote tallies: undecided ones first, then the most recently decided.
struct VotesPane: PaneContent {
  static let keyHints: [KeyHintSpec] = [KeyHintSpec(.whyNot, label: "what is missing").listedInKeyTable]

  func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    if context.ui.paintsVectors {
      let drawing = VotesDrawing(view: context.cluster, glyphs: canvas.glyphs, stepStart: context.ui.changesStart)
      if !context.ui.isQuestionOpen { canvas.place(drawing.scene, in: rect) }
      return
    }
    let room: Rect = canvas.panel(.votes, StyledText("Votes", .title, .bold), isFocused: context.ui.isFocused, in: rect)
    for (row, line) in Self.lines(context, size: room.size).enumerated() { canvas.write(line, row: row, in: room) }
  }

  static func lines(_ context: RenderContext, size: Size) -> [StyledText] {
    // The counts would give away the answer to a lesson's question.
    if context.ui.isQuestionOpen {
      return StyledText("The votes are hidden until you answer the question.", .dim).wrapped(toColumns: size.width)
    }
    var closing: [StyledText] = []
    if case .closed(let reason?) = context.cluster.fastTrack {
      closing = context.ui.glyphs.show(StyledText("The leader has closed the fast track: \(reason).", .dim)).wrapped(toColumns: size.width)
    }
    if closing.count > size.height / 4 { closing = [] }
    var notes: [StyledText] = closing
    for choice in context.ui.trackChoices {
      let lines: [StyledText] = context.ui.glyphs.show(StyledText(choice, .dim)).wrapped(toColumns: size.width, hangingIndent: 2)
      if notes.count + lines.count <= size.height / 2 { notes += lines }
    }
    let drawing = VotesDrawing(view: context.cluster, glyphs: context.ui.glyphs)
    return drawing.lines(in: Size(width: size.width, height: max(size.height - notes.count, 0))) + notes
  }
}
