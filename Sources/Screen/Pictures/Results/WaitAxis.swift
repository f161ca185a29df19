import ClusterView
import TerminalUI

/// The time axis of a picture of waits. It reaches a few times the median, and its last column holds everything longer.
struct WaitAxis {
  private let microsecondsPerColumn: UInt64
  private let intervalCount: Int

  /// The width of the axis in the web page, in columns of the histogram.
  static let sceneWidth: Int = 40
  private static let columnsPerInterval: Int = 10
  private static let mediansShown: UInt64 = 3
  private static let overflowTitle: String = "longer"
  /// The columns between the axis and the longer waits. The last label reaches into them.
  private static let overflowGap: Int = 1
  private static let blocks: [Character] = ["▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"]
  private static let plainBlocks: [Character] = [".", ":", "#"]

  /// Returns nil if `width` is too small for a picture.
  init?(median: UInt64, width: Int) {
    intervalCount = (width - Self.overflowGap - Self.overflowTitle.count) / Self.columnsPerInterval
    guard intervalCount > 0 else { return nil }
    let least = Self.mediansShown * median / UInt64(intervalCount * Self.columnsPerInterval)
    var power: UInt64 = 1
    while 10 * power < least { power *= 10 }
    microsecondsPerColumn = [power, 2 * power, 5 * power].first { $0 >= least } ?? 10 * power
  }

  private var columnCount: Int { intervalCount * Self.columnsPerInterval }

  var labels: String {
    let marks = (0..<intervalCount).map { interval -> String in
      let time = UInt64(interval * Self.columnsPerInterval) * microsecondsPerColumn
      return (interval == 0 ? "0" : durationText(time)).padded(toColumns: Self.columnsPerInterval)
    }
    return marks.joined() + String(repeating: " ", count: Self.overflowGap) + Self.overflowTitle
  }

  /// Stands for the labels in the web page.
  var sceneKey: String { "waits of 0 to \(durationText(UInt64(columnCount) * microsecondsPerColumn)), and longer" }

  /// The number of waits in each column. They must be in ascending order.
  func counts(of waits: [UInt64]) -> [Int] {
    let overflow = columnCount + Self.overflowGap + Self.overflowTitle.count / 2
    var counts = [Int](repeating: 0, count: overflow + 1)
    var next = 0
    for column in 0..<columnCount {
      let first = next
      let end = UInt64(column + 1) * microsecondsPerColumn
      while next < waits.count && waits[next] < end { next += 1 }
      counts[column] = next - first
    }
    counts[overflow] = waits.count - next
    return counts
  }

  /// The highest column of several histograms, which gives them one scale.
  func peak(of rows: [[UInt64]]) -> Int { rows.flatMap { counts(of: $0) }.max() ?? 0 }

  /// A histogram in one row.
  func histogram(of waits: [UInt64], peak: Int, glyphs: GlyphSet) -> String {
    let counts = counts(of: waits)
    let blocks = glyphs.hasHalfBlocks ? Self.blocks : Self.plainBlocks
    // A few requests must not look like many.
    let highest = max(peak, blocks.count)
    return String(counts.map { count -> Character in count == 0 ? " " : blocks[(count * blocks.count - 1) / highest] })
  }
}
