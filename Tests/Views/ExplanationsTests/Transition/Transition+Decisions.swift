import Raft
import Simulation

@testable import Explanations

extension Transition {
  func holds(_ decision: Decision, of id: NodeID) -> Bool {
    func isLogged(_ index: LogIndex, _ content: ContentID) -> Bool { now(id) { $0.log.entry(at: index)?.content == content } }
    func has(_ node: NodeID, _ index: LogIndex, _ content: ContentID) -> Bool {
      [before, after].contains { $0.node(node)?.entry(at: index)?.content == content }
    }
    var answers: [Election.Answer] { after.elections.elections.last { $0.candidate == id }?.answers ?? [] }
    switch decision {
    case .roleChanged(let role, let term, let leader):
      let isLast: Bool = record.facts.last { if case .decision(id, .roleChanged) = $0 { true } else { false } } == .decision(id, decision)
      return !was(id) { $0.term > term } && (!isLast || now(id) { $0.role == role && $0.term == term && $0.leader == leader ?? $0.leader })
        && (role != .leader || ever(id) { replica in replica.count { mayHaveVoted($0, for: id, in: term) }.isReached })
    case .campaignStarted(let term, let preVote, let last):
      return was(id) { comparedPosition(of: $0) == last && $0.term < term } && (preVote || now(id) { $0.term >= term && $0.vote == id })
    case .voteGranted(let candidate, let term, let preVote, let candidateLast, let ownLast, let hints):
      let logEnd: LogIndex = candidateLast.index - (isBroken(.slotsCountAsLog) ? message?.rejectHint ?? 0 : 0)
      let reported: Int? = before.node(id).map { node in
        let entries = isBroken(.nothingReported) ? [] : node.logEntries(from: logEnd + 1) + node.slotEntries
        return entries.count { $0.index > logEnd && !$0.kind.isConfChange }
      }
      return isRequest(candidate, term, candidateLast) && was(id) { comparedPosition(of: $0) == ownLast }
        && (preVote || now(id) { $0.term == term && $0.vote == candidate } && (!after.settings.fastPath || hints == reported))
    case .voteRefused(let candidate, let term, _, let reason, let candidateLast, let ownLast):
      return isRequest(candidate, term, candidateLast)
        && was(id) { voter in
          // A request from an older term is refused before the logs are compared.
          let last: EntryPosition = reason == .staleTerm ? voter.log.lastPosition : comparedPosition(of: voter)
          return last == ownLast && refuses(voter, reason, term, candidateLast)
        }
    case .pollCounted(let voter, let granted, let preVote, let count):
      let term: Term = max(before.running(id)?.term ?? 0, message?.term ?? 0)
      return (voter == id || message?.from == voter && message?.reject == !granted) && isTally(count, at: id)
        && (count.agreeing + count.opposing).contains(voter) == count.halves.contains { $0.voters.contains(voter) }
        && (preVote || count.agreeing.allSatisfy { $0 == id || mayHaveVoted($0, for: id, in: term) })
    case .quorumLost(let count):
      return isTally(count, at: id) && !count.isReached && now(id) { $0.role != .leader }
        && count.agreeing.allSatisfy { $0 == id || before.progress(of: $0, at: id)?.recentActive == true }
    case .appendAccepted(let leader, let previous, let last, let count):
      return message.map { ($0.from, $0.index, $0.entries.count) == (leader, previous.index, count) } == true
        && last == previous.index + LogIndex(count) && was(id) { $0.log.termOrZero(at: previous.index) == previous.term }
        && now(id) { $0.log.termOrZero(at: last) == message?.entries.last?.term ?? previous.term }
    case .appendRejected(_, let previous, let ownTerm, let hint):
      return message?.logTerm == previous.term && was(id) { $0.log.termOrZero(at: previous.index) == ownTerm && ownTerm != previous.term }
        && sends(id) { $0.reject && $0.rejectHint == hint }
    case .appended(let index, let term, let content, _):
      return !was(id) { $0.log.lastIndex >= index } && isLogged(index, content) && now(id) { $0.log.termOrZero(at: index) == term }
    case .entriesCut(_, let positions, _):
      return positions.allSatisfy { position in
        was(id) { $0.log.termOrZero(at: position.index) == position.term && position.index > $0.log.knownCommit }
          && now(id) { $0.log.termOrZero(at: position.index) != position.term }
      }
    case .demoted(let index, let content, let term):
      return was(id) { $0.log.entry(at: index)?.term == term } && now(id) { $0.slots.entry(at: index)?.content == content }
    case .committedClassic(let from, let to, let count):
      let isOwnTerm: Bool = isBroken(.olderTermsCommittedByCount) || now(id) { $0.log.termOrZero(at: to) == $0.term }
      return from < to && isOwnTerm && isTally(count, at: id) && now(id) { $0.log.committed >= to }
        && count.agreeing.allSatisfy { voter in
          voter == id || ever(id) { $0.tracker.progress.hasMatched(to, voter) } || message?.from == voter && message?.index ?? 0 >= to
        }
    case .committedFast(let index, let content, let holders, _, let quorum, let voters):
      return isLogged(index, content) && now(id) { $0.log.knownCommit >= index } && was(id) { $0.log.knownCommit < index }
        && holders.count >= quorum
        && ever(id) { $0.tracker.voterNodes.count == voters && $0.fastCommitQuorum(voters: voters) == quorum }
        && holders.allSatisfy { $0 == id || votes(at: index, of: id, by: decision)[$0] == content }
    case .frontiersLearned(let leader, let commit, let fast):
      return message?.from == leader && now(id) { $0.log.committed == commit } && max(commit, fast) <= before.commits.lastIndex
    case .fastProposed(let index, let content, _), .fastProposalRepeated(let index, let content):
      return sends(id) { $0.kind == .fastProposal && $0.entries.contains { $0.index == index && $0.content == content } }
        || was(id) { $0.tracker.progress.ids.allSatisfy { $0 == id } }
    case .forwardRepeated(let leader):
      return was(id) { !$0.unplacedForwards.isEmpty } && sends(id) { $0.kind == .propose && $0.to == leader && $0.term > 0 }
    case .classicProposed(let leader, let reason): return was(id) { $0.leader == leader ?? noNode && takesClassicTrack($0, reason) }
    case .slotFilled(let index, let content, _, let lastTerm, let term):
      return ever(id) { $0.log.lastPosition.term == lastTerm && $0.term == term }
        && (before.node(id)?.entry(at: index) == nil || isBroken(.slotOverwritten))
        && now(id) { $0.slots.entry(at: index)?.content == content || $0.role == .leader && $0.log.lastIndex >= index }
    case .slotTaken(let index, let held, _): return has(id, index, held)
    case .slotReplaced(let index, let content, _):
      return !was(id) { $0.slots.entry(at: index).map { $0.content != content } == true }
        && now(id) { $0.log.lastIndex >= index && $0.log.entry(at: index)?.content != content }
    case .slotRefused(let index, _, .covered(let last, let content)):
      return index <= last && ever(id) { $0.log.lastIndex >= last } && (content.isNone || has(id, index, content))
    case .slotRefused(_, _, .gateClosed(let last, let term)): return last != term && now(id) { $0.log.lastPosition.term == last }
    case .slotRefused(let index, _, .beyondWindow(let last)):
      return index > last && was(id) { $0.log.lastIndex + $0.config.fastWindow == last }
    case .fastVoteSent(let leader, let term, let first, let last):
      return now(id) { $0.leader == leader && $0.term == term }
        && [first, last].allSatisfy { index in leader == id || sends(id) { $0.kind == .fastVote && $0.carries(index: index) } }
    case .fastVoteCounted(let index, let voter, let content, let votesForContent, let count, let voters):
      let known: [NodeID: ContentID] = votes(at: index, of: id, by: decision)
      return known[voter] == content && known.count == count && known.values.count { $0 == content } == votesForContent
        && ever(id) { $0.tracker.voterNodes.count == voters }
    case .fastVoteIgnored(let voter, _, .notVoter): return was(id) { !$0.tracker.config.voters.contains(voter) }
    case .fastVoteIgnored(let voter, let index, .repeated):
      return voter == id || earlierVotes(at: index, of: id).contains { $0.voter == voter }
    case .fastVoteIgnored(_, let index, .outOfRange):
      return after.commits[index] != nil || was(id) { index > $0.log.lastIndex + $0.config.fastWindow }
    case .decided(let index, let content, let votesForContent, let count, _, _, let cause):
      let known: [NodeID: ContentID] = votes(at: index, of: id, by: decision)
      let isArrivingByID: Bool = message?.kind == .fastVote && message?.entries.contains { $0.index == index && $0.lacksPayload } == true
      return was(id) { $0.log.lastIndex < index && decides($0, cause, votes: count) } && isLogged(index, content)
        && known.values.count { $0 == content } == votesForContent
        && (known.count == count
          || was(id) { (0...(isArrivingByID ? 1 : 0)).contains(known.count - Self.votesWithoutValue(at: index, $0) - count) })
    case .recovered(let index, let content, let reports, let grants, let byMajority):
      return isLogged(index, content) && byMajority == (2 * reports.count { $0.content == content } > grants.count)
        && reports.allSatisfy { report in
          let entries: [Entry] =
            report.voter == id ? before.node(id)?.slotEntries ?? [] : answers.filter { $0.voter == report.voter }.flatMap { $0.entries }
          return entries.first { $0.index == index }?.content ?? ContentID.none == report.content
        }
    case .recoveryEnded(let index, let grants):
      // A voter counts once, even if the network duplicated its answer.
      let reports: [ContentID] = grants.compactMap { voter in
        let entries: [Entry] =
          voter == id ? before.node(id)?.slotEntries ?? [] : answers.filter { $0.voter == voter }.flatMap { $0.entries }
        return entries.first { $0.index == index }?.content
      }
      let isMinority: Bool = reports.allSatisfy { content in 2 * reports.count { $0 == content } <= grants.count }
      let isReported: Bool = answers.contains { grants.contains($0.voter) && $0.indexes.contains(index) }
      return (after.settings.options[.boundProposals] ? isMinority : !isReported) && now(id) { $0.leadership?.fast.noop == index }
    case .fastTrackOpened(let commit, let barrier): return barrier <= commit && now(id) { $0.log.committed >= commit }
    case .fastTrackClosed: return ever(id) { $0.fastTrackClosedReason != nil } || after.commits.lastIndex > before.commits.lastIndex
    case .proposalSettled(.committed(let content, let index)): return after.commits[index]?.entry.content.original == content
    case .proposalSettled(.reproposed(let content, let from, _)): return after.commits[from].map { $0.entry.content != content } == true
    case .proposalSettled(.unknown(let content, let index)):
      guard after.settings.options[.boundProposals] && record.facts.hasTick else {
        return after.nodes.contains { $0.firstLogIndex > index }
      }
      var tickCount: Int = 1
      for case .clockRan(id, let ticks) in record.facts { tickCount = ticks }
      return was(id) { node in
        node.proposer.pending.contains { $0.entry.content == content && $0.age + tickCount >= 2 * node.config.electionTicks }
      }
    case .snapshotRestored(let position, let rebased):
      return message?.snapshot?.index == position.index
        && rebased != was(id) { $0.log.termOrZero(at: position.index) == position.term || $0.log.committed >= position.index }
        && now(id) { $0.log.committed >= position.index }
    case .snapshotSent(let to, let position): return sends(id) { $0.to == to && $0.snapshot?.index == position.index }
    case .snapshotWithheld(let to, let position):
      return [before, after].contains(where: Claim.snapshotPredates(node: to, leader: id, index: position.index).holds)
    case .confChangeApplied(let state):
      let isLast: Bool =
        record.facts.last { if case .decision(id, .confChangeApplied) = $0 { true } else { false } } == .decision(id, decision)
      return !isLast || now(id) { $0.tracker.confState == state }
    case .confChangeRefused(.changePending(let index, let applied)): return applied < index && was(id) { $0.log.applied == applied }
    case .confChangeRefused(.changeUnanswered(let index)): return was(id) { $0.log.applied < index }
    case .confChangeRefused(.jointConfiguration): return was(id) { $0.tracker.config.voters.isJoint }
    case .confChangeRefused(.notJoint): return was(id) { !$0.tracker.config.voters.isJoint }
    case .confChangeRefused(.noopUncommitted): return was(id) { $0.log.committed < $0.leadership?.fast.noop ?? 0 }
    case .transferStarted(let to): return now(id) { $0.transferee == to }
    case .transferRefused(let to, let reason):
      return reason.rejection(of: to).map { holds(.denied(id, $0)) } ?? was(id) { $0.leader == (reason == .noLeader ? noNode : to) }
    case .readIndexed(let index, _): return ever(id) { $0.role == .leader } && now(id) { index <= $0.log.knownCommit }
    case .readPostponed(let noop, let commit):
      return commit < noop && was(id) { $0.log.committed == commit && $0.leadership?.fast.noop == noop }
    case .messageIgnored(let kind, let from, _):
      // With asynchronous storage writes, a node also sends messages to itself.
      return (from == id || message?.kind == kind && message?.from == from)
        && now(id) { $0.log.lastIndex >= before.node(id)?.lastLogIndex ?? 0 }
    case .readFailed(_, _, let ticks):
      return ticks > 0 && now(id) { $0.log.readPause.ticksLeft == ticks && $0.log.readPause != before.replica(of: id)?.log.readPause }
    case .indexReleased(let index, let proposer):
      return proposer != id && was(id) { $0.log.lastIndex < index } && now(id) { $0.leadership?.direct.released ?? 0 >= index }
    case .directAcknowledgementCounted(let index, let voter, let count):
      return arrives(.appendResponse, from: voter, at: id) && isCount(count, on: .classic, of: index, at: id)
    case .directVoteCounted(let index, let voter, let count):
      return arrives(.fastVote, from: voter, at: id) && isCount(count, on: .fast, of: index, at: id)
    case .committedByAcknowledgements(_, let index, let count):
      return count.isReached && learnsCommit(of: index, id) && isCount(count, on: .classic, of: index, at: id)
    case .committedByVotes(let index, let count):
      return count.isReached && learnsCommit(of: index, id) && isCount(count, on: .fast, of: index, at: id)
    case .readHeld(let index, _):
      return now(id) { $0.log.knownCommit < index && $0.leadership?.direct.heldReads.contains { $0.index == index } == true }
    case .votesExpired(let index):
      return record.facts.hasTick && before.tally(at: index, of: id) != nil && was(id) { $0.log.lastIndex < index }
    case .handoverHeld(let proposer, let reason):
      return message?.from == proposer && now(id) { handovers($0, proposer) > 0 && refuses($0, reason) }
    case .handoverResumed(let proposer):
      let isAppended = now(id) { $0.role == .leader && $0.log.lastIndex > before.node(id)?.lastLogIndex ?? 0 }
      return was(id) { handovers($0, proposer) > 0 } && (isAppended || sends(id) { $0.kind == .propose && $0.from == proposer })
    case .movesOffered(let isOffered):
      return was(id) { $0.leadership?.moves.isOffered != isOffered } && now(id) { $0.leadership?.moves.isOffered != !isOffered }
    case .moved(let content, let from, let to):
      return from < to && now(id) { $0.log.entry(at: from)?.content != content && $0.log.entry(at: to)?.content == content.moved }
    case .moveRefused(let content, _): return !after.commits.records.contains { $0.entry.content == content.moved }
    case .handoverExpired(let proposer):
      return record.facts.hasTick && was(id) { old in now(id) { handovers($0, proposer) < handovers(old, proposer) } }
    case .reasoned(let reason): return holds(reason, at: id)
    case .halted: return now(id) { $0.haltReason != nil }
    }
  }

