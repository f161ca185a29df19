import Raft

/// An entry's payload, decoded for display.
package enum EntryValue: Hashable, Sendable {
  /// A leader's empty entry.
  case noop
  /// An opaque value proposed by a simulated client.
  case text(String)
  /// A write to the key-value store.
  case put(KeyValue)
  /// A membership change, in a short form such as `+S6`.
  case membership(String)
  /// A payload that is not a command of the simulated application.
  case bytes([UInt8])
}

extension EntryValue {
  /// Decodes the entry's payload. A vote that has no payload (rule E2) is shown as its content ID.
  package init(_ entry: Entry) {
    if entry.kind.isConfChange {
      self = .membership(Self.words(for: (try? entry.confChange()) ?? nil))
    } else if entry.lacksPayload {
      self = .bytes(Array("id \(entry.content)".utf8))
    } else if entry.data.isEmpty {
      self = .noop
    } else if let command = ApplicationCommand(decoding: entry.data) {
      switch command.operation {
      case .record(let value): self = .text(value)
      case .put(let key, let value): self = .put(KeyValue(key: key, value: value))
      }
    } else {
      self = .bytes(entry.data)
    }
  }

  /// A short label for the value, as shown in the logs pane. It is never empty, and truncation is left to the UI.
  package var tag: String {
    switch self {
    case .noop: "·"
    case .text(let value): value.isEmpty ? "\"\"" : value
    case .put(let pair): "\(pair.key)=\(pair.value)"
    case .membership(let words): words
    case .bytes(let bytes): Self.tag(of: bytes)
    }
  }

  /// The label for one entry in the logs pane, where space is tight. Membership changes are abbreviated, so `+S6,-S2` becomes `+6-2`.
  package var cellTag: String {
    if case .membership(let words) = self { words.filter { $0 != "S" && $0 != "," } } else { tag }
  }

  /// The value for use in a sentence. It is quoted because values often look like English words.
  package var quoted: String {
    switch self {
    case .noop: "no-op"
    case .membership(let words): words.split(separator: ",").map(Self.long).joined(separator: ", ")
    case .text(""): "\"\""
    case .text, .put, .bytes: "‘\(tag)’"
    }
  }

  /// Quotes a value for use in a sentence, as ``quoted`` does, given only its ``tag``.
  package static func quoted(tag: String) -> String { tag == noop.tag ? noop.quoted : "‘\(tag)’" }

  /// Formats a single membership change for use in a sentence: `+S4`, `‘S3 as a learner’`.
  private static func long(_ change: Substring) -> String {
    switch change.first {
    case "l" where change != "leave": "‘\(change.dropFirst()) as a learner’"
    case "u": "\(change.dropFirst()) with updated metadata"
    default: change == "leave" ? "‘leave’" : String(change)
    }
  }

  /// The number of payload bytes shown in a label. Real nodes can store megabyte values, which are too slow to decode on every redraw.
  private static let tagByteCountMax: Int = 1024

  /// Returns the bytes as text if they are printable, otherwise in hexadecimal.
  private static func tag(of bytes: [UInt8]) -> String {
    if bytes.count > tagByteCountMax {
      // Don't cut before a UTF-8 continuation byte.
      let end: Int = (tagByteCountMax - 3...tagByteCountMax).last { bytes[$0] & 0xC0 != 0x80 } ?? tagByteCountMax
      return tag(of: Array(bytes[..<end])) + "…"
    }
    if let text = text(in: bytes[...]) ?? text(afterRequestIDIn: bytes) { return text }
    return "0x"
      + bytes.map { byte in
        let digits = String(byte, radix: 16)
        return digits.count == 1 ? "0" + digits : digits
      }.joined()
  }

  /// Decodes printable UTF-8 as a single line of text. Returns nil for anything else.
  private static func text(in bytes: ArraySlice<UInt8>) -> String? {
    guard let text = String(validating: bytes, as: UTF8.self) else { return nil }
    let isText = text.unicodeScalars.allSatisfy { scalar in
      switch scalar.properties.generalCategory {
      case .control: scalar == "\n" || scalar == "\t"
      case .format, .unassigned, .privateUse, .lineSeparator, .paragraphSeparator: false
      default: true
      }
    }
    return isText ? String(text.map { $0 == "\n" || $0 == "\t" ? " " : $0 }) : nil
  }

  /// Decodes text proposed through RaftServer's `ReplicatedNode`, skipping the 16-byte request ID at the start. The ID consists of a random
  /// number and a counter. A payload is assumed to start with an ID if the counter's upper four bytes are zero.
  private static func text(afterRequestIDIn bytes: [UInt8]) -> String? {
    guard bytes.count > 16, bytes[12..<16].allSatisfy({ $0 == 0 }) else { return nil }
    // The key-value server puts a write's conditions and idempotency key before the write, as `%(…)`.
    let command: ArraySlice<UInt8> = bytes[16...]
    guard command.starts(with: "%(".utf8), let end: Int = command.firstIndex(of: UInt8(ascii: ")")), end + 1 < bytes.count else {
      return text(in: command)
    }
    return text(in: command[(end + 1)...])
  }

  private static func words(for change: AnyConfChange?) -> String {
    guard let change else { return "?" }
    if change.asV2.leavesJoint { return "leave" }
    return change.asV2.changes.map { single in
      switch single.kind {
      case .addNode: "+\(nodeName(single.node))"
      case .removeNode: "-\(nodeName(single.node))"
      case .addLearnerNode: "l\(nodeName(single.node))"
      case .updateNode: "u\(nodeName(single.node))"
      }
    }.joined(separator: ",")
  }
}
