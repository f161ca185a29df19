import Platform
import TerminalUI
import TextFormats

/// Where themes are found: those built in, a person's own, and any file.
public struct ThemeLibrary: Sendable {
  /// The name that leaves it to the terminal whether the theme is the default one or the light one.
  public static let automaticName = "auto"
  /// The name of the theme that is used when none is asked for, and nothing is known of the terminal.
  public static let defaultName = "dark"
  /// The name of the theme for terminals that show text on a light colour.
  public static let lightName = "light"
  /// The names of the themes that every fastraft has, in alphabetical order.
  public static let builtInNames = ["colorblind", "dark", "high-contrast", "light", "mono"]
  /// Where a person's own themes are, `NAME.toml` each; nothing when the environment has no home.
  public let userDirectory: String?

  /// The person's home, as far as paths of theme files begin with `~`.
  private let home: String?

  /// A library for an environment: `XDG_CONFIG_HOME`, by default `~/.config`.
  public init(environment: (String) -> String?) {
    home = environment("HOME")
    userDirectory = UserPath.configurationDirectory(environment: environment).map { $0 + "/themes" }
  }

  /// All names that ``theme(named:)`` knows, in alphabetical order.
  public var names: [String] { Set(Self.builtInNames + userNames).sorted() }

  /// The names of a person's own themes, in alphabetical order.
  public var userNames: [String] {
    guard let userDirectory, let files = try? FileManager.default.contentsOfDirectory(atPath: userDirectory) else { return [] }
    return files.filter { $0.hasSuffix(".toml") && !$0.hasPrefix(".") }.map { String($0.dropLast(5)) }.sorted()
  }

  /// The theme of a name, or in a file when the name has a slash in it or ends in `.toml`. A person's own theme goes before a built-in one.
  /// - Throws: ``UserFileError``, one line that names file and line and what is accepted.
  public func load(named typed: String) throws(UserFileError) -> LoadedTheme {
    if typed.utf8.contains(UInt8(ascii: "/")) || typed.lowercased().hasSuffix(".toml") { return try load(file: typed) }
    let name: String = Keyword.match(typed, in: names) ?? typed
    if let userDirectory, userNames.contains(name) { return try load(file: "\(userDirectory)/\(name).toml") }
    if let text: String = Self.builtInText(name) { return try Self.load(text, file: "\(name).toml") }
    let fallback: String = "expected one of \(names.joined(separator: ", "))" + (userDirectory.map { ", or a file in \($0)" } ?? "")
    throw UserFileError(problem: "unknown theme \(SourceText.excerpt(name)); \(Keyword.hint(for: name, in: names, otherwise: fallback))")
  }

  /// Like ``load(named:)``, without the warnings.
  public func theme(named name: String) throws(UserFileError) -> Theme { try load(named: name).theme }

  package static func read(_ text: String, file: String) throws(UserFileError) -> Theme { try load(text, file: file).theme }

  /// - Parameter file: The name to use in errors, and for a theme without a name.
  package static func load(_ text: String, file: String) throws(UserFileError) -> LoadedTheme {
    let own: ThemeDocument = try ThemeDocument(parsing: text, file: file, name: baseName(of: file))
    let base: String = own.inherits ?? "mono"
    return try own.resolved(over: try ThemeDocument(parsing: builtInText(base) ?? "", file: "\(base).toml", name: base))
  }

  private func load(file: String) throws(UserFileError) -> LoadedTheme {
    let path: String = UserPath.expanded(file) { $0 == "HOME" ? home : nil }
    return try Self.load(try UserFile.text(of: path, expected: "a theme in TOML", orIfMissing: ", or a theme's name"), file: file)
  }

  private static func baseName(of file: String) -> String {
    let last = file.split(separator: "/").last.map(String.init) ?? file
    return last.hasSuffix(".toml") ? String(last.dropLast(5)) : last
  }

  private static func builtInText(_ name: String) -> String? {
    let bytes: [UInt8]? =
      switch name {
      case "colorblind": PackageResources.colorblind_toml
      case "dark": PackageResources.dark_toml
      case "high-contrast": PackageResources.high_contrast_toml
      case "light": PackageResources.light_toml
      case "mono": PackageResources.mono_toml
      default: nil
      }
    return bytes.map { String(decoding: $0, as: UTF8.self) }
  }
}
