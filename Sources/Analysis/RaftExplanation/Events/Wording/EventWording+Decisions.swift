import Raft
import RaftSimulation
import TextFormats

extension EventWording {
  func line(for decision: Decision, of node: NodeID) -> Line {
    let name: String = nodeName(node)
    switch decision {
    // MARK: Elections

    case .roleChanged(let role, let term, let leader): return roleChanged(node, role, term, leader)
    case .campaignStarted(let term, let preVote, let last):
      let text: String = "\(preVote ? "starts a pre-vote" : "campaigns") for term \(term); its \(explainer.log) \(logEnd(last))"
      return line(node, text, .election, preVote ? .preVote : facts.hasTick ? .electionTimeout : nil).about(preVote ? nil : .campaign)
        .because(causeOfElection(name))
    case .voteGranted(let candidate, let term, let preVote, let last, let ownLast, let hints):
      return voteGranted(node, candidate, term, preVote, last, ownLast, hints)
    case .voteRefused(let candidate, let term, let preVote, let reason, let last, let ownLast):
      return voteRefused(node, candidate, term, preVote, reason, last, ownLast)
    case .pollCounted(let voter, let granted, let preVote, let count): return pollCounted(node, voter, granted, preVote, count)
    case .quorumLost(let count):
      let heard: String = count.words(joinedBy: ", ") { half, voter in
        count.outgoing == nil
          ? "only \(half.agreeing.count) of \(half.voters.count) voters"
          : "\(half.agreeing.count) of the \(half.voters.count) \(voter)s (\(half.needed) needed)"
      }
      return line(node, "loses its quorum: it has heard from \(heard)", .fault, .checkQuorum)
        .comparing(count.comparisons)
    case .transferStarted(let to):
      return line(node, "starts transferring leadership to \(nodeName(to))", .election, .leadershipTransfer)
        .because("The transfer is abandoned if it takes longer than an election timeout.")
    case .transferRefused(let to, let reason):
      if let rejection = reason.rejection(of: to) { return rejected(node, rejection) }
      return reason == .noLeader
        ? line(node, "drops the transfer request: it does not know of a leader", .refused, .throughLeader)
        : line(node, "is already the leader, so there is nothing to transfer", .refused)

    // MARK: Replication

    case .appended(let index, let term, let content, let cause):
      return appended(node, EntryPosition(term: term, index: index), content, cause)
    case .appendAccepted(let leader, let previous, let last, let count):
      let matching: String =
        "\(name) has a matching entry at index \(previous.index). If two logs have an entry with the same index and term, they are identical up to that entry."
      if count == 0 {
        return line(node, "confirms that its log matches \(nodeName(leader))'s up to \(logPosition(previous))", .neutral, .r7)
          .because("An append without entries checks that the logs match and carries the commit index.")
          .inGeneral(previous.index > 0 ? matching : "")
      }
      let entries: String = "\(indexRange(previous.index + 1, last)) from \(nodeName(leader))"
      let sent: String = "the \(count == 1 ? "entry" : "entries") that \(nodeName(leader)) sent for \(indexRange(previous.index + 1, last))"
      if let had = claims.details.first { return line(node, "already has \(sent)", .neutral, .r7).because("\(sentence(had)).") }
      return line(node, "accepts \(entries)", .leaderApproved, .r7)
        .inGeneral(previous.index > 0 ? matching : "")
    case .appendRejected(let leader, let previous, let ownTerm, let hint):
      let start: String = hint == 0 ? "start from the beginning of the log" : "look for a match at or before index \(hint)"
      let own: String =
        ownTerm == 0
        ? "its \(explainer.log) has no entry \(previous.index)"
        : "its own entry \(previous.index) is from term \(ownTerm), not term \(previous.term)"
      let text: String = "rejects the append: \(own). It tells \(nodeName(leader)) to \(start)"
      return line(node, text, .refused, .r7)
    case .entriesCut(let leader, let positions, let contents): return entriesCut(node, leader, positions, contents)
    case .committedClassic(let from, let to, let count): return committedClassic(node, from + 1, to, count)
    case .frontiersLearned(let sender, let commit, _) where message?.commitPosition != nil:
      let source: String = message?.reject == true ? "refusal" : "request"
      let text: String = "learns from \(nodeName(sender))'s \(source) that the log is committed up to index \(commit)"
      return line(node, text, .leaderApproved, .e8)
        .inGeneral("\(name) has the same entry at index \(commit), so the two logs are identical up to there.")
    case .frontiersLearned(let leader, let commit, var fast):
      // The fast commit index may come from the node's own count, and need not stand for a fast quorum.
      if explainer.isCommittedDirectly(fast, before: event) { fast = min(fast, message?.fastCommit ?? 0) }
      let isAcknowledged = explainer.isCommittedDirectly(fast, before: event) && explainer.track(ofCommitAt: fast) == .classic
      let way = isAcknowledged ? "by its fast commit index" : "on the fast track"
      let ahead: String = fast > commit ? ", and up to index \(fast) \(way)" : ""
      let known: LogIndex = max(commit, fast)
      let reported: LogIndex = max(known, message?.commit ?? 0, message?.fastCommit ?? 0)
      let limit: String = ", so \(name) stops at index \(known)"
      let text: String = "learns from \(nodeName(leader)) that the log is committed up to index \(commit)\(ahead)"
      return line(node, text, .leaderApproved, fast > commit ? .r15 : .commitIndex)
        .because("\(leading(leader)), and reported that the log is committed up to index \(reported).")
        .inGeneral("A follower commits only entries that are known to match the leader's log\(reported > known ? limit : "").")
    case .snapshotRestored(let position, rebased: true):
      var text: String = "replaces its log with the snapshot at \(logPosition(position))"
      for case .discarded(_, let entries) in claims.details { text += " and discards \(valuesAt(entries)), which it had not committed" }
      return line(node, text, .leaderApproved, .snapshots)
    case .snapshotRestored(let position, _):
      let text: String = "keeps its log: it already has every entry in the snapshot at \(logPosition(position))"
      return line(node, text, .leaderApproved, .snapshots)
    case .snapshotSent(let to, let position):
      let text: String = "sends \(nodeName(to)) the snapshot at \(logPosition(position)) in place of entries that it has compacted"
      return line(node, text, .neutral, .snapshots)
    case .snapshotWithheld(let to, let position):
      let text: String = "needs a newer snapshot, because the one at index \(position.index) does not list \(nodeName(to)) as a member"
      return line(node, text, .refused)

    // MARK: The fast track

    case .fastProposed(let index, let content, let attempt): return fastProposed(node, index, content, attempt)
    case .fastProposalRepeated(let index, let content):
      return line(node, "broadcasts its proposal again: \(explainer.quoted(content)) for index \(index)", .selfApproved, .l1)
    case .classicProposed(let leader, let reason): return classicProposed(node, leader, reason)
    case .proposalSettled(let outcome): return settled(node, outcome)
    case .slotFilled(let index, let content, _, let lastTerm, let term): return slotFilled(node, index, content, lastTerm, term)
    case .slotTaken(let index, let held, let proposed): return slotTaken(node, index, held, proposed)
    case .slotRefused(let index, let content, let reason): return slotRefused(node, index, content, reason)
    case .slotReplaced(let index, let content, let leader):
      let winner: String = leader == node ? "it has chosen" : "\(nodeName(leader)), \(leaderTitle), has chosen"
      let text: String = "discards its self-approved \(explainer.quoted(content)) at index \(index): \(winner) another value for that index"
      return line(node, text, .selfApproved, .r7)
    case .demoted(let index, let content, let term):
      let text: String =
        "truncates \(explainer.quoted(content)) (term \(term)) from its log after a conflict, but keeps a self-approved copy at index \(index)"
      return line(node, text, .selfApproved, .r7)
        .because("A fast commit may have relied on this copy, so \(name) keeps it to report to the next candidate.")
    case .fastVoteSent(let leader, _, let first, let last):
      let verb: String = claims.details.contains(.voteNotSent(node: node)) ? "prepares to send" : "sends"
      guard isVoter else {
        return line(node, "reports what it has at \(indexRange(first, last)) to \(nodeName(leader))", .selfApproved).because(
          nonVoting(node))
      }
      let text: String = leader == node ? "votes" : "\(verb) its \(first < last ? "votes" : "vote")"
      let receiver: String = leader == node ? "" : " to \(nodeName(leader))"
      return line(node, "\(text) for \(indexRange(first, last))\(receiver)", .selfApproved, .r2)
    case .fastVoteCounted(let index, let voter, let content, let votesForContent, let votes, let voters):
      return voteCounted(node, voter, index, content, votesForContent, of: votes, voters: voters)
    case .fastVoteIgnored(let voter, let index, let reason):
      let cause: String =
        switch reason {
        case .notVoter: "the sender is not a voter"
        case .repeated: "the first one is already counted"
        case .outOfRange: claims.details.isEmpty ? "that index is too far ahead of its log" : "that index is already committed"
        }
      let vote: String = reason == .repeated ? "repeated vote" : "vote"
      return line(node, "ignores \(whose(voter, at: node)) \(vote) at index \(index): \(cause)", .refused)
    case .decided(let index, let content, let votesForContent, let votes, let ownSlot, let voters, let cause):
      return decided(node, index, content, votesForContent, of: votes, ownSlot, voters: voters, cause)
    case .committedFast(let index, let content, let holders, let votes, let quorum, let voters):
      return committedFast(node, index, content, holders, votes: votes, quorum: quorum, voters: voters)
    case .recovered(let index, let content, let reports, let grants, let byMajority):
      return recovered(node, index, content, reports, grants, byMajority)
    case .recoveryEnded(let index, _) where settings.options[.boundProposals]:
      return line(node, "ends recovery at index \(index): no value has a majority of the reports, so it appends its no-op", .recovery, .e5)
        .inGeneral("A majority of the nodes that elected \(name) would have reported any value that was committed at index \(index).")
    case .recoveryEnded(let index, _):
      let cause: String =
        explainer.isOff(.recoveryStopsWithoutMajority)
        ? ", where its no-op will go" : ": no node reported a value for that index, so it appends its no-op there"
      return line(node, "ends recovery at index \(index)\(cause)", .recovery, .r10)
        .inGeneral("The nodes that elected \(name) would have reported any value that was committed at index \(index).")
    case .fastTrackOpened(let commit, let barrier):
      let noop: String = barrier == 0 ? "its no-op" : "the no-op at index \(barrier), which follows the membership change,"
      let isSafe: Bool = !settings.mutants.contains(where: Assumptions(.r3, .r14).areBroken)
      let text: String = "opens the fast track\(isSafe ? ": \(noop) is committed" : " (commit index \(commit))")"
      return line(node, text, .leaderApproved, barrier == 0 || !isSafe ? .r3 : .r14)
    case .fastTrackClosed(let reason):
      return line(node, "closes the fast track: \(reason.phrase)", .refused, reason.rule)
        .because(
          "Until the fast track reopens, fast votes cannot commit anything, so \(name) chooses each value without waiting for votes.")

    // MARK: Membership, reads and errors

    case .confChangeApplied(let state): return configured(node, state)
    case .confChangeRefused(let reason):
      let cause: String =
        switch reason {
        case .changePending(let index, let applied):
          "an earlier change may still be pending, since it has applied index \(applied) but not yet index \(index)"
        case .jointConfiguration: "it has to leave the joint configuration first"
        case .notJoint: "the configuration is not joint, so there is nothing to leave"
        case .noopUncommitted: "it has not committed its own no-op yet"
        }
      let text: String = "replaces the membership change with a no-op: \(cause)"
      if case .notJoint = reason { return line(node, text, .refused) }
      let rule: Rule? = if case .changePending = reason { .r14 } else { nil }
      return line(node, text, .refused, rule).because("Two concurrent changes could produce quorums that do not overlap.")
    case .readIndexed(let index, let from):
      let text: String = "assigns read index \(index) to \(from == node ? "its own" : from == noNode ? "a" : "\(nodeName(from))'s") read"
      if let held = claims.details.first { return line(node, text, .read, .e6).because(sentence(held) + ".") }
      let isByLease: Bool = settings.readMethod != .quorum && message?.kind != .heartbeatResponse
      if isByLease { return line(node, "\(text), relying on its lease", .read, settings.readMethod.rule) }
      return line(node, text, .read, .readIndex)
        .inGeneral("A quorum confirmed \(name)'s leadership after the read arrived, so the read index covers every commit before the read.")
    case .readPostponed(let noop, _):
      return line(node, "postpones a read until its no-op at index \(noop) is committed", .read, settings.fastPath ? .r16 : .noop)
        .because("Until then, a new leader may not know how far its predecessor had committed.")
    case .messageIgnored(let kind, let from, let reason):
      let isFastPathOff: Bool = [IgnoreCause.fastPathOff, .senderHasFastPathOff].contains { $0.reason == reason }
      let isStale: Bool = !isFastPathOff && reason != message.map { IgnoreCause.notLeader($0.term).reason }
      return line(node, "ignores \(kind) from \(nodeName(from)): \(reason)", .refused, isFastPathOff ? .r17 : isStale ? .terms : nil)
    case .readFailed(let what, let error, let ticks):
      return line(node, "cannot read \(what) (\(error)) and will retry in \(counted(ticks, "tick"))", .fault)
    case .halted(let reason):
      return line(node, "halts: \(withNodeNames(reason))", .violation)
        .because(
          "\(name) reached a state that is possible only if a rule was broken or data was lost. It halts rather than risk corrupting the log."
        )
    }
  }

