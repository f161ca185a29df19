extension Character {
  /// The display width in terminal columns.
  package var columns: Int { CellGlyph.single(self)?.width ?? CellGlyph.glyphs(of: self).reduce(0) { $0 + $1.width } }
}

extension Substring {
  package var columns: Int { String(self).columns }
}

// This extends `String` rather than `StringProtocol` for speed. These members are called thousands of times per frame, and calls from other
// modules to generic versions would not be specialized.
extension String {
  /// The display width in terminal columns. Takes O(n) time.
  package var columns: Int { singleCellCount ?? reduce(0) { $0 + $1.columns } }

  /// Truncates the text to `columnsMax` columns at a grapheme cluster boundary. Truncated text ends with `ellipsis` if there is room for
  /// it.
  package func cut(toColumns columnsMax: Int, ellipsis: String = "") -> String {
    if columns <= columnsMax { return self }
    let room = columnsMax - ellipsis.columns
    guard room >= 0 else { return cut(toColumns: columnsMax) }
    var kept = ""
    var used = 0
    for character in self {
      let width = character.columns
      if used + width > room { break }
      kept.append(character)
      used += width
    }
    return kept + ellipsis
  }

  /// Truncates the text or pads it with spaces to exactly `width` columns.
  package func padded(toColumns width: Int, _ alignment: Alignment = .left, ellipsis: String = "") -> String {
    let text = cut(toColumns: width, ellipsis: ellipsis)
    let space = Swift.max(0, width - text.columns)
    let before =
      switch alignment {
      case .left: 0
      case .center: space / 2
      case .right: space
      }
    return Self.spaces(before) + text + Self.spaces(space - before)
  }

  /// Much faster than `String(repeating:count:)`, which appends one space at a time.
  static func spaces(_ count: Int) -> String {
    guard count > 0 else { return "" }
    return String(unsafeUninitializedCapacity: count) { bytes in
      bytes.initialize(repeating: UInt8(ascii: " "))
      return count
    }
  }
}
