import TerminalUI

/// SS3 (`ESC O`) sequences, which the keypad and arrow keys send in application mode.
enum SingleShift {
  private static let keys: [UInt8: KeyEvent] = Dictionary(
    uniqueKeysWithValues: [
      ("A", .up), ("B", .down), ("C", .right), ("D", .left), ("H", .home), ("F", .end), ("Z", .backTab), ("M", .enter), ("I", .tab),
      ("P", .function(1)), ("Q", .function(2)), ("R", .function(3)), ("S", .function(4)),
      // The keypad with Num Lock off.
      ("w", .home), ("x", .up), ("y", .pageUp), ("t", .left), ("v", .right), ("q", .end), ("r", .down), ("s", .pageDown), ("p", .insert),
      ("n", .delete), ("j", .character("*")), ("k", .character("+")), ("l", .character(",")), ("m", .character("-")),
      ("o", .character("/")), ("X", .character("=")),
      // Control-arrow keys in rxvt.
      ("a", .modified(.control, .up)), ("b", .modified(.control, .down)), ("c", .modified(.control, .right)),
      ("d", .modified(.control, .left)),
    ].map { (letter: Character, key: KeyEvent) in (letter.asciiValue ?? 0, key) })

  /// Decodes the bytes after `ESC O`: optional modifiers followed by a letter.
  static func key(_ bytes: ArraySlice<UInt8>) -> KeyEvent? {
    guard let last = bytes.last, let key = keys[last] else { return nil }
    let parameters = String(decoding: bytes.dropLast(), as: UTF8.self).split(separator: ";")
    return key.with(KeyModifiers(parameter: parameters.last.flatMap { Int($0) }))
  }
}
