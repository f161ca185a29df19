extension ConfChangeSingle: CustomStringConvertible {
  /// A letter followed by the node ID: `v1` adds a voter, `l1` adds a learner, `r1` removes the node and `u1` updates it.
  public var description: String { String(UnicodeScalar(kind.letter)) + String(node) }

  /// Parses operations separated by single spaces, such as `r1 v4 l2`.
  ///
  /// - Throws: ``RaftError/invalidConfChange(_:)`` for an invalid token, with the same message as etcd/raft's `ConfChangesFromString`.
  public static func list(parsing text: String) throws(RaftError) -> [ConfChangeSingle] {
    let scalars = text.unicodeScalars
    guard let start = scalars.firstIndex(where: { !$0.properties.isWhitespace }),
      let last = scalars.lastIndex(where: { !$0.properties.isWhitespace })
    else { return [] }
    var changes: [ConfChangeSingle] = []
    // Split on single spaces only: two spaces produce an empty token, and a newline is part of its token.
    for word in scalars[start...last].split(separator: " ", omittingEmptySubsequences: false) {
      changes.append(try ConfChangeSingle(parsing: Substring(word)))
    }
    return changes
  }

  /// Parses one operation, such as `v4`. As in etcd/raft, the first byte selects the kind, even if it is part of a multi-byte character.
  private init(parsing word: Substring) throws(RaftError) {
    guard word.utf8.count >= 2, let letter = word.utf8.first else { throw .invalidConfChange("unknown token \(word)") }
    guard let kind = ConfChangeKind.allCases.first(where: { $0.letter == letter }) else {
      throw .invalidConfChange("unknown input: \(word)")
    }
    do throws(GoNumber.Problem) {
      let digits = word[word.utf8.index(after: word.startIndex)...]
      self.init(kind: kind, node: try NodeID(GoNumber.unsigned(digits)))
    } catch {
      throw .invalidConfChange(error.description)
    }
  }
}

extension Array where Element == ConfChangeSingle {
  /// The operations separated by spaces, in the format accepted by ``ConfChangeSingle/list(parsing:)``.
  public var text: String { map { $0.description }.joined(separator: " ") }
}

extension ConfChangeKind {
  fileprivate var letter: UInt8 {
    switch self {
    case .addNode: UInt8(ascii: "v")
    case .addLearnerNode: UInt8(ascii: "l")
    case .removeNode: UInt8(ascii: "r")
    case .updateNode: UInt8(ascii: "u")
    }
  }
}
