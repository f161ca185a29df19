import ClusterView
import Raft
import TerminalUI

/// Fits the log columns into the available width. To save space, it first removes cell padding. It then abbreviates the values and hides
/// the terms of older entries, and scrolls the oldest indexes out of view. The indexes under discussion are abbreviated last.
struct LogColumns {
  typealias Column = LogGrid.Column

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
  /// Positions in `densities`.
  private enum Level {
    static let large: Int = 0
    static let padded: Int = 1
    static let unpadded: Int = 2
    static let shortValues: Int = 3
    static let withoutOldTerms: Int = 4
    static let tightest: Int = 5
  }

  /// The least width of a column that shows only values or only terms.
  private static let briefWidth: Int = 3
  /// The number of most recent log indexes that count as being under discussion. Their terms are always shown.
  private static let recentCount: Int = 2

  /// - Parameter isLarge: Whether there is room for blocks that are several rows high.
  init(_ view: ClusterView, width: Int, isLarge: Bool, glyphs: GlyphSet) {
    var builder = Builder(view: view, width: width, glyphs: glyphs)
    let paddedLevels = isLarge ? [Level.large, Level.padded] : [Level.padded]
    for level in paddedLevels {
      guard let all = builder.allColumns(level: level) else { continue }
      columns = all
      emptyWidth = Self.densities[level].minimumWidth
      return
    }
    let compact = builder.compactColumns()
    columns = builder.widened(compact)
    emptyWidth = Self.densities[Level.tightest].minimumWidth
  }

  private struct Builder {
    let view: ClusterView
    let width: Int
    let glyphs: GlyphSet
    /// The labels for each length, which are computed when first needed.
    var labels: [Int: ValueLabels] = [:]

    /// Returns every column at one density, or nil if they don't fit.
    mutating func allColumns(level: Int) -> [Column]? {
      let leastWidth = view.columns.count * (densities[level].minimumWidth + 1) - 1
      guard leastWidth <= width else { return nil }
      let columns = view.columns.indices.map { column($0, level: level) }
      return spareWidth(columns) >= 0 ? columns : nil
    }

    /// Returns as many of the latest columns as fit in their compact forms.
    mutating func compactColumns() -> [Column] {
      var columns = view.columns.indices.map { column($0, level: compactLevel(at: $0)) }
      while spareWidth(columns) < 0 && columns.count > recentCount { columns.removeFirst() }
      if spareWidth(columns) < 0 { columns = columns.map { column($0.position, level: Level.tightest) } }
      while spareWidth(columns) < 0 && columns.count > 1 { columns.removeFirst() }
      return columns
    }

    /// Gives the space that is left back: first to the values, from the newest, and then to the terms.
    mutating func widened(_ compact: [Column]) -> [Column] {
      var columns = compact
      for level in [Level.withoutOldTerms, Level.shortValues, Level.unpadded] {
        for place in columns.indices.reversed() {
          let wider = column(columns[place].position, level: level)
          let growth = wider.width - columns[place].width
          if growth >= 0 && growth <= spareWidth(columns) { columns[place] = wider }
        }
      }
      return columns
    }

    /// An older entry that has just changed gets its value back, but not its term, or the columns would shift at almost every step.
    private func compactLevel(at position: Int) -> Int {
      if position >= view.columns.count - recentCount { return Level.shortValues }
      return view.nodes.contains { $0.cells[position].isNew } ? Level.withoutOldTerms : Level.tightest
    }

    private func spareWidth(_ columns: [Column]) -> Int { width - columns.reduce(-1) { $0 + $1.width + 1 } }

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
      var hasBare = false
      var hasValue = false
      for node in view.nodes {
        let cell: LogCell = node.cells[position]
        // Most nodes have the same entry, and measuring one is slow.
        if let last: LogBlock = column.blocks.last, last.cell == cell {
          column.blocks.append(last)
          continue
        }
        // Where space is short, an entry that was given by its term alone shows just that number, as in the Raft paper's figures.
        let bare: String? = density.isPadded ? nil : cell.bareTerm(at: index).map { "\($0)" }
        if cell.hasEntry && bare != nil { hasBare = true }
        if cell.hasEntry && bare == nil { hasValue = true }
        let block = LogBlock(
          cell: cell, label: bare ?? labels[cell.value], isPadded: density.isPadded, showsTerm: bare == nil && !isBrief, glyphs: glyphs)
        column.blocks.append(block)
        column.width = max(column.width, block.width(latestTerm: view.term))
      }
      let hasOnlyTerms = hasBare && !hasValue
      column.width = max(column.width, isBrief || hasOnlyTerms ? briefWidth : density.minimumWidth)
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
