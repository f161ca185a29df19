/// The term and leader to which a node last sent the votes for all of its self-approved entries. Remembering the term and leader avoids
/// sending the same votes again. Lost votes are recovered when the proposer retransmits.
struct LastVoteTarget: Hashable, Sendable {
  var term: Term
  var leader: NodeID
}
