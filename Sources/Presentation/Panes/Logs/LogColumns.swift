import ClusterView
import Raft
import TerminalUI

/// Fits the log columns into the available width. To save space, it first removes cell padding, then abbreviates long values, and then
/// hides the terms of older entries. If that isn't enough, the oldest indexes scroll out of view.
struct LogColumns {
  struct Column {
    /// The index into `ClusterView.columns`.
    var position: Int
    var width: Int
    /// One log cell per node, in the order of `ClusterView.nodes`.
    var blocks: [LogBlock]
  }

  let columns: [Column]
  /// The width of the columns that have no entries yet.
  let emptyWidth: Int

  private struct Density {
    var isPadded: Bool
    var valueLength: Int
    var dropsOldTerms: Bool = false

    var minimumWidth: Int { isPadded ? 11 : 7 }
  }

  private static let densities: [Density] = [
    Density(isPadded: true, valueLength: 32), Density(isPadded: true, valueLength: 12), Density(isPadded: false, valueLength: 12),
    Density(isPadded: false, valueLength: 6), Density(isPadded: false, valueLength: 6, dropsOldTerms: true),
  ]
  /// The number of most recent log indexes whose terms are always shown.
  private static let recentCount: Int = 2

  init(_ view: ClusterView, width: Int, glyphs: GlyphSet) {
    let roomy: [Density] = Self.densities.dropLast().filter { view.columns.count * ($0.minimumWidth + 1) <= width + 1 }
    var (columns, density): ([Column], Density) = ([], Self.densities[0])
    for candidate in roomy + Self.densities.suffix(1) {
      (columns, density) = (Self.columns(view, candidate, glyphs), candidate)
      if Self.width(of: columns) <= width { break }
    }
    while columns.count > 1 && Self.width(of: columns) > width { columns.removeFirst() }
    self.columns = columns
    emptyWidth = density.minimumWidth
  }

  private static func width(of columns: [Column]) -> Int { columns.reduce(-1) { $0 + $1.width + 1 } }

  private static func columns(_ view: ClusterView, _ density: Density, _ glyphs: GlyphSet) -> [Column] {
    let labels: ValueLabels = ValueLabels(view.nodes.flatMap { $0.cells.map { $0.value } }, length: density.valueLength)
    return view.columns.indices.map { position in
      let isBrief: Bool = density.dropsOldTerms && position < view.columns.count - recentCount && continuesTerm(at: position, view)
      let blocks: [LogBlock] = view.nodes.map {
        let cell: LogCell = $0.cells[position]
        return LogBlock(cell: cell, label: labels[cell.value], isPadded: density.isPadded, showsTerm: !isBrief, glyphs: glyphs)
      }
      let least: Int = max(isBrief ? 3 : density.minimumWidth, "\(view.columns[position].index)".count)
      return Column(position: position, width: blocks.reduce(least) { max($0, $1.width(latestTerm: view.term)) }, blocks: blocks)
    }
  }

  /// Returns whether a log column can omit its term because the next column shows the same term. Columns without a leader-approved entry
  /// are skipped when looking for the next column. If there is no next column, the cluster's current term is used for the comparison.
  private static func continuesTerm(at position: Int, _ view: ClusterView) -> Bool {
    let next: Int? = view.columns.indices[(position + 1)...].first { later in view.nodes.contains { $0.cells[later].term != nil } }
    let terms: [Term] = next.map { next in view.nodes.compactMap { $0.cells[next].term } } ?? [view.term]
    return (terms + view.nodes.compactMap { $0.cells[position].term }).allSatisfy { $0 == terms[0] }
  }
}
