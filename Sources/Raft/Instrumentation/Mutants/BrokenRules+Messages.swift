/// What mutants hear and send. Searches ask the same, to leave out only what no node would notice.
extension BrokenRules {
  /// Whether a proposal is taken although its slot is filled.
  @inline(__always)
  package var overwritesSlots: Bool { contains(.slotOverwritten) }

  /// Whether messages of this kind are heard although their term is over.
  package func hearsOlderTerm(of kind: MessageKind) -> Bool {
    switch kind {
    case .fastVote: contains(.votesOfOlderTermsCount)
    case .voteResponse: contains(.grantsOfOlderTermsCount)
    case .appendResponse: contains(.acknowledgementsOfOlderTermsCount)
    case .preVote: contains(.olderPreVotesHeard)
    case .append: contains(.appendsOfOlderTermsTaken)
    default: false
    }
  }

  /// Whether messages of this kind leave before what they promise is durable.
  @inline(__always)
  package func leavesEarly(_ kind: MessageKind) -> Bool { !isEmpty && leavesEarlyWhenBroken(kind) }

  private func leavesEarlyWhenBroken(_ kind: MessageKind) -> Bool {
    switch kind {
    case .vote: contains(.voteRequestBeforeDurable)
    case .fastVote: contains(.voteBeforeDurable)
    case .voteResponse: contains(.grantBeforeDurable)
    case .appendResponse: contains(.acknowledgementBeforeDurable)
    case .fastProposal: contains(.namedBeforeIncarnationDurable)
    default: false
    }
  }
}
