import ArgumentParser
import Platform

/// A command, decoded from ArgumentParser's help dump.
struct CommandDescription: Decodable {
  struct Argument: Decodable {
    struct Name: Decodable {
      var kind: String
      var name: String

      /// The name as it is typed, with one or two leading dashes.
      var text: String { (kind == "long" ? "--" : "-") + name }
    }

    var kind: String
    var shouldDisplay: Bool
    var isOptional: Bool
    var isRepeating: Bool
    var names: [Name]?
    var valueName: String?
    var abstract: String?
    var allValues: [String]?

    /// The argument's heading in the manual, which lists all its names, such as `-q, --quiet`.
    var title: String {
      let value = "<\(valueName ?? "value")>"
      guard kind != "positional", let names else { return value + (isRepeating ? " ..." : "") }
      let typed = names.sorted { $0.kind == "short" && $1.kind != "short" }.map(\.text).joined(separator: ", ")
      return kind == "option" ? "\(typed) \(value)" : typed
    }

    /// The argument as it appears in a usage line, such as `[--seed <number>]`.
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

  /// The part of the usage line that follows the command's name.
  var usage: String {
    let own = shownArguments.filter { argument in !(argument.names ?? []).contains { ["help", "version"].contains($0.name) } }
    return own.map(\.usage).joined(separator: " ")
  }

  /// Returns the description of the `fastraft` command and all its subcommands.
  static func program() throws -> CommandDescription { try describing(Fastraft.self) }

  static func describing(_ command: any ParsableCommand.Type) throws -> CommandDescription {
    struct Tool: Decodable { var command: CommandDescription }
    return try JSONDecoder().decode(Tool.self, from: Data(command._dumpHelp().utf8)).command
  }
}
