import ClusterView
import TerminalUI

/// Draws a row for each outcome: how many requests had it, and how long they waited.
package struct ResultSummaryDrawing {
  struct Row {
    let name: String
    let style: Style
    let count: Int
    let waits: [UInt64]
    var meanText: String { ResultSummary.mean(of: waits).map(durationText) ?? "" }
  }

  let summary: ResultSummary
  private let hasFastTrack: Bool

  private static let widths: (name: Int, count: Int, share: Int, mean: Int) = (9, 6, 6, 8)
  private static let gapWidthMax: Int = 2

  package init(_ summary: ResultSummary, hasFastTrack: Bool) {
    self.summary = summary
    self.hasFastTrack = hasFastTrack
  }

  package var title: String {
    var parts = ["Results: \(summary.requestCount) requests"]
    let directCount = summary.count(of: .direct)
    let fastCount = summary.count(of: .fast)
    if directCount > 0 { parts.append("\(summary.shareText(directCount)) direct") }
    if fastCount > 0 || (hasFastTrack && directCount == 0) { parts.append("\(summary.shareText(fastCount)) fast") }
    return parts.joined(separator: ", ")
  }

  /// The comparison with classic Raft, or else the run's own waits.
  package var sentence: String? {
    guard summary.verdict == nil, let mean = summary.meanWait, let slowest = summary.slowest else { return summary.verdict }
    return "mean \(durationText(mean)), slowest \(durationText(slowest.microseconds))"
  }

  /// The table behind the verdict. It is left out if it does not fit, because a part of it would not add up.
  package func comparisonLines(in size: Size) -> [StyledText] {
    let table = summary.comparison
    guard let heading = table.first, table.count <= size.height else { return [] }
    let widths = heading.indices.map { column in table.map { $0[column].columns }.max() ?? 0 }
    let spare = size.width - widths.reduce(0, +)
    let gapWidth = min(spare / (widths.count - 1), Self.gapWidthMax)
    guard gapWidth > 0 else { return [] }
    let gap = String(repeating: " ", count: gapWidth)
    let lines = table.map { row in
      row.indices.map { row[$0].padded(toColumns: widths[$0], $0 == 0 ? .left : .right) }.joined(separator: gap)
    }
    return [StyledText(lines[0], .dim)] + lines.dropFirst().map { StyledText($0) }
  }

  /// The rows of that table as sentences, for where text has no columns.
  var comparisonSentences: [String] {
    guard let heading = summary.comparison.first else { return [] }
    return summary.comparison.dropFirst().map { row in
      let figures = row.indices.dropFirst(2).filter { !row[$0].isEmpty }.map { "\(heading[$0]) \(row[$0])" }
      return "\(row[0]): \(row[1]); \(figures.joined(separator: ", "))"
    }
  }

  /// - Parameter size: The pane's interior.
  package func lines(in size: Size, glyphs: GlyphSet) -> [StyledText] {
    let hasHeading = size.height > 2
    let heading = Self.cells("", "count", "share", "mean")
    let axis = summary.medianWait.flatMap { WaitAxis(median: $0, width: size.width - heading.columns) }
    let rows = rows(countMax: size.height - (hasHeading ? 1 : 0))
    let peak = axis?.peak(of: rows.map { $0.waits }) ?? 0
    let lines = rows.map { row in
      let figures = Self.cells("", "\(row.count)", summary.shareText(row.count), row.meanText).dropFirst(Self.widths.name)
      var line = StyledText(row.name.padded(toColumns: Self.widths.name), row.style)
      line.append(String(figures))
      line.append(axis?.histogram(of: row.waits, peak: peak, glyphs: glyphs) ?? "", Style(row.style.role))
      return line
    }
    return hasHeading ? [StyledText(heading + (axis?.labels ?? ""), .dim)] + lines : lines
  }

  /// The rarest outcomes share a row if there is no room for all.
  func rows(countMax: Int) -> [Row] {
    let all = summary.groups.map { Row(name: $0.name, style: $0.outcome.style, count: $0.count, waits: $0.waits) }
    guard all.count > countMax else { return all }
    let commonest = all.indices.sorted { (all[$1].count, $0) < (all[$0].count, $1) }
    let keptCount = max(countMax - 1, 0)
    let rest = commonest.dropFirst(keptCount).map { all[$0] }
    let other = Row(name: "other", style: .text, count: rest.reduce(0) { $0 + $1.count }, waits: rest.flatMap { $0.waits }.sorted())
    return commonest.prefix(keptCount).sorted().map { all[$0] } + [other]
  }

  private static func cells(_ name: String, _ count: String, _ share: String, _ mean: String) -> String {
    let cells = [
      name.padded(toColumns: widths.name), count.padded(toColumns: widths.count, .right), share.padded(toColumns: widths.share, .right),
      mean.padded(toColumns: widths.mean, .right),
    ]
    return cells.joined() + "  "
  }
}
