import Platform
import Presentation
import RaftSession
import TerminalUI
import UserFiles

/// How the screen is to look and which keys it takes: the options, with a person's own defaults.
struct ScreenSetting {
  var options: LookOptions
  let configuration: Configuration
  var keyMap: KeyMap
  var library: ThemeLibrary
  var theme: Theme
  /// Whether the terminal decides between the dark theme and the light one, because nobody else has.
  let letsTerminalDecide: Bool

  /// The name that the theme was asked for by.
  var themeName: String { options.theme ?? theme.name }

  /// - Throws: ``Failure`` with status 2 when a file of the person's is unusable.
  init(_ given: LookOptions) throws {
    let environment = ProcessInfo.processInfo.environment
    do { configuration = try Configuration.load { environment[$0] } } catch { throw Failure.unusable("\(error)") }
    options = try given.with(configuration)
    keyMap = try Self.keyMap(configuration)
    library = ThemeLibrary { environment[$0] }
    letsTerminalDecide = options.theme?.lowercased() == ThemeLibrary.automaticName
    if letsTerminalDecide { options.theme = ThemeLibrary.defaultName }
    let loaded: LoadedTheme
    do { loaded = try library.load(named: options.theme ?? ThemeLibrary.defaultName) } catch { throw Failure.unusable("\(error)") }
    theme = loaded.theme
    Output.warn(loaded.warnings.map(\.description))
  }

  /// The built-in keys with a person's own changes.
  private static func keyMap(_ configuration: Configuration) throws -> KeyMap {
    var map = KeyMap.standard
    for binding in configuration.bindings {
      do { try map.rebind(binding.action, to: binding.keys) } catch {
        throw Failure.unusable(configuration.error(of: "keys.\(binding.action)", error.description).description)
      }
    }
    do { return try map.checked() } catch { throw Failure.unusable(configuration.error(of: "keys", error.description).description) }
  }
}

extension ClusterScreen {
  /// A run on a screen with a person's theme and keys.
  init(run: Run, title: String?, setting: ScreenSetting) {
    self.init(
      run: run, themeName: setting.themeName, themeNames: setting.library.names, isMouseOn: setting.options.mouse, keyMap: setting.keyMap,
      scenarioTitle: title)
  }
}
