import Raft
import Runs
import Simulation

@testable import Explanations

extension Claim {
  /// Whether the claim is true of the cluster. The answers do not use this code, and it asks none of their engines.
  func holds(in cluster: Cluster) -> Bool { ClaimWitness(cluster: cluster).holds(self) }
}

private struct ClaimWitness {
  let cluster: Cluster

  private func replica(_ id: NodeID) -> Replica? { cluster.node(id)?.raft?.replica }
  private func progress(_ id: NodeID, at leader: NodeID) -> PeerProgress? { replica(leader)?.tracker.progress[id] }
  private func term(_ id: NodeID) -> Term? { cluster.node(id)?.currentHardState.term }
  private func last(_ id: NodeID) -> LogIndex? { cluster.node(id)?.lastLogIndex }
  private func known(_ id: NodeID) -> LogIndex { cluster.node(id).map { max($0.knownCommit, $0.application.appliedIndex) } ?? 0 }
  private func isVoter(_ id: NodeID, at viewer: NodeID) -> Bool { replica(viewer)?.tracker.config.voters.contains(id) == true }
  private func isMoving(_ item: InFlightMessage) -> Bool { cluster.network.linkStatus(of: item) == .inFlight }
  private func read(_ number: Int) -> ReadRequest? { cluster.nodes.flatMap(\.reads).first { $0.number == number } }
  private func messages(_ from: NodeID, _ to: NodeID) -> [InFlightMessage] {
    cluster.network.messages.filter { $0.link == Link(from: from, to: to) && !$0.message.isCopy }
  }

  private func candidates(_ index: LogIndex, at leader: NodeID) -> [FastTally.Candidate] {
    cluster.running(leader)?.fastStatus.tallies.first { $0.index == index }?.candidates ?? []
  }

  /// Delivers everything in order, and ticks so many times.
  private func played(_ inputs: [Input] = [], ticks: Int = 0) -> (facts: [Fact], end: Cluster) {
    var end = cluster
    var facts = inputs.flatMap { end.apply($0).facts }
    var ticksLeft = ticks
    for _ in 0..<20000 {
      if end.nextStepInput == .tick(nil) { ticksLeft -= 1 }
      if ticksLeft < 0 { break }
      facts += end.apply(end.nextStepInput).facts
    }
    return (facts, end)
  }

  func holds(_ claim: Claim) -> Bool {
    holdsOfNodes(claim) ?? holdsOfElections(claim) ?? holdsOfLogs(claim) ?? holdsOfMembers(claim) ?? holdsOfRequests(claim)
      ?? holdsOfFuture(claim) ?? false
  }

  private func holdsOfNodes(_ claim: Claim) -> Bool? {
    switch claim {
    case .notYet(let subject): return !AnswerWitness.hasHappened(subject, in: cluster)
    case .noSuchNode(let id): return cluster.node(id) == nil
    case .unrecorded(let id): return cluster.node(id)?.isUnknown == true
    case .fault(let fault): return (cluster.faults + cluster.unusualTimings).contains(fault)
    case .ruleOff(let mutant): return cluster.settings.mutants.contains(mutant)
    case .inFlight(let item): return cluster.network.message(item.number) == item && isMoving(item)
    case .undeliverable(let item): return cluster.network.message(item.number) == item && !isMoving(item)
    case .pendingWrites(let id, let count, _): return count > 0 && cluster.node(id)?.waitingWrites.count == count
    case .nothingInFlight(let id, let receiver, .acknowledgements(let index)):
      return !(messages(id, receiver) + messages(receiver, id)).contains { item in
        let isAck = item.message.kind == .appendResponse && !item.message.reject && item.message.index >= index
        return isMoving(item) && (isAck || item.message.kind == .append && item.message.entries.contains { $0.index == index })
      }
    case .nothingInFlight(let id, let receiver, .votes):
      let kind: MessageKind = replica(receiver)?.role == .preCandidate ? .preVote : .vote
      return !messages(receiver, id).contains {
        $0.message.kind == kind && $0.message.term > (term(receiver) ?? 0) - (kind == .vote ? 1 : 0)
      }
    case .nothingInFlight(let id, let receiver, .fastVotes(let index)):
      return !messages(id, receiver).contains { $0.message.kind == .fastVote && $0.message.entries.contains { $0.index == index } }
    case .nothingInFlight(let id, let receiver, .confirmations):
      return !messages(receiver, id).contains { $0.message.kind == .heartbeat && !$0.message.context.isEmpty }
    case .replyMissing(let id, let receiver, .acknowledgements(let index)):
      let isAcknowledged = messages(id, receiver).contains {
        !$0.message.reject && $0.message.kind == .appendResponse && $0.message.index >= index
      }
      return cluster.node(id)?.disk.entry(at: index) != nil && progress(id, at: receiver)?.match ?? 0 < index && !isAcknowledged
    case .replyMissing(let id, let receiver, .fastVotes(let index)):
      return cluster.node(id)?.disk.slots.contains { $0.index == index } == true
        && !candidates(index, at: receiver).contains { $0.voters.contains(id) }
    case .count(let receiver, let count):
      return count.voters.allSatisfy { isCounted($0, count, at: receiver) == count.counted.contains($0) }
    default: return nil
    }
  }

