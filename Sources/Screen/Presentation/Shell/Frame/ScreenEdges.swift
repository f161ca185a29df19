import TerminalUI

/// Draws what no dialog dims or covers: a talk's way back, the notice of the stage or a race, and the footer.
struct ScreenEdges {
  let screen: ClusterScreen
  /// The session as the frame shows it.
  let shown: Session
  let layout: ScreenLayout

  func draw(on canvas: inout Canvas, _ context: RenderContext) {
    if canvas.hosted.play != nil {
      if HostedScreen(screen).hasCoverControls(beside: canvas.hosted) { canvas.hosted.play?.buttons = [] }
      canvas.hosted.play?.show(screen.input.refusal ?? shown.shownNotice)
    } else if let refusal = screen.input.refusal {
      // A prompt has the notice line.
      let line = canvas.bounds.row(canvas.bounds.height - (screen.isTyping ? 3 : 2))
      canvas.draw(refusal, endingAt: line)
    } else if let problem = longProblem(glyphs: canvas.glyphs) {
      canvas.draw(problem, endingAt: layout.notice)
    } else if !screen.traits.showsRun, screen.stack.isEmpty, let notice = shown.shownNotice {
      canvas.write(StyledText(" " + notice.text, notice.role).padded(toColumns: layout.notice.width), row: 0, in: layout.notice)
    }
    if let talk = screen.talk, screen.traits.hasPanes {
      let isOffScript = screen.hasDialogOrView || talk.isOnDetour(at: shown.bookmark)
      if isOffScript { talk.drawWayBack(in: canvas.bounds.row(0), isBrief: !screen.traits.showsRun, on: &canvas) }
      if !screen.isCovered { TalkMode.drawViolation(below: layout.banner, on: &canvas, context) }
    }
    if canvas.showsKeyHints && !HostedScreen(screen).hidesFooter { drawFooter(on: &canvas, context) }
  }

  /// An error that does not fit the notice line. Its remedy comes last, so it must not be cut.
  private func longProblem(glyphs: GlyphSet) -> Notice? {
    guard screen.stack.isEmpty, layout.kind != .tiny, let notice = shown.notice, notice.kind == .problem else { return nil }
    return glyphs.show(notice.text).columns < layout.notice.width ? nil : notice
  }

  /// Lists the keys of whatever gets the next one.
  private func drawFooter(on canvas: inout Canvas, _ context: RenderContext) {
    if let keyHints = screen.coverKeyHints { return canvas.drawLastLine(keyHints) }
    let help = KeyHintSpec(.help, label: "help")
    if let hints = screen.input.number.keyHints(at: shown.bookmark, context.keys) {
      return canvas.drawKeyBar(hints, last: help, in: layout.hints)
    }
    if screen.panes.focusedView != nil && screen.input.pendingLetter == nil {
      let own = screen.panes.viewKeyHints(in: shown)
      // A page has its own meanings for the keys that move through time.
      let hints = screen.traits.showsPage ? own : MainKeyHints.footer(around: own, context)
      return canvas.drawKeyBar(hints, last: help, in: layout.hints)
    }
    if screen.talk?.showsKeys(in: shown) == false { return }
    if shown.presenter.viewer.showsPressedKeys {
      shown.presenter.draw(in: layout.hints, on: &canvas, shown.playback.autoplay)
    } else if let letter = screen.input.pendingLetter {
      canvas.drawKeyBar(letter.keyHints, in: layout.hints)
    } else if let footer = context.source.traits.footer {
      canvas.drawKeyBar(footer, last: footer.contains { $0.actions == [.help] } ? nil : help, in: layout.hints)
    } else {
      canvas.drawKeyBar(screen.mode.footer(of: screen, context), last: help, in: layout.hints)
    }
  }
}
