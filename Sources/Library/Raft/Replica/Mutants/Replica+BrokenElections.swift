/// Mutants that violate the rules of elections.
extension BrokenRules {
  @inline(__always)
  func mutated(_ standing: MemberStanding) -> MemberStanding {
    var standing: MemberStanding = standing
    if contains(.learnerCampaigns) { standing.isVoter = true }
    if contains(.campaignBeforeSnapshotInstalled) { standing.awaitsSnapshot = false }
    return standing
  }

  func mutated(_ request: VoteRequest) -> VoteRequest {
    var request: VoteRequest = request
    if contains(.severalVotesInTerm) { request.isVoteFree = true }
    if contains(.logsNotCompared) { request.isLogUpToDate = true }
    if contains(.belowCompactedGranted) { request.lacksCompactedEntries = false }
    return request
  }

  func mutated(isGranted: Bool) -> Bool { isGranted || contains(.refusalCountsAsGrant) }

  /// Returns a new candidacy, or one that has kept the votes or the reports of the previous campaign.
  func mutated(_ candidacy: Candidacy, after older: RoleState) -> Candidacy {
    var candidacy: Candidacy = candidacy
    if contains(.olderGrantsKept), let kept: CampaignVotes = older.votes { candidacy.votes = kept }
    if contains(.olderReportsKept), case .candidate(let previous) = older { candidacy.reports = previous.reports }
    return candidacy
  }

  func mutated(_ shared: SharedCommit) -> SharedCommit {
    var shared: SharedCommit = shared
    if contains(.leaderTakesSharedCommit) { shared.isLeader = false }
    if contains(.sharedCommitUnmatched) { shared.hasSameEntry = true }
    return shared
  }

  /// Returns the term that a message of the pre-vote round reveals, unless a mutant overlooks it.
  func mutated(senderTerm: Term?, of message: Message) -> Term? {
    let isOverlooked: Bool = message.kind == .preVote ? contains(.sharedCommitKeepsTerm) : contains(.grantedCommitKeepsTerm)
    return isOverlooked ? nil : senderTerm
  }
}

extension Replica {
  /// Returns the last index of the candidate that has sent a vote request. The voter reports the entries above it.
  func mutated(_ lastIndex: LogIndex, in request: Message) -> LogIndex {
    if broken.isSound { return lastIndex }
    if broken.contains(.repeatedGrantWithoutHints) && vote == request.from { return max(log.lastIndex, slots.lastIndex) }
    return lastIndex - request.overclaim
  }
}
