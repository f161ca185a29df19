import Foundation

enum JSON {
  /// Equal values give equal bytes.
  static func encode(_ value: some Encodable) -> [UInt8] {
    let encoder: JSONEncoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    // Strings and integers always encode.
    return (try? encoder.encode(value)).map(Array.init) ?? []
  }

  /// An object of UTF-8 strings. `JSONEncoder` would merge keys that are canonically equivalent.
  static func object(_ pairs: [(key: [UInt8], value: [UInt8])]) -> [UInt8] {
    var json: [UInt8] = [UInt8(ascii: "{")]
    for (key, value) in pairs {
      if json.count > 1 { json.append(UInt8(ascii: ",")) }
      append(key, to: &json)
      json.append(UInt8(ascii: ":"))
      append(value, to: &json)
    }
    json.append(UInt8(ascii: "}"))
    return json
  }

  private static func append(_ string: [UInt8], to json: inout [UInt8]) {
    json.append(UInt8(ascii: "\""))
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
    json.append(UInt8(ascii: "\""))
  }
}
