/// The node that a classic proposal came from, and what it wants to hear about its entries.
struct ProposalSource {
  let node: NodeID
  /// The node's number for the first entry (rule D4).
  let number: UInt64?
  let wantsDirectCommit: Bool

  init(of proposal: Message) {
    node = proposal.from
    number = proposal.proposalNumber
    wantsDirectCommit = proposal.wantsDirectCommit
  }
}