  private func isBroken(_ rule: BrokenRule) -> Bool { after.settings.mutants.broken.contains(rule) }

  /// The end of the log that elections compare.
  private func comparedPosition(of node: Replica) -> EntryPosition {
    let last: EntryPosition = node.log.lastPosition
    guard isBroken(.slotsCountAsLog), let slot = node.slots.entries.last else { return last }
    return EntryPosition(term: max(slot.term, last.term), index: max(slot.index, last.index))
  }

  private func isRequest(_ candidate: NodeID, _ term: Term, _ last: EntryPosition) -> Bool {
    message.map { $0.kind.asksForVote && ($0.from, $0.term, $0.logTerm, $0.index) == (candidate, term, last.term, last.index) } == true
  }

  /// Returns whether the voter could have voted for the candidate in the term. Also returns true if the record of the vote may be gone,
  /// because the voter has moved to a higher term or a disk fault has occurred.
  private func mayHaveVoted(_ voter: NodeID, for candidate: NodeID, in term: Term) -> Bool {
    guard let state = after.node(voter)?.currentHardState else { return false }
    let mayHaveForgotten: Bool = state.term == term && isBroken(.voteForgotten) || !after.diskFaults.isEmpty
    return voter == candidate || state.term > term || state.term == term && state.vote == candidate || mayHaveForgotten
  }

