import Pictures
import TerminalUI

extension ScreenLayout {
  private static let slideSizeMin = Size(width: 44, height: sizeMin.height)

  /// Lays out a talk's screen. `status` is its header. Returns nil if the screen is too small.
  init?(slide needs: Requirements, headerRows: Int) {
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
    arrange(in: free, needs)
  }

  /// The caption is not true of a detour.
  mutating func giveCaptionsRowsToBanner() {
    let rowCount = min(Self.tallBannerRows, banner.maxY - 1)
    banner = Rect(x: banner.x, y: banner.maxY - rowCount, width: banner.width, height: rowCount)
  }
}
