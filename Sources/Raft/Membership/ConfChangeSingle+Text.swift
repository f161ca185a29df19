extension ConfChangeSingle: CustomStringConvertible {
  /// A letter and the node: `v1` adds a voter, `l1` a learner, `r1` removes, `u1` updates.
  public var description: String { String(UnicodeScalar(kind.letter)) + String(node) }

  /// Reads steps separated by single spaces, such as `r1 v4 l2`.
  ///
  /// - Throws: ``RaftError/invalidConfChange(_:)`` naming the word that is no step, in the words of etcd/raft's `ConfChangesFromString`.
  public static func list(parsing text: String) throws(RaftError) -> [ConfChangeSingle] {
    let scalars = text.unicodeScalars
    guard let start = scalars.firstIndex(where: { !$0.properties.isWhitespace }),
      let last = scalars.lastIndex(where: { !$0.properties.isWhitespace })
    else { return [] }
    var changes: [ConfChangeSingle] = []
    // Only a space separates: a second one leaves an empty word, and a line's end belongs to its word.
    for word in scalars[start...last].split(separator: " ", omittingEmptySubsequences: false) {
      changes.append(try ConfChangeSingle(parsing: Substring(word)))
    }
    return changes
  }

  /// By bytes: the first one tells the kind, whatever letter it is part of.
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
  /// The steps separated by spaces, as ``ConfChangeSingle/list(parsing:)`` reads them.
  public var text: String { map(\.description).joined(separator: " ") }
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
