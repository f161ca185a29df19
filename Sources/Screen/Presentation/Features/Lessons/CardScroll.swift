/// Which part of a page's text is shown, if the card is too short for all of it.
struct CardScroll: Hashable, Sendable {
  private(set) var firstLine: Int = 0
  /// The first line below the card in the last frame, or nil if the end of the text was visible.
  private(set) var nextLine: Int?

  /// Records the size of the text and of the card as they are laid out.
  mutating func fit(lineCount: Int, rowCount: Int) {
    firstLine = min(firstLine, max(lineCount - rowCount, 0))
    let end = firstLine + rowCount
    nextLine = rowCount > 0 && end < lineCount ? end : nil
  }

  /// Shows the rest of the text before a key turns the page, and returns whether it used the key.
  mutating func handle(_ action: Action?, movesByRows: Bool) -> Bool {
    switch action {
    case .choose, .nextPage:
      guard let next = nextLine.take() else { return false }
      firstLine = next
    case .previousPage where firstLine > 0: firstLine = 0
    case .rowDown where movesByRows && nextLine != nil: firstLine += 1
    case .rowUp where movesByRows && firstLine > 0: firstLine -= 1
    default: return false
    }
    return true
  }
}
