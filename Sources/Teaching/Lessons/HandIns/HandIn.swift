import Runs
import Tables
import TextFormats

/// What one student handed in: a file, or a row of a table.
package struct HandIn: Sendable {
  package enum Attempt: Hashable, Sendable {
    /// A share token, which may be damaged.
    case token(String)
    case scenario(Scenario)
    /// The reason why some or all of the hand-in cannot be read.
    case unreadable(String)
  }

  private static let nameWordCounts: ClosedRange<Int> = 2...4
  /// What people type between "Name" and their name.
  private static let keySeparators: [String] = [":", " :", "：", "=", " =", " - ", " – ", " — "]
  static let signature: String = "fastraft hand-in (format "
  static let firstLine: String = signature + "1)"

  package let file: String
  /// The line at which it starts, if the file holds several hand-ins.
  package var line: Int?
  package var student: String?
  /// The student's number or address, if a table has a column for that.
  package var identifier: String?
  /// Where a table has the name, such as `the column "Your name"`.
  package var nameSource: String?
  package var attempts: [Attempt] = []
  /// The titles of the lessons that a saved hand-in names for each attempt.
  var lessons: [Attempt: Set<String>] = [:]
  var warnings: [String] = []
  /// Whether nothing shows that the tokens are one student's, as a saved hand-in or a table's headings do.
  var mayBeSeveralStudents: Bool = false
  /// The tokens that occur more than once.
  var repeatedAttempts: Set<Attempt> = []

  package var source: String { line.map { "\(file):\($0)" } ?? file }
  package var name: String { student ?? source }

  package init(file: String, attempt: Attempt) {
    self.file = file
    attempts = [attempt]
  }

  /// Takes every token in a text, and the `Name`, `Tasks` and `Lesson` lines that ``SolvedTasks`` writes.
  package init(file: String, text: String) {
    self.file = file
    var expectedCount = 0
    var sections: [(lesson: String?, text: String)] = [(nil, "")]
    for line in SourceText.lines(of: text) {
      student = student ?? Self.student(in: line)
      if let count = Self.value(of: "tasks", in: line) { expectedCount = Int(count) ?? 0 }
      if let lesson = Self.value(of: "lesson", in: line) { sections.append((lesson, "")) }
      sections[sections.count - 1].text += line + "\n"
    }
    let isSaved = text.contains(text: Self.signature)
    for section in sections {
      for token in TokenSearch.tokens(in: section.text) {
        attempts.append(.token(token))
        if isSaved, let lesson = section.lesson { lessons[.token(token), default: []].insert(lesson) }
      }
    }
    if isSaved && attempts.count < expectedCount {
      attempts.append(.unreadable("the hand-in is incomplete: it has \(attempts.count) of its \(expectedCount) tokens"))
    }
    // Opening the whole text reports why it has no token.
    if attempts.isEmpty { attempts = [.token(text)] }
    warnings = Self.warnings(aboutLabelsIn: text)
    mayBeSeveralStudents = !isSaved
    let counts = attempts.counts()
    repeatedAttempts = Set(attempts.filter { counts[$0] != 1 })
    var seen: Set<Attempt> = []
    attempts = attempts.filter { seen.insert($0).inserted }
  }

  /// The positions of the lines at which another student's hand-in starts, in a file that joins several.
  static func laterStarts(in lines: [String]) -> [Int] {
    var starts: [Int] = []
    var name: String?
    for (position, line) in lines.enumerated() {
      // After a named hand-in, an empty Name line starts that of a student who forgot to fill it in.
      let isUnnamed = name != nil && Keyword.folded(singleLine(line)) == "name:"
      let newName = isUnnamed ? "" : student(in: line)
      let isOtherStudent = name != nil && newName != nil && newName != name
      let isOtherFile = line.contains(text: signature) && name != nil
      if isOtherStudent || isOtherFile {
        starts.append(position)
        name = nil
      }
      name = name ?? newName
    }
    return starts
  }

  /// The words before the tokens may name either tasks or students.
  private static func warnings(aboutLabelsIn text: String) -> [String] {
    let lines = SourceText.lines(of: text).map { singleLine($0) }.filter { !$0.isEmpty }
    let found: [String] = zip([""] + lines, lines).compactMap { above, line in
      guard TokenSearch.hasToken(line) else { return nil }
      let heading = SourceText.trimmed(above.unicodeScalars.filter { $0 != "#" && $0 != "*" })
      return TokenSearch.label(in: line) ?? (looksLikeName(heading) ? heading : nil)
    }
    let labels = found.filter { label in
      let isTask = ClassColumn(heading: label).kind == .answer || ClassColumn.isTaskLabel(label)
      return !isTask && HeadingWord.words(of: label).contains { !$0.isNumber && $0.text != "fastraft" }
    }
    guard let examples = twoDifferent(lines.compactMap(sender)) ?? twoDifferent(labels) else { return [] }
    return ["\(examples) are graded as one student; for several, use a CSV table with a Name column"]
  }

  private static func twoDifferent(_ names: [String]) -> String? {
    guard let first = names.first, let other = names.first(where: { $0 != first }) else { return nil }
    return "\(SourceText.excerpt(first)) and \(SourceText.excerpt(other))"
  }

  /// The name after "From", in the header of an email or in a saved chat.
  private static func sender(in line: String) -> String? {
    let words = line.split(atText: " ").map { String($0) }
    if words.first == "From:" { return words.dropFirst().joined(separator: " ") }
    guard let start = words.firstIndex(of: "From"), let end = words[start...].firstIndex(of: "to") else { return nil }
    let name = words[start + 1..<end].joined(separator: " ")
    return looksLikeName(name) ? name : nil
  }

  static func looksLikeName(_ line: String) -> Bool {
    let words = line.split(atText: " ")
    let areCapitalized = words.allSatisfy { word in word.unicodeScalars.first.map { ("A"..."Z").contains($0) || !$0.isASCII } ?? false }
    return nameWordCounts.contains(words.count) && areCapitalized && !line.hasSuffix(",")
  }

  /// Whether a token comes before the first name, so that each name may follow its tokens.
  static func startsWithToken(_ lines: [String]) -> Bool { lines.prefix { student(in: $0) == nil }.contains { TokenSearch.hasToken($0) } }

  private static func student(in line: String) -> String? { value(of: "name", in: line) ?? value(of: "student name", in: line) }

  /// The text after `key:` or `key -`, on a line that may be quoted in an email or be an item of a list.
  private static func value(of key: String, in line: String) -> String? {
    let scalars = line.unicodeScalars.drop { $0 == ">" || $0 == "-" || SourceText.isSpace($0) }
    guard Keyword.folded(String(scalars.prefix(key.utf8.count))) == key, !TokenSearch.hasToken(line) else { return nil }
    let rest = scalars.dropFirst(key.utf8.count)
    guard let separator = keySeparators.first(where: { rest.starts(with: $0.unicodeScalars) }) else { return nil }
    let value = singleLine(String(rest.dropFirst(separator.unicodeScalars.count)))
    return value.isEmpty ? nil : value
  }
}
