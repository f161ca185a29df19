import Simulation
import TextFormats

/// A verb with its arguments: one line of the command language that the command palette, scenarios and lessons share.
///
/// Each verb is a static member that can be called to make a command, as in `Command.crash([.leader], .now)`.
package struct Command: Sendable {
  /// How a command acts on a run.
  package enum Behavior: Sendable {
    /// The command resolves to a list of inputs, which are then applied. If resolving fails, the run is unchanged.
    case inputs(@Sendable (Run) throws(CommandFailure) -> [Input])
    /// The command operates on the run directly, and may return a message for the user.
    case operation(@Sendable (inout Run) throws(CommandFailure) -> String?)
  }

  /// The arguments that other code inspects without running the command.
  package enum Request: Sendable {
    case propose(values: [String])
    case put(key: String, value: String)
    case read(key: String)
    case load(LoadPlan)
    case tick(count: Int)
    case step(count: Int, at: NodeSelector?)
    case play(count: Int, until: Expectation?)
    case wait(microseconds: UInt64)
    case settle
    case expect(Expectation)
  }

  /// What a verb makes of its arguments.
  struct Meaning: Sendable {
    /// The arguments in canonical form.
    let arguments: String
    let behavior: Behavior
    let request: Request?
    var isStaged: Bool = false
  }

  package let verb: Verb
  package let behavior: Behavior
  package let request: Request?
  /// Whether the command names the only nodes that take part, as `campaign 4 with 3 5` does.
  package let isStaged: Bool
  /// Likely mistakes in the line that this command was parsed from.
  package private(set) var warnings: [String] = []
  /// The total size in bytes of the keys and values in the line that this command was parsed from.
  private(set) var valueByteCount: Int = 0
  private let text: String

  init(_ verb: Verb, _ meaning: Meaning) {
    self.verb = verb
    behavior = meaning.behavior
    request = meaning.request
    isStaged = meaning.isStaged
    text = spaced(verb.name, meaning.arguments)
  }

  /// The expectation to check if this is an `expect` command, and nil otherwise.
  package var expectation: Expectation? { if case .expect(let expectation) = request { expectation } else { nil } }
}

extension Command: CustomStringConvertible {
  /// The command in canonical form. Parsing this text gives an equal command.
  package var description: String { text }
}

extension Command: Hashable {
  /// Compares two commands by their canonical text, byte by byte.
  package static func == (left: Command, right: Command) -> Bool { left.text.utf8.elementsEqual(right.text.utf8) }

  package func hash(into hasher: inout Hasher) { hasher.combine(text) }
}

extension Command {
  /// Parses one command line. Returns nil for a blank line or a comment.
  package static func parse(_ line: String) throws(CommandSyntaxError) -> Command? { try parse(try words(of: line)) }

  /// Splits a command line into tokens. A `#` normally starts a comment. However, if the verb takes a message as its argument, a token such
  /// as `#14` after the verb is a message number, because the screen prints message numbers in that form.
  static func words(of line: String) throws(CommandSyntaxError) -> [Token] {
    let words: [Token] = try Token.commandWords(of: line)
    guard words.count == 1, let verb: Verb = words[0].keyword.flatMap(Verbs.named), messages.contains(where: { $0.name == verb.name })
    else { return words }
    var scanner = ScalarScanner(line)
    _ = scanner.take { $0 != "#" }
    guard scanner.take("#"), let digits: String = scanner.takeDigits() else { return words }
    return words + (try Token.words(of: digits + scanner.take { $0 != "`" }))
  }

  static func parse(_ words: [Token]) throws(CommandSyntaxError) -> Command? {
    do { return try parse(exactly: words) } catch {
      // `//` is also a valid value, so treat it as the start of a comment only if the line does not parse otherwise.
      guard let start: Int = words.firstIndex(where: { !$0.isQuoted && $0.text.hasPrefix("//") }),
        let command: Command = try? parse(exactly: Array(words[..<start]))
      else { throw error }
      return command
    }
  }

