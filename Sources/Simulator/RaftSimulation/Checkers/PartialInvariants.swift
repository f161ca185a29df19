import Raft

/// Runs safety checkers on another Raft implementation's trace, where any part of a node's state may be unknown. Each entry value is
/// represented by a number, and equal values have equal numbers. Each method returns whether its property still holds.
package struct PartialInvariants: Sendable {
  private var electionSafety: ElectionSafety = ElectionSafety()
  private var appliedValues: OneValue = OneValue()

  package init() {}

  package mutating func elect(_ node: NodeID, in term: Term) -> Bool {
    electionSafety.check(.elected(node, term: term, firstIndex: 1, log: [])) == nil
  }

  package mutating func apply(_ value: UInt64, at index: LogIndex, node: NodeID) -> Bool {
    let entry: Entry = Entry(term: 0, index: index, content: ContentID(node: 1, incarnation: 1, sequence: value))
    return appliedValues.check(.applied(node, entry, history: 0, knownCommit: index)) == nil
  }
}
