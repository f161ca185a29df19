extension FastLeadership: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(noop)
    encoder.encode(barrier)
    encoder.encode(possibleEntries)
    encoder.encode(wantedThrough)
    encoder.encode(undecided)
    // Symmetry reduction swaps values between proposers, so it cannot keep a record by proposer.
    if !newestDecided.isEmpty && encoder.aliases == nil { encoder.encode(newestDecided) }
  }
}

extension FastLeadership: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(counter: &noop)
    archive.serialize(counter: &barrier)
    archive.serialize(&possibleEntries)
    archive.serialize(counter: &wantedThrough)
    archive.serialize(&undecided)
    archive.serialize(&wasOpen)
  }
}
