import TerminalUI

extension SVGExport.Ground {
  /// The default colours of the terminals that a theme is meant for.
  public static func suiting(_ theme: Theme) -> SVGExport.Ground { theme.name == "light" ? .light : .dark }
}
