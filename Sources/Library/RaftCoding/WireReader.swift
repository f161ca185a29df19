import Raft

/// Reads protobuf fields from untrusted bytes.
///
/// It tracks offsets into a shared buffer, so only payloads are copied.
public struct WireReader {
  enum Value {
    case number(UInt64)
    /// The range of the field's bytes in the buffer.
    case bytes(Range<Int>)
    case other
  }

  struct Field {
    var number: UInt64
    var value: Value
  }

  let buffer: UnsafeRawBufferPointer
  let limits: CodingLimits
  /// The nesting depth of the message being read.
  var depth = 0
  private var position: Int
  private let end: Int

  init(_ buffer: UnsafeRawBufferPointer, limits: CodingLimits) {
    self.buffer = buffer
    self.limits = limits
    position = 0
    end = buffer.count
  }

  private init(_ outer: WireReader, _ range: Range<Int>) {
    buffer = outer.buffer
    limits = outer.limits
    depth = outer.depth
    position = range.lowerBound
    end = range.upperBound
  }

  /// Returns a reader for the contents of a length-delimited field.
  func within(_ range: Range<Int>) -> WireReader { WireReader(self, range) }

  var isAtEnd: Bool { position == end }

  /// Returns the next field, or nil at the end of the input.
  @inline(__always)
  mutating func next() throws(CodingError) -> Field? {
    if position == end { return nil }
    let tag = try number()
    let field = tag >> 3
    if field == 0 || field > 0x1fff_ffff { throw .malformed("field number \(field) is invalid") }
    switch tag & 7 {
    case 0: return Field(number: field, value: .number(try number()))
    case 1:
      _ = try take(8)
      return Field(number: field, value: .other)
    case 2: return Field(number: field, value: .bytes(try take(try number())))
    case 5:
      _ = try take(4)
      return Field(number: field, value: .other)
    default: throw .malformed("wire type \(tag & 7) is not supported")
    }
  }

  /// Reads a varint.
  @inline(__always)
  mutating func number() throws(CodingError) -> UInt64 {
    guard position < end else { throw .truncated }
    let first = buffer[position]
    guard first < 0x80 else { return try longNumber() }
    position += 1
    return UInt64(first)
  }

  private mutating func longNumber() throws(CodingError) -> UInt64 {
    do { return try Varint.read(from: buffer, at: &position, end: end) } catch {
      throw error == .truncated ? .truncated : .malformed("a number is longer than 64 bits")
    }
  }

  private mutating func take(_ count: UInt64) throws(CodingError) -> Range<Int> {
    guard count <= UInt64(end - position) else { throw .truncated }
    let start = position
    position += Int(count)
    return start..<position
  }

  /// Copies a field's bytes, enforcing the payload size limit.
  func payload(_ range: Range<Int>, _ what: String) throws(CodingError) -> [UInt8] {
    if range.count > limits.payloadBytesMax { throw .limitExceeded("bytes of \(what)", limit: limits.payloadBytesMax) }
    return Array(UnsafeRawBufferPointer(rebasing: buffer[range]))
  }
}

extension WireReader.Field {
  /// Returns the field's varint value, or throws if it has another wire type.
  @inline(__always)
  func number(of kind: StaticString) throws(CodingError) -> UInt64 {
    guard case .number(let number) = value else { throw wrongEncoding(kind) }
    return number
  }

  /// Returns the field as a Boolean. As in protobuf, any nonzero value is true.
  func boolean(of kind: StaticString) throws(CodingError) -> Bool { try number(of: kind) != 0 }

  /// Returns the range of a length-delimited field, or throws if it has another wire type.
  @inline(__always)
  func bytes(of kind: StaticString) throws(CodingError) -> Range<Int> {
    guard case .bytes(let range) = value else { throw wrongEncoding(kind) }
    return range
  }

  private func wrongEncoding(_ kind: StaticString) -> CodingError { .wrongEncoding(field: number, of: "\(kind)") }
}
