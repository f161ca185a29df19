import Raft

/// The names of values in a search. A competing value's name tells its index and which of the competitors it is. A leader's own entry gets
/// one that tells term and position, so that the same choice makes the same name in every schedule.
enum Content {
  private static let termStride: UInt64 = 1000

  /// The name of a competing value. Clients stand behind the nodes, so their names are higher than those of leaders' own entries.
  static func value(_ value: Int, index: Int, nodeCount: Int) -> ContentID {
    ContentID(node: NodeID(nodeCount + 1 + value), incarnation: 1, sequence: UInt64(index))
  }

  /// How many names a leader must have given out for the next one to be that of its term and log.
  static func sequence(term: Term, lastIndex: LogIndex) -> UInt64 { term.value * termStride + lastIndex }

  /// A number that names the content whatever the nodes are called, different for different contents; 0 for none.
  ///
  /// - Parameter exchange: where the first two values trade their names.
  static func code(_ content: ContentID, nodeCount: Int, exchange: ValueExchange = .none) -> UInt32 {
    if content.isNone { return 0 }
    if content.node > NodeID(nodeCount) {
      return exchange.applied(toCode: UInt32(Int(content.node) - nodeCount) << 16 | UInt32(content.sequence))
    }
    return 1 << 31 | UInt32(truncatingIfNeeded: content.sequence)
  }

  /// A client's value for an index, in bytes.
  static func data(_ value: Int, _ index: Int) -> [UInt8] { Array("\(index)\(MacroStep.name(ofValue: value))".utf8) }

  /// The code of what an entry holds. Where the fast track is off contents have no names, and the bytes tell.
  static func code(of entry: Entry, nodeCount: Int, exchange: ValueExchange = .none) -> UInt32 {
    if entry.content.isNone && entry.kind == .normal { return code(ofBytesIn: entry, exchange) }
    return code(entry.content, nodeCount: nodeCount, exchange: exchange)
  }

  private static func code(ofBytesIn entry: Entry, _ exchange: ValueExchange) -> UInt32 {
    guard let letter = entry.data.last else {
      return 1 << 31 | UInt32(truncatingIfNeeded: sequence(term: entry.term, lastIndex: entry.index - 1))
    }
    return exchange.applied(toCode: UInt32(letter - UInt8(ascii: "x") + 1) << 16 | UInt32(entry.index))
  }

  /// The code of a change of the membership. It has no name of its own: the entries before it tell which one it is.
  static let changeCode: UInt32 = 1 << 30

  /// Whether a code is that of a client's value.
  static func isValue(code: UInt32) -> Bool { code != 0 && code < changeCode }

  /// The text of a code, such as `2x`, or `N3` for the no-op of term 3.
  static func name(ofCode code: UInt32) -> String {
    if code == 0 || code == changeCode { return "the conf change" }
    if code >> 31 == 1 { return "N\(UInt64(code & 0x7FFF_FFFF) / termStride)" }
    return "\(code & 0xFFFF)\(MacroStep.name(ofValue: Int(code >> 16) - 1))"
  }
}
