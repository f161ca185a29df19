/// An election term, which acts as a logical clock (Raft thesis, section 3.3).
///
/// This is a distinct type so that a term cannot be mistaken for an index or node ID. It supports integer literals and arithmetic: `let
/// next: Term = term + 1`.
@frozen
public struct Term: Hashable, Sendable {
  /// The numeric value of the term.
  public var value: UInt64

  /// Creates a term with the given value.
  @inlinable
  public init(_ value: UInt64) { self.value = value }

  /// Creates a term from a non-negative integer.
  @inlinable
  public init(_ value: some BinaryInteger) { self.value = UInt64(value) }
}

extension Term {
  /// The largest representable term, which no cluster ever reaches.
  @inlinable
  public static var max: Term { Term(UInt64.max) }
}

extension Term: ExpressibleByIntegerLiteral {
  /// Creates a term from an integer literal.
  @inlinable
  public init(integerLiteral value: UInt64) { self.value = value }
}

extension Term: Comparable {
  /// Returns whether `left` is earlier than `right`.
  @inlinable
  public static func < (left: Term, right: Term) -> Bool { left.value < right.value }
}

extension Term {
  /// Returns the term that is `count` terms later.
  @inlinable
  public static func + (term: Term, count: UInt64) -> Term { Term(term.value + count) }

  /// Returns the term that is `count` terms earlier.
  @inlinable
  public static func - (term: Term, count: UInt64) -> Term { Term(term.value - count) }

  /// Advances the term by `count`.
  @inlinable
  public static func += (term: inout Term, count: UInt64) { term.value += count }
}

extension Term: CustomStringConvertible {
  /// The term in decimal.
  public var description: String { value.description }
}
