extension Replica {
  /// Whether the node may campaign: it must be a voter and have no pending snapshot.
  var isPromotable: Bool {
    guard let position = tracker.progress.position(of: id) else { return false }
    let standing = MemberStanding(isVoter: !tracker.progress[at: position].isLearner, awaitsSnapshot: log.hasNextOrInProgressSnapshot)
    return broken.mutated(standing).mayCampaign
  }

  /// Starts a campaign if the node is eligible.
  mutating func hup(_ kind: CampaignKind) {
    if role == .leader {
      note(.debug, "\(name) ignoring MsgHup because already leader")
      return
    }
    if !isPromotable {
      note(.warning, "\(name) is unpromotable and can not campaign")
      return
    }
    // An unapplied membership change means that the node would ask the wrong voters. The changes of a bootstrap are exempt, because
    // `bootstrap(peers:)` has already put them into effect.
    if mustApplyChangeBeforeCampaign && !hasOnlyFoundingChanges {
      note(.warning, "\(name) cannot campaign at term \(term) since there are still pending configuration changes to apply")
      return
    }
    if kind != .transfer && hasPromisedNotToCampaign {
      note(.warning, "\(name) cannot campaign at term \(term) since a lease may not have expired (remaining ticks: \(promiseTicks))")
      return
    }
    note(.info, "\(name) is starting a new election at term \(term)")
    campaign(kind)
  }

  /// Rule R14.5: a node that has not applied a committed membership change would ask the wrong voters.
  private var mustApplyChangeBeforeCampaign: Bool {
    hasUnappliedConfChanges(through: log.knownCommit) && !broken.contains(.campaignWithUnappliedConfChange)
  }

  /// Whether the node has promised, for the leader's lease, to elect nobody else yet. A candidate's vote for itself would break that (rule
  /// T1).
  private var hasPromisedNotToCampaign: Bool { promiseTicks > 0 && !broken.contains(.campaignDespitePromise) }

  /// Whether there is a configuration change after the applied index, up to `index`. After a restart with the fast track enabled, `applied`
  /// may exceed the highest index known to be committed. In that case, there are no entries to check.
  func hasUnappliedConfChanges(through index: LogIndex) -> Bool {
    let last = min(index, log.lastIndex)
    var first = log.applied + 1
    if first > last { return false }
    // A snapshot that is not applied yet may hide a change.
    if first < log.firstIndex || log.confChanges.containsAny(from: first, through: last) { return true }
    let lastUnknown: LogIndex = min(last, log.confChanges.unknownThrough)
    while first <= lastUnknown {
      // Scan in pages to avoid loading a long tail into memory at once.
      guard let page = try? log.slice(from: first, to: lastUnknown + 1, sizeInBytesMax: 1 << 16), let end = page.last else { return true }
      if page.contains(where: { $0.kind.isConfChange }) { return true }
      first = end.index + 1
    }
    return false
  }

  /// Requests votes from all voters.
  mutating func campaign(_ kind: CampaignKind) {
    let request: MessageKind
    let campaignTerm: Term
    if kind == .preElection {
      becomePreCandidate()
      request = .preVote
      // Pre-votes are requested for the next term, without incrementing the current one.
      campaignTerm = term + 1
    } else {
      becomeCandidate()
      request = .vote
      campaignTerm = term
    }
    let last = lastLeaderApproved
    record(.campaignStarted(term: campaignTerm, preVote: kind == .preElection, last: last))
    for voter in tracker.voterNodes {
      if voter == id {
        // The node's own vote counts only once it is durable, so it is delivered as a message after the write.
        send(Message(kind: request.voteResponseKind, to: id, term: campaignTerm))
        continue
      }
      note(
        .info,
        "\(name) [logterm: \(last.term), index: \(last.index)] sent \(request) request to \(voter.hexadecimalName) at term \(term)")
      var message = Message(kind: request, to: voter, term: campaignTerm, logTerm: last.term, index: last.index)
      if kind == .transfer { message.context = CampaignKind.transferContext }
      // This is 0 unless a test has injected a bug.
      message.overclaim = last.index - log.lastIndex
      send(message)
    }
  }

