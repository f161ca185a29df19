import TerminalUI

/// What no dialog dims or covers: notices that need more than their line, a mode's way back, and the footer.
struct ScreenEdges {
  private let modes: ModeStack
  private let modeContext: ModeContext
  /// The session as the frame shows it.
  private let shown: Session
  private let layout: ScreenLayout
  private let refusal: Notice?
  /// Whether a prompt or a job's progress has the notice line.
  private let isNoticeLineTaken: Bool
  private let holdsWork: Bool
  private let hasPanes: Bool
  private let footer: Footer?

  init(of screen: ClusterScreen, shown: Session, layout: ScreenLayout, _ context: RenderContext) {
    self.shown = shown
    self.layout = layout
    modes = screen.modes
    modeContext = screen.modeContext
    refusal = screen.input.refusal
    isNoticeLineTaken = screen.isTyping || screen.stack.last?.shape == .prompt(width: .max)
    holdsWork = screen.stack.contains { $0.holdsWork }
    hasPanes = screen.traits.hasPanes
    footer = screen.footer(for: shown, context)
  }

  func draw(on canvas: inout Canvas, _ context: RenderContext) {
    drawNotice(on: &canvas)
    // Without panes, the web page shows a mode's words itself.
    if hasPanes && canvas.bounds.height > 1 { drawModes(on: &canvas, context) }
    switch footer {
    case .cover(let keyHints)?: canvas.drawLastLine(keyHints)
    case .keys(let keyHints, let last)?: canvas.drawKeyBar(keyHints, last: last, in: layout.hints)
    case .pressedKeys?: shown.presenter.draw(in: layout.hints, on: &canvas, shown.playback.autoplay, wayBack: context.wayBack)
    case nil: break
    }
  }

  private func drawModes(on canvas: inout Canvas, _ context: RenderContext) {
    let hits = canvas.hits
    for mode in modes.all { mode.drawOnTop(on: &canvas, modeContext, context) }
    // A mode's way back closes every dialog.
    if holdsWork { canvas.hits = hits }
  }

  private func drawNotice(on canvas: inout Canvas) {
    if canvas.hosted.play != nil {
      if modeContext.isCovered && canvas.hosted.needsCoverControls(hasDialog: modeContext.hasDialog) { canvas.hosted.play?.buttons = [] }
      canvas.hosted.play?.show(refusal ?? shown.shownNotice)
    } else if let refusal {
      let row = canvas.bounds.height - (isNoticeLineTaken ? 3 : 2)
      if row >= 0 { canvas.draw(refusal, endingAt: canvas.bounds.row(row)) }
    } else if let problem = longProblem(glyphs: canvas.glyphs) {
      canvas.draw(problem, endingAt: layout.notice)
    } else if !modeContext.showsRun, !modeContext.hasDialog, let notice = shown.shownNotice {
      canvas.write(StyledText(" " + notice.text, notice.role).padded(toColumns: layout.notice.width), row: 0, in: layout.notice)
    }
  }

  /// An error that does not fit the notice line. Its remedy comes last, so it must not be cut.
  private func longProblem(glyphs: GlyphSet) -> Notice? {
    guard !modeContext.hasDialog, let notice = shown.notice, notice.kind == .problem else { return nil }
    return glyphs.show(notice.text).columns < layout.notice.width ? nil : notice
  }
}
