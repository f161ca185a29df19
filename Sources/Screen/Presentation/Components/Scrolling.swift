/// A scroll position. It is clamped to the text's length when the text is drawn.
struct Scrolling: Hashable, Sendable {
  /// The first visible line.
  var line = 0

  private static let pageLines = 10

  /// Applies a scrolling action.
  ///
  /// - Returns: Whether the action was handled.
  mutating func handle(_ action: Action?) -> Bool {
    switch action {
    case .rowDown: line += 1
    case .rowUp: line = max(line - 1, 0)
    case .start: line = 0
    default: return turnPage(action)
    }
    return true
  }

  /// Applies a page-up or page-down action, and returns whether it was handled.
  mutating func turnPage(_ action: Action?) -> Bool {
    switch action {
    case .pageDown: line += Self.pageLines
    case .pageUp: line = max(line - Self.pageLines, 0)
    default: return false
    }
    return true
  }
}
