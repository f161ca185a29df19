/// The leader's state for *moves*: when two fast proposals collide at an index, it appends the loser at the end of its log (rule E10). It
/// is empty without `ProtocolRules.movesLosers`.
package struct MoveLeadership: Hashable, Sendable {
  /// A proposal that a transfer or a full log keeps the leader from appending.
  package struct Waiting: Hashable, Sendable {
    package internal(set) var entry: Entry
    var ticksLeft: Int
  }

  /// The other members whose latest response said that they have the setting.
  package internal(set) var supporters = NodeIDSet()
  /// The other members whose latest response said that they lack it.
  package internal(set) var objectors = NodeIDSet()
  /// Only in replays of 0.11 and earlier: the silent members that an earlier leader's offer covered.
  package internal(set) var presumedSupporters = NodeIDSet()
  package internal(set) var isOffered: Bool = false
  package internal(set) var waiting: [Waiting] = []
  var memories: [MoveMemory] = []

  /// Notes whether a member has answered with the setting, and returns whether that is news.
  mutating func noteAnswer(of member: NodeID, supports: Bool) -> Bool {
    let isKnown: Bool = supports ? supporters.contains(member) : objectors.contains(member)
    if isKnown { return false }
    supporters.remove(member)
    objectors.remove(member)
    if supports { supporters.insert(member) } else { objectors.insert(member) }
    return true
  }

  /// Forgets the answers of all nodes but `members`.
  mutating func keepAnswers(of members: [NodeID]) {
    supporters = NodeIDSet(members.filter(supporters.contains))
    objectors = NodeIDSet(members.filter(objectors.contains))
    presumedSupporters = NodeIDSet(members.filter(presumedSupporters.contains))
  }

  /// Whether this leader has already moved the proposal to a later index, or has refused to.
  func verdict(on content: ContentID) -> MoveMemory.Verdict {
    memories.first { $0.proposer == content.node }?.verdict(on: content) ?? .open
  }

  /// Records that a proposal was moved (its ID then has the mark of a moved entry) or refused, so that a resent one is not appended twice.
  mutating func remember(_ content: ContentID) {
    let position: Int = memories.firstIndex { $0.proposer == content.node } ?? memories.count
    if position == memories.count { memories.append(MoveMemory(proposer: content.node)) }
    memories[position].insert(content)
  }

  /// Queues a losing proposal that the leader cannot append yet, for `ticks` ticks from now. If the queue is full, the proposer's
  /// retransmission brings it back.
  mutating func keep(_ entry: Entry, ticks: Int, countMax: Int) {
    if let position: Int = waiting.firstIndex(where: { $0.entry.content == entry.content }) {
      waiting[position].ticksLeft = ticks
    } else if waiting.count < countMax {
      waiting.append(Waiting(entry: entry, ticksLeft: ticks))
    }
  }

  /// Ages the queued proposals by one tick, and drops those whose proposers have stopped resending them.
  mutating func ageWaiting() {
    for position in waiting.indices { waiting[position].ticksLeft -= 1 }
    waiting.removeAll { $0.ticksLeft <= 0 }
  }
}
