import TerminalUI

/// A CSI (`ESC [`) sequence: parameters followed by a final byte that identifies the function.
struct ControlSequence {
  /// The prefix of a private sequence, such as `?` or `<`.
  private var mark: UInt8?
  /// The numeric parameters. Each is a list of its colon-separated subparameters, with nil for an omitted number.
  private var parameters: [[Int?]]
  /// Whether there are intermediate bytes between the parameters and the final byte.
  private var hasIntermediate: Bool
  private var last: UInt8

  /// Parses the bytes after `ESC [`. Returns nil if there is no final byte.
  init?(_ bytes: ArraySlice<UInt8>) {
    guard let last = bytes.last else { return nil }
    self.last = last
    var rest = bytes.dropLast()
    if let first = rest.first, (0x3C...0x3F).contains(first) { mark = rest.removeFirst() }
    hasIntermediate = rest.contains { $0 < 0x30 }
    parameters = String(decoding: rest, as: UTF8.self).split(separator: ";", omittingEmptySubsequences: false).map { parameter in
      parameter.split(separator: ":", omittingEmptySubsequences: false).map { Int($0) }
    }
  }

  private func number(_ position: Int, part: Int = 0) -> Int? {
    parameters.indices.contains(position) && parameters[position].indices.contains(part) ? parameters[position][part] : nil
  }

  /// The key or mouse event, or nil for terminal reports and unknown sequences.
  var key: KeyEvent? {
    if hasIntermediate { return nil }
    // urxvt's mouse format adds 32 to the button code, as the legacy X10 format does.
    if mark == nil && last == 0x4D && parameters.count == 3 { return mouse(codeOffset: 32) }
    if mark == 0x3C && (last == 0x4D || last == 0x6D) { return mouse(codeOffset: 0) }
    guard mark == nil else { return nil }
    // Ignore key releases, which are reported with a subparameter of 3.
    if number(1, part: 1) == 3 { return nil }
    switch last {
    case 0x7E, 0x5E, 0x24, 0x40: return numbered
    case 0x75: return code(number(0), KeyModifiers(parameter: number(1)))
    default: return lettered
    }
  }

  private static let letters: [Character: KeyEvent] = [
    "A": .up, "B": .down, "C": .right, "D": .left, "H": .home, "F": .end, "Z": .backTab,
    "P": .function(1), "Q": .function(2), "R": .function(3), "S": .function(4),
    "a": .modified(.shift, .up), "b": .modified(.shift, .down), "c": .modified(.shift, .right), "d": .modified(.shift, .left),
  ]

  /// Decodes sequences such as `ESC [ 1 ; 5 C`, whose first parameter is 1 or absent.
  private var lettered: KeyEvent? {
    guard number(0) ?? 1 == 1, parameters.count <= 2 else { return nil }
    return Self.letters[Character(Unicode.Scalar(last))]?.with(KeyModifiers(parameter: number(1)))
  }

  private static let numbers: [Int: KeyEvent] = [
    1: .home, 2: .insert, 3: .delete, 4: .end, 5: .pageUp, 6: .pageDown, 7: .home, 8: .end,
    11: .function(1), 12: .function(2), 13: .function(3), 14: .function(4), 15: .function(5), 17: .function(6), 18: .function(7),
    19: .function(8), 20: .function(9), 21: .function(10), 23: .function(11), 24: .function(12), 25: .function(13), 26: .function(14),
    28: .function(15), 29: .function(16), 31: .function(17), 32: .function(18), 33: .function(19), 34: .function(20),
  ]

  /// Decodes sequences such as `ESC [ 3 ; 5 ~`. rxvt encodes the modifiers in the final byte instead.
  private var numbered: KeyEvent? {
    guard let number = number(0) else { return nil }
    if number == 27, last == 0x7E { return code(self.number(2), KeyModifiers(parameter: self.number(1))) }
    let own: KeyModifiers =
      switch last {
      case 0x5E: .control
      case 0x24: .shift
      case 0x40: [.control, .shift]
      default: KeyModifiers(parameter: self.number(1))
      }
    return Self.numbers[number]?.with(own)
  }

  /// Decodes a key reported by code point (`CSI u` or xterm's modifyOtherKeys).
  private func code(_ code: Int?, _ modifiers: KeyModifiers) -> KeyEvent? {
    guard let code, let value = UInt32(exactly: code) else { return nil }
    // Only Backspace, Tab, Enter and Escape are reported as control codes. Other control keys arrive as a letter plus a modifier.
    guard value >= 0x20 || [8, 9, 13, 27].contains(value) else { return nil }
    // Private-use code points represent keys that have no character.
    if (0xE000...0xF8FF).contains(value) { return PrivateKeys.key(value)?.with(modifiers) }
    return KeyEvent(scalar: value)?.with(modifiers)
  }

  private func mouse(codeOffset: Int) -> KeyEvent? {
    guard let code = number(0), let column = number(1), let row = number(2) else { return nil }
    let button = code - codeOffset
    let isRelease = last == 0x6D || (codeOffset > 0 && button & 0x63 == 3)
    return MouseEvent(buttonCode: button, column: column, row: row, isRelease: isRelease).map(KeyEvent.mouse)
  }
}
