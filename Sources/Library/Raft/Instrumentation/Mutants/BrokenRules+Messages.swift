/// Describes how the disabled rules change which messages a node accepts and sends. Both the node and the state-space searches use these
/// properties, so a search never prunes a message that a node would act on.
extension BrokenRules {
  /// Whether a proposal overwrites the self-approved entry at its index.
  @inline(__always)
  package var overwritesSlots: Bool { contains(.slotOverwritten) }

  /// Whether a demoted entry gives way to the self-approved entry that its index had before.
  var restoresFormerSlots: Bool { contains(.formerSlotContentWins) }

  /// Whether a bug injected for tests makes the node process messages of this kind from an earlier term.
  package func acceptsOlderTerm(of kind: MessageKind) -> Bool {
    switch kind {
    case .fastVote: contains(.votesOfOlderTermsCount)
    case .voteResponse: contains(.grantsOfOlderTermsCount)
    case .appendResponse: contains(.acknowledgementsOfOlderTermsCount)
    case .preVote: contains(.olderPreVotesHeard)
    case .append: contains(.appendsOfOlderTermsTaken)
    default: false
    }
  }

  /// Whether a bug injected for tests sends messages of this kind before the state they depend on is durable.
  @inline(__always)
  package func sendsBeforeDurable(_ kind: MessageKind) -> Bool { !isEmpty && mutantSendsBeforeDurable(kind) }

  private func mutantSendsBeforeDurable(_ kind: MessageKind) -> Bool {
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
