/// What the help says about a key or a command. A list shows only the summary.
struct HelpText: Sendable, ExpressibleByStringInterpolation {
  /// One sentence, without its full stop.
  let summary: String
  /// Whole sentences.
  var more: [String] = []
  /// The summary for other nodes than the usual ones, if a number before the key can name them.
  var summaryAbout: (@Sendable (_ nodes: String) -> String)?

  var text: String { ([summary + "."] + more).joined(separator: " ") }
}

extension HelpText {
  /// A literal is one sentence, which ends with its full stop.
  init(stringLiteral sentence: String) { self.init(summary: String(sentence.dropLast())) }

  init(_ summary: String, _ more: String) { self.init(summary: summary, more: [more]) }

  static func about(_ nodes: String = "the selected node", more: [String] = [], _ summary: @escaping @Sendable (String) -> String)
    -> HelpText
  {
    HelpText(summary: summary(nodes), more: more, summaryAbout: summary)
  }
}
