import Exports
import Presentation
import TerminalUI
import TextFormats
import Themes

/// The page's theme, and the colours that stand in for a terminal's default ones.
struct Appearance {
  private(set) var name: String = BuiltInThemes.automaticName
  private(set) var theme = Theme(name: "")
  private(set) var ground: SVGExport.DefaultColors = .dark
  /// The theme that the user opened from a file, and the file's text.
  private(set) var own: (loaded: LoadedTheme, text: String)?
  private var isSystemLight: Bool = false
  // Parsed in advance, so that they are in the page's snapshot of the module's memory.
  private let darkTheme: LoadedTheme? = try? BuiltInThemes.load(named: BuiltInThemes.defaultName, among: [])
  private let lightTheme: LoadedTheme? = try? BuiltInThemes.load(named: BuiltInThemes.lightName, among: [])

  var names: [String] {
    let builtIn: [String] = [BuiltInThemes.automaticName] + BuiltInThemes.names
    guard let own: String = own?.loaded.theme.name, !builtIn.contains(own) else { return builtIn }
    return builtIn + [own]
  }

  mutating func follow(isSystemLight: Bool) {
    self.isSystemLight = isSystemLight
    try? choose(name)
  }

  mutating func add(_ loaded: LoadedTheme, text: String) { own = (loaded, text) }

  mutating func choose(_ typed: String) throws(UserFileError) {
    let name: String = Keyword.match(typed, in: names) ?? typed
    let loaded: LoadedTheme
    if let own, own.loaded.theme.name == name {
      loaded = own.loaded
    } else if name == BuiltInThemes.automaticName, let automatic = isSystemLight ? lightTheme : darkTheme {
      loaded = automatic
    } else {
      loaded = try BuiltInThemes.load(named: name, among: names)
    }
    self.name = name
    theme = loaded.theme
    // A theme without colours of its own suits either background.
    let isLight: Bool = theme.name == "mono" ? isSystemLight : [theme.name, loaded.base].contains(BuiltInThemes.lightName)
    ground = isLight ? .light : .dark
    ground.background = theme[.text].background.trueColor ?? ground.background
    ground.foreground = theme[.text].foreground.trueColor ?? ground.foreground
  }
}
