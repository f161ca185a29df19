import Platform

/// Version 0 of the state machine, as released in fastraft 0.2.
///
/// It splits commands by `Character` and compares keys by canonical equivalence. Both are bugs, but they must not be fixed here: stored logs
/// and older members of a cluster rely on the same result.
struct LegacyStore {
  private enum Command: Decodable {
    case put(key: String, value: String)
    case delete(key: String)

    init?(_ bytes: [UInt8]) {
      // fastraft 0.1 encoded commands as JSON.
      if bytes.first == UInt8(ascii: "{"), let command: Command = try? JSONDecoder().decode(Command.self, from: Data(bytes)) {
        self = command
        return
      }
      guard let text: String = String(validating: bytes, as: UTF8.self) else { return nil }
      let parts: [Substring] = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      if parts.count == 2, let key: String = LegacyStore.decodeKey(parts[0]) {
        self = .put(key: key, value: String(parts[1]))
      } else if text.hasPrefix("-"), let key: String = LegacyStore.decodeKey(text.dropFirst()) {
        self = .delete(key: key)
      } else {
        return nil
      }
    }
  }

  private(set) var values: [String: String] = [:]

  init() {}

  init(restoring data: [UInt8]) throws { values = try JSONDecoder().decode([String: String].self, from: Data(data)) }

  var snapshot: [UInt8] { JSON.encode(values) }

  /// Returns false for a command that cannot be decoded.
  mutating func apply(_ bytes: [UInt8]) -> Bool {
    switch Command(bytes) {
    case .put(let key, let value): values.updateValue(value, forKey: key)
    case .delete(let key): values.removeValue(forKey: key)
    case nil: return false
    }
    return true
  }

  /// Whether version 0 of the state machine would apply `command` exactly. It must preserve every byte of the key and value, and must not
  /// confuse the key with a different key that is canonically equivalent in Unicode.
  func appliesExactly(to command: KeyValueCommand) -> Bool {
    let key: String
    switch Command(command.bytes) {
    case .put(let found, let value) where command.value?.elementsEqual(value.utf8) == true: key = found
    case .delete(let found) where command.value == nil: key = found
    default: return false
    }
    guard key.utf8.elementsEqual(command.key), survivesSnapshot(command.key), survivesSnapshot(Array(command.value ?? [])) else {
      return false
    }
    if let stored: Dictionary<String, String>.Index = values.index(forKey: key) { return values[stored].key.utf8.elementsEqual(key.utf8) }
    // Version 0 treats canonically equivalent keys as equal. Require Unicode normalization form C for a new key, so that concurrent writes
    // cannot create two such keys with different bytes.
    return key.utf8.allSatisfy { $0 < 0x80 } || Self.isComposed(key)
  }

  /// Whether `key` is in Unicode normalization form C. The standard library's normalizer is used because Foundation's needs ICU.
  static func isComposed(_ key: String) -> Bool { key._nfcCodeUnits.elementsEqual(key.utf8) }

  /// Decodes a key as Foundation's `removingPercentEncoding` did in that release, which drops a leading byte order mark. Servers escape
  /// only ASCII characters, so it does not matter how Foundation treated escapes that are not UTF-8.
  static func decodeKey(_ text: Substring) -> String? {
    guard let bytes: [UInt8] = PercentEncoding.decode(ArraySlice(text.utf8)) else { return nil }
    return String(validating: bytes.dropFirst(bytes.starts(with: "\u{FEFF}".utf8) ? 3 : 0), as: UTF8.self)
  }

  private func survivesSnapshot(_ bytes: [UInt8]) -> Bool {
    if bytes.allSatisfy({ (0x20...0x7E).contains($0) }) { return true }
    let json: [UInt8] = JSON.encode([String(decoding: bytes, as: UTF8.self)])
    return (try? JSONDecoder().decode([String].self, from: Data(json)))?.first?.utf8.elementsEqual(bytes) == true
  }
}
