import Pictures
import TerminalUI

// A lesson's page: the board and one text.
extension ScreenLayout {
  /// What a lesson's page needs.
  struct Page {
    let size: Size
    var pictures: [Pane]
    var nodeCount: Int
    /// The height of the card, or nil if the host shows the card, the header and the footer itself.
    var cardRows: Int?
    /// The height of an open view, which takes the place of the card.
    var viewRows: Int = 0

  }

  /// Narrower screens stack their pictures.
  private static let sideBySideWidthMin: Int = 70
  private static let stageWidthMin: Int = 40
  private static let clusterRowsMin: Int = 9
  /// The usual card holds a title, 40 words and the buttons, so that most pages have their text in the same place.
  private static let usualCardRows: (wide: Int, narrow: Int) = (7, 8)
  /// From this height on, the card has a margin above it, and room for a question as well.
  private static let roomyHeight: Int = 32
  private static let questionRows: Int = 1

  /// The header, the notice and the footer.
  private static let barRows: Int = 3
  private static let cardRowsMin: Int = 6

  /// The pictures that are parts of the board. The web page paints them as vectors.
  private static let boardPanes: [Pane] = [.cluster, .logs, .stores, .votes]

  /// Returns nil if the screen is too small for a stage.
  init?(lesson page: Page) {
    let size = page.size
    let otherRows = page.cardRows == nil ? 1 : Self.barRows + Self.cardRowsMin
    guard size.holds(Size(width: Self.stageWidthMin, height: Self.clusterRowsMin + otherRows)) else { return nil }
    self.init()
    kind = .stage
    var free = Rect(size)
    if page.cardRows != nil {
      status = free.takeTop(1)
      hints = free.takeBottom(1)
    }
    notice = free.takeBottom(1)
    if page.cardRows == nil { hints = notice }
    if page.viewRows > 0 {
      views = Self.takeCard(wanting: max(page.viewRows, free.height / 2), from: &free, page)
    } else if let rows = page.cardRows {
      var usual = free
      _ = Self.takeCard(wanting: 0, from: &usual, page)
      self[.lesson] = Self.takeCard(wanting: rows, from: &free, page)
      board.coveredRows = usual.height - free.height
    }
    placePictures(of: page, in: free)
  }

  /// Puts the board above any lists.
  private mutating func placePictures(of page: Page, in area: Rect) {
    var free = area
    let parts = page.pictures.filter(Self.boardPanes.contains)
    let lists = page.pictures.filter { !parts.contains($0) }
    let boardRows = lists.isEmpty ? area.height : max(area.height / 2, page.nodeCount + 1)
    let boardArea = free.takeTop(parts.isEmpty ? 0 : boardRows)
    for (list, rect) in zip(lists, free.splitColumns(lists.map { _ in .share(1) })) { self[list] = rect }
    guard page.cardRows != nil else {
      for part in parts { self[part] = boardArea }
      return
    }
    self[.cluster] = boardArea
    board.hasMessages = parts.contains(.cluster)
    board.hasLogs = parts.contains(.logs) || parts.contains(.votes)
    board.hasStores = parts.contains(.stores)
  }

  /// Gives the card its usual height, or more for a long page, as far as the pictures can spare it.
  private static func takeCard(wanting cardRows: Int, from free: inout Rect, _ page: Page) -> Rect {
    let isStacked = free.width < sideBySideWidthMin
    let isRoomy = free.height + barRows >= roomyHeight
    let usualRows = (isStacked ? usualCardRows.narrow : usualCardRows.wide) + (isRoomy ? questionRows : 0)
    let stacksTwo = isStacked && page.pictures.count > 1
    let pictureRows = stacksTwo ? 2 * (page.nodeCount + 2) + 1 : max(clusterRowsMin, page.nodeCount + 3)
    let spareRows = max(free.height - pictureRows, cardRowsMin)
    let card = free.takeBottom(min(max(cardRows, usualRows), spareRows))
    if isRoomy && card.height < spareRows { _ = free.takeBottom(1) }
    return card
  }

}
