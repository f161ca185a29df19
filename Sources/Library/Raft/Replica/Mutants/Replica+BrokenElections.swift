/// Mutants that violate the rules of elections.
extension BrokenRules {
  /// Injects bugs for tests: lets a learner, or a node with a pending snapshot, campaign. A correct node gets `standing` back.
  @inline(__always)
  func mutated(_ standing: MemberStanding) -> MemberStanding {
    var standing: MemberStanding = standing
    if contains(.learnerCampaigns) { standing.isVoter = true }
    if contains(.campaignBeforeSnapshotInstalled) { standing.awaitsSnapshot = false }
    return standing
  }

  /// Injects bugs for tests: skips some of the checks before a vote is granted. A correct node gets `request` back.
  func mutated(_ request: VoteRequest) -> VoteRequest {
    var request: VoteRequest = request
    if contains(.severalVotesInTerm) { request.isVoteFree = true }
    if contains(.logsNotCompared) { request.isLogUpToDate = true }
    if contains(.belowCompactedGranted) { request.lacksCompactedEntries = false }
    return request
  }

  /// Injects a bug for tests: counts a refused vote as granted. A correct node gets `isGranted` back.
  func mutated(isGranted: Bool) -> Bool { isGranted || contains(.refusalCountsAsGrant) }

  /// Injects bugs for tests: a new campaign keeps the votes or the reported entries of the previous one. A correct node gets `candidacy`
  /// back.
  func mutated(_ candidacy: Candidacy, after older: RoleState) -> Candidacy {
    var candidacy: Candidacy = candidacy
    if contains(.olderGrantsKept), let kept: CampaignVotes = older.votes { candidacy.votes = kept }
    if contains(.olderReportsKept), case .candidate(let previous) = older { candidacy.reports = previous.reports }
    return candidacy
  }

  /// Injects bugs for tests: a node takes the commit index from an election message although it leads, or has another entry there. A
  /// correct node gets `shared` back.
  func mutated(_ shared: SharedCommit) -> SharedCommit {
    var shared: SharedCommit = shared
    if contains(.leaderTakesSharedCommit) { shared.isLeader = false }
    if contains(.sharedCommitUnmatched) { shared.hasSameEntry = true }
    return shared
  }

  /// Injects bugs for tests: a node that learns of a commit from a pre-vote message overlooks the sender's term. A correct node gets
  /// `senderTerm` back.
  func mutated(senderTerm: Term?, of message: Message) -> Term? {
    let isOverlooked: Bool = message.kind == .preVote ? contains(.sharedCommitKeepsTerm) : contains(.grantedCommitKeepsTerm)
    return isOverlooked ? nil : senderTerm
  }
}

extension Replica {
  /// Returns the candidate's last index, above which a voter reports its entries. For tests, it injects a bug that reports nothing with a
  /// repeated vote, and takes off what a faulty candidate has overstated.
  func mutated(_ lastIndex: LogIndex, in request: Message) -> LogIndex {
    if broken.isSound { return lastIndex }
    if broken.contains(.repeatedGrantWithoutHints) && vote == request.from { return max(log.lastIndex, slots.lastIndex) }
    return lastIndex - request.overclaim
  }
}
