import TerminalUI

extension ScreenLayout {
  /// A pane keeps its frame and two rows.
  private static let shortenedPaneRowsMin: Int = 4

  /// Extends the headline upwards, as far as the panes above it can spare the rows.
  mutating func growHeadline(to height: Int) {
    guard !headline.isEmpty else { return }
    let above = Pane.allCases.filter { !self[$0].isEmpty && self[$0].maxY == headline.y }
    let shortest = above.map { self[$0].height }.min() ?? 0
    let extra = min(height - headline.height, shortest - Self.shortenedPaneRowsMin)
    guard extra > 0 else { return }
    for pane in above { self[pane].height -= extra }
    headline.y -= extra
    headline.height += extra
  }
}
