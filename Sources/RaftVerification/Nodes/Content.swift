import Raft

/// Assigns canonical content IDs, so that the same choice yields the same ID in every schedule. A client value's ID encodes its index and
/// which competing value it is. The ID of a leader's own entry encodes its term and log position.
enum Content {
  private static let termStride: UInt64 = 1000

  /// The ID of a competing value. Clients are numbered after the nodes, so their IDs sort above those of leaders' own entries.
  static func value(_ value: Int, index: Int, nodeCount: Int) -> ContentID {
    ContentID(node: NodeID(nodeCount + 1 + value), incarnation: 1, sequence: UInt64(index))
  }

  /// The sequence number to give a proposer so that its next ID encodes `term` and `lastIndex`.
  static func sequence(term: Term, lastIndex: LogIndex) -> UInt64 { term.value * termStride + lastIndex }

  /// Returns a unique code for the content that does not depend on node IDs, or 0 for no content.
  ///
  /// - Parameter exchange: The indexes at which the first two values are swapped.
  static func code(_ content: ContentID, nodeCount: Int, exchange: ValueSwap = .none) -> UInt32 {
    if content.isNone { return 0 }
    if content.node > NodeID(nodeCount) {
      return exchange.applied(toCode: UInt32(Int(content.node) - nodeCount) << 16 | UInt32(content.sequence))
    }
    return 1 << 31 | UInt32(truncatingIfNeeded: content.sequence)
  }

  /// The payload of a client value, such as `2x`.
  static func data(_ value: Int, _ index: Int) -> [UInt8] { Array("\(index)\(MacroStep.name(ofValue: value))".utf8) }

  /// Returns the code of an entry's content. Without the fast track entries have no content IDs, so the payload is used instead.
  static func code(of entry: Entry, nodeCount: Int, exchange: ValueSwap = .none) -> UInt32 {
    if entry.content.isNone && entry.kind == .normal { return code(ofBytesIn: entry, exchange) }
    return code(entry.content, nodeCount: nodeCount, exchange: exchange)
  }

  private static func code(ofBytesIn entry: Entry, _ exchange: ValueSwap) -> UInt32 {
    guard let letter = entry.data.last else {
      return 1 << 31 | UInt32(truncatingIfNeeded: sequence(term: entry.term, lastIndex: entry.index - 1))
    }
    return exchange.applied(toCode: UInt32(letter - UInt8(ascii: "x") + 1) << 16 | UInt32(entry.index))
  }

  /// The code of every configuration change. These have no content ID, and the preceding entries determine which change it is.
  static let changeCode: UInt32 = 1 << 30

  /// Whether `code` denotes a client value.
  static func isValue(code: UInt32) -> Bool { code != 0 && code < changeCode }

  /// The display name of a code, such as `2x`, or `N3` for the no-op of term 3.
  static func name(ofCode code: UInt32) -> String {
    if code == 0 || code == changeCode { return "the conf change" }
    if code >> 31 == 1 { return "N\(UInt64(code & 0x7FFF_FFFF) / termStride)" }
    return "\(code & 0xFFFF)\(MacroStep.name(ofValue: Int(code >> 16) - 1))"
  }
}
