/// The box-drawing characters used for borders and divider lines.
public struct BorderGlyphs: Hashable, Sendable {
  public var horizontal: Character
  public var vertical: Character
  public var topLeft: Character
  public var topRight: Character
  public var bottomLeft: Character
  public var bottomRight: Character
  /// The junction `├`.
  public var teeRight: Character
  /// The junction `┤`.
  public var teeLeft: Character
  /// The junction `┬`.
  public var teeDown: Character
  /// The junction `┴`.
  public var teeUp: Character
  /// The junction `┼`.
  public var cross: Character

  /// Light lines with rounded corners.
  public static let rounded = BorderGlyphs(
    horizontal: "─", vertical: "│", topLeft: "╭", topRight: "╮", bottomLeft: "╰", bottomRight: "╯", teeRight: "├", teeLeft: "┤",
    teeDown: "┬",
    teeUp: "┴", cross: "┼")

  /// An ASCII fallback made of `-`, `|` and `+`.
  public static let ascii = BorderGlyphs(
    horizontal: "-", vertical: "|", topLeft: "+", topRight: "+", bottomLeft: "+", bottomRight: "+", teeRight: "+", teeLeft: "+",
    teeDown: "+",
    teeUp: "+", cross: "+")

}
