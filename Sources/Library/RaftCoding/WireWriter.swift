/// Writes protobuf fields. The output is deterministic: fields are written in a fixed order, and default values are omitted.
public struct WireWriter {
  package private(set) var bytes: [UInt8] = []

  package init(reservedBytes: Int = 0) {
    if reservedBytes > 0 { bytes.reserveCapacity(reservedBytes) }
  }

  /// Clears the output but keeps its capacity.
  package mutating func removeAll() { bytes.removeAll(keepingCapacity: true) }

  /// Appends raw bytes.
  package mutating func append(_ value: some Sequence<UInt8>) { bytes.append(contentsOf: value) }

  /// Writes a varint with no field tag.
  package mutating func number(_ value: UInt64) {
    var rest = value
    while rest >= 0x80 {
      bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
      rest >>= 7
    }
    bytes.append(UInt8(truncatingIfNeeded: rest))
  }

  /// Writes a varint field unless the value is 0.
  @inline(__always)
  mutating func field(_ number: UInt64, _ value: UInt64) {
    if value != 0 { fieldAlways(number, value) }
  }

  /// Writes a varint field even if the value is 0.
  @inline(__always)
  mutating func fieldAlways(_ number: UInt64, _ value: UInt64) {
    self.number(number << 3)
    self.number(value)
  }

  /// Writes a Boolean field unless the value is false.
  mutating func field(_ number: UInt64, _ value: Bool) { if value { fieldAlways(number, 1) } }

  /// Writes a bytes field unless the value is empty.
  @inline(__always)
  mutating func field(_ number: UInt64, _ value: [UInt8]) {
    if value.isEmpty { return }
    header(number, count: value.count)
    bytes.append(contentsOf: value)
  }

  /// Writes the tag and length of a length-delimited field. The caller writes the contents next.
  @inline(__always)
  mutating func header(_ number: UInt64, count: Int) {
    self.number(number << 3 | 2)
    self.number(UInt64(count))
  }
}

/// Computes the number of bytes that ``WireWriter`` would write for the same fields.
struct WireSize {
  private(set) var count = 0

  /// The length of `value` as a varint.
  @inline(__always)
  static func length(_ value: UInt64) -> Int { (64 - (value | 1).leadingZeroBitCount + 6) / 7 }

  @inline(__always)
  mutating func field(_ number: UInt64, _ value: UInt64) {
    if value != 0 { fieldAlways(number, value) }
  }

  @inline(__always)
  mutating func fieldAlways(_ number: UInt64, _ value: UInt64) { count += Self.length(number << 3) + Self.length(value) }

  mutating func field(_ number: UInt64, _ value: Bool) { if value { fieldAlways(number, 1) } }

  @inline(__always)
  mutating func field(_ number: UInt64, _ value: [UInt8]) { if !value.isEmpty { message(number, count: value.count) } }

  /// Adds the encoded size of a length-delimited field, even if the field is empty.
  @inline(__always)
  mutating func message(_ number: UInt64, count bytes: Int) {
    count += Self.length(number << 3) + Self.length(UInt64(bytes)) + bytes
  }
}
