import RaftExplanation
import RaftSession

/// Provides completions for the command palette.
struct Palette: Sendable {
  var themeNames: [String] = []
  var course: Course = Course()

  /// The completions of a partial line, best first.
  func completions(of text: String, in source: any EventSource) -> [Completion] {
    let words = text.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
    if words.count > 1, let verb = ScreenVerb.named(words[0]), verb.isAvailable(source) {
      let typing = ScreenVerb.CompletionContext(words: Array(words.dropFirst()), run: source.run, themeNames: themeNames, course: course)
      return verb.completions(typing).map { ("\(verb.name) \($0.text)", $0.help) }
    }
    let screen =
      words.count == 1 ? ScreenVerb.all.filter { $0.name.hasPrefix(text) && $0.isAvailable(source) }.map { ($0.name, $0.help) } : []
    let simulation = source.run?.suggestions(for: text).map { ($0.text, $0.help) } ?? []
    return (simulation + screen).map { (text: $0.0, help: $0.1) }
  }
}
