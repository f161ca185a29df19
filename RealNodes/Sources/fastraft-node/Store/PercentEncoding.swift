/// Percent-encoding of bytes. Foundation's implementation works on `Character`s, which merge a delimiter with a combining mark next to it.
enum PercentEncoding {
  static func encode(_ bytes: [UInt8], escaping special: String) -> [UInt8] {
    bytes.flatMap { byte in
      byte == UInt8(ascii: "%") || special.utf8.contains(byte) ? Array("%\(String(byte, radix: 16, uppercase: true))".utf8) : [byte]
    }
  }

  /// Returns nil if a percent sign is not followed by two hexadecimal digits.
  static func decode(_ bytes: ArraySlice<UInt8>) -> [UInt8]? {
    var decoded: [UInt8] = []
    var rest: ArraySlice<UInt8> = bytes
    while let byte: UInt8 = rest.popFirst() {
      guard byte == UInt8(ascii: "%") else {
        decoded.append(byte)
        continue
      }
      guard let high: UInt8 = rest.popFirst().flatMap(digit), let low: UInt8 = rest.popFirst().flatMap(digit) else { return nil }
      decoded.append(high << 4 | low)
    }
    return decoded
  }

  private static func digit(_ byte: UInt8) -> UInt8? { Character(Unicode.Scalar(byte)).hexDigitValue.map { UInt8($0) } }
}
