import TerminalUI

extension KeyEvent {
  /// Creates a key event from a Unicode scalar read from the terminal. Returns nil for control characters that don't correspond to a key.
  package init?(scalar value: UInt32) {
    switch value {
    case 0x09: self = .tab
    case 0x0A, 0x0D: self = .enter
    case 0x08, 0x7F: self = .backspace
    case 0x1B: self = .escape
    case 0x01...0x1A: self = .control(Character(Unicode.Scalar(UInt8(value + 0x60))))
    case 0x00, 0x1C...0x1F: self = .control(Character(Unicode.Scalar(UInt8(value + 0x40))))
    case 0x80...0x9F: return nil
    default:
      guard let scalar = Unicode.Scalar(value) else { return nil }
      self = .character(Character(scalar))
    }
  }
}
