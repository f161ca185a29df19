import TextFormats

/// Mechanical checks for text that is hard to read.
package enum PlainEnglish {
  /// Roundabout phrases and their replacements.
  private static let wordings: [(said: String, instead: String)] = [
    ("whoever", "name the subject: a node that …"), ("whatever", "name the thing"), ("somebody who", "a node that"),
    ("who has", "a node that has"),
    ("told by", "say who tells"), ("told of", "hears of, knows"), ("as far as it may", "as far as allowed"),
    ("rather than to", "rather than"), ("goes on", "continues, carries on"), ("comes of it", "follows from it"),
    ("what it could not", "what it cannot"),
    ("stands for election", "starts an election"), ("stands again", "starts another election"), ("gives it its", "say who gives what"),
    ("but for", "except"), ("is to be", "must be, will be"), ("by itself be", "by itself"), ("never goes", "never uses"),
    ("the other way", "switches"), ("leads back", "goes back"),
  ]

  /// The maximum number of words in a sentence.
  private static let wordsMax = 32

  /// Returns one line per problem.
  ///
  /// - Parameters:
  ///   - values: The values proposed in the run. An unquoted value is reported, because it could be mistaken for an English word.
  ///   - isNote: Whether the text is an event line, whose parts may be separated by semicolons.
  package static func problems(in text: String, values: Set<String> = [], isNote: Bool = false) -> [String] {
    var problems: [String] = []
    let folded = " " + text.lowercased().map { $0.isLetter || $0 == "'" ? String($0) : " " }.joined() + " "
    let plain = folded.split(separator: " ").joined(separator: " ")
    for (said, instead) in wordings where " \(plain) ".contains(text: " \(said) ") { problems.append("“\(said)”: \(instead)") }
    if !isNote && text.contains(";") { problems.append("a semicolon joins two ideas: make two sentences") }
    for sentence in sentences(of: text) {
      let words = sentence.split(separator: " ")
      if words.count > wordsMax { problems.append("\(words.count) words in one sentence: \(sentence.prefix(60))…") }
      for word in words where values.contains(word.droppingPrefix("(").filter { !",.:?!)".contains($0) }) {
        problems.append("the value \(word) reads as a word: ‘\(word)’")
      }
    }
    return problems
  }

  /// Splits a text after each full stop, question mark or exclamation mark that is followed by a space.
  private static func sentences(of text: String) -> [String] {
    var sentences: [String] = []
    var sentence = ""
    for word in text.split(separator: " ") {
      sentence += sentence.isEmpty ? String(word) : " \(word)"
      if let last = word.last(where: { !"’”)".contains($0) }), ".?!:".contains(last) {
        sentences.append(sentence)
        sentence = ""
      }
    }
    return sentence.isEmpty ? sentences : sentences + [sentence]
  }
}
