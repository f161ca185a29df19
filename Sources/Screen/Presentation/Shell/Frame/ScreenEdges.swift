import TerminalUI

/// What no dialog dims or covers: notices that need more than their line, a mode's way back, and the footer.
struct ScreenEdges {
  private let modes: ModeStack
  private let modeContext: ModeContext
  /// The session as the frame shows it.
  private let shown: Session
  private let layout: ScreenLayout
  private let refusal: Notice?
  private let isTyping: Bool
  private let hasPanes: Bool
  private let footer: Footer?

  init(of screen: ClusterScreen, shown: Session, layout: ScreenLayout, _ context: RenderContext) {
    self.shown = shown
    self.layout = layout
    modes = screen.modes
    modeContext = screen.modeContext
    refusal = screen.input.refusal
    isTyping = screen.isTyping
    hasPanes = screen.traits.hasPanes
    footer = screen.footer(for: shown, context)
  }

  func draw(on canvas: inout Canvas, _ context: RenderContext) {
    drawNotice(on: &canvas)
    // Without panes, the web page shows a mode's words itself.
    for mode in modes.all where hasPanes { mode.drawOnTop(on: &canvas, modeContext, context) }
    switch footer {
    case .cover(let keyHints)?: canvas.drawLastLine(keyHints)
    case .keys(let keyHints, let last)?: canvas.drawKeyBar(keyHints, last: last, in: layout.hints)
    case .pressedKeys?: shown.presenter.draw(in: layout.hints, on: &canvas, shown.playback.autoplay)
    case nil: break
    }
  }

  private func drawNotice(on canvas: inout Canvas) {
    if canvas.hosted.play != nil {
      if modeContext.isCovered && canvas.hosted.needsCoverControls(hasDialog: modeContext.hasDialog) { canvas.hosted.play?.buttons = [] }
      canvas.hosted.play?.show(refusal ?? shown.shownNotice)
    } else if let refusal {
      // A prompt has the notice line.
      let line = canvas.bounds.row(canvas.bounds.height - (isTyping ? 3 : 2))
      canvas.draw(refusal, endingAt: line)
    } else if let problem = longProblem(glyphs: canvas.glyphs) {
      canvas.draw(problem, endingAt: layout.notice)
    } else if !modeContext.showsRun, !modeContext.hasDialog, let notice = shown.shownNotice {
      canvas.write(StyledText(" " + notice.text, notice.role).padded(toColumns: layout.notice.width), row: 0, in: layout.notice)
    }
  }

  /// An error that does not fit the notice line. Its remedy comes last, so it must not be cut.
  private func longProblem(glyphs: GlyphSet) -> Notice? {
    guard !modeContext.hasDialog, layout.kind != .tiny, let notice = shown.notice, notice.kind == .problem else { return nil }
    return glyphs.show(notice.text).columns < layout.notice.width ? nil : notice
  }
}
