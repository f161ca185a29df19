import TerminalUI

// Decoding of characters and Escape prefixes.
extension InputDecoder {
  /// Accumulates a UTF-8 character. Invalid UTF-8 is decoded as Latin-1, which is what most non-UTF-8 terminals send.
  mutating func takeCharacter(_ byte: UInt8) {
    if !bytes.isEmpty {
      guard byte & 0xC0 == 0x80 else {
        addLatin()
        return take(byte)
      }
      bytes.append(byte)
      if bytes.count == Self.length(ofCharacterFrom: bytes[0]) { addCharacter() }
    } else if byte < 0xA0 {
      takeScalar(UInt32(byte))
    } else {
      bytes = [byte]
      if Self.length(ofCharacterFrom: byte) == 1 { addLatin() }
    }
  }

  private static func length(ofCharacterFrom byte: UInt8) -> Int {
    switch byte {
    case 0xC2...0xDF: 2
    case 0xE0...0xEF: 3
    case 0xF0...0xF4: 4
    default: 1
    }
  }

  private mutating func addCharacter() {
    guard let text = String(validating: bytes, as: UTF8.self), let scalar = text.unicodeScalars.first else { return addLatin() }
    bytes.removeAll(keepingCapacity: true)
    takeScalar(scalar.value)
  }

  mutating func addLatin() {
    let letters = bytes
    bytes.removeAll(keepingCapacity: true)
    for letter in letters where letter >= 0xA0 { takeScalar(UInt32(letter)) }
  }

  /// Handles a scalar, which is either a key or the start of an escape sequence. A sequence starts with Escape or with a C1 control code,
  /// which is equivalent to Escape followed by a character.
  private mutating func takeScalar(_ value: UInt32) {
    switch value {
    case 0x1B: begin(.escape(before: 0))
    case 0x8F, 0x90, 0x98, 0x9B, 0x9D, 0x9E, 0x9F:
      begin(.escape(before: 0))
      takeAfterEscape(UInt8(value - 0x40), before: 0)
    default:
      if let key = KeyEvent(scalar: value) { add(key.with(hasAlt ? .alt : [])) }
      hasAlt = false
    }
  }

  /// Handles the byte after an Escape, distinguishing escape sequences from Alt plus a character.
  mutating func takeAfterEscape(_ byte: UInt8, before: Int) {
    if byte == 0x1B {
      state = .escape(before: before + 1)
      return
    }
    // Some terminals report Alt by sending an extra Escape before a key sequence. Any other preceding Escapes are Escape key presses.
    let isKeySequence = byte == 0x5B || byte == 0x4F
    for _ in 0..<max(before - (isKeySequence ? 1 : 0), 0) { add(.escape) }
    hasAlt = isKeySequence && before > 0
    bytes = [0x1B, byte]
    switch byte {
    case 0x5B: state = .controlSequence
    case 0x4F: state = .singleShift
    case 0x50, 0x58, 0x5D, 0x5E, 0x5F: state = .string
    default:
      let own = ownSequences[bytes]
      rest()
      if let own { return add(own) }
      hasAlt = true
      takeCharacter(byte)
    }
  }
}
