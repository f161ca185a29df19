public struct Cell: Hashable, Sendable {
  /// The character to display. The second cell of a wide character holds a space that is never drawn.
  public var character: Character
  public var style: Style
  /// The width in columns: 1 for a normal character, 2 for the first cell of a wide character and 0 for its second cell.
  public var width: UInt8

  /// Creates a single-column cell.
  public init(_ character: Character, _ style: Style = .text) {
    self.init(character: character, style: style, width: 1)
  }

  init(character: Character, style: Style, width: UInt8) {
    self.character = character
    self.style = style
    self.width = width
  }

  /// A space in the default style.
  public static let blank = Cell(" ")

  /// Whether this cell is the second half of a wide character.
  public var isContinuation: Bool { width == 0 }
}
