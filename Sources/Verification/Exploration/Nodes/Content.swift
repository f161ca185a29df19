import Raft

/// Assigns canonical content IDs, so that the same entry gets the same ID in every schedule. For a client's value, the ID encodes the log
/// index and the value's number among the values competing for that index. For an entry that a leader creates, the ID encodes the term and
/// the log position.
enum Content {
  private static let termStride: UInt64 = 1000
  /// The term that every proposal names as the one whose leader may move it (rule E10.3). All proposals are in flight from the start.
  static let moveTerm: Term = 1
  /// The bit by which the code of a moved entry differs from its value's.
  static let movedMark: UInt32 = 1 << 15

  /// Returns the content ID of a client's value. Clients get higher node IDs than the cluster's nodes, so a client's content IDs sort after
  /// those of a leader's no-ops.
  static func value(_ value: Int, index: Int, nodeCount: Int) -> ContentID {
    ContentID(node: NodeID(nodeCount + 1 + value), incarnation: 1, sequence: UInt64(index))
  }

  /// The nodes that propose the competing values.
  static func clients(nodeCount: Int) -> NodeIDSet { NodeIDSet((0..<3).map { value($0, index: 0, nodeCount: nodeCount).node }) }

  /// Returns the sequence number to assign to a node's proposer so that the next content ID it generates encodes `term` and `lastIndex`.
  static func sequence(term: Term, lastIndex: LogIndex) -> UInt64 { term.value * termStride + lastIndex }

  /// Packs a content ID into an integer code that does not depend on node IDs. Returns 0 if the ID is unset.
  ///
  /// - Parameter exchange: The log indexes at which the values x and y are swapped.
  static func code(_ content: ContentID, nodeCount: Int, exchange: ValueSwap = .none) -> UInt32 {
    if content.isNone { return 0 }
    if content.node > NodeID(nodeCount) {
      let mark: UInt32 = content.isMoved ? movedMark : 0
      return exchange.applied(toCode: UInt32(Int(content.node) - nodeCount) << 16 | mark | UInt32(content.original.sequence))
    }
    return 1 << 31 | UInt32(truncatingIfNeeded: content.sequence)
  }

  /// Returns the payload of a client's value, such as `2x` for value x at index 2.
  static func data(_ value: Int, _ index: Int) -> [UInt8] { Array("\(index)\(MacroStep.name(ofValue: value))".utf8) }

  /// Returns the integer code for an entry's content. When the fast track is disabled, entries have no content IDs, so the code is derived
  /// from the payload instead.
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

  /// The content code shared by all configuration changes. A change has no content ID and needs none, because the preceding log entries
  /// are enough to identify the change.
  static let changeCode: UInt32 = 1 << 30

  /// Whether `code` denotes a client value.
  static func isValue(code: UInt32) -> Bool { code != 0 && code < changeCode }

  /// Returns the display name for a content code, such as `2x` for value x at index 2, or `N3` for the no-op of term 3.
  static func name(ofCode code: UInt32) -> String {
    if code == 0 || code == changeCode { return "the conf change" }
    if code >> 31 == 1 { return "N\(UInt64(code & 0x7FFF_FFFF) / termStride)" }
    if code & movedMark != 0 { return name(ofCode: code & ~movedMark) + "*" }
    return "\(code & 0xFFFF)\(MacroStep.name(ofValue: Int(code >> 16) - 1))"
  }

  /// Describes the entry with this content code for use in a sentence, such as `‘2x’` or `the no-op of term 3`.
  static func phrase(ofCode code: UInt32) -> String {
    if code == 0 || code == changeCode { return "the configuration change" }
    if code >> 31 == 1 { return "the no-op of term \(UInt64(code & 0x7FFF_FFFF) / termStride)" }
    return "‘\(name(ofCode: code))’"
  }
}
