extension MoveLeadership: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(byName: encoder.known(supporters.ids) { $0 })
    encoder.encode(isOffered)
    encoder.encode(waiting)
    encoder.encode(unordered: memories.flatMap { $0.contents.elements })
    if !presumedSupporters.isEmpty { encoder.encode(byName: encoder.known(presumedSupporters.ids) { $0 }) }
    if !objectors.isEmpty { encoder.encode(byName: encoder.known(objectors.ids) { $0 }) }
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
