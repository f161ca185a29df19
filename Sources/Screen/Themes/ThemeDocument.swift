import TerminalUI
import TextFormats

/// A parsed theme file whose colour names are not resolved yet, so that it can be merged with the theme that it inherits from.
struct ThemeDocument {
  struct Entry {
    var color: TOMLField?
    var background: TOMLField?
    var attributes: Attributes = []
    var monochromeAttributes: Attributes?
  }

  var file: String
  var name: String
  var summary: String = ""
  var inherits: String?
  var colors: [String: (color: ThemeColor, line: Int)] = [:]
  var roles: [StyleRole: Entry] = [:]

  /// Builds the final theme. Each colour and role in this document overrides the one with the same name in `base`.
  func resolved(over base: ThemeDocument) throws(UserFileError) -> LoadedTheme {
    var palette: [String: ThemeColor] = base.colors.mapValues { $0.color }
    for (name, own) in colors.sorted(by: { ($0.value.line, $0.key) < ($1.value.line, $1.key) }) {
      palette[base.colorName(matching: name) ?? name] = own.color
    }
    var used: Set<String> = []
    func color(_ field: TOMLField?) throws(UserFileError) -> ThemeColor {
      guard let field else { return .terminalDefault }
      let typed: String = try field.string()
      let names: [String] = palette[typed] == nil ? palette.keys.sorted() + ["default"] : [typed]
      guard let name: String = Keyword.match(typed, in: names) else {
        throw field.error("\(field.name) is \(SourceText.excerpt(typed)), which is not in [colors]; \(Keyword.hint(for: typed, in: names))")
      }
      used.insert(name)
      return name == "default" ? .terminalDefault : palette[name] ?? .terminalDefault
    }
    var theme = Theme(name: name, summary: summary)
    for role in StyleRole.allCases {
      guard let entry: Entry = roles[role] ?? base.roles[role] else { continue }
      theme[role] = RoleStyle(
        foreground: try color(entry.color), background: try color(entry.background), attributes: entry.attributes,
        monochromeAttributes: entry.monochromeAttributes)
    }
    return LoadedTheme(theme: theme, base: base.name, warnings: warnings(usedColors: used, base: base))
  }

  /// The name of this document's colour that `typed` refers to, whatever its case.
  private func colorName(matching typed: String) -> String? { Keyword.match(typed, in: colors.keys.sorted()) }

  private func warnings(usedColors: Set<String>, base: ThemeDocument) -> [UserFileError] {
    var warnings: [UserFileError] = []
    if inherits == nil && roles.count < StyleRole.allCases.count / 2 {
      let problem: String =
        "the theme has no inherits key, so every role that it leaves out is monochrome; add inherits = \"dark\" or \"mono\""
      warnings.append(UserFileError(file: file, problem: problem))
      if usedColors.isEmpty { return warnings }
    }
    let unused: [(key: String, value: (color: ThemeColor, line: Int))] = colors.filter {
      !usedColors.contains($0.key) && base.colorName(matching: $0.key) == nil
    }.sorted { ($0.value.line, $0.key) < ($1.value.line, $1.key) }
    return warnings
      + unused.map {
        let hint: String = Keyword.hint(for: $0.key, in: usedColors.sorted(), otherwise: "name it in [roles], or remove it")
        return UserFileError(file: file, line: $0.value.line, problem: "no role uses the colour \(SourceText.excerpt($0.key)); \(hint)")
      }
  }
}
