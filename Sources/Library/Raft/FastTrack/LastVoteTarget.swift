/// The term and leader to which a node last sent the votes for all of its self-approved entries. Remembering the term and leader avoids
/// sending the same votes again. Lost votes are recovered when the proposer retransmits.
struct LastVoteTarget: Hashable, Sendable {
  var term: Term
  var leader: NodeID
}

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
