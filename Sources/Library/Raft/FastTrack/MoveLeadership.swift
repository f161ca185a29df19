/// The leader's state for moving the losers of collisions (rule E10). It is empty without `ProtocolRules.movesLosers`.
package struct MoveLeadership: Hashable, Sendable {
  /// A proposal that a transfer or a full log keeps the leader from appending.
  package struct Waiting: Hashable, Sendable {
    package fileprivate(set) var entry: Entry
    fileprivate var ticksLeft: Int
  }

  /// The other members whose latest response said that they have the setting.
  package internal(set) var supporters = NodeIDSet()
  /// The other members that have not answered this leader, and that an earlier leader's offer covered.
  package internal(set) var presumedSupporters = NodeIDSet()
  package internal(set) var isOffered: Bool = false
  package internal(set) var waiting: [Waiting] = []
  private var memories: [MoveMemory] = []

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

  /// Drops the proposals that are no longer retransmitted, as rule E5 does for slots.
  mutating func ageWaiting() {
    for position in waiting.indices { waiting[position].ticksLeft -= 1 }
    waiting.removeAll { $0.ticksLeft <= 0 }
  }
}

extension MoveLeadership: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(byName: encoder.known(supporters.ids) { $0 })
    encoder.encode(isOffered)
    encoder.encode(waiting)
    encoder.encode(unordered: memories.flatMap { $0.contents.elements })
    if !presumedSupporters.isEmpty { encoder.encode(byName: encoder.known(presumedSupporters.ids) { $0 }) }
  }
}

extension MoveLeadership.Waiting: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(entry)
    if !encoder.omits(.clocks) { encoder.encode(ticksLeft) }
  }
}

extension MoveLeadership: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&supporters)
    archive.serialize(&isOffered)
    archive.serialize(&waiting, blank: Waiting(entry: Entry(), ticksLeft: 0)) {
      $0.serialize(&$1.entry)
      $0.serialize(natural: &$1.ticksLeft)
    }
    archive.serialize(&memories, blank: MoveMemory(proposer: noNode))
  }
}
