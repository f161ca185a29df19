import Raft

/// What the payload of an entry means to a person.
public enum EntryValue: Hashable, Sendable {
  /// A leader's empty entry.
  case noop
  /// An opaque value.
  case text(String)
  /// A write to the store.
  case put(KeyValue)
  /// A change of the membership, in words such as `+S6`.
  case membership(String)
  /// Bytes that are not the application's.
  case bytes([UInt8])
}

extension EntryValue {
  /// Reads the payload of an entry.
  public init(_ entry: Entry) {
    if entry.kind.isConfChange {
      self = .membership(Self.words(for: (try? entry.confChange()) ?? nil))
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

  /// The value in the few letters that a log matrix has room for; never empty, never cut: the screen cuts.
  public var tag: String {
    switch self {
    case .noop: "·"
    case .text(let value): value.isEmpty ? "\"\"" : value
    case .put(let pair): "\(pair.key)=\(pair.value)"
    case .membership(let words): words
    case .bytes(let bytes): Self.tag(of: bytes)
    }
  }

  /// The same in a cell of a log. Membership changes are shorter there, `+6-2` for `+S6,-S2`, so that they fit.
  public var cellTag: String {
    if case .membership(let words) = self { words.filter { $0 != "S" && $0 != "," } } else { tag }
  }

  /// The value as a sentence names it: in quotation marks, since values often look like English words.
  public var quoted: String {
    switch self {
    case .noop: "no-op"
    case .membership(let words): words.split(separator: ",").map(Self.long).joined(separator: ", ")
    case .text(""): "\"\""
    case .text, .put, .bytes: "‘\(tag)’"
    }
  }

  /// The same where only its ``tag`` is known.
  public static func quoted(tag: String) -> String { tag == noop.tag ? noop.quoted : "‘\(tag)’" }

  /// A change of one member as a sentence names it: `+S4`, `‘S3 as a learner’`.
  private static func long(_ change: Substring) -> String {
    switch change.first {
    case "l" where change != "leave": "‘\(change.dropFirst()) as a learner’"
    case "u": "\(change.dropFirst()) with other data"
    default: change == "leave" ? "‘leave’" : String(change)
    }
  }

  /// Text as it is, other bytes in hexadecimal digits.
  private static func tag(of bytes: [UInt8]) -> String {
    if let text = text(in: bytes[...]) ?? text(behindLabelIn: bytes) { return text }
    return "0x"
      + bytes.map { byte in
        let digits = String(byte, radix: 16)
        return digits.count == 1 ? "0" + digits : digits
      }.joined()
  }

  /// What stands in bytes that are text, all of it on one line.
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

  /// What an application has proposed through `ReplicatedNode` of RaftServer, which puts 16 bytes in front: a random number, and a count whose
  /// upper half is always zero.
  private static func text(behindLabelIn bytes: [UInt8]) -> String? {
    guard bytes.count > 16, bytes[12..<16].allSatisfy({ $0 == 0 }) else { return nil }
    return text(in: bytes[16...])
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
