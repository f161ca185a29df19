/// A type with a wire encoding: ``Message``, ``Entry``, ``HardState``, ``SlotWrite``, ``StorageWrite``, ``Snapshot`` and ``ConfState``.
///
/// Values round-trip exactly, and encoding is deterministic.
public protocol WireValue: Sendable {
  /// The type's name in error messages.
  static var wireName: String { get }
  /// The type tag that precedes the encoded fields.
  static var wireKind: UInt64 { get }
  /// The number of bytes that ``write(to:)`` produces.
  var wireByteCount: Int { get }
  /// Encodes the value's fields.
  func write(to writer: inout WireWriter)
  /// Decodes a value from the reader's remaining fields.
  init(reading reader: inout WireReader) throws(CodingError)
}

extension WireValue {
  /// Encodes the value, prefixed with the format version and its type tag.
  ///
  /// Complexity: linear in the encoded size, with a single allocation.
  public func encoded() -> [UInt8] { encoded(afterZeros: 0) }

  /// Encodes the value after `count` zero bytes, which the caller can overwrite with its own header.
  package func encoded(afterZeros count: Int) -> [UInt8] {
    var writer = WireWriter(reservedBytes: count + wireByteCount + 2)
    writer.append(repeatElement(0, count: count))
    writer.number(CodingFormat.version)
    writer.number(Self.wireKind)
    write(to: &writer)
    return writer.bytes
  }

  /// Encodes the value as plain protobuf, without the version and type tag. etcd/raft nodes can read the result, because they skip the
  /// fast-track fields.
  public func protobufEncoded() -> [UInt8] {
    var writer = WireWriter(reservedBytes: wireByteCount)
    write(to: &writer)
    return writer.bytes
  }

  /// Decodes a value produced by ``encoded()``.
  ///
  /// - Throws: ``CodingError`` if the input has an unknown version or the wrong type tag, is malformed, or exceeds `limits`.
  public init(decoding bytes: [UInt8], limits: CodingLimits = CodingLimits()) throws(CodingError) {
    self = try bytes.withUnsafeBufferPointer { buffer throws(CodingError) in
      try Self(decodingBuffer: UnsafeRawBufferPointer(buffer), limits: limits)
    }
  }

  /// Like ``init(decoding:limits:)``, for bytes that are not in an array.
  package init(decodingBuffer bytes: UnsafeRawBufferPointer, limits: CodingLimits = CodingLimits()) throws(CodingError) {
    var reader = WireReader(bytes, limits: limits)
    let version: UInt64 = try reader.number()
    if version != CodingFormat.version { throw .unknownVersion(version) }
    let kind: UInt64 = try reader.number()
    if kind != Self.wireKind { throw .otherKind(found: kind, expected: Self.wireName) }
    try self.init(reading: &reader)
  }

  /// Decodes a value from plain protobuf, such as that produced by etcd/raft.
  ///
  /// - Throws: ``CodingError``.
  public init(decodingProtobuf bytes: [UInt8], limits: CodingLimits = CodingLimits()) throws(CodingError) {
    self = try bytes.withUnsafeBufferPointer { buffer throws(CodingError) in
      var reader = WireReader(UnsafeRawBufferPointer(buffer), limits: limits)
      return try Self(reading: &reader)
    }
  }
}
