/// An error decoding a value. Malformed input from a peer or a disk throws this error and never traps.
public enum CodingError: Error, Hashable, Sendable {
  /// The input ends in the middle of a value.
  case truncated
  /// The input uses a format version that this library doesn't support.
  case unknownVersion(UInt64)
  /// The input encodes a different type of value.
  case otherKind(found: UInt64, expected: String)
  /// A field's wire type doesn't match the schema.
  case wrongEncoding(field: UInt64, of: String)
  /// The input is malformed, for example with an invalid field number or a varint longer than 64 bits.
  case malformed(String)
  /// An enumeration value, such as a message kind, is unknown.
  case unknownCase(UInt64, of: String)
  /// The input exceeds one of the ``CodingLimits``.
  case limitExceeded(String, limit: Int)
}

extension CodingError: CustomStringConvertible {
  /// A description of the error, including the offending values.
  public var description: String {
    switch self {
    case .truncated: "the input ends in the middle of a value"
    case .unknownVersion(let version):
      "format version \(version) is unknown; this library reads version \(CodingFormat.version)"
    case .otherKind(let found, let expected): "expected \(expected), found a value with type tag \(found)"
    case .wrongEncoding(let field, let kind): "field \(field) of \(kind) has the wrong wire type"
    case .malformed(let what): what
    case .unknownCase(let number, let kind): "\(number) is not a valid \(kind)"
    case .limitExceeded(let what, let limit): "more than \(limit) \(what)"
    }
  }
}
