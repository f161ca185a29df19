/// What the user is looking for in the contents: a name, a phrase or a question.
package struct SearchQuery {
  /// How well a text fits, best first.
  package enum Fit: Comparable {
    case phrase, allWords, synonym
  }

  private static let fillers: Set<String> = [
    "a", "an", "and", "are", "be", "can", "do", "does", "for", "how", "i", "if", "in", "is", "it", "must", "of", "on", "the", "to", "what",
    "when", "why", "with", "happens",
  ]
  /// Endings that a word of the query may lose, if it keeps enough letters.
  private static let endings: [String] = ["ing", "ed", "es", "s"]
  private static let stemLengthMin: Int = 4

  private let phrase: SearchableText
  private let words: [SearchableText]
  private let synonyms: [SearchableText]

  package init(_ text: String, synonyms: [String]) {
    phrase = SearchableText(text)
    self.synonyms = synonyms.map { SearchableText($0) }
    var kept: [String] = []
    for word in text.lowercased().unicodeScalars.split(whereSeparator: { $0 == " " || $0 == "?" }).map({ String($0) }) {
      // A number belongs to the word before it. Alone, the 2 of `Figure 2` would match every index 2.
      if Int(word) != nil, !kept.isEmpty {
        kept[kept.count - 1] += word
      } else if !Self.fillers.contains(word) {
        kept.append(word)
      }
    }
    words = kept.map { SearchableText(Self.stem(of: $0)) }.filter { !$0.isEmpty }
  }

  /// Nil if the text does not fit at all.
  package func fit(of text: SearchableText) -> Fit? {
    if text.contains(phrase) { return .phrase }
    if !words.isEmpty && words.allSatisfy({ text.contains($0) }) { return .allWords }
    return synonyms.contains { text.contains($0) } ? .synonym : nil
  }

  private static func stem(of word: String) -> String {
    let ending = endings.first { word.hasSuffix($0) && word.utf8.count - $0.utf8.count >= stemLengthMin }
    return String(word.dropLast(ending?.utf8.count ?? 0))
  }
}