  private func appended(_ node: NodeID, _ position: EntryPosition, _ content: ContentID, _ cause: AppendCause) -> Line {
    let (value, place): (String, String) = (explainer.quoted(content, at: position), logPosition(position))
    return switch cause {
    case .noop:
      line(node, "appends its no-op at \(place)", .leaderApproved, .r3)
        .because("A leader counts replicas only for entries of its own term. Once the no-op commits, so do all earlier entries.")
    case .proposal:
      line(node, "appends \(value == EntryValue.noop.phrase ? "a no-op" : value) at \(place)", .leaderApproved, .leaderAppendOnly)
    case .confChange:
      line(node, "appends \(value) at \(place)", .membership, .oneChange)
        .because("The change is stored as an entry in the log. It takes effect at each node when that node applies it.")
    case .barrier:
      line(node, "appends a no-op at index \(position.index), which must commit before the fast track reopens", .membership, .r14)
    }
  }

  private func entriesCut(_ node: NodeID, _ leader: NodeID, _ positions: [EntryPosition], _ contents: [ContentID]) -> Line {
    // Find the leader's last index. The follower's entries beyond that index don't conflict with the leader's log; they are discarded only
    // because an earlier entry does. If the sender is no longer the leader, use the index of the last entry in its message.
    var end: LogIndex = message?.entries.last?.index ?? .max
    for case .leaderLastIndex(_, let last) in claims.facts where claims.details.isEmpty { end = last }
    let replaced: [LogIndex] = positions.map { $0.index }.filter { $0 <= end }
    let who: String = "\(nodeName(leader)), \(leaderTitle)"
    let place: String = replaced.count == positions.count ? "there" : "at \(indexRange(replaced.first ?? 0, replaced.last ?? 0))"
    let cause: String =
      replaced.isEmpty
      ? "an earlier entry conflicts with the log of \(who)"
      : "\(who), has \(replaced.count == 1 ? "a different entry" : "different entries") \(place)"
    let (first, last): (Term, Term) = (positions.first?.term ?? 0, positions.last?.term ?? 0)
    let entries: String = valuesAt(zip(positions, contents).map { ($0.index, explainer.quoted($1, at: $0)) })
    let text: String = "discards \(entries) (\(first == last ? "term \(first)" : "terms \(first) to \(last)")): \(cause)"
    return line(node, text, .fault, .logMatching)
      .because("\(leading(leader)).")
      .inGeneral("Every leader has all entries that were committed before its election.")
  }

