import ClusterView
import TerminalUI

/// Draws a pair of bars for each condition: the mean wait in classic Raft, and on the fast track.
package struct SweepChart {
  package struct Bar {
    let isFast: Bool
    let mean: UInt64?
    /// The mean, and the range of the seeds' means: `37 ms (35-46)`.
    private(set) var text: String = "no answer"

    package init(isFast: Bool, mean: UInt64?, seedMeans: [UInt64]) {
      self.isFast = isFast
      self.mean = mean
      guard let mean else { return }
      text = durationText(mean)
      guard let least = seedMeans.min().map(durationText), let most = seedMeans.max().map(durationText), least != most else { return }
      let parts = [least, most].map { $0.split(separator: " ") }
      let hasOneUnit = parts[0].last == parts[1].last
      text += hasOneUnit ? " (\(parts[0][0])-\(parts[1][0]))" : " (\(least)-\(most))"
    }

    var name: String { isFast ? "fast" : "classic" }
    var role: StyleRole { isFast ? .selfApproved : .leaderApproved }
  }

  package struct Row {
    let name: String
    let remark: String
    /// Empty until the condition has been measured.
    package var bars: [Bar] = []
    package var difference = StyledText()

    package init(name: String, remark: String) {
      self.name = name
      self.remark = remark
    }
  }

  private static let labelWidthMax: Int = 20
  private static let trackWidth: Int = "classic ".count
  private static let timeWidth: Int = " 100 ms (100-100)".count
  private static let differenceWidth: Int = "  too close to call".count
  /// A bar is cut at this many times the longest classic one, so that an overloaded row does not flatten the others.
  private static let classicBarsMax: UInt64 = 3

  let rows: [Row]
  private let glyphs: GlyphSet
  /// The time that a bar of full width stands for.
  let scale: UInt64

  package init(_ rows: [Row], glyphs: GlyphSet) {
    self.rows = rows
    self.glyphs = glyphs
    let bars = rows.flatMap { $0.bars }
    let classic = bars.filter { !$0.isFast }.compactMap { $0.mean }.max() ?? 0
    scale = max(min(bars.compactMap { $0.mean }.max() ?? 0, Self.classicBarsMax * classic), 1)
  }

  package func lines(in size: Size) -> [StyledText] {
    let labels = rows.map(label)
    let labelWidth = min(labels.map { $0.columns }.max() ?? 0, Self.labelWidthMax) + 2
    // The last pair needs no blank line after it.
    let hasGaps = 3 * rows.count - 1 <= size.height
    let linesPerRow = hasGaps ? 3 : min(size.height / rows.count, 2)
    let isSideBySide = linesPerRow < 2
    let figureWidth = Self.trackWidth + Self.timeWidth
    let free = size.width - labelWidth - Self.differenceWidth
    let barWidth = max(isSideBySide ? free / 2 - figureWidth - 1 : free - figureWidth, 1)
    var lines: [StyledText] = []
    for (row, label) in zip(rows, labels) {
      var own = [label.cut(toColumns: labelWidth - 2, glyphs).padded(toColumns: labelWidth)]
      if let first = row.bars.first, let second = row.bars.last {
        let upper = own[0] + text(of: first, width: barWidth)
        let lower = text(of: second, width: barWidth) + StyledText("  ") + row.difference
        let indent = isSideBySide ? labelWidth + figureWidth + barWidth + 1 : labelWidth
        own = isSideBySide ? [upper.padded(toColumns: indent) + lower] : [upper, StyledText().padded(toColumns: indent) + lower]
      }
      lines += own + [StyledText](repeating: StyledText(), count: max(linesPerRow - own.count, 0))
    }
    return lines
  }

  private func label(of row: Row) -> StyledText {
    let nameWidth = rows.map { $0.name.columns }.max() ?? 0
    let name = StyledText(row.name.padded(toColumns: nameWidth), .text, .bold)
    return glyphs.show(row.remark.isEmpty ? name : name + StyledText(" " + row.remark, .dim))
  }

  private func text(of bar: Bar, width: Int) -> StyledText {
    var text = StyledText(bar.name.padded(toColumns: Self.trackWidth))
    guard let mean = bar.mean else { return text + StyledText(bar.text, .fault) }
    let length = max(Int(clamping: (min(mean, scale) * UInt64(width) + scale / 2) / scale), 1)
    let isCut = mean > scale
    text.append(String(repeating: glyphs.barFull, count: isCut ? length - 1 : length) + (isCut ? glyphs.ellipsis : ""), bar.role)
    text.append(" " + bar.text)
    return text
  }
}
