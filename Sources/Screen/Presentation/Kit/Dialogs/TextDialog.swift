import TerminalUI

/// The controller of a dialog whose text scrolls.
protocol TextDialog: Dialog {}

extension TextDialog {
  mutating func control(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    switch press.action {
    case .rowDown: cursor.scroll(by: press.count ?? 1)
    case .rowUp: cursor.scroll(by: -(press.count ?? 1))
    case .start: cursor.offset = 0
    default: return cursor.turnPage(press.action) ? [] : nil
    }
    return []
  }
}

extension ListCursor {
  static let pageLines: Int = 10

  /// The next layout limits the offset to the length of the text.
  fileprivate mutating func scroll(by lines: Int) { offset = max(offset + lines, 0) }

  /// Scrolls by a page, and returns whether the action asked for that.
  mutating func turnPage(_ action: Action?) -> Bool {
    guard action == .pageDown || action == .pageUp else { return false }
    scroll(by: action == .pageDown ? Self.pageLines : -Self.pageLines)
    return true
  }
}
