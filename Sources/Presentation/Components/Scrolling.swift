/// Which line of a text stands at the top. Drawing limits it to what there is.
struct Scrolling: Hashable, Sendable {
  /// The first line that is shown.
  var line = 0

  private static let pageLines = 10

  /// Does what a key says.
  ///
  /// - Returns: whether it was one for scrolling.
  mutating func handle(_ action: Action?) -> Bool {
    switch action {
    case .rowDown: line += 1
    case .rowUp: line = max(line - 1, 0)
    case .start: line = 0
    default: return turnPage(action)
    }
    return true
  }

  /// Does what a key says that turns pages.
  mutating func turnPage(_ action: Action?) -> Bool {
    switch action {
    case .pageDown: line += Self.pageLines
    case .pageUp: line = max(line - Self.pageLines, 0)
    default: return false
    }
    return true
  }
}
