/// Whether the terminal background is dark or light. Used to choose between the dark and light themes.
package enum Brightness: Hashable, Sendable {
  case dark
  case light

  /// Classifies a colour by its luma (ITU-R BT.601).
  package init(of color: RGB) {
    let luma = 299 * Int(color.red) + 587 * Int(color.green) + 114 * Int(color.blue)
    self = luma > 127_500 ? .light : .dark
  }

  /// Parses `COLORFGBG`, which some terminals set to the ANSI foreground and background colours, such as `0;15`. Returns nil if the last
  /// field isn't an ANSI colour number.
  package init?(colorFGBG value: String) {
    guard value.contains(";"), let last = value.split(separator: ";").last, let number = Int(last), (0...15).contains(number) else {
      return nil
    }
    // White and all bright colours except bright black count as light.
    self = number == 7 || number > 8 ? .light : .dark
  }
}
