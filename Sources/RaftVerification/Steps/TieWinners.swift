import Raft

/// The indexes at which the highest or the middle content identifier wins a tie between equally supported values, instead of the lowest. R4 and
/// R10 leave open how ties end, so a search takes every way, for each index by itself.
public struct TieWinners: OptionSet, Hashable, Sendable {
  /// A bit for each index at which the highest wins, and above these eight one for each at which the middle one does.
  public let rawValue: UInt16

  /// The highest wins at every index.
  public static let everywhere = TieWinners(rawValue: 0xFF)
  /// Where the middle one can win. No search with three values comes further, and a packed step has no room for more.
  static let middleIndexes = 2...4
  private static let highestIndexes = 1...ExplorationBounds.numberMax

  public init(rawValue: UInt16) {
    self.rawValue = rawValue
  }

  /// The highest wins at one index.
  static func highest(at index: Int) -> TieWinners { TieWinners(rawValue: 1 << index) }

  /// The middle one of three wins at one of ``middleIndexes``.
  static func middle(at index: Int) -> TieWinners { TieWinners(rawValue: 1 << (8 + index - middleIndexes.lowerBound)) }

  private var highest: [Int] { Self.highestIndexes.filter { contains(.highest(at: $0)) } }
  private var middle: [Int] { Self.middleIndexes.filter { contains(.middle(at: $0)) } }

  /// Every choice of some of these with one winner at an index, the empty one left out.
  var subsets: [TieWinners] {
    sequence(first: 0) { $0 == rawValue ? nil : ($0 &- rawValue) & rawValue }.dropFirst().map(TieWinners.init).filter { choice in
      !choice.middle.contains { choice.contains(.highest(at: $0)) }
    }
  }

  /// What tells the core.
  var rules: BrokenRules {
    if self == .everywhere { return .tiesToHighest }
    let rules = highest.map { BrokenRules.tiesToHighest(at: LogIndex($0)) } + middle.map { .tiesToMiddle(at: LogIndex($0)) }
    return rules.reduce(into: []) { $0.formUnion($1) }
  }
}

extension TieWinners: CustomStringConvertible {
  /// What stands behind a step, such as ` (ties: highest at 2 3, middle at 4)`; nothing where the lowest wins everywhere.
  public var description: String {
    if isEmpty { return "" }
    if self == .everywhere { return " (ties: highest)" }
    let parts = [("highest", highest), ("middle", middle)].filter { !$1.isEmpty }.map { winner, indexes in
      "\(winner) at \(indexes.map(String.init).joined(separator: " "))"
    }
    return " (ties: \(parts.joined(separator: ", ")))"
  }

  /// Cuts a description off the end of a step's text; nil where one begins but is none.
  static func cut(from text: inout Substring) -> TieWinners? {
    guard let start = text.firstRange(of: " (ties: ") else { return [] }
    let rest = text[start.upperBound...]
    text = text[..<start.lowerBound]
    if rest == "highest)" { return .everywhere }
    let parts = rest.dropLast().split(separator: ", ", omittingEmptySubsequences: false).map(TieWinners.init(words:))
    return rest.hasSuffix(")") && !parts.contains(nil) ? TieWinners(parts.compactMap { $0 }) : nil
  }

  /// Reads `middle at 2 3`.
  private init?(words: Substring) {
    let isMiddle = words.hasPrefix("middle at ")
    let indexes = words.split(separator: " ").dropFirst(2).map { Int($0) ?? 0 }
    let possible = isMiddle ? Self.middleIndexes : Self.highestIndexes
    guard isMiddle || words.hasPrefix("highest at "), !indexes.isEmpty, indexes.allSatisfy({ possible.contains($0) }) else { return nil }
    self.init(indexes.map { isMiddle ? Self.middle(at: $0) : Self.highest(at: $0) })
  }
}
