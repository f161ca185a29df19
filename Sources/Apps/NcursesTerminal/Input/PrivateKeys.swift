import TerminalUI

/// Keys that the kitty keyboard protocol reports as private-use code points: the keypad, and F13 and above.
enum PrivateKeys {
  private static let keypad: [KeyEvent] =
    "0123456789./*-+".map { KeyEvent.character($0) } + [.enter, .character("="), .character(",")] + [
      .left, .right, .up, .down, .pageUp, .pageDown, .home, .end, .insert, .delete,
    ]

  static func key(_ value: UInt32) -> KeyEvent? {
    switch value {
    case 57376...57398: .function(Int(value) - 57363)
    case 57399..<57399 + UInt32(keypad.count): keypad[Int(value) - 57399]
    default: nil
    }
  }
}
