import ClusterView
import Pictures
import TerminalUI

/// Shows the vote tallies: undecided ones first, then the most recently decided.
struct VotesPane: PaneContent {
  static let keyHints: [KeyHintSpec] = [KeyHintSpec(.whyNot, label: "what is missing").listedInKeyTable]

  /// The height of a frame, a header, two values and a verdict.
  private static let fullHeightMin: Int = 6

  func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    if context.ui.paintsVectors {
      if !context.ui.isQuestionOpen { canvas.place(VotesDrawing(view: context.cluster, glyphs: canvas.glyphs).scene, in: rect) }
      return
    }
    if rect.height < Self.fullHeightMin && context.ui.stage?.isLesson != true && drawBrief(in: rect, on: &canvas, context) { return }
    let room: Rect = canvas.panel(.votes, StyledText("Votes", .title, .bold), isFocused: context.ui.isFocused, in: rect)
    for (row, line) in Self.lines(context, size: room.size).enumerated() { canvas.write(line, row: row, in: room) }
    guard !context.ui.isQuestionOpen else { return }
    let drawing = VotesDrawing(view: context.cluster, glyphs: canvas.glyphs)
    canvas.writeLegend(Self.showsOneContest(context.ui) ? drawing.stageKey : drawing.key, below: rect)
  }

  /// Returns false if there is nothing to count.
  private func drawBrief(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) -> Bool {
    let drawing = VotesDrawing(view: context.cluster, glyphs: canvas.glyphs)
    guard !context.ui.isQuestionOpen, let brief = drawing.briefLines(width: rect.inset(columns: 2).width) else { return false }
    let room = canvas.panel(.votes, StyledText("Votes: \(brief.title)", .title, .bold), isFocused: context.ui.isFocused, in: rect)
    for (row, line) in (brief.lines + [brief.verdict]).enumerated() { canvas.write(line, row: row, in: room) }
    let hiddenCount = brief.lines.count - room.height
    let more = hiddenCount > 0 ? [StyledText("\(hiddenCount) more", .warning)] : []
    canvas.writeLegend(hiddenCount < 0 ? drawing.stageKey : more + [brief.verdict], below: rect)
    return true
  }

  private static func showsOneContest(_ ui: RenderContext.UIState) -> Bool {
    let isPresented = ui.layout?.kind == .stage && !ui.isFocused
    return isPresented || ui.stage != nil
  }

  static func lines(_ context: RenderContext, size: Size) -> [StyledText] {
    // The counts would give away the answer to a lesson's question.
    if context.ui.isQuestionOpen {
      return StyledText("The votes are hidden until you answer the question.", .dim).wrapped(toColumns: size.width)
    }
    if showsOneContest(context.ui) {
      return VotesDrawing(view: context.cluster, glyphs: context.ui.glyphs).stageLines(width: size.width, height: size.height)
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
    return VotesDrawing(view: context.cluster, glyphs: context.ui.glyphs).lines(width: size.width, height: size.height - notes.count)
      + notes
  }
}
