/// The leader's state for moving the losers of collisions (rule E10). It is empty without `ProtocolRules.movesLosers`.
package struct MoveLeadership: Hashable, Sendable {
  /// A proposal that a transfer or a full log keeps the leader from appending.
  package struct Waiting: Hashable, Sendable {
    package internal(set) var entry: Entry
    var ticksLeft: Int
  }

  /// The other members whose latest response said that they have the setting.
  package internal(set) var supporters = NodeIDSet()
  /// The other members that have not answered this leader, and that an earlier leader's offer covered.
  package internal(set) var presumedSupporters = NodeIDSet()
  package internal(set) var isOffered: Bool = false
  package internal(set) var waiting: [Waiting] = []
  var memories: [MoveMemory] = []

  func verdict(on content: ContentID) -> MoveMemory.Verdict {
    memories.first { $0.proposer == content.node }?.verdict(on: content) ?? .open
  }

  /// Remembers the ID of a moved entry, or of a proposal that will never have one.
  mutating func remember(_ content: ContentID) {
    let position: Int = memories.firstIndex { $0.proposer == content.node } ?? memories.count
    if position == memories.count { memories.append(MoveMemory(proposer: content.node)) }
    memories[position].insert(content)
  }

  /// Keeps a proposal for `ticks` ticks from now. If there is no room, its retransmission brings it back.
  mutating func keep(_ entry: Entry, ticks: Int, countMax: Int) {
    if let position: Int = waiting.firstIndex(where: { $0.entry.content == entry.content }) {
      waiting[position].ticksLeft = ticks
    } else if waiting.count < countMax {
      waiting.append(Waiting(entry: entry, ticksLeft: ticks))
    }
  }

  /// Drops the proposals that are no longer retransmitted, just as a slot goes stale (rule E5).
  mutating func ageWaiting() {
    for position in waiting.indices { waiting[position].ticksLeft -= 1 }
    waiting.removeAll { $0.ticksLeft <= 0 }
  }
}
