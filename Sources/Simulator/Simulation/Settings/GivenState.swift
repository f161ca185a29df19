import Raft

/// The logs, terms and votes that a cluster starts with, as set by a scenario's `given` lines. Every node starts as a follower.
package struct GivenState: Hashable, Sendable {
  /// A leader-approved entry.
  package struct Item: Hashable, Sendable {
    package var value: EntryValue
    package var term: Term
    /// Whether the entry is marked as first committed on the fast track.
    package var isFast: Bool

    package init(_ value: EntryValue, term: Term, isFast: Bool = false) {
      self.value = value
      self.term = term
      self.isFast = isFast
    }
  }

  package struct Log: Hashable, Sendable {
    package var entries: [Item] = []
    /// How many of the entries the node knows to be committed.
    package var committedCount: Int = 0
    /// The self-approved values at the indexes that follow the entries. Nil is a gap.
    package var slots: [EntryValue?] = []

    package init() {}

    package var lastTerm: Term { entries.last?.term ?? 0 }

    package func holds(term: Term, at offset: Int) -> Bool { offset < entries.count && entries[offset].term == term }

    /// The leader-approved or self-approved value at index `offset + 1`.
    package func value(at offset: Int) -> EntryValue? {
      if offset < entries.count { return entries[offset].value }
      return offset - entries.count < slots.count ? slots[offset - entries.count] : nil
    }
  }

  /// The most entries and slots that one log may have.
  package static let indexMax: Int = 10_000
  package static let termMax: Term = 1_000_000_000

  package var logs: [NodeID: Log] = [:]
  package var terms: [NodeID: Term] = [:]
  /// The candidate that each node has voted for in its term, or `noNode` if it has not voted.
  package var votes: [NodeID: NodeID] = [:]

  package init() {}

  package var isEmpty: Bool { logs.isEmpty && terms.isEmpty && votes.isEmpty }

  /// The value of an entry that is given by its term alone, such as `4.2` at index 4 in term 2.
  package static func value(at index: Int, term: Term) -> EntryValue { .text("\(index).\(term)") }

  /// The term of every node whose term is not given: the highest that occurs. A vote or a self-approved entry needs at least term 1.
  package var highestTerm: Term {
    let needsTerm: Bool = votes.values.contains { $0 != noNode } || logs.values.contains { !$0.slots.isEmpty }
    return (logs.values.map { $0.lastTerm } + Array(terms.values)).reduce(needsTerm ? 1 : 0) { max($0, $1) }
  }

  package func log(of node: NodeID) -> Log { logs[node] ?? Log() }

  package func term(of node: NodeID) -> Term { terms[node] ?? highestTerm }
}

// What a state implies about its past.
extension GivenState {
  /// The given vote. A node that another has voted for in the same term was a candidate, so by default it has voted for itself.
  private func statedVote(of node: NodeID) -> NodeID? {
    votes[node] ?? (votes.contains { $0.value == node && term(of: $0.key) == term(of: node) } ? node : nil)
  }

  /// A voter that can have won the election of a term, preferring the one with the most entries from it. Nil if there is none.
  package func possibleLeader(of term: Term, voters: [NodeID]) -> NodeID? {
    func supports(_ voter: NodeID, _ candidate: NodeID) -> Bool {
      self.term(of: voter) > term || (self.term(of: voter) == term && statedVote(of: voter) ?? candidate == candidate)
    }
    func entryCount(_ node: NodeID) -> Int { log(of: node).entries.count { $0.term == term } }
    let winners: [NodeID] = voters.filter { candidate in
      supports(candidate, candidate) && voters.count { supports($0, candidate) } >= QuorumSize.classic(voters: voters.count)
    }
    return winners.max { entryCount($0) < entryCount($1) }
  }

  /// The vote that a node starts with. If its term already has entries and a voter could still campaign for that term, the node is taken
  /// to have voted for the term's leader. Otherwise it could elect a second one.
  func vote(of node: NodeID, voters: [NodeID]) -> NodeID? {
    if let vote: NodeID = statedVote(of: node) { return vote == noNode ? nil : vote }
    let term: Term = term(of: node)
    guard voters.contains(where: { self.term(of: $0) < term }), logs.values.contains(where: { $0.entries.contains { $0.term == term } })
    else { return nil }
    return possibleLeader(of: term, voters: voters)
  }

  /// The longest prefix of a log that can have been committed on the classic track. A majority holds its last entry, and so does every
  /// log that ends in a later term, which rules out Figure 8 of the Raft paper.
  package func classicPrefix(voters: [NodeID]) -> [Item] {
    let voting: [Log] = voters.map { log(of: $0) }
    let all: [Log] = Array(logs.values)
    var longest: [Item] = []
    for log in voting {
      let last: Int? = log.entries.indices.last { offset in
        let term: Term = log.entries[offset].term
        return voting.count { $0.holds(term: term, at: offset) } >= QuorumSize.classic(voters: voters.count)
          && all.allSatisfy { $0.lastTerm <= term || $0.holds(term: term, at: offset) }
      }
      if let last, last >= longest.count { longest = Array(log.entries[...last]) }
    }
    return longest
  }
}