  private func isCounted(_ voter: NodeID, _ count: Quorum.Count, at receiver: NodeID) -> Bool {
    switch count.quorum {
    case .acknowledgements(let index): progress(voter, at: receiver)?.match ?? 0 >= index
    case .votes: replica(receiver)?.campaignVote(of: voter) == true
    case .confirmations(let round): voter == receiver || replica(receiver)?.leadership?.readOnly.acknowledged(by: voter) ?? 0 >= round
    case .fastVotes(let index):
      candidates(index, at: receiver).contains { $0.voters.contains(voter) && Explainer(cluster).value(of: $0.entry) == count.value }
    }
  }

  private func holdsOfElections(_ claim: Claim) -> Bool? {
    switch claim {
    case .leads(let id, let term): replica(id)?.role == .leader && replica(id)?.term == term
    case .noLeader: !cluster.nodes.contains { $0.raft?.role == .leader }
    case .lastLeaderDown(let id, let term): replica(id) == nil && cluster.leaderTermLast == term
    case .knowsNoLeader(let id): replica(id)?.leader == noNode
    case .deposed(let id, let own, let others):
      replica(id)?.role == .leader && term(id) == own && !others.isEmpty && others.allSatisfy { term($0) ?? 0 > own }
    case .higherTerm(let id, let own, let other): term(id) == own && own > other
    case .campaigning(let ids, let isPreVote):
      !ids.isEmpty && ids.allSatisfy { replica($0)?.role == (isPreVote ? .preCandidate : .candidate) }
    case .notCampaigning(let id): replica(id)?.role == .follower
    case .cannotCampaign(let id, _): cluster.applying([.campaign(id)]).running(id)?.role == .follower
    case .ownVoteUnwritten(let id): replica(id)?.role == .candidate && cluster.node(id)?.disk.hardState.term != term(id)
    case .refused(let id, let candidate): replica(candidate)?.campaignVote(of: id) == false
    case .votedFor(let id, let candidate, let own): term(id) == own && cluster.node(id)?.currentHardState.vote == candidate
    case .newerLog(let id, let own, let candidate, let other):
      cluster.node(id)?.lastLogPosition == own && cluster.node(candidate)?.lastLogPosition == other
        && (own.term, own.index) > (other.term, other.index)
    case .lease(let id, let leader, _): replica(id)?.leader == leader && replica(id)?.voteBlockingTicks ?? 0 > 0
    case .transferring(let leader, let id): cluster.running(leader)?.basicStatus.leadTransferee == id
    default: nil
    }
  }

