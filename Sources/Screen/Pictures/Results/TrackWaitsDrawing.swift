import ClusterView
import TerminalUI

/// Draws the waits of the same requests in each mode: the mean, the worst, and a histogram.
package struct TrackWaitsDrawing {
  package struct Track {
    let name: String
    let role: StyleRole
    let waits: [UInt64]

    /// The waits must be in ascending order.
    package init(name: String, role: StyleRole, waits: [UInt64]) {
      self.name = name
      self.role = role
      self.waits = waits
    }

    var median: UInt64 { ResultSummary.median(ofSorted: waits) ?? 0 }
    var figures: String { "mean \(durationText(ResultSummary.mean(of: waits) ?? 0)), worst \(durationText(waits.last ?? 0))" }
  }

  private static let nameWidth: Int = "your settings  ".count

  let tracks: [Track]

  package init(_ tracks: [Track]) { self.tracks = tracks }

  /// The histograms need a line for their axis.
  package func lines(in size: Size, glyphs: GlyphSet) -> [StyledText] {
    let indent = Self.nameWidth + (tracks.map { $0.figures.columns }.max() ?? 0) + 2
    let axis = size.height > tracks.count ? axis(width: size.width - indent) : nil
    let peak = axis?.peak(of: tracks.map { $0.waits }) ?? 0
    let rows = tracks.map { track -> StyledText in
      let start = StyledText(track.name.padded(toColumns: Self.nameWidth), track.role, .bold) + StyledText(track.figures)
      return start.padded(toColumns: indent) + StyledText(axis?.histogram(of: track.waits, peak: peak, glyphs: glyphs) ?? "", track.role)
    }
    guard let axis else { return rows }
    return [StyledText().padded(toColumns: indent) + StyledText(axis.labels, .dim)] + rows
  }

  func axis(width: Int) -> WaitAxis? { WaitAxis(median: tracks.map { $0.median }.max() ?? 0, width: width) }
}
