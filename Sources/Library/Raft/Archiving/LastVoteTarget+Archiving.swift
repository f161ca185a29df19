extension LastVoteTarget: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(term)
    encoder.encode(leader)
  }
}

extension LastVoteTarget: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&term)
    archive.serialize(&leader)
  }
}
