/// Guards that are switched off on purpose, to see what breaks without them.
///
/// No public API reaches this set. Without the trait `Program` every query is a constant, so the optimizer removes the hooks and a library
/// user's core contains no mutants.
package struct BrokenRules: Hashable, Sendable {
  @inline(__always)
  private static var hooksAreCompiledIn: Bool {
    #if Program
      true
    #else
      false
    #endif
  }

  private var first: UInt64 = 0
  private var second: UInt64 = 0
  private var third: UInt64 = 0
  private var ties: UInt64 = 0

  /// Switches nothing off.
  package init() {}

  /// Whether the guard is switched off.
  @inline(__always)
  package func contains(_ rule: BrokenRule) -> Bool {
    guard Self.hooksAreCompiledIn else { return false }
    let bit: UInt64 = 1 << UInt64(rule.rawValue & 63)
    return switch rule.rawValue >> 6 {
    case 0: first & bit != 0
    case 1: second & bit != 0
    default: third & bit != 0
    }
  }

  /// Whether no guard is switched off, and no tie ends otherwise than usual.
  @inline(__always)
  package var isEmpty: Bool { !Self.hooksAreCompiledIn || first | second | third | ties == 0 }

  /// Whether no guard is switched off. How ties end is free.
  @inline(__always)
  package var isSound: Bool { !Self.hooksAreCompiledIn || first | second | third == 0 }

  /// Switches a guard off.
  package mutating func insert(_ rule: BrokenRule) {
    let bit: UInt64 = 1 << UInt64(rule.rawValue & 63)
    switch rule.rawValue >> 6 {
    case 0: first |= bit
    case 1: second |= bit
    default: third |= bit
    }
  }

  /// Switches off what `other` does.
  package mutating func formUnion(_ other: BrokenRules) {
    first |= other.first
    second |= other.second
    third |= other.third
    ties |= other.ties
  }

  /// What either switches off.
  package func union(_ other: BrokenRules) -> BrokenRules {
    var result = self
    result.formUnion(other)
    return result
  }

  /// Whether nothing is switched off that `other` switches off.
  package func isDisjoint(with other: BrokenRules) -> Bool {
    first & other.first | second & other.second | third & other.third | ties & other.ties == 0
  }
}

extension BrokenRules: ExpressibleByArrayLiteral {
  /// Switches these guards off.
  package init(arrayLiteral rules: BrokenRule...) {
    for rule in rules { insert(rule) }
  }
}

extension BrokenRules {
  /// Switches off the guards of these names, which stand between commas, such as `cutEntriesDropped,slotOverwritten`; nil if there is none of
  /// such a name.
  package init?(names: String) {
    for name in names.split(separator: ",") {
      guard let rule = BrokenRule.allCases.first(where: { "\($0)" == name }) else { return nil }
      insert(rule)
    }
  }
}

/// No mutant but a liberty that R4 and R10 give: which of equally supported values wins.
extension BrokenRules {
  /// The highest identifier wins everywhere, instead of the lowest.
  package static let tiesToHighest = (1...tiedIndexMax).reduce(into: BrokenRules()) { $0.formUnion(tiesToHighest(at: $1)) }

  /// The highest identifier wins at one index. Those from 23 on are taken together.
  package static func tiesToHighest(at index: LogIndex) -> BrokenRules {
    var rules = BrokenRules()
    rules.ties = 1 << min(index, tiedIndexMax)
    return rules
  }

  /// Whether the highest identifier wins at this index.
  @inline(__always)
  package func highestWins(at index: LogIndex) -> Bool {
    Self.hooksAreCompiledIn && ties != 0 && ties >> min(index, Self.tiedIndexMax) & 1 != 0
  }

  /// The second lowest identifier wins at one index, where three or more tie.
  package static func tiesToMiddle(at index: LogIndex) -> BrokenRules {
    var rules = BrokenRules()
    rules.ties = 1 << (middleBit + min(index, tiedIndexMax))
    return rules
  }

  /// Whether the second lowest identifier wins at this index.
  @inline(__always)
  func middleWins(at index: LogIndex) -> Bool {
    Self.hooksAreCompiledIn && ties >> (Self.middleBit + min(index, Self.tiedIndexMax)) & 1 != 0
  }

  private static let middleBit: UInt64 = 32
  private static let tiedIndexMax: LogIndex = 23
}
