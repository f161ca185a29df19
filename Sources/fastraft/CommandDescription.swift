import ArgumentParser
import Platform

/// A command, decoded from ArgumentParser's help dump.
struct CommandDescription: Decodable {
  struct Argument: Decodable {
    struct Name: Decodable {
      var kind: String
      var name: String

      /// With its dashes.
      var text: String { (kind == "long" ? "--" : "-") + name }
    }

    var kind: String
    var shouldDisplay: Bool
    var isOptional: Bool
    var isRepeating: Bool
    var names: [Name]?
    var valueName: String?
    var defaultValue: String?
    var abstract: String?
    var allValues: [String]?

    /// All of its names, such as `-q, --quiet`.
    var title: String {
      let value = "<\(valueName ?? "value")>"
      guard kind != "positional", let names else { return value + (isRepeating ? " ..." : "") }
      let typed = names.sorted { $0.kind == "short" && $1.kind != "short" }.map(\.text).joined(separator: ", ")
      return kind == "option" ? "\(typed) \(value)" : typed
    }

    /// Its form in a usage line.
    var usage: String {
      let value = "<\(valueName ?? "value")>"
      let long = names?.first { $0.kind == "long" } ?? names?.first
      let text =
        kind == "positional" ? value + (isRepeating ? " ..." : "") : kind == "option" ? "\(long?.text ?? "") \(value)" : long?.text ?? ""
      return isOptional ? "[\(text)]" : text
    }
  }

  var commandName: String
  var abstract: String?
  var discussion: String?
  var shouldDisplay: Bool
  var subcommands: [CommandDescription]?
  var arguments: [Argument]?

  var shownArguments: [Argument] { (arguments ?? []).filter(\.shouldDisplay) }

  var shownSubcommands: [CommandDescription] { (subcommands ?? []).filter { $0.shouldDisplay && $0.commandName != "help" } }

  /// The usage line after the command's name.
  var usage: String {
    let own = shownArguments.filter { argument in !(argument.names ?? []).contains { ["help", "version"].contains($0.name) } }
    return own.map(\.usage).joined(separator: " ")
  }

  /// The root command.
  static func program() throws -> CommandDescription {
    struct Tool: Decodable { var command: CommandDescription }
    return try JSONDecoder().decode(Tool.self, from: Data(Fastraft._dumpHelp().utf8)).command
  }
}
