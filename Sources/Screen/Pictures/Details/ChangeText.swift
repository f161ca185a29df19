import TerminalUI
import TextFormats

/// Writes a field's change as `old → new`, without repeating the parts that have stayed.
enum ChangeText {
  static let newStyle = Style(.match, .bold)
  static let absent: String = "-"
  private static let separator: String = ", "

  static func text(from old: String, to new: String) -> StyledText {
    if old == new { return StyledText(new.isEmpty ? absent : new) }
    if old.isEmpty { return whole(from: absent, to: new) }
    let oldItems = old.split(atText: separator).map { String($0) }
    let newItems = new.split(atText: separator).map { String($0) }
    if oldItems.count == newItems.count { return joined(zip(oldItems, newItems).map { item(from: $0, to: $1) }, by: separator) }
    let kept = Set(oldItems).intersection(newItems)
    if kept.isEmpty { return whole(from: old, to: new) }
    let removed = oldItems.filter { !kept.contains($0) }.joined(separator: separator)
    let added = newItems.filter { !kept.contains($0) }.joined(separator: separator)
    let change = removed.isEmpty ? StyledText("+ " + added, newStyle) : whole(from: removed, to: added)
    return joined(newItems.filter { kept.contains($0) }.map { StyledText($0) } + [change], by: separator)
  }

  private static func item(from old: String, to new: String) -> StyledText {
    let oldWords = old.split(atText: " ").map { String($0) }
    let newWords = new.split(atText: " ").map { String($0) }
    let pairs = Array(zip(oldWords, newWords))
    guard oldWords.count == newWords.count, pairs.count(where: { $0.0 != $0.1 }) <= 1 else { return whole(from: old, to: new) }
    return joined(pairs.map { $0.0 == $0.1 ? StyledText($0.1) : whole(from: $0.0, to: $0.1) }, by: " ")
  }

  private static func whole(from old: String, to new: String) -> StyledText {
    StyledText(old + " → ", .dim) + StyledText(new.isEmpty ? absent : new, newStyle)
  }

  private static func joined(_ parts: [StyledText], by separator: String) -> StyledText {
    parts.dropFirst().reduce(parts.first ?? StyledText()) { $0 + StyledText(separator) + $1 }
  }
}