  private static func parse(exactly words: [Token]) throws(CommandSyntaxError) -> Command? {
    guard let first: Token = words.first else { return nil }
    guard let (verb, arguments) = resolveVerb(in: words) else {
      let typed: String = first.keyword ?? first.text
      var error = CommandSyntaxError(
        "unknown command \(SourceText.excerpt(first.text))", expected: "a command such as propose, crash or expect (see fastraft manual)",
        suggestion: Keyword.suggestion(for: typed, in: Verbs.all.map { $0.name } + ["cluster", "repeat", "given"].filter { $0 != typed }))
      error.isUnknownCommand = true
      throw error
    }
    var reader = TokenReader(arguments, usage: verb.usage)
    var command: Command = try verb.parse(&reader)
    try reader.end()
    command.warnings = reader.warnings
    command.valueByteCount = reader.valueByteCount
    return command
  }

  /// Returns a line's verb and its argument tokens. For `cut`, `reconnect` and `heal`, the arguments can select a related verb. For example,
  /// `cut 1>3 MsgApp` means `block`.
  private static func resolveVerb(in words: [Token]) -> (verb: Verb, arguments: [Token])? {
    guard let name: String = words[0].keyword else { return nil }
    let arguments: [Token] = Array(words.dropFirst())
    guard let verb: Verb = Verbs.named(name) else {
      return arguments.first?.keyword.flatMap { Verbs.named("\(name)-\($0)") }.map { ($0, Array(arguments.dropFirst())) }
    }
    if verb.name == put.name { return (verb, splittingAssignment(in: arguments)) }
    guard [cut.name, reconnect.name, heal.name].contains(verb.name) else { return (verb, arguments) }
    let last: String = arguments.last?.keyword ?? ""
    let lastTwo: String = arguments.suffix(2).compactMap { $0.keyword }.joined()
    let isForOneKind: Bool =
      arguments.count > 1
      && (last.hasPrefix("msg") || MessageNames.kind(last) != nil || MessageNames.kind(lastTwo) != nil
        || Keyword.suggestion(for: last, in: MessageNames.networkKindNames) != nil)
    if verb.name == cut.name { return isForOneKind ? (block.verb, arguments) : (verb, arguments) }
    if arguments.count == 1 && last == "all" { return (heal.verb, []) }
    if isForOneKind { return (unblock.verb, arguments) }
    return arguments.contains { $0.keyword != "" } ? (reconnect.verb, arguments) : (verb, arguments)
  }

  /// Rewrites the arguments of `put` from `NODE KEY=VALUE` or `NODE KEY = VALUE` to `NODE KEY VALUE`. The screen prints a put with `=`.
  private static func splittingAssignment(in words: [Token]) -> [Token] {
    guard words.first?.keyword.flatMap({ NodeSelector(keyword: $0[...]) }) != nil else { return words }
    if words.count == 4 && words[2] == Token("=") && words[3].keyword != "" && !words[3].text.hasPrefix("//") {
      return [words[0], words[1], words[3]]
    }
    guard words.count == 2 else { return words }
    let parts: [Token] = words[1].text.unicodeScalars.split(separator: "=", omittingEmptySubsequences: false).map {
      Token(String($0), isQuoted: words[1].isQuoted)
    }
    return parts.count == 2 && !parts.contains { $0.text.isEmpty } ? [words[0]] + parts : words
  }
}

extension Command {
  /// Creates the command that produces `input`. Messages are identified by number.
  package init(for input: Input) { self.init(for: input, stableIn: nil) }

  /// Creates the command that produces `input`. If `run` is given, the command identifies messages by pattern instead of by number. Pass
  /// the run as it was before `input` was applied.
  init(for input: Input, stableIn run: Run?) {
    let producer = Verbs.producing(input)
    guard let meaning = producer.recording.meaning(input, run) else { preconditionFailure("a verb has no words for its own input") }
    self.init(producer.verb, meaning)
  }
}

extension MessageNames {
  /// Rewrites the message kinds in a command line to use this naming scheme. A command that contains a user-supplied key or value is
  /// returned unchanged, because the key or value could be mistaken for a message kind.
  package func translating(command line: String) -> String {
    guard self != .etcd, (try? Command.parse(line))?.valueByteCount == 0, let words: [Token] = try? Token.words(of: line),
      words.contains(where: { replacements[$0.text] != nil })
    else { return line }
    return words.map { replacements[$0.text] ?? $0.text }.joined(separator: " ")
  }
}
