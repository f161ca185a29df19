import CNcurses
import TerminalUI

/// The terminfo entry and colour depth to render with.
struct TerminalKind {
  var name: String
  var depth: ColorDepth
  var colors: ColorNumbers

  /// A terminal without a terminfo entry is usually newer than the database, and such terminals emulate xterm.
  private static let fallbackType: String = "xterm-256color"

  /// Looks up `TERM`. If 24-bit colour is wanted, derives a direct-colour entry from it.
  init(environment: (String) -> String?, choice: ColorChoice) throws(TerminalError) {
    guard let requested = environment("TERM"), !requested.isEmpty else { throw .typeNotSet }
    let type = terminal_describe(requested).is_known ? requested : Self.fallbackType
    let description = terminal_describe(type)
    guard description.is_known else { throw .typeUnknown(requested) }
    guard description.can_be_drawn_on else { throw .typeCannotBeDrawnOn(type) }
    name = type
    colors = ColorNumbers(count: Int(description.color_count), isDirect: description.is_direct_color)
    // GNU screen passes on the `COLORTERM` of the terminal around it, but has only 256 colours.
    let hiddenVariable: String? = Terminal.isGNUScreen(environment: environment) ? "COLORTERM" : nil
    let wanted = choice.depth(environment: { $0 == hiddenVariable ? nil : environment($0) }, terminalColorCount: colors.count)
    if let direct = Self.directEntry(for: type, isDirect: colors.isDirect, wanted: wanted) {
      name = direct.name
      colors = direct.colors
    } else if colors.isDirect, wanted < .trueColor, let base = Self.paletteEntry(for: type) {
      name = base.name
      colors = base.colors
    }
    depth = colors.depth(wanted: wanted)
  }

  private static func directEntry(for type: String, isDirect: Bool, wanted: ColorDepth) -> (name: String, colors: ColorNumbers)? {
    guard wanted == .trueColor, !isDirect else { return nil }
    return terminal_derive_direct_color(type).flatMap { entry(String(cString: $0)) }
  }

  /// Finds the 256-colour terminfo entry for the terminal type. A direct-colour entry interprets colour numbers as RGB values, so it can't
  /// be used at lower colour depths.
  private static func paletteEntry(for type: String) -> (name: String, colors: ColorNumbers)? {
    names(for: type, ending: "-256color").lazy.compactMap(entry).first { !$0.colors.isDirect && $0.colors.count >= 256 }
  }

  /// Returns candidate terminfo names for a variant of the terminal type. For example, if `ending` is `-256color`, the candidate for
  /// `xterm-direct` is `xterm-256color`. Colour suffixes are removed first.
  static func names(for type: String, ending: String) -> [String] {
    let parts = type.split(separator: "-").filter { !["256color", "direct", "color", "16color", "88color"].contains($0) }
    guard let first = parts.first, let last = parts.last else { return [] }
    let whole = parts.joined(separator: "-")
    return [whole, String(last), String(first)].map { $0 + ending }
  }

  private static func entry(_ name: String) -> (name: String, colors: ColorNumbers)? {
    let description = terminal_describe(name)
    guard description.is_known, description.can_be_drawn_on else { return nil }
    return (name, ColorNumbers(count: Int(description.color_count), isDirect: description.is_direct_color))
  }
}
