import TerminalUI

/// What a person types to find a row of a list.
struct ListFilter: Hashable, Sendable {
  /// The text; nil while nothing is looked for.
  private(set) var text: String?
  /// Whether keys are letters of it.
  private(set) var isTyping = false

  /// Whether a row is shown.
  func accepts(_ row: String) -> Bool {
    guard let text, !text.isEmpty else { return true }
    return text.lowercased().split(separator: " ").allSatisfy { row.lowercased().contains($0) }
  }

  /// Begins to take letters.
  mutating func begin() { (text, isTyping) = (text ?? "", true) }

  /// Takes a key of the text.
  ///
  /// - Returns: whether it was one; Enter and the arrows are left to the list.
  mutating func handle(_ key: KeyEvent) -> Bool {
    guard isTyping else { return false }
    switch key {
    case .character(let letter): text?.append(letter)
    case .paste(let pasted): text?.append(contentsOf: pasted.filter { !$0.isNewline })
    case .backspace: _ = text?.popLast()
    case .escape: (text, isTyping) = (nil, false)
    default: return false
    }
    return true
  }

  /// What the keys do while they are letters, whatever a person has bound; nil at other times.
  func offers(enter label: String) -> [KeyOffer]? {
    guard isTyping else { return nil }
    return [
      KeyOffer(fixed: "↑ ↓", label: "select"), KeyOffer(fixed: "Enter", label: label), KeyOffer(fixed: "Esc", label: "end search"),
    ]
  }

  /// A key that was left to the list, with what it means there.
  func forList(_ press: Press) -> Press {
    isTyping ? Press(key: press.key, action: [.up: .rowUp, .down: .rowDown, .enter: .choose][press.key]) : press
  }

  /// What stands beside the list's name: ` /snap`.
  var title: String { text.map { " /\($0)" } ?? "" }
}
