/// Mutants that mishandle a proposal.
extension Replica {
  /// Injects bugs for tests into what a proposer does after its proposal has lost its index. A correct node gets `loss` back.
  func mutated(_ loss: ProposalLoss) -> ProposalLoss {
    var loss: ProposalLoss = loss
    if broken.contains(.handoverFollowsLostIndex) { loss.mayBeMoved = false }
    if broken.contains(.loserAimsAgain) { loss.response = policies.retry }
    return loss
  }

  /// Injects the bug `ownSlotUnwritten` for tests: a proposer puts its new proposals into its slots, but only in memory.
  mutating func holdWithoutWriting(_ proposals: [Entry]) {
    for proposal in proposals {
      slots.holdWithoutWriting(Entry(term: term, index: proposal.index, insertedBy: .self, content: proposal.content, data: proposal.data))
      refreshSlot(at: proposal.index)
    }
  }
}

extension BrokenRules {
  /// Injects a bug for tests: a node forgets its count of starts, and so reuses content IDs. A correct node gets `incarnation` back.
  func mutated(incarnation: UInt64) -> UInt64 { contains(.incarnationForgotten) ? 1 : incarnation }
}
