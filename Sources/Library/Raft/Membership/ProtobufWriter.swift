/// Writes the fields of a protobuf message.
struct ProtobufWriter {
  private(set) var bytes: [UInt8] = []

  /// Writes a varint field, even if it is zero, because the schema's fields are not optional.
  mutating func field(_ number: UInt64, _ value: UInt64) {
    Varint.write(number << 3, to: &bytes)
    Varint.write(value, to: &bytes)
  }

  /// Writes a length-delimited field.
  mutating func field(_ number: UInt64, _ value: [UInt8]) {
    Varint.write(number << 3 | 2, to: &bytes)
    Varint.write(UInt64(value.count), to: &bytes)
    bytes += value
  }
}
