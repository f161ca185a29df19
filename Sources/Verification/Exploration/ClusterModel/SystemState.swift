import Raft
import StateSearch

/// The state of the whole cluster between two steps.
package struct SystemState: Sendable {
  /// A vote response that grants the vote. It is kept for as long as the candidate can still use it.
  struct Grant: Hashable, Sendable {
    var term: UInt8
    var voter: UInt8
    var message: MessageID
  }

  /// The ID of each node's interned state, indexed by node ID minus 1. The search calls this index the node's column.
  var nodes = SIMD8<UInt32>()
  /// For each term, the interned ID of the candidate's vote request, stored as the ID plus 1. Zero if no node has campaigned in that term,
  /// or if normalization has cleared the request.
  var requests = SIMD8<UInt32>()
  /// For each term, the interned ID of the leader's latest log, stored as the ID plus 1. Zero if the term has had no leader, or if
  /// normalization has cleared the log.
  var logs = SIMD8<UInt32>()
  /// The latest commit index of each term's leader.
  var commits = SIMD8<UInt8>()
  /// For each term, the leader's latest fast commit index.
  var fasts = SIMD8<UInt8>()
  /// For each term, the node that campaigned in it, stored as the node ID minus 1.
  var owners = SIMD8<UInt8>()
  /// For each term, the candidate's last log index at the time it campaigned.
  var origins = SIMD8<UInt8>()
  /// For each log index, the code (see ``Content``) of the value committed there, or 0 if none is.
  var committed = SIMD8<UInt32>()
  /// For each log index, the lowest term in which any node knew that the index was committed.
  var committedTerms = SIMD8<UInt8>()
  /// The number of distinct values proposed so far for each log index, packed into three bits per index.
  var introduced: UInt32 = 0
  var crashes: UInt8 = 0
  var compactions: UInt8 = 0
  /// The highest term in which any node has campaigned.
  var termLast: UInt8 = 1
  /// A bitmask of the terms whose candidate can still win.
  var electing: UInt8 = 0
  var grants: [Grant] = []
  /// A bitmask of the terms that have had a leader.
  var ledTerms: UInt8 = 0
  /// In a single-message search, the messages that can be delivered, in canonical order.
  ///
  /// In a macro-step search with slow disks, the vote requests that can still be answered, in the order they were sent. A term can have
  /// several, because a candidate may campaign again with a different log after a restart.
  var inFlight: [MessageID] = []
  /// The fast votes sent so far. Only tracked for the mutant that counts votes from older terms.
  var votes: [MessageID] = []
  /// What proposers may still count toward a direct commit, in canonical order.
  var testimonies: [Testimony] = []
  /// The sleep set for partial-order reduction: a bitmask of the positions in `inFlight` whose messages need not be delivered next, because
  /// another delivery order reaches the same states. The set depends on the path to this state, so it is ignored when states are compared.
  var asleep: UInt64 = 0
}

extension SystemState {
  /// The number of crashes and compactions used so far, which count against the search's bounds.
  var budgetUsed: BudgetUsed { BudgetUsed(crashes: crashes, compactions: compactions) }

  /// Returns the votes that `voter` has granted in `term`, newest first.
  func grants(of voter: NodeID, inTerm term: Int) -> [Grant] {
    grants.reversed().filter { Int($0.term) == term && NodeID($0.voter) == voter }
  }

  /// Returns a bitmask of the voters that granted their vote in a term.
  func granters(inTerm term: Int) -> UInt8 {
    var voters: UInt8 = 0
    for grant in grants where Int(grant.term) == term { voters |= 1 << grant.voter }
    return voters
  }

  /// Returns the number of distinct values proposed for `index` so far.
  func introducedCount(at index: Int) -> Int { Int(introduced >> (UInt32(index) * 3) & 7) }

  /// Records that `value` has been proposed at `index`. Values are interchangeable, so the search introduces them in the order x, y, z.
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

  /// Records a granted vote. Unlike `addGrant`, this method can store several grants from one voter in the same term, because a voter may
  /// answer a candidate both before and after a restart.
  mutating func addAnotherGrant(_ message: Envelope, _ id: MessageID) {
    let grant = Grant(term: UInt8(message.term.value), voter: UInt8(message.from.value), message: id)
    if message.to != message.from && !grants.contains(grant) { grants.append(grant) }
  }

  mutating func addVote(_ id: MessageID) {
    if !votes.contains(id) { votes.append(id) }
  }
}

extension SystemState {
  /// Returns a copy of the state whose interned IDs refer to `table` instead of `other`.
  func renumbered(from other: NodeTable, into table: inout NodeTable, _ known: inout IDMapping) -> SystemState {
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
