/// Encodes and decodes protobuf's variable-length integers: seven bits per byte, least significant first.
@usableFromInline
package enum Varint {
  /// Why the bytes are not a varint.
  @usableFromInline
  package enum Failure: Error {
    /// The input ends within the number.
    case truncated
    /// The number needs more than 64 bits.
    case overflow
  }

  /// Reads a number from the untrusted bytes in `position..<end`, and advances `position` past it.
  @inlinable
  package static func read<Bytes: RandomAccessCollection>(from bytes: Bytes, at position: inout Int, end: Int) throws(Failure) -> UInt64
  where Bytes.Element == UInt8, Bytes.Index == Int {
    var result: UInt64 = 0
    var shift: UInt64 = 0
    while position < end {
      let byte: UInt8 = bytes[position]
      position += 1
      if shift == 63 && byte > 1 { throw .overflow }
      result |= UInt64(byte & 0x7f) << shift
      if byte < 0x80 { return result }
      shift += 7
    }
    throw .truncated
  }

  static func write(_ number: UInt64, to bytes: inout [UInt8]) {
    var rest: UInt64 = number
    while rest >= 0x80 {
      bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
      rest >>= 7
    }
    bytes.append(UInt8(rest))
  }
}