  func committedValues(_ node: NodeID, _ first: LogIndex, _ last: LogIndex) -> String {
    valuesAt(
      stride(from: first, through: last, by: 1).map { index in
        for case .committedConflictingValue(node, index, let value) in facts { return (index, value.phrase) }
        return (index, explainer.committedValue(at: index))
      })
  }

  static func acknowledgers(_ count: QuorumCount, areSeveral: Bool) -> String {
    count.words(joinedBy: ", and ") { half, voter in
      "\(half.agreeing.count) of \(counted(half.voters.count, voter)) \(half.agreeing.count == 1 ? "has" : "have") "
        + "acknowledged \(areSeveral ? "them" : "it") (\(half.needed) needed)"
    }
  }

  private func committedClassic(_ node: NodeID, _ first: LogIndex, _ last: LogIndex, _ count: QuorumCount) -> Line {
    let values = committedValues(node, first, last)
    let holders = Self.acknowledgers(count, areSeveral: first < last)
    let verdict: String = count.missing("acknowledgement").map { "A correct node would wait for \($0)." } ?? "That is a quorum."
    let isNew: Bool = claims.details.isEmpty
    let text: String =
      (isNew ? "commits \(values)\(explainer.onTrack(.classic))" : "commits \(values) on the classic track too")
      + ": \(holders)"
    return line(
      node, text, isNew ? .classicCommit : .leaderApproved, count.isReached ? .r6 : count.outgoing == nil ? .majority : .jointQuorums
    )
    .because("\(subject(count.agreeing, "has", "have")) acknowledged \(nodeName(node))'s log up to index \(last). \(verdict)")
    .inGeneral("Entry \(last) is from the leader's own term, so every later leader will have it and all earlier entries.")
    .comparing(count.comparisons)
  }

  private func configured(_ node: NodeID, _ state: ConfState) -> Line {
    func share(_ voters: [NodeID], _ noun: String) -> String {
      "\(QuorumSize.classic(voters: voters.count)) of \(counted(voters.count, noun))"
    }
    let isJoint: Bool = !state.votersOutgoing.isEmpty
    let text: String = "now uses \(isJoint ? "" : "a configuration with ")\(Explainer.words(for: state))"
    return line(node, text, .membership, isJoint ? .jointQuorums : nil)
      .because(claims.details.map { sentence($0) + "." }.joined())
      .inGeneral(
        "An election or a \(settings.fastPath ? "classic " : "")commit needs "
          + (isJoint
            ? "two majorities: \(share(state.voters, "new voter")) and \(share(state.votersOutgoing, "old voter"))."
            : "\(share(state.voters, "voter"))."))
  }
}
