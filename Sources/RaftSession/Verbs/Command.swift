import RaftSimulation
import TextFormats

/// A line of the command language, which serves the palette, scenario files and the journal: a verb with its arguments.
///
/// Each verb is a static member, declared in the files beside this one; calling it gives the command: `Command.crash(.leader, .now)`.
public struct Command: Sendable {
  /// What a command comes to.
  package enum Deed: Sendable {
    /// The inputs that the present state gives; when there can be none, nothing happens.
    case inputs(@Sendable (Run) throws(CommandFailure) -> [Input])
    /// Whatever it does with the run; a word on how it went, if there is one to say.
    case course(@Sendable (inout Run) throws(CommandFailure) -> String?)
  }

  /// Its verb.
  package let verb: any Verb
  /// What stands behind the verb, as a tuple.
  let arguments: any Sendable
  /// What it comes to.
  package let deed: Deed
  /// Likely mistakes in the line that this command was parsed from.
  public private(set) var warnings: [String] = []
  /// The size of the keys and values in that line.
  private(set) var valueByteCount: Int = 0
  private let text: String

  init(verb: any Verb, arguments: any Sendable, text: String, deed: Deed) {
    self.verb = verb
    self.arguments = arguments
    self.text = text
    self.deed = deed
  }

  /// What it claims, if it claims something instead of doing something.
  public var claim: Expectation? { Self.expect.arguments(of: self) }
}

extension Command: CustomStringConvertible {
  /// The line that says the same; parsing it gives the command back.
  public var description: String { text }
}

extension Command: Hashable {
  /// Commands are one that are written in one way.
  public static func == (left: Command, right: Command) -> Bool { left.text.utf8.elementsEqual(right.text.utf8) }

  /// Hashes the line.
  public func hash(into hasher: inout Hasher) { hasher.combine(text) }
}

extension Command {
  /// Reads a line; nil when it is empty or holds a comment only.
  ///
  /// - Throws: ``CommandSyntaxError``, which says what was wrong and what was expected.
  public static func parse(_ line: String) throws(CommandSyntaxError) -> Command? { try parse(try Token.commandWords(of: line)) }

  static func parse(_ words: [Token]) throws(CommandSyntaxError) -> Command? {
    guard let first: Token = words.first else { return nil }
    guard let (verb, arguments) = resolveVerb(in: words) else {
      let typed: String = first.keyword ?? first.text
      throw CommandSyntaxError(
        "unknown command \(SourceText.excerpt(first.text))", expected: "a command such as propose, crash or expect (see fastraft manual)",
        suggestion: Keyword.suggestion(for: typed, in: Verbs.all.map(\.name) + ["cluster", "repeat"].filter { $0 != typed }))
    }
    var reader: TokenReader = TokenReader(arguments, usage: verb.usage)
    var command: Command = try verb.parse(&reader)
    try reader.end()
    (command.warnings, command.valueByteCount) = (reader.warnings, reader.valueByteCount)
    return command
  }

  /// The verb of a line, and the words after it. The arguments of `cut`, `mend` and `heal` can select a related verb.
  private static func resolveVerb(in words: [Token]) -> (verb: any Verb, arguments: [Token])? {
    guard let name: String = words[0].keyword else { return nil }
    let arguments: [Token] = Array(words.dropFirst())
    guard let verb: any Verb = Verbs.named(name) else {
      return arguments.first?.keyword.flatMap { Verbs.named("\(name)-\($0)") }.map { ($0, Array(arguments.dropFirst())) }
    }
    guard [cut.name, mend.name, heal.name].contains(verb.name) else { return (verb, arguments) }
    let last: String = arguments.last?.keyword ?? ""
    let isForOneKind: Bool =
      arguments.count > 1
      && (last.hasPrefix("msg") || MessageNames.kind(last) != nil
        || Keyword.suggestion(for: last, in: MessageNames.travellingNames) != nil)
    if verb.name == cut.name { return isForOneKind ? (block, arguments) : (verb, arguments) }
    if arguments.count == 1 && last == "all" { return (heal, []) }
    if isForOneKind { return (unblock, arguments) }
    return arguments.contains { $0.keyword != "" } ? (mend, arguments) : (verb, arguments)
  }
}

extension Command {
  /// The command that does the same as an input; a message has its number.
  public init(for input: Input) { self.init(for: input, lastingIn: nil) }

  /// The same; with the state before the input, messages are named in a way that lasts.
  init(for input: Input, lastingIn run: Run?) { self = Verbs.find(for: input) { $0.command(for: input, lastingIn: run) } }
}

extension MessageNames {
  /// A command line with its message kinds in this scheme. A line that contains a key or a value is returned unchanged.
  package func translating(command line: String) -> String {
    guard self != .etcd, (try? Command.parse(line))?.valueByteCount == 0, let words: [Token] = try? Token.words(of: line),
      words.contains(where: { replacements[$0.text] != nil })
    else { return line }
    return words.map { replacements[$0.text] ?? $0.text }.joined(separator: " ")
  }
}
