import Raft

/// Runs the checkers on another program's trace, where any part of a node's state may be unknown. Values are given as numbers that are
/// equal if the values are. Each method returns whether its property still holds.
package struct PartialInvariants: Sendable {
  private var electionSafety: ElectionSafety = ElectionSafety()
  /// Terms and values are matched separately, because an entry's value may be unknown.
  private var matchingTerms: LogMatching = LogMatching()
  private var matchingValues: LogMatching = LogMatching()
  private var appliedValues: OneValue = OneValue()

  package init() {}

  package mutating func elect(_ node: NodeID, in term: Term) -> Bool {
    electionSafety.judge(.elected(node, term: term, firstIndex: 1, log: [])) == nil
  }

  package mutating func append(at position: EntryPosition, previousTerm: Term, node: NodeID) -> Bool {
    matchingTerms.judge(.appended(node, previousTerm: previousTerm, [Entry(term: position.term, index: position.index)])) == nil
  }

  package mutating func append(at position: EntryPosition, value: UInt64, node: NodeID) -> Bool {
    matchingValues.judge(.appended(node, previousTerm: 0, [Self.entry(value, at: position.index, term: position.term)])) == nil
  }

  package mutating func apply(_ value: UInt64, at index: LogIndex, node: NodeID) -> Bool {
    appliedValues.judge(.applied(node, Self.entry(value, at: index, term: 0), history: 0, frontier: index)) == nil
  }

  private static func entry(_ value: UInt64, at index: LogIndex, term: Term) -> Entry {
    Entry(term: term, index: index, content: ContentID(node: 1, incarnation: 1, sequence: value))
  }
}
