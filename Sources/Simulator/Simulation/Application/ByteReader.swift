import Raft

/// Decodes the output of ``ByteWriter``. Returns nil on malformed input and never traps.
package struct ByteReader {
  private let bytes: [UInt8]
  private var position = 0

  package init(_ bytes: [UInt8]) {
    self.bytes = bytes
  }

  package var isAtEnd: Bool { position == bytes.count }

  package mutating func readByte() -> UInt8? {
    guard position < bytes.count else { return nil }
    position += 1
    return bytes[position - 1]
  }

  package mutating func readNumber() -> UInt64? { try? Varint.read(from: bytes, at: &position, end: bytes.count) }

  package mutating func readBytes() -> [UInt8]? {
    guard let count = readNumber(), count <= UInt64(bytes.count - position) else { return nil }
    position += Int(count)
    return Array(bytes[position - Int(count)..<position])
  }

  package mutating func readText() -> String? {
    guard let text = readBytes() else { return nil }
    // Validating is slow, and ASCII needs none.
    if text.allSatisfy({ $0 < 0x80 }) { return String(decoding: text, as: UTF8.self) }
    return String(validating: text, as: UTF8.self)
  }
}
