import Raft

/// Accumulates the effects of the current event.
struct EventDraft: Hashable, Sendable {
  var facts: [Fact] = []
  var touched: [TouchedEntry] = []
  var changes: [ChangeKind] = []
  var violations: [Violation] = []
  var developments: [Development] = []
  var committedRequests: [Int] = []
  var answeredRequests: [Int] = []
  var context = EventContext()

  mutating func add(_ fact: Fact) {
    // Most events have only a few facts, so reserving up front avoids reallocations.
    if facts.isEmpty { facts.reserveCapacity(6) }
    facts.append(fact)
  }

  /// Inserts a fact at an earlier position, so that it precedes consequences that were already recorded.
  mutating func insert(_ fact: Fact, at position: Int) {
    facts.insert(fact, at: position)
  }

  mutating func touch(_ node: NodeID, _ index: LogIndex) {
    let entry = TouchedEntry(node: node, index: index)
    if !touched.contains(entry) { touched.append(entry) }
  }

  mutating func mark(_ kind: ChangeKind) {
    if !changes.contains(kind) { changes.append(kind) }
  }

  mutating func add(development: Development) { developments.append(development) }

  mutating func add(_ found: [Violation]) {
    guard !found.isEmpty else { return }
    violations.append(contentsOf: found)
    mark(.violation)
  }
}
