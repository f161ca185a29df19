import TextFormats

/// A line `caption TEXT` or `note TEXT`. It describes the state that the commands above it have led to. The text is the rest of the line as
/// it stands, so it needs no quotes.
package struct CaptionLine: Hashable, Sendable {
  package let part: EventCaption.Part
  package let text: String

  /// Puts typed or pasted text on one line.
  package init(_ part: EventCaption.Part, _ text: String) {
    self.part = part
    self.text = SourceText.trimmed(Scenario.oneLine(text))
  }

  /// Returns nil for any other line.
  init?(_ line: String) {
    let scalars = line.unicodeScalars.drop { SourceText.isSpace($0) }
    let word = scalars.prefix { !SourceText.isSpace($0) }
    guard let part = EventCaption.Part(rawValue: String(word).lowercased()) else { return nil }
    self.init(part, String(scalars[word.endIndex...]))
  }

  /// Nil unless the text is too long.
  package var lengthProblem: CommandSyntaxError? {
    guard text.utf8.count > EventCaption.bytesMax else { return nil }
    return CommandSyntaxError("the \(part.rawValue) has \(text.utf8.count) bytes", expected: "at most \(EventCaption.bytesMax)")
  }
}

extension EventCaption {
  var lines: [String] { Part.allCases.filter { !self[$0].isEmpty }.map { "\($0.rawValue) \(self[$0])" } }
}