  /// Checks that `count` lists the same voters as the node's configuration, and that it requires a classic quorum. Each half of a joint
  /// configuration is checked separately.
  private func isTally(_ count: QuorumCount, at id: NodeID) -> Bool {
    ever(id) { $0.count { _ in nil }.halves.map { $0.voters } == count.halves.map { $0.voters } }
      && count.halves.allSatisfy { $0.needed == QuorumSize.classic(voters: $0.voters.count, broken: after.settings.mutants.broken) }
  }

  /// Returns the fast votes that the leader had for `index` when it made `decision`. They include the votes from earlier events, the vote
  /// delivered in this event, and the leader's own vote.
  private func votes(at index: LogIndex, of leader: NodeID, by decision: Decision) -> [NodeID: ContentID] {
    var votes: [NodeID: ContentID] = [:]
    if let message, message.kind == .fastVote, !message.reject, before.isVoter(message.from, at: leader) {
      votes[message.from] = message.entries.first { $0.index == index }?.content
    }
    let facts: [Fact] = record.facts.prefix { $0 != .decision(leader, decision) } + [.decision(leader, decision)]
    for case .decision(leader, .fastVoteCounted(index, leader, let content, _, _, _)) in facts { votes[leader] = content }
    for vote in earlierVotes(at: index, of: leader) { votes[vote.voter] = vote.content }
    // Once the leader has applied a removal, that node's vote no longer counts.
    for case .decision(leader, .confChangeApplied(let state)) in facts {
      votes = votes.filter { (state.voters + state.votersOutgoing).contains($0.key) }
    }
    return votes
  }

