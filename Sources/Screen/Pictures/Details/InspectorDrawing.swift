import ClusterView
import TerminalUI

/// Lays out a node's fields with their changes, and the details of a message or an event.
package struct InspectorDrawing: Sendable {
  package struct Row: Sendable {
    package let name: String
    package let value: StyledText
    /// Whether the row is a part of the node's state.
    package let isField: Bool
    let isChanged: Bool
  }

  package struct Group: Sendable {
    package let title: StyledText
    /// Positions in ``InspectorDrawing/rows``.
    package let rows: Range<Int>
  }

  /// One column's part of a line.
  package struct Piece {
    package var text = StyledText()
    package var row: Int?
  }

  private static let twoColumnWidthMin: Int = 72
  private static let columnWidthMax: Int = 56
  /// Fits the name of every field, so that the values stay in place.
  private static let nameWidth: Int = 15

  package private(set) var rows: [Row] = []
  package private(set) var groups: [Group] = []

  package init() {}

  /// Adds a node's state. A field without a value is left out, unless it has just lost it or is the watched one.
  package mutating func add(fields: [InspectorView.Section], earlier: [InspectorView.Section], watched: String?) {
    var oldValues: [String: String] = [:]
    for case .field(let name, let value) in earlier.flatMap({ $0.rows }) { oldValues[name] = value }
    for section in fields {
      var added: [Row] = []
      for case .field(let name, let value) in section.rows {
        let old = oldValues[name] ?? value
        if old.isEmpty && value.isEmpty && name != watched { continue }
        added.append(Row(name: name, value: ChangeText.text(from: old, to: value), isField: true, isChanged: old != value))
      }
      add(added, of: section)
    }
  }

  package mutating func add(details: [InspectorView.Section]) {
    for section in details { add(section.rows.map(Self.detail), of: section) }
  }

  private mutating func add(_ added: [Row], of section: InspectorView.Section) {
    let subtitle = StyledText(section.subtitle.isEmpty ? "" : "  " + section.subtitle)
    groups.append(Group(title: StyledText(section.title, .heading, .bold) + subtitle, rows: rows.count..<rows.count + added.count))
    rows += added
  }

  private static func detail(_ row: InspectorView.Row) -> Row {
    switch row {
    case .field(let name, let value): Row(name: name, value: StyledText(value), isField: false, isChanged: false)
    case .remark(let text, let tone): Row(name: "", value: StyledText(text, tone.role), isField: false, isChanged: false)
    }
  }

  /// If there is room, the first group has a column of its own.
  package func lines(width: Int, selected: Int?, _ glyphs: GlyphSet) -> [[Piece]] {
    guard width >= Self.twoColumnWidthMin, rows.contains(where: { $0.isField }) else {
      return groups.flatMap { pieces(of: $0, width: width, selected: selected, glyphs) }.map { [$0] }
    }
    let leftWidth = min(width / 2 - 1, Self.columnWidthMax)
    let left = pieces(of: groups[0], width: leftWidth, selected: selected, glyphs)
    let right = groups.dropFirst().flatMap { pieces(of: $0, width: width - leftWidth, selected: selected, glyphs) }
    return (0..<max(left.count, right.count)).map { line in
      var first = line < left.count ? left[line] : Piece()
      first.text = first.text.padded(toColumns: leftWidth)
      return line < right.count ? [first, right[line]] : [first]
    }
  }

  private func pieces(of group: Group, width: Int, selected: Int?, _ glyphs: GlyphSet) -> [Piece] {
    var pieces = glyphs.show(" " + group.title).wrapped(toColumns: max(width, 1), hangingIndent: 2).map { Piece(text: $0) }
    for position in group.rows {
      let row = rows[position]
      let isSelected = position == selected
      var text = StyledText(isSelected ? "\(glyphs.pointer) " : "  ", .borderFocused, .bold)
      text.append(row.name, row.isChanged || isSelected ? .text : .dim, isSelected ? .reverse : [])
      let indent = text.columns - row.name.columns + (row.name.isEmpty ? 0 : Self.nameWidth)
      if !row.name.isEmpty { text.append("".padded(toColumns: max(Self.nameWidth - row.name.columns, 1))) }
      var parts = [text + row.value]
      // A change that needs two lines is easiest to read with the new value under the old one.
      if row.isChanged, parts[0].columns > width, row.value.spans.count == 2 {
        let halves = row.value.spans.map { StyledText($0.text, $0.style) }
        parts = [text + halves[0], StyledText().padded(toColumns: indent) + halves[1]]
      }
      let wrapped = parts.flatMap { glyphs.show($0).wrapped(toColumns: max(width, 1), hangingIndent: min(indent, width / 2)) }
      pieces += wrapped.map { Piece(text: $0, row: position) }
    }
    return pieces
  }

  /// Draws the inspector as a side panel, truncated to fit.
  package func drawPane(titled title: String, in rect: Rect, on canvas: inout PictureCanvas) {
    let room = Panel(title).draw(in: rect, glyphs: canvas.glyphs, on: &canvas.buffer)
    var row = 0
    for group in groups where row < room.height {
      for piece in pieces(of: group, width: room.width, selected: nil, canvas.glyphs) {
        canvas.buffer.write(piece.text, row: row, in: room)
        row += 1
      }
    }
  }
}
