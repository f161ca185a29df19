import RaftSession

/// A command of the screen itself, beside those of the simulation: how it is written, completed and performed.
package struct ScreenVerb: Sendable {
  /// What a person has typed behind a verb, and what there is to choose from.
  struct Typing {
    /// The words behind the verb. The last one is not finished, and may be empty.
    let words: [String]
    let run: Run
    let themeNames: [String]

    /// The words with each of the choices that the last one can become.
    func finished(by choices: [Completion]) -> [Completion] {
      choices.filter { $0.text.hasPrefix(words.last ?? "") }.map { ((words.dropLast() + [$0.text]).joined(separator: " "), $0.help) }
    }

    /// The same for a verb that takes one word.
    func one(of choices: [Completion]) -> [Completion] { words.count == 1 ? finished(by: choices) : [] }
  }

  /// How the whole line is written. Its first word is the verb's name.
  package let usage: String
  /// What it does, in one line.
  package let help: String
  /// What the words behind the verb may become, best first.
  var completions: @Sendable (Typing) -> [Completion] = { _ in [] }
  /// Does it, with the text behind the verb. It answers whether that text fits the usage.
  let perform: @Sendable (inout ClusterScreen, String) -> Bool

  var name: String { String(usage.prefix { $0 != " " }) }

  static func named(_ name: some StringProtocol) -> ScreenVerb? { all.first { $0.name == name } }
}

extension ScreenVerb {
  /// A verb that needs nothing behind it.
  static func doing(_ usage: String, help: String, _ act: @escaping @Sendable (inout ClusterScreen) -> Void) -> ScreenVerb {
    ScreenVerb(usage: usage, help: help) { screen, _ in
      act(&screen)
      return true
    }
  }

  /// A verb that needs a name behind it.
  static func naming(_ usage: String, help: String, _ act: @escaping @Sendable (inout ClusterScreen, String) -> Void) -> ScreenVerb {
    ScreenVerb(usage: usage, help: help) { screen, name in
      if !name.isEmpty { act(&screen, name) }
      return !name.isEmpty
    }
  }

  /// A verb that takes `on` or `off`. The action gets nil for neither.
  static func switching(_ name: String, help: String, _ act: @escaping @Sendable (inout ClusterScreen, Bool?) -> Void) -> ScreenVerb {
    ScreenVerb(usage: "\(name) [on|off]", help: help + " Toggles if you omit on or off.") { screen, word in
      guard ["", "on", "off"].contains(word) else { return false }
      act(&screen, word.isEmpty ? nil : word == "on")
      return true
    }.completing { $0.one(of: [("on", ""), ("off", "")]) }
  }

  /// A verb that only a real node can obey.
  static func ordering(_ name: String, help: String) -> ScreenVerb {
    ScreenVerb(usage: "\(name) NODE", help: help) { $0.orderRealNode($1, to: name) }
  }

  func completing(_ completions: @escaping @Sendable (Typing) -> [Completion]) -> ScreenVerb {
    var verb = self
    verb.completions = completions
    return verb
  }
}