  private func earlierVotes(at index: LogIndex, of leader: NodeID) -> [PossibleEntries.Vote] {
    before.replica(of: leader)?.leadership?.fast.possibleEntries.tally(at: index)?.votes ?? []
  }

  private func refuses(_ voter: Replica, _ reason: VoteRefusal, _ term: Term, _ last: EntryPosition) -> Bool {
    switch reason {
    case .votedFor(let other): voter.term == term && voter.vote == other
    case .leaderKnown(let leader): voter.term == term && voter.leader == leader
    case .logNotUpToDate: !last.isUpToDate(with: comparedPosition(of: voter))
    case .belowCompacted(let index): last.index < index && voter.log.firstIndex == index + 1
    case .leaseNotExpired(let ticks): NodeStateSummary(voter).leaseTicks == ticks && sent.isEmpty
    case .staleTerm: voter.term > term
    }
  }

  private func takesClassicTrack(_ node: Replica, _ reason: ClassicReason) -> Bool {
    switch reason {
    case .off: !before.fastProposalsOn
    case .gateClosed: node.log.lastPosition.term != node.term
    case .windowFull, .confChange: !sent.contains { $0.message.kind == .fastProposal }
    case .proposalsFull(let count): node.proposer.pending.count >= count
    case .noLeader: node.leader == noNode
    case .contention(let quiet, let caution): node.config.rules.yieldsUnderContention && quiet < caution
    }
  }

