import TerminalUI

extension SVGExport.DefaultColors {
  /// The default colours of the terminals that a theme is meant for.
  public static func matching(_ theme: Theme) -> SVGExport.DefaultColors { theme.name == "light" ? .light : .dark }
}
