import Raft
import Simulation

// Completes conditions for every command that takes one, by reading the usage of their forms.
extension Run {
  private static let offeredValueCountMax: Int = 8
  /// The words that a node follows.
  private static let prepositions: [String] = ["at", "from", "to"]

  /// The words that can come next in a condition.
  ///
  /// - Parameter typed: The condition's words so far, in lowercase.
  package func conditionWords(after typed: [String]) -> [Suggestion] {
    guard let name = typed.first else { return Self.openingWords }
    let arguments = Array(typed.dropFirst())
    if name == "not" { return conditionWords(after: arguments) }
    guard let form = Expectation.forms.first(where: { Self.firstWord(of: $0.usage) == name }) else { return [] }
    if Self.prepositions.contains(arguments.last ?? "") { return candidates(.node) }
    let position = arguments.count - arguments.count { Self.prepositions.contains($0) }
    let choices = Self.choices(at: position, in: form.usage).filter { !arguments.contains($0) }
    return choices.flatMap { words(for: $0, help: form.usage) }
  }

  /// Happenings come first, because they are what a user most often waits for.
  private static var openingWords: [Suggestion] {
    let all = Expectation.forms.map { Suggestion(text: firstWord(of: $0.usage), help: $0.help) }
    return all.filter { Happening.Kind(rawValue: $0.text) != nil } + all.filter { Happening.Kind(rawValue: $0.text) == nil }
  }

  private static func firstWord(of usage: String) -> String { String(usage.prefix { $0 != " " }) }

  /// The keywords and placeholders that an argument can be. An optional one can be passed over.
  private static func choices(at position: Int, in usage: String) -> [String] {
    // `[at NODE]` is one argument, which its first word stands for.
    let arguments = usage.split(separator: " ").dropFirst().filter { $0.first == "[" || $0.last != "]" }
    var choices: [String] = []
    for argument in arguments.dropFirst(position) {
      choices += argument.split { "[|]".contains($0) }.map { String($0) }
      if argument.first != "[" { break }
    }
    return choices
  }

  private func words(for choice: String, help: String) -> [Suggestion] {
    switch choice {
    case "NODE", "…": candidates(.node)
    case "INDEX": candidates(.index)
    case "KEY": candidates(.key)
    case "VALUE": recentValues + candidates(.value)
    case "ROLE": Role.allCases.map { Suggestion(text: $0.word, help: "a role") }
    case "NAME": Expectation.safetyPropertyNames.map { Suggestion(text: $0, help: "a safety property") }
    default: choice == choice.lowercased() ? [Suggestion(text: choice, help: help)] : []
    }
  }

  private var recentValues: [Suggestion] {
    var values: [Suggestion] = []
    for request in cluster.requests.suffix(Self.offeredValueCountMax).reversed() {
      let text = quoted(request.value.tag)
      let isNew = !values.contains { $0.text == text }
      if isNew { values.append(Suggestion(text: text, help: "proposed at \(nodeName(request.id.client))")) }
    }
    return values
  }
}
