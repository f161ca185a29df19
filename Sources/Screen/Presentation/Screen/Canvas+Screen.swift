import Pictures
import TerminalUI

extension Canvas {
  /// Draws an overlay on top of the canvas's current contents.
  ///
  /// - Parameter position: The overlay's index in the stack of open overlays.
  mutating func draw(overlay: inout AnyComponent, at position: Int, _ context: RenderContext) {
    owner = .top(position)
    hosted.dialog = nil
    overlay.draw(in: bounds, on: &self, context)
    owner = .main
  }

  /// Draws an overlay's key hints on the last line of the screen.
  mutating func drawKeyBar(of overlay: AnyComponent) {
    guard bounds.width >= 40, bounds.height >= 12 else { return }
    let help: KeyHintSpec? = overlay.keyHints.contains { $0.actions == [.help] } ? KeyHintSpec(.help, label: "help") : nil
    drawKeyBar(overlay.keyHints.filter { $0.actions != [.help] }, last: help, in: bounds.row(bounds.height - 1))
  }

  /// Draws a one-line summary of the votes, and tabs for the panes that do not fit.
  ///
  /// - Parameter lowerPane: The pane below the logs. Nil if the messages fill the screen.
  mutating func drawPaneSummaries(_ context: RenderContext, _ layout: ScreenLayout, lowerPane: Pane?) {
    if !layout.votesLine.isEmpty && !context.ui.isQuestionOpen {
      write(
        VotesDrawing(view: context.cluster, glyphs: glyphs).summary(width: layout.votesLine.width - 2), row: 0, column: 1,
        in: layout.votesLine)
      hit(layout.votesLine, .pane(.votes))
    }
    if layout.kind == .compact, let lowerPane { drawTabs(layout.lowerPanes, besides: lowerPane, on: layout[lowerPane]) }
  }
}
