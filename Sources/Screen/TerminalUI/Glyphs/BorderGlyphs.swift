/// The box-drawing characters used for borders and divider lines.
package struct BorderGlyphs: Hashable, Sendable {
  package var horizontal: Character
  package var vertical: Character
  package var topLeft: Character
  package var topRight: Character
  package var bottomLeft: Character
  package var bottomRight: Character
  /// The junction `├`.
  package var teeRight: Character
  /// The junction `┤`.
  package var teeLeft: Character
  /// The junction `┬`.
  package var teeDown: Character
  /// The junction `┴`.
  package var teeUp: Character
  /// The junction `┼`.
  package var cross: Character

  /// Light lines with rounded corners.
  package static let rounded = BorderGlyphs(
    horizontal: "─", vertical: "│", topLeft: "╭", topRight: "╮", bottomLeft: "╰", bottomRight: "╯", teeRight: "├", teeLeft: "┤",
    teeDown: "┬",
    teeUp: "┴", cross: "┼")

  /// An ASCII fallback made of `-`, `|` and `+`.
  package static let ascii = BorderGlyphs(
    horizontal: "-", vertical: "|", topLeft: "+", topRight: "+", bottomLeft: "+", bottomRight: "+", teeRight: "+", teeLeft: "+",
    teeDown: "+",
    teeUp: "+", cross: "+")

}