  private func holdsOfLogs(_ claim: Claim) -> Bool? {
    switch claim {
    case .committed(let index, let value, let track, let id, let event):
      cluster.commits[index].map { $0.value == value && $0.track == track && $0.committedBy == id && $0.event == event } == true
    case .unaware(let leader, let first, let last): known(leader) < first && first <= last && cluster.commits[last] != nil
    case .unknownToRunningNodes(let index): cluster.commits[index] != nil && cluster.runningIDs.allSatisfy { known($0) < index }
    case .commitErased(let index, _): cluster.nodes.allSatisfy { $0.entry(at: index)?.data != cluster.commits[index]?.entry.data }
    case .earlierUncommitted(let first, let last): first <= last && cluster.commits[first] == nil
    case .olderTerm(let leader, let index, let older, let own):
      replica(leader)?.log.entry(at: index)?.term == older && older < term(leader) ?? 0
        && replica(leader)?.log.entry(at: own)?.term == term(leader)
    case .holds(let id, let index, let value): cluster.node(id)?.entry(at: index).map(EntryValue.init) == value
    case .nothingAt(let leader, let index): last(leader) ?? .max < index
    case .nothingProposed(_, let index):
      played().end.nodes.allSatisfy { $0.entry(at: index)?.data.isEmpty ?? true } || cluster.leaderIDs.count > 1
    case .appendLost(let id, let leader, let index):
      last(id) ?? .max < index && index < progress(id, at: leader)?.next ?? 0
        && !messages(leader, id).contains { $0.message.kind == .append && $0.message.entries.contains { $0.index == index } }
    case .commitUnknown(let id, let leader, let index, let isApplied):
      cluster.node(leader)?.knownCommit == index && cluster.node(id)?.knownCommit ?? .max < index && isApplied == (known(id) >= index)
    case .caughtUp(let id, let leader, let index):
      last(id) == index && cluster.node(id)?.lastLogPosition == cluster.node(leader)?.lastLogPosition
    case .unacknowledged(let id, let leader, let index): last(id) == index && progress(id, at: leader)?.match ?? .max < index
    case .lacks(let id, let leader, let first, let index): first <= index && last(id) == first - 1 && last(leader) == index
    case .conflict(let id, let leader, let index): Set([id, leader].compactMap { cluster.node($0)?.logEntry(at: index)?.term }).count == 2
    case .unapplied(let id, let commit, let applied):
      applied < commit && cluster.node(id)?.knownCommit == commit && cluster.node(id)?.application.appliedIndex == applied
    case .windowFull(let leader, let id, let count): progress(id, at: leader).map { $0.isPaused && $0.inflights.count == count } == true
    case .diskLostEntries(let id, let leader, let index, let match):
      index < match && last(id) == index && progress(id, at: leader)?.match == match
    case .needsSnapshot(let id, let leader, let compacted): last(id) ?? .max < compacted && replica(leader)?.log.firstIndex == compacted + 1
    case .snapshotPredates(let id, let leader, let index):
      cluster.node(leader).map { $0.disk.snapshot().index == index && !$0.disk.snapshot().confState.names(id) } == true
    default: nil
    }
  }

  private func holdsOfMembers(_ claim: Claim) -> Bool? {
    func isAhead(_ viewer: NodeID, of id: NodeID) -> Bool { replica(viewer)?.log.applied ?? 0 > replica(id)?.log.applied ?? .max }
    return switch claim {
    case .notMember(let id, let viewer): replica(viewer) != nil && progress(id, at: viewer) == nil
    case .unawareOfRemoval(let id): isVoter(id, at: id) && cluster.runningIDs.contains { progress(id, at: $0) == nil }
    case .learner(let id): replica(id)?.tracker.config.learners.contains(id) == true
    case .learnerNotCounted(let id, let leader, let index): !isVoter(id, at: leader) && progress(id, at: leader)?.match ?? 0 >= index
    case .voterElsewhere(let id, let viewer): isVoter(id, at: viewer) && !isVoter(id, at: id) && isAhead(viewer, of: id)
    case .olderConfiguration(let id, let voters, let viewer):
      replica(id)?.tracker.config.voters.voters.ids == voters && isAhead(viewer, of: id)
        && replica(id)?.tracker.config.voters != replica(viewer)?.tracker.config.voters
    case .unawareOfChange(let id, let index, let change, let isVoter):
      cluster.commits[index]?.value == change && known(id) < index && self.isVoter(id, at: id) == isVoter
    case .commitNotShared: cluster.nodes.allSatisfy { $0.raft?.replica.config.rules.sharesCommitInElections != true }
    case .pendingChange(let id, let index, let change, let isCommitted):
      cluster.node(id)?.logEntry(at: index).map(EntryValue.init) == change && replica(id)?.log.applied ?? .max < index
        && isCommitted == (cluster.commits[index]?.value == change)
    case .explicitJoint(let leader): replica(leader).map { $0.tracker.config.voters.isJoint && !$0.tracker.config.autoLeave } == true
    default: nil
    }
  }