  /// Becomes a follower in a vote request's term, but keeps the election timer running if the vote will be refused (rule E11). Otherwise a
  /// node that can never win, but times out first, would keep the others from ever campaigning.
  mutating func enterTerm(ofVoteRequest request: Message) {
    let elapsed: Int = electionElapsed
    let timeout: Int = randomizedElectionTimeout
    becomeFollower(term: request.term, leader: noNode)
    let candidateLast = EntryPosition(term: request.logTerm, index: request.index)
    guard voteRefusal(request, candidateLast: candidateLast, ownLast: lastLeaderApproved) != nil else { return }
    electionElapsed = elapsed
    randomizedElectionTimeout = timeout
  }

  /// Responds to a vote or pre-vote request.
  mutating func handleVoteRequest(_ message: Message) {
    let candidateLast = EntryPosition(term: message.logTerm, index: message.index)
    let ownLast = lastLeaderApproved
    let isPreVote = message.kind == .preVote
    if let refusal = voteRefusal(message, candidateLast: candidateLast, ownLast: ownLast) {
      logVote("rejected", message, ownLast: ownLast, preposition: "from")
      record(
        .voteRefused(
          candidate: message.from, term: message.term, preVote: isPreVote, reason: refusal, candidateLast: candidateLast,
          ownLast: ownLast))
      send(Message(kind: message.kind.voteResponseKind, to: message.from, term: term, reject: true))
      return
    }
    logVote("cast", message, ownLast: ownLast, preposition: "for")
    if isPreVote {
      // Respond with the request's term. This node's term may be lower, and the candidate would then ignore the response.
      send(Message(kind: .preVoteResponse, to: message.from, term: message.term))
      if broken.contains(.preVoteTakesVote) { vote = message.from }
      record(
        .voteGranted(
          candidate: message.from, term: message.term, preVote: true, candidateLast: candidateLast, ownLast: ownLast, hints: 0))
      return
    }
    let hints: [Entry]
    do { hints = fastPath ? try self.hints(above: mutated(candidateLast.index, in: message)) : [] } catch {
      // A node that cannot report its entries must not vote (rule R9). The candidate will ask again in its next campaign.
      return handleReadFailure("the entries that a vote must report", error)
    }
    grantVote(to: message.from, term: message.term, hints: hints)
    electionElapsed = 0
    vote = message.from
    record(
      .voteGranted(
        candidate: message.from, term: message.term, preVote: false, candidateLast: candidateLast, ownLast: ownLast, hints: hints.count))
  }

  /// Returns why the node refuses a vote or pre-vote, or nil if it grants it.
  private func voteRefusal(_ message: Message, candidateLast: EntryPosition, ownLast: EntryPosition) -> VoteRefusal? {
    let isFuturePreVote: Bool = message.kind == .preVote && message.term > term
    let request = VoteRequest(
      isVoteFree: vote == message.from || (vote == noNode && leader == noNode) || isFuturePreVote,
      isLogUpToDate: candidateLast.isUpToDate(with: ownLast), lacksCompactedEntries: fastPath && candidateLast.index + 1 < log.firstIndex)
    let facts: VoteRequest = broken.mutated(request)
    if !facts.isVoteFree { return vote == noNode ? .leaderKnown(leader) : .votedFor(vote) }
    if !facts.isLogUpToDate { return .logNotUpToDate }
    return facts.lacksCompactedEntries ? .belowCompacted(log.firstIndex - 1) : nil
  }

  /// The position by which elections compare logs: the last log entry. Fast proposals in the slots beyond it don't count (rule R8).
  private var lastLeaderApproved: EntryPosition {
    guard broken.contains(.slotsCountAsLog), let slot = slots.entries.last else { return log.lastPosition }
    return EntryPosition(term: max(slot.term, log.lastPosition.term), index: max(slot.index, log.lastIndex))
  }

