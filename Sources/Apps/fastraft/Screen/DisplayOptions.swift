import ArgumentParser
import NcursesTerminal
import Platform
import TerminalUI
import TextFormats
import UserFiles

/// The display options of every command that opens a screen.
struct DisplayOptions: ParsableArguments {
  @OptionGroup var picture: PictureOptions

  @Option(
    name: .long,
    help: ArgumentHelp(
      "When to use colour in the terminal (auto, always or never), or how many colours (16, 256, or true for 24-bit). "
        + "With auto, setting NO_COLOR turns colour off. (default: auto)", valueName: "when"),
    completion: .list(ColorChoice.allCases.map(\.rawValue)), transform: color)
  var color: ColorChoice?

  @Flag(
    name: .long, inversion: .prefixedNo,
    help: "Take clicks and the wheel. To select text then, hold Shift. (default: on, except in GNU screen)")
  var mouse: Bool?

  var ascii: Bool { picture.ascii }
  var theme: String? { picture.theme }
  /// While the mouse is on, GNU screen holds back an Esc until the next key.
  var isMouseOn: Bool { mouse ?? !Terminal.isGNUScreen { ProcessInfo.processInfo.environment[$0] } }

  /// Whether any of these options was given.
  var isGiven: Bool { ascii || mouse != nil || theme != nil || color != nil }

  /// Fills in missing options from the configuration.
  func with(_ configuration: Configuration) throws -> DisplayOptions {
    var options = self
    options.picture.theme = theme ?? configuration.theme ?? ThemeLibrary.automaticName
    options.picture.ascii = ascii || configuration.ascii == true
    options.mouse = mouse ?? configuration.mouse
    if color == nil, let word = configuration.color {
      do { options.color = try Self.color(word) } catch {
        throw Failure.unusable(
          configuration.error(of: "color", "color is \"\(word)\"; \(Keyword.hint(for: word, in: ColorChoice.allCases.map(\.rawValue)))")
            .description)
      }
    }
    return options
  }

  private static func color(_ text: String) throws -> ColorChoice {
    let names: [String] = ColorChoice.allCases.map(\.rawValue)
    guard let choice: ColorChoice = Keyword.match(text, in: names).flatMap(ColorChoice.init) else {
      throw ValidationError(Keyword.hint(for: text, in: names))
    }
    return choice
  }
}
