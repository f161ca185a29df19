/// One character cell. It holds no references, so buffers of cells are copied as plain memory.
package struct Cell: Hashable, Sendable {
  /// The character's Unicode scalars, lowest bits first. `low` holds three of 21 bits and `high` two of 16, so that a cell has 16 bytes.
  private var low: UInt64
  private var high: UInt32 = 0
  package var style: Style
  /// The width in columns: 1 for a normal character, 2 for the first cell of a wide character and 0 for its second cell.
  package var width: UInt8

  private static let scalarBits: UInt64 = 21
  private static let scalarMask: UInt64 = 1 << scalarBits - 1

  /// Creates a single-column cell.
  package init(_ character: Character, _ style: Style = .text) {
    self.init(character: character, style: style, width: 1)
  }

  /// Creates a cell from the character's first five Unicode scalars, which is all that ncurses stores. The last two are kept
  /// only if they are in the Basic Multilingual Plane.
  init(character: Character, style: Style, width: UInt8) {
    self.init(scalar: "\0", style: style, width: width)
    for (position, scalar) in character.unicodeScalars.prefix(5).enumerated() {
      if position < 3 {
        low |= UInt64(scalar.value) << (UInt64(position) * Self.scalarBits)
      } else if scalar.value <= UInt16.max {
        high |= scalar.value << ((position - 3) * UInt16.bitWidth)
      }
    }
  }

  init(scalar: Unicode.Scalar, style: Style, width: UInt8 = 1) {
    low = UInt64(scalar.value)
    self.style = style
    self.width = width
  }

  /// A space in the default style.
  package static let blank = Cell(scalar: " ", style: .text)

  /// The character to display. The second cell of a wide character holds a space that is never drawn.
  package var character: Character {
    if let scalar { return Character(scalar) }
    let first = (0..<3).map { (position: UInt64) in UInt32(low >> (position * Self.scalarBits) & Self.scalarMask) }
    let values = first + [high & UInt32(UInt16.max), high >> UInt16.bitWidth]
    return Character(String(String.UnicodeScalarView(values.prefix { $0 != 0 }.compactMap { Unicode.Scalar($0) })))
  }

  /// The character's only scalar, or nil if it has combining marks.
  package var scalar: Unicode.Scalar? { low <= Self.scalarMask ? Unicode.Scalar(UInt32(low)) : nil }

  package var isSpace: Bool { low == 0x20 }

  /// Whether this cell is the second half of a wide character.
  package var isContinuation: Bool { width == 0 }
}
