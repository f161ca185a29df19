import Pictures
import TerminalUI

// The stage, which lessons and presenter mode share: a few large pictures and one text.
extension ScreenLayout {
  /// What a lesson's page needs.
  struct Page {
    let size: Size
    var pictures: [Pane]
    var nodeCount: Int
    /// The height of the card, or nil if the host shows the card, the header and the footer itself.
    var cardRows: Int?
    var widensLogs: Bool = false
    /// Whether a single picture is as wide as it would be beside another.
    var keepsSecondPlace: Bool = false

    /// The height of the logs or the stores: a row per node, a header and the frame.
    var tableRows: Int { nodeCount + 3 }
  }

  /// Narrower screens stack their pictures.
  private static let sideBySideWidthMin: Int = 70
  private static let stageWidthMin: Int = 40
  private static let clusterRowsMin: Int = 9
  /// A stacked cluster gives up this many more rows before the text scrolls or the second picture is left out.
  private static let squeezedRows: Int = 2
  /// The height of a framed tally: the least that is of use, and what it gets on a large screen.
  private static let tallyRowsMin: Int = 6
  private static let tallyRowsWanted: Int = 10
  /// The usual card holds a title, 40 words and the buttons, so that most pages have their text in the same place.
  private static let usualCardRows: (wide: Int, narrow: Int) = (7, 8)
  /// From this height on, the card has a margin above it, and room for a question as well.
  private static let roomyHeight: Int = 32
  private static let questionRows: Int = 1
  /// A card with a text, a question and its answers.
  private static let longCardRows: Int = 10

  /// A stage that is narrower than this draws its pictures sparsely, in presenter mode too.
  private static let detailedWidthMin: Int = 100
  /// The header, the notice and the footer.
  private static let barRows: Int = 3
  private static let cardRowsMin: Int = 6

  /// The panes of a lesson that the web page paints as vectors.
  static let vectorPanes: [Pane] = [.cluster, .logs, .stores, .votes]

  var isSmallStage: Bool { isOverview || (kind == .stage && notice.width < Self.detailedWidthMin) }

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
    if let rows = page.cardRows { self[.lesson] = Self.takeCard(wanting: rows, from: &free, page) }
    if page.cardRows == nil && page.pictures.allSatisfy(Self.vectorPanes.contains) {
      for pane in page.pictures { self[pane] = free }
    } else if size.width < Self.sideBySideWidthMin {
      stack(page.pictures, in: free, tableRows: page.tableRows)
    } else if page.pictures == [.cluster] && page.keepsSecondPlace {
      self[.cluster] = free.columns(0, count: Self.leadWidth(of: free.width))
    } else {
      place(page.pictures, in: free, tableRows: page.tableRows, hasNarrowLead: page.widensLogs && page.pictures.first == .cluster)
    }
  }

  /// Gives the cluster, the logs and the tally one place, which the web page's painter divides.
  mutating func shareRoomBesideCluster() {
    var room = self[.cluster]
    guard !room.isEmpty, self[.logs].y == room.y else { return }
    room.width = self[.logs].maxX - room.x
    room.height += votesLine.height
    votesLine = .empty
    for pane in [Pane.cluster, .logs, .votes] { self[pane] = room }
  }

  /// The smallest pane that the cluster gets on any page of a lesson, on a screen of this size.
  static func smallestClusterPane(like page: Page, _ lesson: LessonSteadiness) -> Size? {
    var page = page
    page.pictures = lesson.sharesWidth ? [.cluster, .logs] : [.cluster]
    page.widensLogs = lesson.widensLogs
    page.cardRows = page.cardRows.map { _ in longCardRows }
    return ScreenLayout(lesson: page)?[.cluster].size
  }

  /// Gives the card its usual height, or more for a long page, as far as the pictures can spare it.
  private static func takeCard(wanting cardRows: Int, from free: inout Rect, _ page: Page) -> Rect {
    let isStacked = free.width < sideBySideWidthMin
    let isRoomy = free.height + barRows >= roomyHeight
    let usualRows = (isStacked ? usualCardRows.narrow : usualCardRows.wide) + (isRoomy ? questionRows : 0)
    let stacksTwo = isStacked && page.pictures.count > 1
    let pictureRows = stacksTwo ? clusterRowsMin - squeezedRows + page.tableRows : max(clusterRowsMin, page.tableRows)
    let spareRows = max(free.height - pictureRows, cardRowsMin)
    let card = free.takeBottom(min(max(cardRows, usualRows), spareRows))
    if isRoomy && card.height < spareRows { _ = free.takeBottom(1) }
    return card
  }

  /// The width of the stage's first picture.
  static func leadWidth(of width: Int) -> Int { width * 14 / 25 }

  /// At 80 columns, this leaves room for the twelve indexes of the Raft paper's Figure 7.
  private static func narrowLeadWidth(of width: Int) -> Int { width / 3 }

  /// Puts the first picture on the left, and the others above one another on the right.
  mutating func place(_ pictures: [Pane], in area: Rect, tableRows: Int, tallyRowsMin: Int = Self.tallyRowsMin, hasNarrowLead: Bool = false)
  {
    guard let lead = pictures.first else { return }
    let leadWidth = hasNarrowLead ? Self.narrowLeadWidth(of: area.width) : Self.leadWidth(of: area.width)
    var side = area.columns(pictures.count == 1 ? area.width : leadWidth)
    self[lead] = area.columns(0, count: area.width - side.width)
    guard pictures.count > 1 else { return }
    if pictures.count > 2 {
      let last = pictures[2]
      let upperRows = max(min(side.height * 3 / 5, side.height - Self.tallyRowsWanted), tableRows)
      let lowerRows = side.height - upperRows
      if lowerRows >= (last == .votes ? tallyRowsMin : tableRows) {
        self[last] = side.takeBottom(lowerRows)
      } else if last == .votes {
        votesLine = area.row(area.height - 1)
        self[lead].height -= 1
        side.height -= 1
      }
    }
    self[pictures[1]] = side
  }

  /// Gives the later pictures the least height that shows them, as far as they fit, and the first picture the rest.
  private mutating func stack(_ pictures: [Pane], in area: Rect, tableRows: Int) {
    guard let lead = pictures.first else { return }
    var spareRows = area.height - (lead == .cluster ? Self.clusterRowsMin : tableRows)
    var lower: [(pane: Pane, rows: Int)] = []
    var free = area
    for pane in pictures.dropFirst() {
      let rows = pane == .votes ? max(min(spareRows, tableRows), Self.tallyRowsMin) : tableRows
      // The second picture is what the text is about, so it may squeeze the first by a row or two.
      let allowance = lower.isEmpty ? Self.squeezedRows : 0
      if rows <= spareRows + allowance {
        lower.append((pane, rows))
        spareRows -= rows
      } else if pane == .votes {
        votesLine = free.takeBottom(1)
      }
    }
    for picture in lower.reversed() { self[picture.pane] = free.takeBottom(picture.rows) }
    self[lead] = free
  }
}
