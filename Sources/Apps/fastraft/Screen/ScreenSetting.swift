import Lessons
import Platform
import Presentation
import Runs
import TerminalUI
import UserFiles

/// The theme, keys and display options, after merging the command line with the configuration.
struct ScreenSetting {
  var options: DisplayOptions
  let configuration: Configuration
  var keyMap: KeyMap
  var library: ThemeLibrary
  var theme: Theme
  /// Whether the theme is `auto`, in which case the terminal's background colour decides between light and dark.
  let isThemeAutomatic: Bool

  /// The name under which the theme was requested.
  var themeName: String { options.theme ?? theme.name }

  /// Loads the configuration file and the theme, and applies the command-line options on top.
  ///
  /// - Throws: ``Failure`` if the configuration or the theme is invalid.
  init(_ given: DisplayOptions) throws {
    let environment = ProcessInfo.processInfo.environment
    do { configuration = try Configuration.load { environment[$0] } } catch { throw Failure.unusable("\(error)") }
    options = try given.with(configuration)
    keyMap = try Self.keyMap(configuration)
    library = ThemeLibrary { environment[$0] }
    isThemeAutomatic = options.theme?.lowercased() == ThemeLibrary.automaticName
    if isThemeAutomatic { options.picture.theme = ThemeLibrary.defaultName }
    let loaded: LoadedTheme
    do { loaded = try library.load(named: options.theme ?? ThemeLibrary.defaultName) } catch {
      let isConfigured: Bool = given.theme == nil && error.file == nil
      throw Failure.unusable("\(isConfigured ? configuration.error(of: "theme", error.problem) : error)")
    }
    theme = loaded.theme
    Output.warn(loaded.warnings.map(\.description))
  }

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

extension ScreenSetting {
  func screen(for lesson: LessonPlayback, source: String) -> ClusterScreen {
    ClusterScreen(
      lesson: lesson, source: source, themeName: themeName, themeNames: library.names, isMouseOn: options.isMouseOn, keyMap: keyMap)
  }

  func screen(for run: Run, title: String?) -> ClusterScreen {
    ClusterScreen(
      run: run, themeName: themeName, themeNames: library.names, isMouseOn: options.isMouseOn, keyMap: keyMap, scenarioTitle: title)
  }
}
