import TerminalUI

// Decoding of the body of an escape sequence.
extension InputDecoder {
  /// The maximum number of bytes to store for an escape sequence. No key sends a longer one. Further bytes are consumed but not stored.
  static let bytesKept = 64

  mutating func takeControlSequence(_ byte: UInt8) {
    guard isInside(byte) else { return }
    if bytes.count < Self.bytesKept { bytes.append(byte) }
    let isFirst = bytes.count == 3
    // The Linux console sends `ESC [ [ A` to `ESC [ [ E` for F1 to F5.
    if bytes[2] == 0x5B && isFirst { return }
    let isEnd = (0x40...0x7E).contains(byte) || endsWithDollar
    guard isEnd else { return }
    if isFirst && byte == 0x4D && ownSequences[bytes] == nil {
      state = .mouse
      return
    }
    if bytes.elementsEqual("\u{1B}[200~".utf8) {
      if hasAlt { add(.escape) }
      rest()
      state = .paste
      return
    }
    if bytes[2] == 0x5B { return finish((0x41...0x45).contains(byte) ? .function(Int(byte) - 0x40) : nil) }
    if byte == 0x63 { reports.hasAttributes = true }
    finish(ownSequences[bytes] ?? ControlSequence(bytes.dropFirst(2))?.key)
  }

  /// Whether the sequence so far is a shifted key from rxvt, such as `ESC [ 3 $`. Terminal reports can also contain `$`, but those have a
  /// `?` or a second parameter.
  private var endsWithDollar: Bool {
    bytes.last == 0x24 && bytes.count > 3 && bytes[2..<bytes.count - 1].allSatisfy { (0x30...0x39).contains($0) }
  }

  mutating func takeSingleShift(_ byte: UInt8) {
    guard isInside(byte) else { return }
    if bytes.count < Self.bytesKept { bytes.append(byte) }
    // Older terminals put the modifiers before the letter, as in `ESC O 5 C`.
    if (0x30...0x3B).contains(byte) { return }
    finish(ownSequences[bytes] ?? SingleShift.key(bytes.dropFirst(2)))
  }

  private mutating func finish(_ key: KeyEvent?) {
    // A mouse report has its own bit for Alt, so an extra Escape before it was a key.
    if hasAlt, case .mouse? = key { add(.escape) }
    if let key { add(key.with(hasAlt ? .alt : [])) }
    rest()
  }

  /// Returns whether `byte` continues the sequence. A control character aborts the sequence and is then handled as new input.
  private mutating func isInside(_ byte: UInt8) -> Bool {
    if (0x20...0x7E).contains(byte) { return true }
    restart(with: byte)
    return false
  }

  /// Handles a byte of a control string, which ends with BEL or `ESC \`. Ctrl-C, Enter, CAN and SUB abort the string, so that an
  /// unterminated one can't lock up the keyboard.
  mutating func takeString(_ byte: UInt8) {
    if isStringEnding {
      if byte == 0x5C { return endString() }
      restart(with: 0x1B)
      return take(byte)
    }
    switch byte {
    case 0x1B: bytes.append(byte)
    case 0x07: endString()
    // 0x9C is the single-byte string terminator, unless it is a UTF-8 continuation byte.
    case 0x9C where payload.last ?? 0 < 0x80: endString()
    case 0x03, 0x0A, 0x0D, 0x18, 0x1A: restart(with: byte)
    default:
      if payload.count == Self.bytesKept { payload.removeLast() }
      payload.append(byte)
    }
  }

  private mutating func endString() {
    if bytes[1] == 0x5D { reports.take(operatingSystemCommand: payload) }
    rest()
  }

  /// Whether the last byte of the string was an Escape, which terminates it if a backslash follows.
  var isStringEnding: Bool { state == .string && bytes.count == 3 }

  /// Decodes a legacy X10 mouse report: button, column and row, each offset by 32.
  mutating func takeMouse(_ byte: UInt8) {
    bytes.append(byte)
    guard bytes.count == 6 else { return }
    let values = bytes[3...].map { Int($0) - 32 }
    let event = MouseEvent(buttonCode: values[0], column: values[1], row: values[2], isRelease: values[0] & 3 == 3 && values[0] < 64)
    finish(event.map(KeyEvent.mouse))
  }

  mutating func takePaste(_ byte: UInt8) {
    bytes.append(byte)
    guard byte == 0x7E, bytes.suffix(6).elementsEqual("\u{1B}[201~".utf8) else { return }
    bytes.removeLast(6)
    endPaste()
  }

  /// Emits the pasted text with normalized line endings.
  mutating func endPaste() {
    let text = String(decoding: bytes, as: UTF8.self).replacing("\r\n", with: "\n").replacing("\r", with: "\n")
    rest()
    add(.paste(text))
  }
}
