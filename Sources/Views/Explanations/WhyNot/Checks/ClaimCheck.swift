import Raft
import Runs
import Simulation

/// Checks the claims that take several steps. Each method has the name of its ``Claim`` case.
struct ClaimCheck {
  let cluster: Cluster
}

extension Claim {
  /// Returns whether the claim is true of the cluster. Predictions are checked by running a copy of the cluster.
  func holds(in cluster: Cluster) -> Bool {
    let check = ClaimCheck(cluster: cluster)
    switch self {
    case .notYet(let subject): return !Goal(subject: subject).isDecided(in: cluster)
    case .noSuchNode(let node): return cluster.node(node) == nil
    case .unrecorded(let node): return cluster.node(node)?.isUnknown == true
    case .fault(let fault): return cluster.faults.contains(fault) || cluster.unusualTimings.contains(fault)
    case .slowRoundTrip(let link): return check.slowRoundTrip(link)
    case .ruleOff(let mutant): return cluster.settings.mutants.contains(mutant)
    case .inFlight(let item): return cluster.network.message(item.number) == item && cluster.network.linkStatus(of: item) == .inFlight
    case .undeliverable(let item): return cluster.network.message(item.number) == item && cluster.network.linkStatus(of: item) != .inFlight
    case .nothingInFlight(let node, let receiver, let quorum): return check.nothingInFlight(node, receiver, quorum)
    case .replyMissing(let id, let receiver, let quorum): return check.replyMissing(id, receiver, quorum)
    case .pendingWrites(let id, let count, let only): return check.pendingWrites(id, count, only)
    case .count(let receiver, let count): return count.quorum.counts(at: receiver, in: cluster).contains(count)

    case .leads(let node, let term): return cluster.running(node).map { $0.role == .leader && $0.term == term } ?? false
    case .noLeader: return cluster.leader == nil
    case .lastLeaderDown(let node, let term):
      return cluster.latestLeader.map { $0 == (node, term) } == true && cluster.faults(of: node).contains(.down(node))
    case .knowsNoLeader(let node): return cluster.replica(of: node)?.leader == noNode
    case .deposed(let node, let term, let others):
      return Claim.leads(node: node, term: term).holds(in: cluster) && !others.isEmpty && cluster.votersInHigherTerm(of: node) == others
    case .higherTerm(let node, let term, let other): return cluster.node(node)?.currentHardState.term == term && term > other
    case .campaigning(let nodes, let isPreVote):
      return !nodes.isEmpty && nodes.allSatisfy { cluster.running($0)?.role == (isPreVote ? .preCandidate : .candidate) }
    case .notCampaigning(let node): return cluster.running(node)?.role == .follower
    case .cannotCampaign(let node, let denial): return check.cannotCampaign(node, denial)
    case .cannotWin(let node, let term, let opponents): return check.cannotWin(node, term, opponents)
    case .ownVoteUnwritten(let id):
      return cluster.node(id).map { $0.raft?.role == .candidate && $0.disk.hardState.term < $0.currentHardState.term } ?? false
    case .refused(let node, let candidate): return cluster.replica(of: candidate)?.campaignVote(of: node) == false
    case .votedFor(let node, let candidate, let term):
      return cluster.node(node).map { $0.currentHardState.term == term && $0.currentHardState.vote == candidate } ?? false
    case .newerLog(let node, let last, let candidate, let candidateLast): return check.newerLog(node, last, candidate, candidateLast)
    case .lease(let node, let leader, let ticks):
      return cluster.replica(of: node).map { $0.leader == leader && NodeStateSummary($0).leaseTicks == ticks } ?? false
    case .transferring(let leader, let node): return node != noNode && cluster.replica(of: leader)?.transferee == node
    case .timeoutNowLost(let leader, let node): return check.timeoutNowLost(leader, node)

    case .committed(let index, let value, let track, let node, let event):
      return cluster.commits[index].map { $0.value == value && $0.track == track && $0.committedBy == node && $0.event == event } ?? false
    case .unaware(let leader, let first, let last): return check.unaware(leader, first, last)
    case .unknownToRunningNodes(let index): return check.unknownToRunningNodes(index)
    case .earlierUncommitted(let first, let last): return first <= last && first > cluster.commits.lastIndex
    case .olderTerm(let leader, let index, let term, let own): return check.olderTerm(leader, index, term, own)
    case .holds(let node, let index, let value): return cluster.node(node)?.entry(at: index).map(EntryValue.init) == value
    case .nothingAt(let leader, let index): return cluster.node(leader).map { $0.lastLogIndex < index } ?? false
    case .nothingProposed(let leader, let index): return check.nothingProposed(leader, index)
    case .pending(let proposal): return proposal.holds(in: cluster)
    case .appendLost(let id, let leader, let index, _): return check.appendLost(id, leader, index)
    case .proposalEnded(let ending): return ending.holds(in: cluster)
    case .direct(let node, let index, let claim): return claim.holds(of: node, at: index, in: cluster)
    case .proposalLost(let request, let reason): return cluster.lossReason(of: request.id) == reason
    case .commitErased(let index, let faults): return !faults.isEmpty && cluster.faults(erasingCommit: index) == faults
    case .unawareOfRemoval(let node): return cluster.unawareRemovedNodes.contains(node)
    case .status(let proposal, let status): return proposal.status(in: cluster) == status
    case .proposalStranded(let request, let id, let index): return check.proposalStranded(request, id, index)

    case .noLeaderToFollow(let id): return check.noLeaderToFollow(id)
    case .commitUnknown(let node, let leader, let index, let isApplied): return check.commitUnknown(node, leader, index, isApplied)
    case .caughtUp(let node, let leader, let last): return check.caughtUp(node, leader, last)
    case .lacks(let node, let leader, let first, let last):
      return first <= last && cluster.node(node).map { $0.lastLogIndex + 1 } == first && cluster.node(leader)?.lastLogIndex == last
    case .unacknowledged(let node, let leader, let last): return check.unacknowledged(node, leader, last)
    case .conflict(let node, let leader, let index): return cluster.firstConflict(of: node, with: leader) == index
    case .unapplied(let node, let commit, let applied):
      return cluster.node(node).map { $0.knownCommit == commit && $0.application.appliedIndex == applied } == true && applied < commit
    case .progress(let leader, let node, let state, let match, let next, let isPaused):
      return check.progress(leader, node, state, match, next, isPaused)
    case .windowFull(let leader, let node, let messages, let bytes): return check.windowFull(leader, node, messages, bytes)
    case .diskLostEntries(let node, let leader, let last, let match, _):
      return last < match && cluster.node(node)?.lastLogIndex == last && cluster.progress(of: node, at: leader)?.match == match
    case .needsSnapshot(let node, let leader, let compacted): return check.needsSnapshot(node, leader, compacted)
    case .snapshotPredates(let node, let leader, let index):
      return cluster.node(leader)?.disk.snapshot().index == index && cluster.withholdsSnapshot(from: node, at: leader)
    case .snapshotDeadlock: return cluster.snapshotDeadlock == self
    case .snapshotUnpublished(let node, let index): return cluster.node(node)?.unpublishedSnapshot?.index == index

    case .notMember(let node, let viewer): return cluster.running(viewer) != nil && cluster.progress(of: node, at: viewer) == nil
    case .learner(let node): return cluster.replica(of: node)?.isLearner == true
    case .learnerNotCounted(let node, let leader, let index): return check.learnerNotCounted(node, leader, index)
    case .olderConfiguration(let node, let voters, let viewer): return check.olderConfiguration(node, voters, viewer)
    case .voterElsewhere(let node, let viewer): return check.voterElsewhere(node, viewer)
    case .unawareOfChange(let node, _, _, _): return cluster.unawarenessOfChange(at: node) == self
    case .commitNotShared: return cluster.nodes.allSatisfy { $0.raft?.replica.config.rules.sharesCommitInElections != true }
    case .pendingChange(let node, let index, let change, let isCommitted): return check.pendingChange(node, index, change, isCommitted)
    case .votersAfterChange(let leader, let incoming, let outgoing): return check.votersAfterChange(leader, incoming, outgoing)
    case .stuckJoint(let leader): return check.stuckJoint(leader)
    case .explicitJoint(let leader): return check.explicitJoint(leader)

    case .readAnswered(let answer): return cluster.readAnswers.contains(answer)
    case .noSuchRead(let read): return read < 1 || read > cluster.readCount
    case .readLost(let read): return check.readLost(read)
    case .readDropped(let number, let ticks): return check.readDropped(number, ticks)
    case .readAwaitsApply(let number, let node, let index, let applied): return check.readAwaitsApply(number, node, index, applied)
    case .readAwaitsNoop(let number, let leader, let noop): return check.readAwaitsNoop(number, leader, noop)
    case .readAwaitsQuorum(let number, let leader):
      return cluster.pendingRead(number).flatMap { cluster.round(confirming: $0, at: leader) } != nil
    case .readHeld(let number, let leader, let index): return check.readHeld(number, leader, index)

    case .fastPathOff: return !cluster.settings.fastPath
    case .fastProposalsOff: return !cluster.fastProposalsOn
    case .fastTrack(let leader, let closure):
      return cluster.settings.fastPath && cluster.running(leader).map { $0.fastStatus.closedReason == closure } == true
    case .lacksPayload(let leader, let index): return check.lacksPayload(leader, index)
    case .undecided(let leader, let index, let voted, let needed): return check.undecided(leader, index, voted, needed)
    case .fastVoted(let node, let leader, let index, let value): return check.fastVoted(node, leader, index, value)
    case .fastQuorumLost(let leader, let index): return check.fastQuorumLost(leader, index)

    case .after(let inputs, let claim): return claim.holds(in: cluster.applying(inputs))
    case .wouldRespond(let node, let verdict, let overtaking):
      return Playout(cluster, first: overtaking).verdicts(of: node).contains(verdict)
    case .wouldRespondLater(let node, let verdict): return Playout(cluster).verdicts(of: node).contains(verdict)
    case .wouldCount(let node, let receiver, let quorum): return Playout(cluster, counting: quorum, at: receiver).origins[node] != nil
    case .wouldWin(let candidates, let winner): return check.wouldWin(candidates, winner)
    case .wouldDropProposal(let leader):
      return cluster.facts(proposingAt: leader).contains { if case .denied(leader, .tailFull) = $0 { true } else { false } }
    case .wouldProposeClassic(let node, let reason):
      return cluster.facts(proposingAt: node).contains { if case .decision(node, .classicProposed(_, reason)) = $0 { true } else { false } }
    case .wouldForward(let node, let hasStaleSlots): return check.wouldForward(node, hasStaleSlots)
    case .awaitsMoveOffer(let node): return check.wouldForward(node, false) && cluster.replica(of: node)?.awaitsMoveOffer == true
    case .staleSlot(let node, let index, let value):
      return cluster.replica(of: node).map { !$0.isFresh(at: index) && $0.slots.entry(at: index).map(EntryValue.init) == value } == true
    case .wouldCommit(let entry, let commits): return Playout(cluster).commits(entry) == commits
    case .wouldEnd(let goal, let outcome): return goal.outcome(from: cluster, to: Playout(cluster).end) == outcome
    case .noFastCommit(let leader, let voters, let needed, let hindrance): return check.noFastCommit(leader, voters, needed, hindrance)
    case .enough(let goal, let opening, let way): return check.enough(goal, opening, way)
    case .notEnough(let goal, let opening): return check.notEnough(goal, opening)
    case .wait(let goal, let wait): return check.wait(goal, wait)
    case .cause(let goal, let faults, let isOnlyDelayed, let proposer, let mustCatchUp):
      return check.cause(goal, faults, isOnlyDelayed, proposer) && mustCatchUp == goal.needsCatchingUp(in: cluster)
    case .fate(let entry, let fate, let leader):
      return EntryFate.of([entry], in: cluster) == [fate] && cluster.leader(lacking: entry) == leader
    case .remedy(let goal, let remedy): return remedy.replay(on: cluster, goal: goal) == remedy.outcome
    }
  }
}
