/// Reads the fields of a protobuf message from untrusted bytes.
struct ProtobufReader {
  /// A field value. Only the wire types used by configuration changes are decoded.
  enum Value {
    case number(UInt64)
    case bytes(ArraySlice<UInt8>)
    case other
  }

  private var rest: ArraySlice<UInt8>

  init(_ bytes: ArraySlice<UInt8>) { rest = bytes }

  /// Returns the next field's number and value, or nil at the end of the input.
  mutating func next() throws(RaftError) -> (field: UInt64, value: Value)? {
    if rest.isEmpty { return nil }
    let tag = try number()
    let field = tag >> 3
    if field == 0 || field > 0x1fff_ffff { throw .invalidConfChange("conf change: illegal field number \(field)") }
    switch tag & 7 {
    case 0: return (field, .number(try number()))
    case 1: return (field, try skip(8))
    case 2: return (field, .bytes(try take(try number())))
    case 5: return (field, try skip(4))
    default: throw .invalidConfChange("conf change: illegal wire type \(tag & 7)")
    }
  }

  private mutating func number() throws(RaftError) -> UInt64 {
    var position: Int = rest.startIndex
    defer { rest = rest[position...] }
    do { return try Varint.read(from: rest, at: &position, end: rest.endIndex) } catch {
      throw .invalidConfChange(error == .truncated ? "conf change: unexpected end" : "conf change: number too large")
    }
  }

  private mutating func take(_ count: UInt64) throws(RaftError) -> ArraySlice<UInt8> {
    guard count <= UInt64(rest.count) else { throw .invalidConfChange("conf change: unexpected end") }
    defer { rest = rest.dropFirst(Int(count)) }
    return rest.prefix(Int(count))
  }

  private mutating func skip(_ count: UInt64) throws(RaftError) -> Value {
    _ = try take(count)
    return .other
  }
}

extension ProtobufReader.Value {
  func asNumber() throws(RaftError) -> UInt64 {
    guard case .number(let number) = self else { throw .invalidConfChange("conf change: wrong wire type") }
    return number
  }

  func asBytes() throws(RaftError) -> ArraySlice<UInt8> {
    guard case .bytes(let bytes) = self else { throw .invalidConfChange("conf change: wrong wire type") }
    return bytes
  }
}
