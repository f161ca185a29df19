import TerminalUI

extension KeyModifiers {
  /// Decodes a modifier parameter, which is the bit mask plus one. Caps Lock and Num Lock are ignored.
  init(parameter: Int?) {
    let bits = max((parameter ?? 1) - 1, 0) & 0x3F
    self = KeyModifiers(rawValue: UInt8(bits & 7))
    if bits & 0x38 != 0 { insert(.super) }
  }
}

extension KeyEvent {
  /// Applies modifiers to this key, preferring a dedicated case such as `.backTab` where one exists.
  func with(_ modifiers: KeyModifiers) -> KeyEvent {
    if modifiers.isEmpty { return self }
    switch self {
    case .mouse, .paste, .resize: return self
    case .modified(let own, let key): return key.with(own.union(modifiers))
    case .control(let letter): return .modified(modifiers.union(.control), .character(letter))
    case .character(let character): return Self.typed(character, modifiers)
    case .tab where modifiers == .shift: return .backTab
    case .enter, .escape, .backspace: return modifiers == .shift ? self : .modified(modifiers, self)
    default: return .modified(modifiers, self)
    }
  }

  private static func typed(_ character: Character, _ modifiers: KeyModifiers) -> KeyEvent {
    let upper = character.uppercased()
    let shifted = modifiers.contains(.shift) && upper.count == 1 ? Character(upper) : character
    switch modifiers {
    case .shift: return isShifted(shifted) ? .character(shifted) : .modified(.shift, .character(character))
    case .alt: return .alt(character)
    case [.alt, .shift]: return .alt(shifted)
    case .control where character == "[": return .escape
    case .control where character == " ": return .control("@")
    case .control where character.isASCII && (character.isLetter || "@\\]^_".contains(character)):
      return .control(Character(character.lowercased()))
    default: return .modified(modifiers, .character(character))
    }
  }

  /// Returns whether the character already implies Shift. Some terminals report Shift-A as `a` and others as `A`.
  private static func isShifted(_ character: Character) -> Bool { character.isUppercase || "~!@#$%^&*()_+{}|:\"<>?".contains(character) }
}
