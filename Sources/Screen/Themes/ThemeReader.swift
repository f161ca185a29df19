import TerminalUI
import TextFormats

extension ThemeDocument {
  /// Parses a theme file.
  ///
  /// - Parameter name: The name to use if the file has none.
  init(parsing text: String, file: String, name: String) throws(UserFileError) {
    let fields: [String: TOMLField] = try TOMLField.root(of: text, file: file).members(among: [
      "name", "summary", "inherits", "colors", "roles",
    ])
    self.init(file: file, name: try fields["name"]?.string() ?? name)
    summary = try fields["summary"]?.string() ?? ""
    inherits = try fields["inherits"]?.word(among: BuiltInThemes.names)
    for (key, field) in try fields["colors"]?.members() ?? [] { colors[key] = (try field.color(), field.value.line) }
    let entries: [String: TOMLField] = try fields["roles"]?.members(among: StyleRole.allCases.map { $0.rawValue }, noun: "role") ?? [:]
    for role in StyleRole.allCases { roles[role] = try entries[role.rawValue]?.roleEntry() }
  }
}

extension TOMLField {
  fileprivate func roleEntry() throws(UserFileError) -> ThemeDocument.Entry {
    let fields: [String: TOMLField] = try members(among: ["color", "background", "attributes", "monochrome"])
    return ThemeDocument.Entry(
      color: fields["color"], background: fields["background"], attributes: try fields["attributes"]?.attributes() ?? [],
      monochromeAttributes: try fields["monochrome"]?.attributes())
  }

  private func attributes() throws(UserFileError) -> Attributes {
    let names: [String] = Attributes.named.map { $0.name }
    var result: Attributes = []
    for element in try elements(expected: "a list of \(names.joined(separator: ", "))") {
      let word: String = try element.word(among: names)
      for named in Attributes.named where named.name == word { result.insert(named.attribute) }
    }
    return result
  }

  /// Parses a colour, which is `"#RRGGBB"`, `"default"`, or a table with the keys `true`, `indexed` and `ansi`.
  fileprivate func color() throws(UserFileError) -> ThemeColor {
    if case .string = value.content { return try trueColor() }
    guard case .table = value.content else { throw wrongType(expected: "\"#RRGGBB\", \"default\" or a table with true, indexed and ansi") }
    let fields: [String: TOMLField] = try members(among: ["true", "indexed", "ansi"])
    guard var color: ThemeColor = try fields["true"]?.trueColor() else { throw error("\(name) needs true = \"#RRGGBB\"") }
    if let index: Int = try fields["indexed"]?.integer(in: 0...255) { color.indexed = UInt8(index) }
    if let word: String = try fields["ansi"]?.word(among: ANSIColor.allCases.map { $0.name } + ["default"]) {
      color.ansi = ANSIColor(name: word)
    }
    return color
  }

  private func trueColor() throws(UserFileError) -> ThemeColor {
    let text: String = SourceText.trimmed(try string())
    if Keyword.key(text) == "default" { return .terminalDefault }
    guard let color: RGB = RGB(hex: text) ?? RGB(hex: "#" + text) else {
      throw error("\(name) is \(SourceText.excerpt(text)); expected \"#RRGGBB\" or \"default\"")
    }
    return ThemeColor(color)
  }
}
