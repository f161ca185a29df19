import TerminalUI

extension SVGExport.DefaultColors {
  /// Returns the terminal colours that a theme assumes: a light background for the light theme, and a dark one for all others.
  package static func matching(_ theme: Theme) -> SVGExport.DefaultColors { theme.name == "light" ? .light : .dark }
}
