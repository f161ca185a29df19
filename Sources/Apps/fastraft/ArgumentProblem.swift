import ArgumentParser
import TextFormats

/// A command-line parsing error, formatted as a single line.
struct ArgumentProblem {
  let line: String

  /// Formats ArgumentParser's error message as one line. Appends the command's usage unless the message says which input is valid.
  init(_ error: any Error, arguments: [String]) {
    let message: String = Fastraft.message(for: error)
    if let typo: String = Self.typo(causing: message, in: arguments) {
      line = typo
      return
    }
    let lines = message.split(separator: "\n").map(\.trimmingBlanks)
    let sentences = lines.joined(separator: " ").split(separator: ". ").map { $0.prefix(1).lowercased() + $0.dropFirst() }
    var text = sentences.joined(separator: "; ")
    if text.hasSuffix(".") { text.removeLast() }
    if ![" expected ", " accepted ", " one of", ": did you mean"].contains(where: text.contains) {
      text += (text.hasSuffix("?") ? " usage: " : "; usage: ") + Self.usage(for: error)
    }
    line = text
  }

  /// Returns an error message with a suggestion if an option or its value is misspelt. ArgumentParser suggests nothing for values, and
  /// reports a misspelt option only if nothing else is wrong.
  private static func typo(causing message: String, in arguments: [String]) -> String? {
    if message.hasPrefix("Unknown option") { return nil }
    // Describing every command is slow.
    let subcommand = Subcommands.all.first { $0.configuration.commandName == arguments.first.map(Keyword.folded) }
    guard let command = try? CommandDescription.describing(subcommand ?? Fastraft.self) else { return nil }
    let commands: [CommandDescription] = [command] + (command.subcommands ?? [])
    let options: [CommandDescription.Argument] = commands.flatMap { $0.arguments ?? [] }
    if let (text, value, option) = message.prefixMatch(of: /The value '(.*)' is invalid for '(--\S+) <[^']*'/)?.output {
      guard let values: [String] = options.first(where: { $0.names?.contains { $0.text == option } == true })?.allValues else { return nil }
      return "t\(text.dropFirst()): \(Keyword.hint(for: String(value), in: values))"
    }
    let names: [String] = options.flatMap { $0.names ?? [] }.map(\.text).filter { $0.hasPrefix("--") } + ["--version"]
    for argument in arguments.prefix(while: { $0 != "--" }) where argument.hasPrefix("--") {
      let name = String(argument.prefix { $0 != "=" })
      guard !names.contains(name.lowercased()), let meant: String = Keyword.suggestion(for: name, in: names) else { continue }
      return "unknown option '\(name)'; did you mean '\(meant)'?"
    }
    return nil
  }

  /// The usage of the command that was being parsed.
  private static func usage(for error: any Error) -> String {
    let lines = Fastraft.fullMessage(for: error).split(separator: "\n")
    return lines.first { $0.hasPrefix("Usage: ") }?.dropFirst("Usage: ".count).trimmingBlanks ?? Fastraft.screenUsage
  }
}

extension Substring {
  fileprivate var trimmingBlanks: String {
    String(drop { $0 == " " }.reversed().drop { $0 == " " }.reversed())
  }
}