  private func logVote(_ verb: String, _ message: Message, ownLast: EntryPosition, preposition: String) {
    note(
      .info,
      "\(name) [logterm: \(ownLast.term), index: \(ownLast.index), vote: \(vote.hexadecimalName)] \(verb) \(message.kind) \(preposition) "
        + "\(message.from.hexadecimalName) [logterm: \(message.logTerm), index: \(message.index)] at term \(term)")
  }

  /// Handles a vote or pre-vote response.
  mutating func handleVoteResponse(_ message: Message) {
    guard let votes = votes(with: message) else { return }
    let tally = poll(message, votes)
    note(.info, "\(name) has received \(tally.granted) \(message.kind) votes and \(tally.rejected) vote rejections")
    switch tally.result {
    case .won:
      if role == .preCandidate {
        campaign(.election)
      } else if !fastPath || votes.vote(of: id) == true || broken.contains(.ledBeforeOwnVoteDurable) {
        // With the fast track, a candidate must wait for its own vote, because recovery also uses the candidate's entries (rule R10). With
        // asynchronous writes, that vote may arrive last. Until it arrives, neither the candidate's term nor its incarnation (the start
        // count used in its content IDs) is durable.
        becomeLeader()
        withLeadership { $0.broadcastAppend(&$1) }
      }
    case .lost:
      // Stay in this node's current term. Don't use the message's term, because a pre-vote response can carry a future term.
      becomeFollower(term: term, leader: noNode)
    case .pending: break
    }
  }

  /// Records a response in the current campaign.
  ///
  /// - Returns: The votes received so far, or nil if this response cannot be counted yet.
  private mutating func votes(with message: Message) -> CampaignVotes? {
    let isGranted: Bool = broken.mutated(isGranted: !message.reject)
    switch state {
    case .preCandidate(var votes):
      votes.record(message.from, granted: isGranted)
      state = .preCandidate(votes)
      return votes
    case .candidate(var candidacy):
      // Clear `state` temporarily, so that `candidacy` is uniquely referenced and mutating it doesn't copy the voters' reports.
      state = .follower
      defer { state = .candidate(candidacy) }
      // Rule R9: a granted vote counts only once all the entries reported with it have arrived. Rejections report no entries.
      let awaitsParts: Bool = fastPath && !message.reject && !candidacy.add(message)
      if awaitsParts && !broken.contains(.grantCountsInParts) { return nil }
      candidacy.votes.record(message.from, granted: isGranted)
      return candidacy.votes
    case .follower, .leader, .leading: return nil
    }
  }

  /// Counts the votes so far, after the response `message` has been added to them.
  private mutating func poll(_ message: Message, _ votes: CampaignVotes) -> (granted: Int, rejected: Int, result: VoteResult) {
    let voter = message.from.hexadecimalName
    if message.reject {
      note(.info, "\(name) received \(message.kind) rejection from \(voter) at term \(term)")
    } else {
      note(.info, "\(name) received \(message.kind) from \(voter) at term \(term)")
    }
    var tally = tracker.tally(votes)
    tally.result = mutated(tally.result, of: votes)
    if config.recordsDecisions {
      record(
        .pollCounted(
          voter: message.from, granted: !message.reject, preVote: message.kind == .preVoteResponse, count: count(votes.vote(of:))))
    }
    return tally
  }
}

/// What decides whether a member may campaign.
struct MemberStanding {
  var isVoter: Bool
  var awaitsSnapshot: Bool

  var mayCampaign: Bool { isVoter && !awaitsSnapshot }
}

/// What decides whether a node grants its vote.
struct VoteRequest {
  /// Whether the node has voted for no other candidate in the term, and knows no leader of it.
  var isVoteFree: Bool
  /// Whether the candidate's log is at least as up to date as the node's.
  var isLogUpToDate: Bool
  /// Whether the candidate's log ends before the node's compacted entries do. The node could not report those (rule R12).
  var lacksCompactedEntries: Bool
}

extension MessageKind {
  /// The response kind for this vote or pre-vote request.
  var voteResponseKind: MessageKind { self == .preVote ? .preVoteResponse : .voteResponse }
}
