/// A single-line text editor with history.
package struct LineEditor: Hashable, Sendable {
  /// The result of handling a key.
  package enum Outcome: Hashable, Sendable {
    /// The text or cursor position may have changed.
    case edited
    /// The user submitted the line.
    case submitted(String)
    /// The user cancelled editing.
    case cancelled
    /// The editor doesn't use this key, so the caller should handle it.
    case ignored
  }

  private var characters: [Character]
  /// The insertion point, as a character offset from the start of the line.
  package private(set) var cursor: Int
  /// Previously entered lines, oldest first.
  package private(set) var history: [String]
  private var historyPosition: Int
  private var draft: [Character] = []

  /// Creates an editor with the cursor at the end of `text`.
  package init(text: String = "", history: [String] = []) {
    characters = Array(text)
    cursor = characters.count
    self.history = history
    historyPosition = history.count
  }

  package var text: String { String(characters) }
  package var length: Int { characters.count }

  /// The text before the cursor, which is the input to completion.
  package var textBeforeCursor: String { String(characters[..<cursor]) }

  /// Whether the text comes from the history.
  package var isRecalling: Bool { historyPosition < history.count }

  /// Replaces the text and moves the cursor to the end.
  package mutating func replace(with text: String) {
    characters = Array(text)
    cursor = characters.count
  }

  /// Handles a key press. Enter submits the line without clearing it.
  package mutating func handle(_ key: KeyEvent) -> Outcome {
    switch key {
    case .character(let character): insert(character)
    case .paste(let text): insert(pasted: text)
    case .enter: return .submitted(text)
    case .escape: return .cancelled
    case .backspace, .control("h"): delete(cursor - 1..<cursor)
    case .delete, .control("d"): delete(cursor..<cursor + 1)
    case .left, .control("b"): cursor = max(0, cursor - 1)
    case .right, .control("f"): cursor = min(characters.count, cursor + 1)
    case .home, .control("a"): cursor = 0
    case .end, .control("e"): cursor = characters.count
    case .modified(.control, .left), .modified(.alt, .left), .alt("b"): cursor = startOfWord
    case .modified(.control, .right), .modified(.alt, .right), .alt("f"): cursor = endOfWord
    case .control("u"): delete(0..<cursor)
    case .control("k"): delete(cursor..<characters.count)
    case .control("w"), .modified(.alt, .backspace), .modified(.control, .backspace): delete(startOfWord..<cursor)
    case .up, .control("p"): recall(historyPosition - 1)
    case .down, .control("n"): recall(historyPosition + 1)
    default: return .ignored
    }
    return .edited
  }

  private mutating func insert(_ character: Character) {
    // The line is stored as grapheme clusters, so a combining mark merges with the preceding character.
    if cursor > 0, (String(characters[cursor - 1]) + String(character)).count == 1 {
      characters[cursor - 1] = Character(String(characters[cursor - 1]) + String(character))
    } else {
      characters.insert(character, at: cursor)
      cursor += 1
    }
  }

  /// Inserts pasted text at the cursor, replacing line breaks and tabs with spaces.
  private mutating func insert(pasted text: String) {
    let spaced = text.split(whereSeparator: { $0.isNewline }).joined(separator: " ").map { $0 == "\t" ? " " : $0 }
    let line = spaced.filter { !$0.unicodeScalars.allSatisfy(Self.isControl) }
    guard let first = line.first else { return }
    insert(first)
    let rest = Array(line.dropFirst())
    characters.insert(contentsOf: rest, at: cursor)
    cursor += rest.count
  }

  private static func isControl(_ scalar: Unicode.Scalar) -> Bool { scalar.properties.generalCategory == .control }

  private mutating func delete(_ range: Range<Int>) {
    let range = range.clamped(to: 0..<characters.count)
    characters.removeSubrange(range)
    cursor = min(range.lowerBound, characters.count)
  }

  private var startOfWord: Int {
    var start = cursor
    while start > 0 && characters[start - 1] == " " { start -= 1 }
    while start > 0 && characters[start - 1] != " " { start -= 1 }
    return start
  }

  private var endOfWord: Int {
    var end = cursor
    while end < characters.count && characters[end] == " " { end += 1 }
    while end < characters.count && characters[end] != " " { end += 1 }
    return end
  }

  private mutating func recall(_ position: Int) {
    guard position >= 0, position <= history.count else { return }
    if historyPosition == history.count { draft = characters }
    historyPosition = position
    replace(with: position == history.count ? String(draft) : history[position])
  }
}