  private func decides(_ leader: Replica, _ cause: DecisionCause, votes: Int) -> Bool {
    switch cause {
    case .quorum(let quorum): votes >= quorum && ever(leader.id) { $0.decisionQuorum(voters: $0.tracker.voterNodes.count) == quorum }
    case .overdue(0):
      leader.config.rules.appendsEagerly || leader.config.rules.avoidsStalls || leader.config.rules.boundsProposals
        || ever(leader.id) { $0.leadership?.direct.askers.isEmpty == false }
    case .overdue(let ticks): ticks >= leader.config.rules.fastDecisionTicks && message == nil
    case .classicFollows: now(leader.id) { $0.log.lastIndex > leader.log.lastIndex + 1 || $0.config.uncommittedEntriesSizeMax > 0 }
    case .askedAlone: message?.kind == .fastProposal && message?.context.isEmpty == false
    case .fastTrackClosed: ever(leader.id) { $0.fastTrackClosedReason != nil }
    }
  }
}

extension Transition {
  /// A decision leaves out the votes for which the leader has only a content ID.
  fileprivate static func votesWithoutValue(at index: LogIndex, _ leader: Replica) -> Int {
    leader.fastTallies.filter { $0.index == index }.flatMap(\.candidates).filter { $0.entry.lacksPayload }.flatMap(\.voters).count
  }
}
