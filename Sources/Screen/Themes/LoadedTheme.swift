import TerminalUI

/// A theme, together with warnings about likely mistakes in its file.
package struct LoadedTheme: Sendable {
  package let theme: Theme
  /// The name of the built-in theme that it inherits from.
  package let base: String
  package let warnings: [UserFileError]
}

extension LoadedTheme {
  /// Parses a theme and merges it with the theme that it inherits from.
  ///
  /// - Parameter file: The file name to use in errors. Its base name is also the theme's default name.
  package init(parsing text: String, file: String) throws(UserFileError) {
    let last: String = file.split(separator: "/").last.map { String($0) } ?? file
    let own = try ThemeDocument(parsing: text, file: file, name: last.hasSuffix(".toml") ? String(last.dropLast(5)) : last)
    let base: String = own.inherits ?? "mono"
    self = try own.resolved(over: try ThemeDocument(parsing: BuiltInThemes.text(of: base) ?? "", file: "\(base).toml", name: base))
  }
}
