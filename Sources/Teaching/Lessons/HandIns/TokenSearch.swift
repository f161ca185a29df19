import Runs
import Tables

/// Finds all the share tokens in a text.
enum TokenSearch {
  private static let name: [UInt8] = Array("fastraft".utf8)

  /// The intact tokens, and the text from each damaged token to the next token.
  static func tokens(in text: String) -> [String] {
    let bytes = Array(text.utf8)
    let starts = starts(in: bytes)
    return zip(starts, Array(starts.dropFirst()) + [bytes.count]).compactMap { start, end in
      let part = String(decoding: bytes[start..<end], as: UTF8.self)
      return ShareToken.find(in: part) ?? (beginsToken(bytes[start..<end]) ? part : nil)
    }
  }

  /// Whether the text holds a token, intact or not. Prose such as "it starts with fastraft1." holds none.
  static func hasToken(_ text: String) -> Bool { offset(in: text) != nil }

  /// The words before a line's token or link, such as a student's name or a task's.
  static func label(in line: String) -> String? {
    let before = line.utf8.prefix(offset(in: line) ?? 0)
    guard let end = before.lastIndex(where: { " \t,;".utf8.contains($0) }) else { return nil }
    return singleLine(String(decoding: before[..<end], as: UTF8.self))
  }

  /// The number of bytes before the first token.
  private static func offset(in text: String) -> Int? {
    let bytes = Array(text.utf8)
    return bytes.indices.first { lowercased(bytes[$0]) == name[0] && beginsToken(bytes[$0...]) }
  }

  /// The offsets at which a token may start. Mail programs can wrap a line anywhere, even in the prefix.
  private static func starts(in bytes: [UInt8]) -> [Int] {
    let offsets = bytes.indices.filter { isLetter(bytes[$0]) || isDigit(bytes[$0]) || bytes[$0] == UInt8(ascii: ".") }
    let joined = offsets.map { lowercased(bytes[$0]) }
    return joined.indices.filter { joined[$0] == name[0] && beginsToken(joined[$0...]) }.map { offsets[$0] }
  }

  private static func beginsToken(_ bytes: ArraySlice<UInt8>) -> Bool {
    guard bytes.prefix(name.count).map({ lowercased($0) }) == name else { return false }
    let version = bytes.dropFirst(name.count).prefix { isDigit($0) }
    let rest = bytes[version.endIndex...]
    guard !version.isEmpty, rest.first == UInt8(ascii: "."), let first = rest.dropFirst().first else { return false }
    return isLetter(first) || isDigit(first)
  }

  private static func isDigit(_ byte: UInt8) -> Bool { byte >= 0x30 && byte <= 0x39 }
  private static func isLetter(_ byte: UInt8) -> Bool { lowercased(byte) >= 0x61 && lowercased(byte) <= 0x7A }
  private static func lowercased(_ byte: UInt8) -> UInt8 { byte >= 0x41 && byte <= 0x5A ? byte + 0x20 : byte }
}
