import Pictures
import TerminalUI

// Free play on an upright phone, where 80 columns would be too small to read.
extension ScreenLayout {
  private static let uprightSizeMin = Size(width: 44, height: 24)
  private static let uprightHeadlineRows: Int = 3
  /// The rows that a table needs besides its nodes: a header and the frame.
  private static let tableExtraRows: Int = 3

  static func canStackPanes(in session: Session) -> Bool {
    session.preferences.isHosted && !session.isLesson && !session.isReadOnly
  }

  /// Puts the cluster, or the focused pane, above the logs. Returns nil if the screen may not stack its panes, or has no need to.
  init?(upright needs: Requirements) {
    let size = needs.size
    let isUpright: Bool = size.holds(Self.uprightSizeMin) && Kind(size, isPresenting: false) == .tiny
    guard isUpright, needs.canStackPanes else { return nil }
    self.init()
    kind = .stage
    var free = Rect(size)
    status = free.takeTop(1)
    hints = free.takeBottom(1)
    notice = free.takeBottom(1)
    let body: Rect = free
    timeline = free.takeBottom(1)
    headline = free.takeBottom(Self.uprightHeadlineRows)
    let logs: Rect = free.takeBottom(min(needs.nodeCount + Self.tableExtraRows, free.height / 2))
    // There is room for only one table, and an audience needs the results.
    let showsResults: Bool = needs.isPresenting && needs.hasResults && needs.focusedPane != .results
    if !needs.showsWelcome { self[showsResults ? .results : .logs] = logs }
    self[needs.focusedPane == .logs ? .cluster : needs.focusedPane] = free
    lower = body.rows(free.height)
  }
}
