/// The term and leader for which a node last voted for all of its slots. This avoids resending the same votes; lost votes are recovered
/// when the proposal is retransmitted.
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
