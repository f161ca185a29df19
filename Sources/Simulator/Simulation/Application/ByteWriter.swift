/// Encodes numbers as varints, and strings and byte arrays with a length prefix.
package struct ByteWriter {
  package private(set) var bytes: [UInt8] = []

  package init() {}

  package mutating func write(byte: UInt8) {
    bytes.append(byte)
  }

  package mutating func write(number: UInt64) {
    var rest = number
    while rest >= 0x80 {
      bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
      rest >>= 7
    }
    bytes.append(UInt8(rest))
  }

  package mutating func write(bytes more: [UInt8]) {
    write(number: UInt64(more.count))
    bytes.append(contentsOf: more)
  }

  package mutating func write(text: String) {
    write(bytes: Array(text.utf8))
  }
}
