import ClusterView
import Raft
import TerminalUI

/// Fits the log columns into the available width. To save space, it first removes cell padding. It then abbreviates the values and hides
/// the terms of older entries, and scrolls the oldest indexes out of view. The indexes under discussion are abbreviated last.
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
    var minimumWidth: Int
    var dropsOldTerms: Bool = false
  }

  /// From the most generous to the most compact.
  private static let densities: [Density] = [
    Density(isPadded: true, valueLength: 32, minimumWidth: 17), Density(isPadded: true, valueLength: 32, minimumWidth: 11),
    Density(isPadded: false, valueLength: 32, minimumWidth: 7), Density(isPadded: false, valueLength: 12, minimumWidth: 7),
    Density(isPadded: false, valueLength: 12, minimumWidth: 7, dropsOldTerms: true),
    Density(isPadded: false, valueLength: 8, minimumWidth: 7, dropsOldTerms: true),
  ]
  /// The position in `densities` from which on columns are narrowed one by one.
  private static let unpadded: Int = 2
  /// The number of most recent log indexes that count as being under discussion. Their terms are always shown.
  private static let recentCount: Int = 2

  /// - Parameter isLarge: Whether there is room for blocks that are several rows high.
  init(_ view: ClusterView, width: Int, isLarge: Bool, glyphs: GlyphSet) {
    var builder = Builder(view: view, glyphs: glyphs)
    func excess(_ columns: [Column]) -> Int { columns.reduce(-1 - width) { $0 + $1.width + 1 } }
    for level in (isLarge ? 0 : 1)..<Self.unpadded where view.columns.count * (Self.densities[level].minimumWidth + 1) <= width + 1 {
      let columns: [Column] = view.columns.indices.map { builder.column($0, level: level) }
      guard excess(columns) <= 0 else { continue }
      (self.columns, emptyWidth) = (columns, Self.densities[level].minimumWidth)
      return
    }
    let last: Int = Self.densities.count - 1
    // Start from the most compact form of all but the current columns, and keep as many columns as fit. An older entry that has just
    // changed gets its value back, but not its term, or the columns would shift at almost every step.
    var columns: [Column] = view.columns.indices.map { position in
      if position >= view.columns.count - Self.recentCount { return builder.column(position, level: Self.unpadded + 1) }
      return builder.column(position, level: view.nodes.contains { $0.cells[position].isNew } ? last - 1 : last)
    }
    while excess(columns) > 0 && columns.count > Self.recentCount { columns.removeFirst() }
    if excess(columns) > 0 { columns = columns.map { builder.column($0.position, level: last) } }
    while excess(columns) > 0 && columns.count > 1 { columns.removeFirst() }
    // Give the space that is left back: first to the values, from the newest, and then to the terms.
    for level in [last - 1, Self.unpadded + 1, Self.unpadded] {
      for place in columns.indices.reversed() {
        let wider: Column = builder.column(columns[place].position, level: level)
        let growth: Int = wider.width - columns[place].width
        if growth >= 0 && growth + excess(columns) <= 0 { columns[place] = wider }
      }
    }
    (self.columns, emptyWidth) = (columns, Self.densities[last].minimumWidth)
  }

  private struct Builder {
    let view: ClusterView
    let glyphs: GlyphSet
    /// The labels for each length, which are computed when first needed.
    var labels: [Int: ValueLabels] = [:]

    private mutating func labels(length: Int) -> ValueLabels {
      if let known: ValueLabels = labels[length] { return known }
      var values: [String] = []
      for position in view.columns.indices {
        for node in view.nodes where node.cells[position].value != values.last { values.append(node.cells[position].value) }
      }
      let made = ValueLabels(values, length: length)
      labels[length] = made
      return made
    }

    mutating func column(_ position: Int, level: Int) -> Column {
      let density: Density = densities[level]
      let labels: ValueLabels = labels(length: density.valueLength)
      let isBrief: Bool = density.dropsOldTerms && position < view.columns.count - recentCount && continuesTerm(at: position, view)
      let index: LogIndex = view.columns[position].index
      var column = Column(position: position, width: "\(index)".utf8.count, blocks: [])
      var (hasBare, hasValue): (Bool, Bool) = (false, false)
      for node in view.nodes {
        let cell: LogCell = node.cells[position]
        // Most nodes have the same entry, and measuring one is slow.
        if let last: LogBlock = column.blocks.last, last.cell == cell {
          column.blocks.append(last)
          continue
        }
        // Where space is short, an entry that was given by its term alone shows just that number, as in the Raft paper's figures.
        let bare: String? = density.isPadded ? nil : cell.term.flatMap { cell.value == "\(index).\($0)" ? "\($0)" : nil }
        if cell.hasEntry { (hasBare, hasValue) = (hasBare || bare != nil, hasValue || bare == nil) }
        let block = LogBlock(
          cell: cell, label: bare ?? labels[cell.value], isPadded: density.isPadded, showsTerm: bare == nil && !isBrief, glyphs: glyphs)
        column.blocks.append(block)
        column.width = max(column.width, block.width(latestTerm: view.term))
      }
      column.width = max(column.width, isBrief || hasBare && !hasValue ? 3 : density.minimumWidth)
      return column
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
