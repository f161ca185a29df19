import Platform
import TerminalUI
import TextFormats
import Themes

/// Loads themes, which can be built in, stored in the user's theme directory, or given by path.
package struct ThemeLibrary: Sendable {
  /// The theme name that selects the dark or the light theme to match the terminal's background.
  package static let automaticName = BuiltInThemes.automaticName
  /// The theme to use when the terminal's background is dark or unknown.
  package static let defaultName = BuiltInThemes.defaultName
  package static let lightName = BuiltInThemes.lightName
  /// The names of the built-in themes, in alphabetical order.
  package static let builtInNames = BuiltInThemes.names
  /// The directory that holds the user's `NAME.toml` themes, or nil if there is no home directory.
  package let userDirectory: String?

  /// The home directory, used to expand `~` in paths.
  private let home: String?

  package init(environment: (String) -> String?) {
    home = environment("HOME")
    userDirectory = UserPath.configurationDirectory(environment: environment).map { $0 + "/themes" }
  }

  /// The names of all built-in and user themes, sorted.
  package var names: [String] { Set(Self.builtInNames + userNames).sorted() }

  package var userNames: [String] {
    guard let userDirectory, let files = try? FileManager.default.contentsOfDirectory(atPath: userDirectory) else { return [] }
    return files.filter { $0.hasSuffix(".toml") && !$0.hasPrefix(".") }.map { String($0.dropLast(5)) }.sorted()
  }

  /// Loads a theme by name, or from a file if the name contains a slash or ends in `.toml`. The user's themes override built-in ones.
  package func load(named typed: String) throws(UserFileError) -> LoadedTheme {
    if typed.utf8.contains(UInt8(ascii: "/")) || typed.lowercased().hasSuffix(".toml") { return try load(file: typed) }
    let name: String = Keyword.match(typed, in: names) ?? typed
    if let userDirectory, userNames.contains(name) { return try load(file: "\(userDirectory)/\(name).toml") }
    return try BuiltInThemes.load(named: name, among: names, or: userDirectory.map { ", or a file in \($0)" } ?? "")
  }

  /// Loads a theme as ``load(named:)`` does, but discards the warnings about its file.
  package func theme(named name: String) throws(UserFileError) -> Theme { try load(named: name).theme }

  package static func read(_ text: String, file: String) throws(UserFileError) -> Theme { try load(text, file: file).theme }

  package static func load(_ text: String, file: String) throws(UserFileError) -> LoadedTheme { try LoadedTheme(parsing: text, file: file) }

  private func load(file: String) throws(UserFileError) -> LoadedTheme {
    let path: String = UserPath.expanded(file) { $0 == "HOME" ? home : nil }
    return try Self.load(try UserFile.text(of: path, expected: "a theme in TOML", orIfMissing: ", or a theme's name"), file: file)
  }
}
