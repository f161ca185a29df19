/// A word of a lesson's prose, classified for ``LessonNumbers``.
struct LessonWord {
  /// What the number after a word refers to. For example, the number after `index` is a log index.
  enum Subject {
    case index, indexes, term, figure
  }

  /// The word in lower case, without surrounding punctuation.
  let text: String
  /// If the word is a quoted value such as `‘x’`, the value without its quotes.
  let value: String?
  /// If the word names a node, as in `S3` or `S3's`, the node's name.
  let nodeName: String?
  let endsSentence: Bool
  let endsClause: Bool

  private static let smallNumbers = [
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve",
  ]
  private static let punctuation: Set<Character> = [".", ",", ":", ";", "?", "!", "(", ")", "‘", "’", "“", "”", "\"", "|", "{", "}"]

  static func words(of text: String) -> [LessonWord] { text.split(whereSeparator: { $0.isWhitespace }).map(LessonWord.init) }

  private init(_ raw: Substring) {
    let bare = raw.drop { Self.punctuation.contains($0) }
    let end = bare.lastIndex { !Self.punctuation.contains($0) }
    let word = end.map { String(bare[...$0]) } ?? ""
    text = word.lowercased()
    let isQuoted = raw.contains("‘") && raw.contains("’")
    value = isQuoted ? word : nil
    let name = word.split(whereSeparator: { $0 == "'" || $0 == "’" }).first.map(String.init) ?? ""
    nodeName = !isQuoted && name.first == "S" && name.count > 1 && name.dropFirst().allSatisfy { $0.isNumber } ? name : nil
    endsSentence = [".", "?", "!", ":"].contains { raw.hasSuffix($0) }
    endsClause = endsSentence || raw.hasSuffix(",")
  }

  /// The word's numeric value, if it is written in digits or is a number word up to twelve.
  var number: Int? { Self.number(text) ?? Self.smallNumbers.firstIndex(of: text) }
  var isInDigits: Bool { text.first?.isNumber == true && Self.number(text) != nil }
  /// All numbers in the word. For example, `2>4` contains 2 and 4.
  var numbers: [Int] { number.map { [$0] } ?? text.split(whereSeparator: { !$0.isNumber }).compactMap { Self.number(String($0)) } }
  /// `Int` has 32 bits in a browser, and a lesson must get the same warnings there.
  private static func number(_ digits: String) -> Int? { Int32(digits).map { Int($0) } }
  /// Whether the word can link a noun to a number, like `and` in `indexes 3 and 4` or `is` in `the next index is 5`.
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
