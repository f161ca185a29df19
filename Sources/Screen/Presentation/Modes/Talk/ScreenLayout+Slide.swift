import Pictures
import TerminalUI

extension ScreenLayout {
  private static let slideSizeMin = Size(width: 44, height: 24)
  /// A narrower slide has the cluster above the logs, and no other picture.
  private static let slideWidthForAllPanes: Int = 80
  private static let heightForTallBanner: Int = 30
  private static let tallBannerRows: Int = 3
  private static let resultFrameRows: Int = 2
  /// The frame and four requests.
  private static let slideResultRowsMin: Int = 6

  /// Lays out a talk's screen. `status` is its header. Returns nil if the screen is too small.
  init?(slide needs: Requirements, headerRows: Int, requestCount: Int) {
    let size = needs.size
    guard size.holds(Self.slideSizeMin) else { return nil }
    self.init()
    kind = .stage
    var free = Rect(size)
    status = free.takeTop(headerRows)
    banner = free.takeTop(size.height >= Self.heightForTallBanner ? Self.tallBannerRows : 1)
    headline = free.takeBottom(2)
    notice = headline.row(0)
    hints = headline.row(1)
    let pictures = free
    lower = pictures
    let lead: Pane = [.messages, .events].contains(needs.focusedPane) ? needs.focusedPane : .cluster
    if needs.enlargesMessages {
      self[.messages] = free
    } else if size.width < Self.slideWidthForAllPanes {
      self[.logs] = free.takeBottom(min(needs.sparseLogRows, free.height / 2))
      self[lead] = free
    } else {
      let usualRows = min(Self.resultFrameRows + requestCount, free.height * 3 / 10)
      let resultRows = needs.focusedPane == .results ? free.height * 3 / 5 : max(usualRows, Self.slideResultRowsMin)
      if needs.hasResults { self[.results] = free.takeBottom(resultRows) }
      placeWithTally(lead, in: free, tableRows: min(needs.sparseLogRows, free.height), needs)
      lower = pictures.rows(self[.logs].height)
    }
  }

  /// The caption is not true of a detour.
  mutating func giveCaptionsRowsToBanner() {
    let rowCount = min(Self.tallBannerRows, banner.maxY - 1)
    banner = Rect(x: banner.x, y: banner.maxY - rowCount, width: banner.width, height: rowCount)
  }
}
