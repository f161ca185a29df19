/// Guesses whether the input that follows a timed-out Escape is the delayed rest of an escape sequence or something that the user typed.
/// Typed keys arrive one at a time, so input counts as a sequence only if several bytes arrive together and have a sequence's form.
enum SequenceStart {
  static func isLikely(_ piece: some Collection<UInt8>) -> Bool {
    let bytes = Array(piece)
    guard bytes.count > 1 else { return false }
    switch bytes[0] {
    case 0x5B: return isControlSequence(bytes.dropFirst())
    case 0x4F:
      let letter = bytes.dropFirst().drop { (0x30...0x3B).contains($0) }
      return letter.count == 1 && (bytes.count > 2 || "ABCDFHMPQRSabcd".utf8.contains(bytes[1]))
    case 0x5D: return bytes.count > 2 && (0x30...0x39).contains(bytes[1])
    case 0x50, 0x58, 0x5E, 0x5F: return bytes.contains(0x07) || bytes.contains(0x1B)
    default: return false
    }
  }

  /// Whether the input after a timed-out paste is more of it. The rest of a paste must not run as keys.
  static func continuesPaste(_ piece: some Collection<UInt8>) -> Bool {
    let characterBytesMax = 4
    let isText = piece.count > characterBytesMax && piece.first != 0x1B
    return isText || piece.starts(with: "\u{1B}[201~".utf8)
  }

  private static func isControlSequence(_ bytes: ArraySlice<UInt8>) -> Bool {
    let parameters = bytes.prefix { (0x20...0x3F).contains($0) }
    let end = bytes.dropFirst(parameters.count).first
    if parameters.isEmpty { return end.map { "ABCDFHIMOPQRSZ[abcd".utf8.contains($0) } ?? false }
    return end.map { (0x40...0x7E).contains($0) } ?? (parameters.count > 1)
  }
}