  /// `ViewAgreementTests` and `BlockerTests` try the cause in a status.
  private func holdsOfRequests(_ claim: Claim) -> Bool? {
    let records = cluster.requestHistory.records
    return switch claim {
    case .status(let value, _):
      cluster.commits.records.count { $0.value == value } < max(1, records.count { $0.value == value }) || !value.isText
    case .proposalLost(let request, _):
      played().end.commits.records.allSatisfy { $0.request != request.id } || !cluster.settings.mutants.isEmpty
    case .proposalEnded(let ending):
      (ending.request.event...cluster.eventCount).contains(ending.event)
        && !cluster.nodes.flatMap { $0.proposedEntries + $0.heldEntries }.contains(where: ending.request.isCarried)
    case .direct(let id, let index, let claim): holds(claim, of: id, at: index)
    case .readAnswered(let answer): cluster.readAnswers.contains(answer)
    case .noSuchRead(let number): number > cluster.readCount
    case .readLost(let number):
      number <= cluster.readCount && read(number) == nil && !cluster.readAnswers.contains { $0.request.number == number }
    case .readStatus(let number, _): read(number) != nil
    case .readAwaitsApply(let number, let id, let index, let applied):
      read(number)?.index == index && applied < index && cluster.node(id)?.application.appliedIndex == applied
    case .readAwaitsNoop(let number, let leader, let noop):
      read(number) != nil && replica(leader).map { !$0.postponedReads.isEmpty && $0.log.committed < noop } == true
    case .readAwaitsQuorum(let number, let leader): read(number) != nil && replica(leader)?.leadership?.readOnly.pending.isEmpty == false
    case .readHeld(let number, let leader, let index): read(number) != nil && cluster.running(leader)?.knownCommit ?? .max < index
    case .fastPathOff: !cluster.settings.fastPath
    case .fastProposalsOff: !cluster.fastProposalsOn
    case .fastTrack(let leader, let closure): cluster.running(leader).map { $0.fastStatus.closedReason == closure } == true
    case .undecided(let leader, let index, let voted, _):
      last(leader) ?? .max < index && Set(candidates(index, at: leader).flatMap(\.voters)) == Set(voted)
    case .lacksPayload(let leader, let index): cluster.node(leader)?.entry(at: index) == nil && !candidates(index, at: leader).isEmpty
    case .fastVoted(let id, let leader, let index, let value):
      candidates(index, at: leader).contains { $0.voters.contains(id) && Explainer(cluster).value(of: $0.entry) == value }
    default: nil
    }
  }

  private func holds(_ claim: DirectClaim, of id: NodeID, at index: LogIndex) -> Bool {
    switch claim {
    case .committed(let track, let event):
      cluster.commits[index]?.directCommits.contains { $0.node == id && $0.track == track && $0.event == event } == true
    case .unaware: cluster.commits[index] != nil && cluster.running(id)?.knownCommit ?? .max < index
    case .count(.classic, let count): count == replica(id)?.directAcknowledgements(of: index)
    case .count(.fast, let count): count.agreeing.allSatisfy { isVoter($0, at: id) } && cluster.running(id)?.knownCommit ?? .max < index
    case .blocked: cluster.running(id)?.knownCommit ?? .max < index
    case .copyMissing(let voter):
      cluster.node(voter)?.disk.entry(at: index) != nil && replica(id)?.direct.evidence.acknowledged(by: voter) ?? .max < index
    }
  }

  private func holdsOfFuture(_ claim: Claim) -> Bool? {
    switch claim {
    case .after(let inputs, .wouldEnd(let goal, let outcome)): return goal.outcome(from: cluster, to: played(inputs).end) == outcome
    case .after(let inputs, let claim): return claim.holds(in: cluster.applying(inputs))
    case .wouldEnd(let goal, let outcome): return goal.outcome(from: cluster, to: played().end) == outcome
    case .wait(let goal, let outcome, let ticks): return goal.outcome(from: cluster, to: played(ticks: ticks).end) == outcome
    case .fastQuorumLost(let leader, let index):
      return played().end.commits[index].map { $0.track == .fast && $0.committedBy == leader } != true
    case .wouldDropProposal(let leader):
      return cluster.applying([.propose(node: leader, value: "new")]).node(leader)?.lastLogIndex == last(leader)
    case .wouldVote(let id, let vote):
      return played().facts.contains { fact in
        if case .decision(id, .voteRefused(vote.candidate, vote.term, _, let reason, _, _)) = fact { return reason == vote.refusal }
        if case .decision(id, .voteGranted(vote.candidate, vote.term, vote.isPreVote, _, _, _)) = fact { return vote.refusal == nil }
        return false
      }
    case .wouldFollow(let id, let leader, let term):
      return played().facts.contains(.decision(id, .roleChanged(role: .follower, term: term, leader: leader)))
    case .wouldWin(let candidates, let winner):
      var winners = candidates.filter { replica($0)?.role == .leader }
      for case .decision(let id, .roleChanged(.leader, _, _)) in played().facts where candidates.contains(id) { winners.append(id) }
      return winners.first == winner
    case .missesFastTrack(let id, _):
      // The trial has played in time, which a slow link makes differ from this.
      let end = played([.propose(node: id, value: "new")]).end
      return !cluster.unusualTimings.isEmpty
        || !end.commits.records.contains { $0.event > cluster.eventCount && $0.tag == "new" && $0.track == .fast }
    // `EntryFateTests` holds the elections.
    case .fate(let entry, _, _): return cluster.nodes.contains { $0.entry(at: entry.index)?.data == entry.data }
    default: return nil
    }
  }
}

extension EntryValue {
  fileprivate var isText: Bool { if case .text = self { true } else { false } }
}
