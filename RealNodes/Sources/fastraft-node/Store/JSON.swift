import Platform
import RaftServer

enum JSON {
  /// Encodes with sorted keys, so that the output is deterministic.
  static func encode(_ value: some Encodable) -> [UInt8] {
    let encoder: JSONEncoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    // Strings and integers always encode.
    return (try? encoder.encode(value)).map(Array.init) ?? []
  }

  /// Writes a JSON object of UTF-8 strings. `JSONEncoder` is not used, because it would merge keys that Unicode treats as equivalent.
  static func writeObject(_ pairs: [(key: [UInt8], value: ArraySlice<UInt8>)], to sink: ByteSource.Sink) throws {
    try sink([UInt8(ascii: "{")])
    for (position, pair) in pairs.enumerated() {
      try sink(ArraySlice((position == 0 ? "\"" : ",\"").utf8))
      try writeEscaped(pair.key[...], to: sink)
      try sink(ArraySlice("\":\"".utf8))
      try writeEscaped(pair.value, to: sink)
      try sink([UInt8(ascii: "\"")])
    }
    try sink([UInt8(ascii: "}")])
  }

  private static func writeEscaped(_ string: ArraySlice<UInt8>, to sink: ByteSource.Sink) throws {
    guard string.contains(where: { $0 < 0x20 || $0 == UInt8(ascii: "\"") || $0 == UInt8(ascii: "\\") }) else { return try sink(string) }
    var json: [UInt8] = []
    for byte in string {
      switch byte {
      case UInt8(ascii: "\""), UInt8(ascii: "\\"): json += [UInt8(ascii: "\\"), byte]
      case 0x08: json += "\\b".utf8
      case 0x09: json += "\\t".utf8
      case 0x0A: json += "\\n".utf8
      case 0x0C: json += "\\f".utf8
      case 0x0D: json += "\\r".utf8
      case ..<0x20: json += "\\u00\(byte < 0x10 ? "0" : "")\(String(byte, radix: 16))".utf8
      default: json.append(byte)
      }
    }
    try sink(json[...])
  }
}
