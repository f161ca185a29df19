import ArgumentParser

/// The display options that also apply to an exported picture.
struct PictureOptions: ParsableArguments {
  static var asciiHelp: ArgumentHelp { "Draw with ASCII characters only." }

  static var themeHelp: ArgumentHelp {
    ArgumentHelp(
      "A theme: auto, dark, light, colorblind, high-contrast, mono, the name of your own theme, or a path. (default: auto)",
      valueName: "name|path")
  }

  @Flag(name: .long, help: PictureOptions.asciiHelp)
  var ascii: Bool = false

  @Option(name: .long, help: PictureOptions.themeHelp, completion: .file())
  var theme: String?

  /// These options, with the defaults for those that only a terminal has.
  func displayOptions() throws -> DisplayOptions {
    var options = try DisplayOptions.parse([])
    options.ascii = ascii
    options.theme = theme
    return options
  }
}
