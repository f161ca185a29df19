import BuiltInFiles
import TextFormats

/// The themes that are embedded in the program.
package enum BuiltInThemes {
  /// The theme name that selects the dark or the light theme to match the background.
  package static let automaticName: String = "auto"
  /// The theme to use when the background is dark or unknown.
  package static let defaultName: String = "dark"
  package static let lightName: String = "light"
  /// In alphabetical order.
  package static let names: [String] = ["colorblind", "dark", "high-contrast", "light", "mono"]

  /// Loads a theme by its exact name.
  ///
  /// - Parameters:
  ///   - choices: All names that the user could have given, for the error message.
  ///   - alternative: Text appended to the list of choices in that message.
  package static func load(named name: String, among choices: [String], or alternative: String = "") throws(UserFileError) -> LoadedTheme {
    if let text: String = text(of: name) { return try LoadedTheme(parsing: text, file: "\(name).toml") }
    let hint: String = Keyword.hint(for: name, in: choices, otherwise: "expected one of \(choices.joined(separator: ", "))" + alternative)
    throw UserFileError(problem: "unknown theme \(SourceText.excerpt(name)); \(hint)")
  }

  static func text(of name: String) -> String? { names.contains(name) ? BuiltInFile.text("\(name).toml") : nil }
}
