/// Converts between keys and the names used in the help and in configuration files.
package enum KeyName {
  private static let named: [(name: String, key: KeyEvent)] = [
    ("Space", .character(" ")), ("Enter", .enter), ("Esc", .escape), ("Tab", .tab), ("Shift-Tab", .backTab), ("←", .left), ("→", .right),
    ("↑", .up), ("↓", .down), ("Home", .home), ("End", .end), ("PgUp", .pageUp), ("PgDn", .pageDown), ("Backspace", .backspace),
    ("Del", .delete), ("Ins", .insert),
  ]

  /// Alternative names for the arrow keys that are easier to type in a configuration file.
  private static let spelled: [(name: String, key: KeyEvent)] = [("Left", .left), ("Right", .right), ("Up", .up), ("Down", .down)]

  /// The accepted key names, for error messages.
  package static let accepted =
    "a character, Ctrl-x, Alt-x, F1 to F12, Space, Enter, Esc, Tab, Shift-Tab, Left, Right, Up, Down, Home, End, PgUp, PgDn, Backspace, Del, Ins, "
    + "or a combination such as Ctrl-Right"

  package static func text(_ key: KeyEvent) -> String {
    // Handle plain characters first, because most keys are letters and each frame formats many key names.
    if case .character(let character) = key, character != " " { return String(character) }
    if let known = named.first(where: { $0.key == key }) { return known.name }
    switch key {
    case .character(let character): return String(character)
    case .control(let character): return "Ctrl-\(character)"
    case .alt(let character): return "Alt-\(character)"
    case .function(let number): return "F\(number)"
    case .modified(let modifiers, let key): return prefixes.filter { modifiers.contains($0.modifier) }.map { $0.name }.joined() + text(key)
    default: return ""
    }
  }

  private static let prefixes: [(name: String, modifier: KeyModifiers)] = [
    ("Ctrl-", .control), ("Alt-", .alt), ("Super-", .super), ("Shift-", .shift),
  ]

  /// Parses a key name, or returns nil if it is unknown.
  package static func key(_ name: String) -> KeyEvent? {
    if let known = keysByLowercasedName[name.lowercased()] { return known }
    if name.count == 1, let character = name.first { return .character(character) }
    let parts = name.split(separator: "-", maxSplits: 1, omittingEmptySubsequences: false)
    if parts.count == 2, parts[1].count == 1, let character = parts[1].first {
      if parts[0].lowercased() == "ctrl" { return .control(Character(character.lowercased())) }
      if parts[0].lowercased() == "alt" { return .alt(character) }
    }
    if name.first?.lowercased() == "f", let number = Int(name.dropFirst()), (1...12).contains(number) { return .function(number) }
    return modifiedKey(name)
  }

  private static let keysByLowercasedName: [String: KeyEvent] = Dictionary(
    uniqueKeysWithValues: (named + spelled).map { ($0.name.lowercased(), $0.key) })

  /// Parses a non-character key with modifiers, such as `Ctrl-Right`.
  private static func modifiedKey(_ name: String) -> KeyEvent? {
    var modifiers: KeyModifiers = []
    var rest = name[...]
    while let prefix = prefixes.first(where: { rest.lowercased().hasPrefix($0.name.lowercased()) }) {
      modifiers.insert(prefix.modifier)
      rest = rest.dropFirst(prefix.name.count)
    }
    guard !modifiers.isEmpty, rest.count > 1, let key = key(String(rest)), key != .character(" ") else { return nil }
    return .modified(modifiers, key)
  }

  /// The reason why a key can't be bound, or nil if it can. Some keys are reserved, and terminals send others ambiguously or not at all.
  package static func obstacle(_ key: KeyEvent) -> String? {
    switch key {
    case .character(let character) where character.isASCII && character.isNumber: "digits set the repeat count or the node for the next key"
    case .control("h"): "terminals send the same code for Backspace"
    case .control("i"): "terminals send the same code for Tab"
    case .control("j"), .control("m"): "terminals send the same code for Enter"
    case .control("["): "terminals send the same code for Esc"
    case .control("z"): "it suspends the program"
    case .control("c"): "it always quits"
    case .control("l"): "it always redraws the screen"
    case .control(let character) where !("a"..."z").contains(character) && !"@\\]^_".contains(character):
      "terminals send no code for that key"
    case .alt(let character) where "[]OPX^_".contains(character): "it starts the escape sequences of other keys"
    default: nil
    }
  }
}
