/// Builds a man page. The output is ASCII; other characters are escaped.
struct RoffPage {
  private(set) var lines: [String]

  /// Starts a page. The date in its header is left empty, so that the output is reproducible.
  init(name: String, section: Int, version: String) {
    lines = [".TH \(name.uppercased()) \(section) \"\" \"\(version)\" \"User Commands\"", ".nh", ".ad l"]
  }

  var text: String { lines.joined(separator: "\n") + "\n" }

  mutating func section(_ title: String) { lines.append(".SH \(title.uppercased())") }

  mutating func subsection(_ title: String) { lines.append(".SS \"\(Self.escaped(title))\"") }

  mutating func paragraph(_ text: String) { lines += [".PP", Self.line(text)] }

  /// Adds one paragraph per line of the text.
  mutating func paragraphs(_ text: String) {
    for part in text.split(separator: "\n") where !part.allSatisfy({ $0 == " " }) { paragraph(String(part)) }
  }

  mutating func usage(_ text: String) { lines += [".PP", Self.line(text)] }

  /// Adds a term and its definition.
  mutating func item(_ name: String, _ meaning: String) {
    lines += [".TP", "\\fB\(Self.line(name))\\fR", Self.line(meaning)]
  }

  mutating func options(_ arguments: [CommandDescription.Argument]) {
    for argument in arguments where argument.abstract != nil { item(argument.title, argument.abstract ?? "") }
  }

  mutating func subcommand(_ command: CommandDescription) {
    subsection("fastraft \(command.commandName)")
    paragraph(command.abstract ?? "")
    paragraphs(command.discussion ?? "")
    options(command.shownArguments)
  }

  /// Escapes a line of text, including a leading period or apostrophe, which roff would interpret as a formatting request.
  private static func line(_ text: String) -> String {
    let escaped = escaped(text)
    return escaped.hasPrefix(".") || escaped.hasPrefix("'") || escaped.isEmpty ? "\\&" + escaped : escaped
  }

  static func escaped(_ text: String) -> String {
    text.unicodeScalars.reduce(into: "") { escaped, scalar in
      switch scalar {
      case "\\": escaped += "\\e"
      case "-": escaped += "\\-"
      case "\"": escaped += "\\(dq"
      case "'": escaped += "\\(aq"
      case "`": escaped += "\\(ga"
      case "^": escaped += "\\(ha"
      case "~": escaped += "\\(ti"
      case "\n", "\t": escaped += " "
      case _ where scalar.isASCII: escaped.unicodeScalars.append(scalar)
      default: escaped += "\\[u\(hexadecimal(scalar.value))]"
      }
    }
  }

  private static func hexadecimal(_ value: UInt32) -> String {
    let digits = String(value, radix: 16, uppercase: true)
    return String(repeating: "0", count: max(4 - digits.count, 0)) + digits
  }
}
