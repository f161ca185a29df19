import Raft

/// A state of the whole cluster between two macro steps.
package struct SystemState: Sendable {
  /// What voters granted, as long as a candidate can still use it.
  struct Grant: Hashable, Sendable {
    var term: UInt8
    var voter: UInt8
    var message: MessageID
  }

  /// The nodes' states, by column.
  var nodes = SIMD8<UInt32>()
  /// Each term's request for votes, plus 1; 0 while nobody has campaigned in it.
  var requests = SIMD8<UInt32>()
  /// Each term's log as its leader had it last, plus 1; 0 while nobody has won it.
  var logs = SIMD8<UInt32>()
  /// Each term's classic frontier, as its leader had it last.
  var commits = SIMD8<UInt8>()
  /// Each term's fast frontier, as its leader had it last.
  var fasts = SIMD8<UInt8>()
  /// The column of each term's candidate.
  var owners = SIMD8<UInt8>()
  /// Where each term's log stood before its leader was elected.
  var origins = SIMD8<UInt8>()
  /// The values that were committed, by index; 0 for none.
  var committed = SIMD8<UInt32>()
  /// The lowest terms in which a node knew them to be committed.
  var committedTerms = SIMD8<UInt8>()
  /// Which competing values were used, three bits for each index.
  var introduced: UInt32 = 0
  var crashes: UInt8 = 0
  var compactions: UInt8 = 0
  /// The highest term that anybody has campaigned in.
  var termLast: UInt8 = 1
  /// The terms whose candidate may still win, as bits.
  var electing: UInt8 = 0
  var grants: [Grant] = []
  /// The terms that somebody has led, as bits.
  var ledTerms: UInt8 = 0
  /// The messages that may arrive, where they do one by one, in an order of their own. Where disks are slow, the requests for votes that may
  /// still be answered, in the order of sending: a candidate's earlier life may have asked with another log.
  var inFlight: [MessageID] = []
  /// Votes of the fast track that were sent, where a rule that is switched off makes old ones count.
  var votes: [MessageID] = []
  /// The positions of the messages in flight that need not arrive next, as bits. It tells of the way here, and is no part of the state.
  var asleep: UInt64 = 0
}

extension SystemState {
  /// The crashes and compactions that there were. With fewer, more may follow.
  var spent: Spent { Spent(crashes: crashes, compactions: compactions) }

  /// What a voter granted in a term, the last grant first.
  func grants(of voter: NodeID, inTerm term: Int) -> [Grant] {
    grants.reversed().filter { Int($0.term) == term && NodeID($0.voter) == voter }
  }

  /// The voters that granted their votes in a term, as bits.
  func granters(inTerm term: Int) -> UInt8 {
    var voters: UInt8 = 0
    for grant in grants where Int(grant.term) == term { voters |= 1 << grant.voter }
    return voters
  }

  /// How many values of an index were used.
  func introducedCount(at index: Int) -> Int { Int(introduced >> (UInt32(index) * 3) & 7) }

  /// Notes the use of a value. Competitors are alike, so they are used in order.
  mutating func introduce(_ value: Int, at index: Int) {
    guard value >= introducedCount(at: index) else { return }
    let shift = UInt32(index) * 3
    introduced = introduced & ~(7 << shift) | UInt32(value + 1) << shift
  }
}

extension SystemState {
  mutating func addGrant(_ message: Envelope, _ id: MessageID) {
    let grant = Grant(term: UInt8(message.term.value), voter: UInt8(message.from.value), message: id)
    if message.to != message.from && !grants.contains(where: { $0.term == grant.term && $0.voter == grant.voter }) { grants.append(grant) }
  }

  /// The same where a voter may have answered several lives of a candidate.
  mutating func addAnotherGrant(_ message: Envelope, _ id: MessageID) {
    let grant = Grant(term: UInt8(message.term.value), voter: UInt8(message.from.value), message: id)
    if message.to != message.from && !grants.contains(grant) { grants.append(grant) }
  }

  mutating func addVote(_ id: MessageID) {
    if !votes.contains(id) { votes.append(id) }
  }
}

extension SystemState {
  /// The same state in the numbers of another table.
  func renumbered(from other: NodeTable, into table: inout NodeTable, _ known: inout KnownNumbers) -> SystemState {
    var state = self
    for column in 0..<table.nodeCount { state.nodes[column] = known.nodeState(nodes[column], of: other, in: &table) }
    for term in 1...Int(termLast) {
      if requests[term] > 0 { state.requests[term] = known.message(requests[term] - 1, of: other, in: &table) + 1 }
      if logs[term] > 0 { state.logs[term] = known.log(logs[term] - 1, of: other, in: &table) + 1 }
    }
    for position in grants.indices { state.grants[position].message = known.message(grants[position].message, of: other, in: &table) }
    for position in inFlight.indices { state.inFlight[position] = known.message(inFlight[position], of: other, in: &table) }
    for position in votes.indices { state.votes[position] = known.message(votes[position], of: other, in: &table) }
    return state
  }
}
