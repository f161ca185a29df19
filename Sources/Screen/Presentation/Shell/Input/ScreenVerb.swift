import Explanations
import Lessons
import RaftRecording
import Runs
import TextFormats

/// A command in the command palette that the screen handles, rather than the simulation. Holds its syntax, completions and handler.
package struct ScreenVerb: Sendable {
  /// The context for completing a command's arguments.
  struct CompletionContext {
    /// The arguments typed so far. The last one is incomplete and may be empty.
    let words: [String]
    let run: Run?
    let themeNames: [String]
    let course: Course

    /// Completes the last argument with each matching choice.
    func finished(by choices: [Completion]) -> [Completion] {
      choices.filter { $0.text.hasPrefix(words.last ?? "") }.map { ((words.dropLast() + [$0.text]).joined(separator: " "), $0.help) }
    }

    /// Completes arguments that are a condition.
    var ofCondition: [Completion] {
      let typed = words.dropLast().filter { !$0.isEmpty }.map { $0.lowercased() }
      return finished(by: run?.conditionWords(after: typed).map { ($0.text, $0.help) } ?? [])
    }

    /// Completes the argument of a command that takes only one.
    func one(of choices: [Completion]) -> [Completion] { words.count == 1 ? finished(by: choices) : [] }
  }

  /// The command's syntax. The first word is its name.
  package let usage: String
  let help: HelpText
  /// Returns the completions of the arguments, best first.
  var completions: @Sendable (CompletionContext) -> [Completion] = { _ in [] }
  /// Returns the end of the arguments, if that is a path.
  var typedPath: @Sendable (String) -> String? = { _ in nil }
  /// Whether the command applies to a source.
  var isAvailable: @Sendable (any EventSource) -> Bool = { _ in true }
  /// Whether the command works only on a live cluster.
  var needsRealNodes: Bool = false
  /// Whether the command needs a run's actions, which a trace does not have.
  var needsActions: Bool = false
  /// Whether the command can change the run or move its cursor, which a race would hide.
  var needsRunInView: Bool = false
  /// Whether a space after the last argument says that another is to come.
  var keepsLastSpace: Bool = false
  /// Runs the command with its argument string, and returns false if the arguments don't match the usage.
  let perform: @Sendable (inout ClusterScreen, String) -> Bool

  package var fullHelp: String { help.text }
  var name: String { String(usage.prefix { $0 != " " }) }

  static func trimmed(_ text: Substring) -> String { String(text.drop { $0 == " " }.reversed().drop { $0 == " " }.reversed()) }

  /// Removes the quotes around a value.
  static func unquoted(_ text: String) -> String {
    guard text.count > 1, let first = text.first, first == text.last, first == "\"" || first == "'" else { return text }
    return String(text.dropFirst().dropLast())
  }

  static func named(_ name: some StringProtocol) -> ScreenVerb? {
    let name = name.lowercased()
    return positions[name == "q" ? "quit" : name].map { all[$0] }
  }

  private static let positions: [String: Int] = Dictionary(keepingFirst: all.indices.map { (all[$0].name, $0) })
}

extension ScreenVerb {
  /// Creates a command without arguments.
  static func performing(_ usage: String, help: HelpText, _ act: @escaping @Sendable (inout ClusterScreen) -> Void) -> ScreenVerb {
    ScreenVerb(usage: usage, help: help) { screen, _ in
      act(&screen)
      return true
    }
  }

  /// Creates a command whose required argument is a name, such as that of a file or a theme.
  static func naming(_ usage: String, help: HelpText, _ act: @escaping @Sendable (inout ClusterScreen, String) -> Void) -> ScreenVerb {
    ScreenVerb(usage: usage, help: help) { screen, name in
      if !name.isEmpty { act(&screen, name) }
      return !name.isEmpty
    }
  }

  /// Creates a command whose argument is a number.
  static func numbered(_ usage: String, help: HelpText, _ act: @escaping @Sendable (inout ClusterScreen, Int) -> Void) -> ScreenVerb {
    ScreenVerb(usage: usage, help: help) { screen, word in
      guard let number = Int64.parse(grouped: word) else { return false }
      act(&screen, Int(clamping: number))
      return true
    }
  }

  /// Creates a command that takes `on` or `off`. The handler gets nil if neither is given.
  static func switching(_ name: String, help: HelpText, _ act: @escaping @Sendable (inout ClusterScreen, Bool?) -> Void) -> ScreenVerb {
    ScreenVerb(usage: "\(name) [on|off]", help: HelpText(summary: help.summary, more: help.more + ["Omit the argument to toggle."])) {
      screen, word in
      guard ["", "on", "off"].contains(word) else { return false }
      act(&screen, word.isEmpty ? nil : word == "on")
      return true
    }.completing { $0.one(of: [("on", "turn it on"), ("off", "turn it off")]) }
  }

  /// Creates a fault injection command that works only on a live cluster.
  static func faultVerb(_ name: String, help: HelpText) -> ScreenVerb {
    ScreenVerb(usage: "\(name) NODE", help: help, needsRealNodes: true) { screen, node in
      let line = "\(name) \(node)"
      let namesLeader = node == "leader" && screen.session.run?.leaderID != nil
      guard namesLeader || FaultCommand(line) != nil else { return false }
      let request = screen.session.faultRequest { run throws(CommandFailure) in try run.faultCommands(for: line) }
      let program = screen.pageAddress == nil ? "" : " and the terminal program"
      screen.perform(request ?? [.problem(":\(name) needs a live cluster\(program); run fastraft serve --nodes 3 --allow-faults")])
      return true
    }.inSimulations
  }

  var inSimulations: ScreenVerb { available { $0.run != nil } }
  var withLogs: ScreenVerb { available { $0.traits.panes.contains(.logs) } }
  var inTraces: ScreenVerb { available { $0 is TraceSource } }

  var repeatingActions: ScreenVerb {
    var verb = inSimulations.showingRun
    verb.needsActions = true
    return verb
  }

  var showingRun: ScreenVerb {
    var verb = self
    verb.needsRunInView = true
    return verb
  }

  private func available(where isAvailable: @escaping @Sendable (any EventSource) -> Bool) -> ScreenVerb {
    var verb = self
    verb.isAvailable = isAvailable
    return verb
  }

  func completingPath(_ typedPath: @escaping @Sendable (String) -> String? = { $0 }) -> ScreenVerb {
    var verb = self
    verb.typedPath = typedPath
    return verb
  }

  func completing(_ completions: @escaping @Sendable (CompletionContext) -> [Completion]) -> ScreenVerb {
    var verb = self
    verb.completions = completions
    return verb
  }
}

extension String {
  /// A pasted line as it would be typed: without a prompt or a bullet before it, and with plain spaces between its first words.
  var asCommandLine: String {
    var scalars = Array(Token.withoutPrefix(self).unicodeScalars)
    // What follows a quote is the user's text.
    for position in scalars.indices {
      if "\"'“‘".unicodeScalars.contains(scalars[position]) { break }
      if SourceText.isSpace(scalars[position]) { scalars[position] = " " }
    }
    return SourceText.string(scalars[...])
  }

  /// Splits the text at the spaces after its first word. Without any, there is no rest.
  var firstWordAndRest: (word: String, rest: String?) {
    let scalars = unicodeScalars.drop { $0 == " " }
    guard let space = scalars.firstIndex(of: " ") else { return (String(scalars), nil) }
    return (String(scalars[..<space]), String(scalars[space...].drop { $0 == " " }))
  }
}
