/// When a node last voted for all of its slots. The same leader need not hear the same again; it asks by repeating the proposal.
struct VotingOccasion: Hashable, Sendable {
  var term: Term
  var leader: NodeID
}

extension VotingOccasion: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(term)
    encoder.encode(leader)
  }
}

extension VotingOccasion: StateArchivable {
  package mutating func pass(through archive: inout some StateArchive) {
    archive.pass(&term)
    archive.pass(&leader)
  }
}
