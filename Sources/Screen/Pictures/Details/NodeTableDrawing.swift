import ClusterView
import TerminalUI

/// Lays out the nodes' fields with a column for each node, and marks the values that have changed.
package struct NodeTableDrawing {
  /// Fits the pointer and the name of every field, so that the columns stay in place.
  private static let nameWidth: Int = 16
  private static let columnWidthMin: Int = 4
  private static let columnWidthMax: Int = 24
  private static let diskMark: String = "*"

  /// The positions of the nodes that fit. They include the selected one.
  package let shownNodes: Range<Int>
  private let names: [String]
  private let selectedNode: Int
  private let glyphs: GlyphSet
  /// Includes the gap after the column.
  private let columnWidth: Int

  /// - Parameter selectedNode: A position in `names`.
  package init(_ rows: [NodeTable.Row], names: [String], selectedNode: Int, width: Int, glyphs: GlyphSet) {
    self.names = names
    self.selectedNode = selectedNode
    self.glyphs = glyphs
    // The last column needs no gap.
    let room = max(width - Self.nameWidth + 1, 1)
    // A number that is cut would be another number, so nodes give way instead.
    let numbers = rows.flatMap { $0.cells }.filter { UInt64($0.new) != nil }
    let numberWidth = (numbers.map { $0.new.columns }.max() ?? 0) + glyphs.arrowRight.columns + 1
    let share = min(room / max(names.count, 1), Self.columnWidthMax)
    columnWidth = max(share, numberWidth, Self.columnWidthMin)
    let count = min(max(room / columnWidth, 1), names.count)
    let first = max(selectedNode + 1 - count, 0)
    shownNodes = first..<first + count
  }

  /// Stands above the fields' names.
  package var legend: StyledText { StyledText(" \(Self.diskMark) is on disk", .dim).padded(toColumns: Self.nameWidth - 1) }

  /// The pointer stands in the gap before the column.
  package func heading(ofNode node: Int) -> StyledText {
    let isSelected = node == selectedNode
    let pointer = StyledText(isSelected ? glyphs.pointer : " ", .borderFocused, .bold)
    let name = StyledText(cut(names[node], to: columnWidth - 1), .heading, isSelected ? [.bold, .reverse] : .bold)
    return (pointer + name).padded(toColumns: columnWidth)
  }

  /// The field's name, and then its values. A long value that all its holders share is written once, across the columns.
  package func cells(of row: NodeTable.Row, isSelected: Bool) -> [StyledText] {
    let name = name(of: row, isSelected: isSelected)
    if let shared = sharedText(of: row) { return [name, StyledText(" ") + shared] }
    return [name]
      + shownNodes.map { node in
        let text = text(of: row.cells[node])
        let isUnderCursor = isSelected && node == selectedNode
        let shown = isUnderCursor ? text.restyled { Style($0.role, .reverse) } : text
        return (StyledText(" ") + shown).padded(toColumns: columnWidth)
      }
  }

  /// The same without a limit on their width, for a page that lays out the table itself.
  package func wholeCells(of row: NodeTable.Row, isSelected: Bool) -> [StyledText] {
    [name(of: row, isSelected: isSelected)] + shownNodes.map { StyledText(" ") + wholeText(of: row.cells[$0]) }
  }

  /// The selected node's value with its change, if its cell has no room for them.
  package func overflow(of row: NodeTable.Row) -> StyledText? {
    let whole = wholeText(of: row.cells[selectedNode])
    let room = sharedText(of: row) == nil ? columnWidth : columnWidth * shownNodes.count
    guard whole.columns >= room else { return nil }
    return StyledText(" \(names[selectedNode])'s \(row.name): ", .dim) + whole
  }

  private func name(of row: NodeTable.Row, isSelected: Bool) -> StyledText {
    let isMarked = isSelected || row.cells.contains { $0.isChanged }
    var text = StyledText(isSelected ? glyphs.pointer : " ", .borderFocused, .bold)
    text.append(row.name + (row.isOnDisk ? Self.diskMark : ""), isMarked ? .text : .dim)
    return text.padded(toColumns: Self.nameWidth - 1)
  }

  private func wholeText(of cell: NodeTable.Cell) -> StyledText { glyphs.show(ChangeText.text(from: cell.old, to: cell.new)) }

  /// A change that does not fit loses its old value first.
  private func text(of cell: NodeTable.Cell) -> StyledText {
    let room = columnWidth - 1
    let new = cell.new.isEmpty ? ChangeText.absent : cell.new
    guard cell.isChanged else { return StyledText(cut(new, to: room)) }
    let whole = wholeText(of: cell)
    if whole.columns <= room { return whole }
    let arrow = glyphs.arrowRight
    return StyledText(arrow + cut(new, to: room - arrow.columns), ChangeText.newStyle)
  }

  private func sharedText(of row: NodeTable.Row) -> StyledText? {
    let holders = row.cells.indices.filter { !row.cells[$0].isEmpty }
    guard let first = holders.first.map({ row.cells[$0] }), first.new.columns >= columnWidth else { return nil }
    guard holders.allSatisfy({ row.cells[$0].old == first.old && row.cells[$0].new == first.new }) else { return nil }
    let others = names.indices.filter { !holders.contains($0) }
    let owners =
      if others.isEmpty {
        "all"
      } else if others.count < holders.count {
        "all but " + others.map { names[$0] }.joined(separator: ", ")
      } else {
        holders.map { names[$0] }.joined(separator: ", ")
      }
    return StyledText(owners + ": ", .dim) + wholeText(of: first)
  }

  private func cut(_ text: String, to width: Int) -> String { glyphs.show(text).cut(toColumns: width, ellipsis: glyphs.ellipsis) }
}
