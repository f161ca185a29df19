import ClusterView
import TerminalUI

/// Draws a group of bars for each condition: the mean wait in each mode.
package struct SweepChart {
  package struct Mode {
    let name: String
    let role: StyleRole

    package init(name: String, role: StyleRole) {
      self.name = name
      self.role = role
    }
  }

  package struct Bar {
    let mean: UInt64?
    /// How it compares with the first bar of its group.
    let difference: StyledText
    /// The range of the seeds' means, such as ` (35-46)`. Empty if they agree.
    private(set) var spread: String = ""

    package init(mean: UInt64?, seedMeans: [UInt64], difference: StyledText) {
      self.mean = mean
      self.difference = difference
      guard let least = seedMeans.min().map(durationText), let most = seedMeans.max().map(durationText), least != most else { return }
      let parts = [least, most].map { $0.split(separator: " ") }
      let hasOneUnit = parts[0].last == parts[1].last
      spread = hasOneUnit ? " (\(parts[0][0])-\(parts[1][0]))" : " (\(least)-\(most))"
    }

    var time: String { mean.map(durationText) ?? "no answer" }
  }

  package struct Row {
    let name: String
    let remark: String
    /// One for each mode. Empty until the condition has been measured.
    package var bars: [Bar] = []

    package init(name: String, remark: String) {
      self.name = name
      self.remark = remark
    }
  }

  private static let labelWidthMax: Int = 20
  private static let timeWidth: Int = "100 ms ".count
  private static let figuresWidth: Int = " 100 ms (100-100)  too close to call".count
  /// A bar is cut at this many times the longest of the first mode, so that an overloaded row does not flatten the others.
  private static let firstBarsMax: UInt64 = 3

  let modes: [Mode]
  let rows: [Row]
  private let glyphs: GlyphSet
  /// The time that a bar of full width stands for.
  let scale: UInt64

  package init(_ rows: [Row], modes: [Mode], glyphs: GlyphSet) {
    self.rows = rows
    self.modes = modes
    self.glyphs = glyphs
    let first = rows.compactMap { $0.bars.first?.mean }.max() ?? 0
    scale = max(min(rows.flatMap { $0.bars }.compactMap { $0.mean }.max() ?? 0, Self.firstBarsMax * first), 1)
  }

  /// Whether each bar can have a line of its own, with its spread. Otherwise the modes stand side by side.
  package func stacksBars(in size: Size) -> Bool { rows.count * modes.count <= size.height }

  package func lines(in size: Size) -> [StyledText] {
    let labelWidth = min(rows.map { label(of: $0).columns }.max() ?? 0, Self.labelWidthMax) + 2
    let labels = rows.map { label(of: $0).cut(toColumns: labelWidth - 2, glyphs).padded(toColumns: labelWidth) }
    let width = size.width - labelWidth
    let isStacked = stacksBars(in: size)
    let columnWidth = width / modes.count
    var lines: [StyledText] = []
    let indent = StyledText().padded(toColumns: labelWidth)
    if !isStacked { lines = [modes.reduce(indent) { $0 + cell(StyledText($1.name, $1.role, .bold), width: columnWidth) }] }
    let groupHeight = isStacked ? modes.count : 1
    // The last group needs no blank line after it.
    let hasGaps = lines.count + rows.count * (groupHeight + 1) - 1 <= size.height
    for (row, label) in zip(rows, labels) {
      var group = isStacked ? stack(of: row, width: width) : [columns(of: row, width: columnWidth)]
      group += [StyledText](repeating: StyledText(), count: groupHeight - group.count + (hasGaps ? 1 : 0))
      lines += [label + group[0]] + group.dropFirst().map { indent + $0 }
    }
    return lines
  }

  private func label(of row: Row) -> StyledText {
    let nameWidth = rows.map { $0.name.columns }.max() ?? 0
    let name = StyledText(row.name.padded(toColumns: nameWidth), .text, .bold)
    return glyphs.show(row.remark.isEmpty ? name : name + StyledText(" " + row.remark, .dim))
  }

  private func stack(of row: Row, width: Int) -> [StyledText] {
    let nameWidth = (modes.map { $0.name.columns }.max() ?? 0) + 1
    return zip(modes, row.bars).map { mode, bar in
      let name = StyledText(mode.name.padded(toColumns: nameWidth))
      let figures = StyledText(" \(bar.time)\(bar.spread)  ") + bar.difference
      return name + cells(of: bar, mode.role, width: width - nameWidth - Self.figuresWidth) + figures
    }
  }

  private func columns(of row: Row, width: Int) -> StyledText {
    zip(modes, row.bars).reduce(StyledText()) { line, column in
      let time = StyledText(column.1.time.padded(toColumns: Self.timeWidth))
      return line + cell(time + cells(of: column.1, column.0.role, width: width - Self.timeWidth - 1), width: width)
    }
  }

  private func cell(_ text: StyledText, width: Int) -> StyledText {
    text.cut(toColumns: max(width - 1, 0), glyphs).padded(toColumns: width)
  }

  private func cells(of bar: Bar, _ role: StyleRole, width: Int) -> StyledText {
    guard let mean = bar.mean else { return StyledText() }
    let length = max(Int(clamping: (min(mean, scale) * UInt64(max(width, 1)) + scale / 2) / scale), 1)
    let isCut = mean > scale
    return StyledText(String(repeating: glyphs.barFull, count: isCut ? length - 1 : length) + (isCut ? glyphs.ellipsis : ""), role)
  }
}
