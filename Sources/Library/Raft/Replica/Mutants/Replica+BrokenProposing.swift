/// Mutants that mishandle a proposal.
extension Replica {
  func mutated(_ loss: ProposalLoss) -> ProposalLoss {
    var loss: ProposalLoss = loss
    if broken.contains(.handoverFollowsLostIndex) { loss.mayBeMoved = false }
    if broken.contains(.loserAimsAgain) { loss.response = policies.retry }
    return loss
  }
}

extension BrokenRules {
  /// Returns a starting node's count of starts, which is part of its content IDs.
  func mutated(incarnation: UInt64) -> UInt64 { contains(.incarnationForgotten) ? 1 : incarnation }
}
