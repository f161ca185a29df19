import Raft

/// Specifies how a tie in votes is broken at each log index. By default, the value with the lowest content ID wins. This set marks the
/// indexes at which the highest or middle ID wins instead. Rules R4 and R10 allow any tied value to win, so a search tries each choice
/// independently at each index.
package struct TieWinners: OptionSet, Hashable, Sendable {
  /// The low eight bits mark the log indexes at which the highest content ID wins a tie. The remaining bits mark the indexes at which the
  /// middle ID wins.
  package let rawValue: UInt16

  /// The value with the highest content ID wins a tie at every log index.
  package static let everywhere = TieWinners(rawValue: 0xFF)
  /// The log indexes at which the middle of three content IDs can win a tie. Searches with three values never propose at a higher index,
  /// and the packed encoding of a step has no bits left for more indexes.
  static let middleIndexes = 2...4
  static let highestIndexes = 1...ExplorationBounds.numberMax

  package init(rawValue: UInt16) {
    self.rawValue = rawValue
  }

  /// The value with the highest content ID wins a tie at log index `index`.
  static func highest(at index: Int) -> TieWinners { TieWinners(rawValue: 1 << index) }

  /// In a tie among three values at log index `index`, the value with the median content ID wins. `index` must be in ``middleIndexes``.
  static func middle(at index: Int) -> TieWinners { TieWinners(rawValue: 1 << (8 + index - middleIndexes.lowerBound)) }

  private var highest: [Int] { Self.highestIndexes.filter { contains(.highest(at: $0)) } }
  private var middle: [Int] { Self.middleIndexes.filter { contains(.middle(at: $0)) } }

  /// All non-empty subsets of this set, excluding contradictory ones in which both the highest and the middle ID win at the same index.
  var subsets: [TieWinners] {
    sequence(first: 0) { $0 == rawValue ? nil : ($0 &- rawValue) & rawValue }.dropFirst().map(TieWinners.init).filter { choice in
      !choice.middle.contains { choice.contains(.highest(at: $0)) }
    }
  }

  /// The flags that make the Raft core break ties this way.
  var rules: BrokenRules {
    if self == .everywhere { return .tiesToHighest }
    let rules = highest.map { BrokenRules.tiesToHighest(at: LogIndex($0)) } + middle.map { .tiesToMiddle(at: LogIndex($0)) }
    return rules.reduce(into: []) { $0.formUnion($1) }
  }
}

extension TieWinners: CustomStringConvertible {
  /// The suffix printed after a step, such as ` (ties: highest at 2 3, middle at 4)`. Empty if the lowest content ID wins every tie.
  package var description: String {
    if isEmpty { return "" }
    if self == .everywhere { return " (ties: highest)" }
    let parts = [("highest", highest), ("middle", middle)].filter { !$1.isEmpty }.map { winner, indexes in
      "\(winner) at \(indexes.map(String.init).joined(separator: " "))"
    }
    return " (ties: \(parts.joined(separator: ", ")))"
  }
}
