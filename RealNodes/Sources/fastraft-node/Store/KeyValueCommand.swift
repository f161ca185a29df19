/// A write, as it is stored in the log from state machine version 1 on. The format is text, so that it is readable in a recording, but it
/// is parsed as bytes.
///
/// ```
/// greeting=hello                           put
/// -greeting                                delete
/// %(match=7,8;unless=*;id=a1)greeting=hi   with conditions and an idempotency key
/// ```
struct KeyValueCommand: Hashable {
  /// The operand of `If-Match` or `If-None-Match`.
  enum Revisions: Hashable {
    case any
    case oneOf([UInt64])

    func contains(_ revision: UInt64?) -> Bool {
      guard let revision else { return false }
      if case .oneOf(let list) = self { return list.contains(revision) }
      return true
    }
  }

  var key: [UInt8]
  /// The value to store, or nil to delete the key.
  var value: ArraySlice<UInt8>?
  var ifMatch: Revisions?
  var ifNoneMatch: Revisions?
  var idempotencyKey: [UInt8]?

  var bytes: [UInt8] {
    var options: [[UInt8]] = []
    if let ifMatch { options.append(Array("match=\(ifMatch.text)".utf8)) }
    if let ifNoneMatch { options.append(Array("unless=\(ifNoneMatch.text)".utf8)) }
    if let idempotencyKey { options.append(Array("id=".utf8) + PercentEncoding.encode(idempotencyKey, escaping: ";)")) }
    var bytes: [UInt8] = options.isEmpty ? [] : Array("%(".utf8) + options.joined(separator: ";".utf8) + ")".utf8
    if value == nil { bytes.append(UInt8(ascii: "-")) }
    // Escape a leading brace, which state machine version 0 would treat as the start of a JSON command.
    bytes += PercentEncoding.encode(key, escaping: key.first == UInt8(ascii: "{") ? "={" : "=")
    guard let value else { return bytes }
    bytes.append(UInt8(ascii: "="))
    bytes += value
    return bytes
  }
}

extension KeyValueCommand {
  init?(decoding bytes: ArraySlice<UInt8>) {
    self.init(key: [])
    var rest: ArraySlice<UInt8> = bytes
    if rest.starts(with: "%(".utf8) {
      guard let end: Int = rest.firstIndex(of: UInt8(ascii: ")")) else { return nil }
      for option in rest[..<end].dropFirst(2).split(separator: UInt8(ascii: ";")) { guard read(option: option) else { return nil } }
      rest = rest[(end + 1)...]
    }
    if let equals: Int = rest.firstIndex(of: UInt8(ascii: "=")) {
      (value, rest) = (rest[(equals + 1)...], rest[..<equals])
    } else if rest.popFirst() != UInt8(ascii: "-") {
      return nil
    }
    guard let key: [UInt8] = PercentEncoding.decode(rest) else { return nil }
    self.key = key
  }

  private mutating func read(option: ArraySlice<UInt8>) -> Bool {
    guard let equals: Int = option.firstIndex(of: UInt8(ascii: "=")) else { return false }
    let operand: ArraySlice<UInt8> = option[(equals + 1)...]
    switch String(decoding: option[..<equals], as: UTF8.self) {
    case "match": ifMatch = Revisions(operand)
    case "unless": ifNoneMatch = Revisions(operand)
    case "id":
      idempotencyKey = PercentEncoding.decode(operand)
      return idempotencyKey != nil
    default: return false
    }
    return true
  }
}

extension KeyValueCommand.Revisions {
  fileprivate var text: String {
    if case .oneOf(let list) = self { list.map(String.init).joined(separator: ",") } else { "*" }
  }

  fileprivate init(_ text: ArraySlice<UInt8>) {
    let list: [UInt64] = text.split(separator: UInt8(ascii: ",")).compactMap { UInt64(String(decoding: $0, as: UTF8.self)) }
    self = text.elementsEqual("*".utf8) ? .any : .oneOf(list)
  }
}
