/// The value of the `--color` option.
package enum ColorChoice: String, CaseIterable, Hashable, Sendable {
  /// Use all the colours the terminal supports, unless `NO_COLOR` is set.
  case auto
  /// Use all the colours the terminal supports, even if `NO_COLOR` is set.
  case always
  case never
  /// Use at most the 16 ANSI colours.
  case ansi16 = "16"
  /// Use at most 256 colours.
  case indexed256 = "256"
  /// Use 24-bit colour.
  case trueColor = "true"

  /// Parses the option's value.
  /// - Throws: ``ColorChoiceError`` if the value isn't recognized.
  package init(parsing value: String) throws(ColorChoiceError) {
    guard let choice = ColorChoice(rawValue: value) else { throw ColorChoiceError(value: value) }
    self = choice
  }

  /// Returns the colour depth to render with.
  ///
  /// `NO_COLOR` applies when it is set and non-empty (see no-color.org), but an explicit command-line choice overrides it. A terminal
  /// without colour support is always monochrome, because it has no escape sequences for colour. 24-bit support is assumed if `COLORTERM`
  /// is `truecolor` or `24bit`, or if terminfo advertises it.
  /// - Parameters:
  ///   - environment: Returns the value of an environment variable, or nil if it is unset.
  ///   - terminalColorCount: The number of colours according to terminfo. Zero or less means no colour support.
  package func depth(environment: (String) -> String?, terminalColorCount: Int) -> ColorDepth {
    let most = Self.mostDepth(environment: environment, terminalColorCount: terminalColorCount)
    guard most > .monochrome else { return .monochrome }
    switch self {
    case .auto: return environment("NO_COLOR").map { $0.isEmpty } ?? true ? most : .monochrome
    case .always: return most
    case .never: return .monochrome
    case .ansi16: return .ansi16
    case .indexed256: return min(.indexed256, most)
    case .trueColor: return most >= .indexed256 ? .trueColor : most
    }
  }

  private static func mostDepth(environment: (String) -> String?, terminalColorCount: Int) -> ColorDepth {
    let says24Bit = ["truecolor", "24bit"].contains(environment("COLORTERM") ?? "")
    return switch terminalColorCount {
    case ..<8: .monochrome
    case 8..<256: .ansi16
    case 256...0xFFFF: says24Bit ? .trueColor : .indexed256
    default: .trueColor
    }
  }
}
