extension PendingMove: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(term)
    encoder.encode(hasLostIndex)
    encoder.encode(mayBeInSnapshot)
  }
}

extension PendingMove: StateArchivable {
  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&term)
    archive.serialize(&hasLostIndex)
    archive.serialize(&mayBeInSnapshot)
  }
}
