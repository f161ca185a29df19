/// A word of a lesson's sentence, for comparing what it says with the run.
struct LessonWord {
  /// What a number behind the word counts.
  enum Subject {
    case index, indexes, term, figure
  }

  /// The word without the punctuation around it, in small letters.
  let text: String
  /// The value that it quotes: `x` for `‘x’`.
  let value: String?
  /// The node that it names: `S3`, also in `S3's`.
  let nodeName: String?
  /// Whether a sentence ends with it.
  let endsSentence: Bool
  /// Whether a comma or the end of a sentence stands behind it.
  let endsClause: Bool

  private static let smallNumbers = [
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve",
  ]
  private static let punctuation: Set<Character> = [".", ",", ":", ";", "?", "!", "(", ")", "‘", "’", "“", "”", "\"", "|", "{", "}"]

  static func words(of text: String) -> [LessonWord] { text.split(whereSeparator: \.isWhitespace).map(LessonWord.init) }

  private init(_ raw: Substring) {
    let bare = raw.drop { Self.punctuation.contains($0) }
    let end = bare.lastIndex { !Self.punctuation.contains($0) }
    let word = end.map { String(bare[...$0]) } ?? ""
    text = word.lowercased()
    let isQuoted = raw.contains("‘") && raw.contains("’")
    value = isQuoted ? word : nil
    let name = word.split(whereSeparator: { $0 == "'" || $0 == "’" }).first.map(String.init) ?? ""
    nodeName = !isQuoted && name.first == "S" && name.count > 1 && name.dropFirst().allSatisfy(\.isNumber) ? name : nil
    endsSentence = [".", "?", "!", ":"].contains { raw.hasSuffix($0) }
    endsClause = endsSentence || raw.hasSuffix(",")
  }

  /// The number that it is, in digits or as a word up to twelve.
  var number: Int? { Int(text) ?? Self.smallNumbers.firstIndex(of: text) }
  var isInDigits: Bool { text.first?.isNumber == true && Int(text) != nil }
  /// Every number in it: 2 and 4 in `2>4`.
  var numbers: [Int] { number.map { [$0] } ?? text.split(whereSeparator: { !$0.isNumber }).compactMap { Int($0) } }
  /// Whether the subject of a number may stand before it: `indexes 3 and 4`, `the next index is 5`.
  var joins: Bool { ["and", "or", "to", "is", "was"].contains(text) }

  var subject: Subject? {
    switch text {
    case "index", "column": .index
    case "indexes": .indexes
    case "term", "terms": .term
    case "figure": .figure
    default: nil
    }
  }
}
