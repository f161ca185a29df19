import Raft
import RaftSession
import RaftSimulation

extension Claim {
  /// Returns whether the claim is true of the cluster. Predictions are checked by running a copy of the cluster.
  func holds(in cluster: Cluster) -> Bool {
    switch self {
    case .notYet(let subject): return !Goal(subject: subject).isDecided(in: cluster)
    case .noSuchNode(let node): return cluster.node(node) == nil
    case .unrecorded(let node): return cluster.node(node)?.isUnknown == true
    case .fault(let fault): return cluster.faults.contains(fault) || cluster.unusualTimings.contains(fault)
    case .slowRoundTrip(let link):
      let timeout = UInt64(cluster.settings.electionTicks) * cluster.settings.tickMicroseconds
      return cluster.latency(on: link) + cluster.latency(on: link.reversed) >= timeout
    case .ruleOff(let mutant): return cluster.settings.mutants.contains(mutant)
    case .inFlight(let item): return cluster.network.message(item.number) == item && cluster.network.linkStatus(of: item) == .inFlight
    case .undeliverable(let item): return cluster.network.message(item.number) == item && cluster.network.linkStatus(of: item) != .inFlight
    case .nothingInFlight(let node, let receiver, let quorum):
      return !cluster.network.messages.contains {
        quorum.concerns($0, of: node, at: receiver, in: cluster) && cluster.network.linkStatus(of: $0) == .inFlight
      }
    case .replyMissing(let id, let receiver, let quorum):
      guard let node = cluster.node(id), node.waitingWrites.isEmpty, !quorum.hasCounted(id, at: receiver, in: cluster),
        !cluster.network.messages.contains(where: { $0.link == Link(from: id, to: receiver) && quorum.isReply($0.message) })
      else { return false }
      return switch quorum {
      case .acknowledgements(let index):
        node.logEntry(at: index).map { $0.term == cluster.node(receiver)?.logEntry(at: index)?.term } == true
      case .fastVotes(let index): node.slotEntries.contains { $0.index == index } && node.raft?.replica.isFresh(at: index) != false
      case .votes, .confirmations: false
      }
    case .pendingWrites(let id, let count, let only):
      guard let node = cluster.node(id), count > 0, node.waitingWrites.count == count else { return false }
      return only.map((0..<count).map(node.news).contains) ?? true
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
    case .cannotCampaign(let node, let denial):
      return cluster.applying([.campaign(node)]).running(node)?.role == .follower
        && cluster.replica(of: node)?.campaignRejectionReason() == denial
    case .cannotWin(let node, let term, let opponents):
      return !opponents.isEmpty && cluster.opponents(of: node) == opponents && cluster.running(node)?.term == term
        && !Forecast(cluster).facts.contains(.decision(node, .roleChanged(role: .leader, term: term, leader: node)))
    case .ownVoteUnwritten(let id):
      return cluster.node(id).map { $0.raft?.role == .candidate && $0.disk.hardState.term < $0.currentHardState.term } ?? false
    case .refused(let node, let candidate): return cluster.replica(of: candidate)?.campaignVote(of: node) == false
    case .votedFor(let node, let candidate, let term):
      return cluster.node(node).map { $0.currentHardState.term == term && $0.currentHardState.vote == candidate } ?? false
    case .newerLog(let node, let last, let candidate, let candidateLast):
      return cluster.node(node)?.lastLogPosition == last && cluster.node(candidate)?.lastLogPosition == candidateLast
        && !candidateLast.isUpToDate(with: last)
    case .lease(let node, let leader, let ticks):
      return cluster.replica(of: node).map { $0.leader == leader && NodeStateSummary($0).leaseTicks == ticks } ?? false
    case .transferring(let leader, let node): return node != noNode && cluster.replica(of: leader)?.transferee == node
    case .timeoutNowLost(let leader, let node):
      return Claim.transferring(leader: leader, to: node).holds(in: cluster) && Claim.notCampaigning(node: node).holds(in: cluster)
        && cluster.running(node)?.term == cluster.running(leader)?.term
        && cluster.progress(of: node, at: leader)?.match == cluster.node(leader)?.lastLogIndex
        && !cluster.network.messages.contains { $0.message.kind == .timeoutNow && $0.message.to == node }

    case .committed(let index, let value, let track, let node, let event):
      return cluster.commits[index].map { $0.value == value && $0.track == track && $0.committedBy == node && $0.event == event } ?? false
    case .unaware(let leader, let first, let last):
      return first <= last && last <= cluster.commits.lastIndex
        && cluster.running(leader).map { $0.role == .leader && $0.knownCommit < first } == true
    case .unknownToRunningNodes(let index):
      return cluster.commits[index] != nil
        && !cluster.nodes.contains { $0.isUnknown || $0.isAlive && max($0.knownCommit, $0.application.appliedIndex) >= index }
    case .earlierUncommitted(let first, let last): return first <= last && first > cluster.commits.lastIndex
    case .olderTerm(let leader, let index, let term, let own):
      guard let replica = cluster.replica(of: leader), replica.role == .leader else { return false }
      return replica.log.entry(at: index)?.term == term && term < replica.term && own > max(index, replica.log.committed)
        && replica.log.entry(at: own)?.term == replica.term
    case .holds(let node, let index, let value): return cluster.node(node)?.entry(at: index).map(EntryValue.init) == value
    case .nothingAt(let leader, let index): return cluster.node(leader).map { $0.lastLogIndex < index } ?? false
    case .nothingProposed(let leader, let index):
      return Claim.nothingAt(leader: leader, index: index).holds(in: cluster) && cluster.requests.last.map(cluster.isAlive) != false
        && cluster.pendingProposals.allSatisfy { $0.place == .leaderLog }
        && !cluster.network.messages.contains { $0.message.carries(index: index) }
    case .pending(let proposal): return proposal.holds(in: cluster)
    case .appendLost(let id, let leader, let index, _):
      // In the replicate state, the leader has already sent every entry between `match` and `next`.
      guard let progress = cluster.progress(of: id, at: leader), let node = cluster.node(id), id != leader else { return false }
      return progress.state == .replicate && progress.match < index && index < progress.next && node.lastLogIndex < index
        && !cluster.network.messages.contains {
          $0.link == Link(from: leader, to: id) && Quorum.acknowledgements(index: index).concerns($0.message)
        }
    case .proposalEnded(let ending): return ending.holds(in: cluster)
    case .direct(let node, let index, let claim): return claim.holds(of: node, at: index, in: cluster)
    case .proposalLost(let request):
      return cluster.requests.last == request && !cluster.isAlive(request)
        && !cluster.nodes.contains {
          cluster.conflictingEntries(of: $0, with: cluster.actingLeader).map(EntryValue.init).contains(request.value)
        }
    case .proposalStranded(let request, let id, let index):
      let entries: [Entry] = cluster.node(id).map { cluster.conflictingEntries(of: $0, with: cluster.actingLeader) } ?? []
      return !cluster.isAlive(request) && entries.contains { $0.index == index && EntryValue($0) == request.value }

    case .noLeaderToFollow(let id):
      guard cluster.actingLeader == nil, let node = cluster.node(id), node.isAlive, !cluster.isRemoved(id) else { return false }
      return node.knownCommit < cluster.commits.lastIndex
        || cluster.nodes.contains { !node.lastLogPosition.isUpToDate(with: $0.lastLogPosition) }
    case .commitUnknown(let node, let leader, let index):
      return cluster.node(leader)?.knownCommit == index && cluster.node(node).map { $0.knownCommit < index } == true
    case .caughtUp(let node, let leader, let last):
      return (Goal(subject: .lag(node)).isDecided(in: cluster) || cluster.isDown(node, withLogOf: leader)) && cluster.actingLeader == leader
        && cluster.node(leader)?.lastLogIndex == last
    case .lacks(let node, let leader, let first, let last):
      return first <= last && cluster.node(node).map { $0.lastLogIndex + 1 } == first && cluster.node(leader)?.lastLogIndex == last
    case .unacknowledged(let node, let leader, let last):
      return cluster.node(node)?.lastLogPosition == cluster.node(leader)?.lastLogPosition && cluster.node(node)?.lastLogIndex == last
        && cluster.node(node)?.hasWrittenLog == true && cluster.progress(of: node, at: leader).map { $0.match < last } == true
    case .conflict(let node, let leader, let index): return cluster.firstConflict(of: node, with: leader) == index
    case .unapplied(let node, let commit, let applied):
      return cluster.node(node).map { $0.knownCommit == commit && $0.application.appliedIndex == applied } == true && applied < commit
    case .progress(let leader, let node, let state, let match, let next, let isPaused):
      return cluster.progress(of: node, at: leader).map { ($0.state, $0.match, $0.next, $0.isPaused) == (state, match, next, isPaused) }
        ?? false
    case .windowFull(let leader, let node, let messages, let bytes):
      guard let progress = cluster.progress(of: node, at: leader), progress.state == .replicate, progress.isPaused else { return false }
      return progress.inflights.count == messages && progress.inflights.bytes == bytes
    case .diskLostEntries(let node, let leader, let last, let match, _):
      return last < match && cluster.node(node)?.lastLogIndex == last && cluster.progress(of: node, at: leader)?.match == match
    case .needsSnapshot(let node, let leader, let compacted):
      guard cluster.replica(of: leader)?.log.firstIndex == compacted + 1, let follower = cluster.node(node),
        follower.knownCommit < compacted,
        let progress = cluster.progress(of: node, at: leader)
      else { return false }
      // Also check the follower's actual log, because the leader may not know yet that the entries it sent were lost.
      return progress.next <= compacted
        || follower.lastLogIndex < compacted
          && !cluster.network.messages.contains { $0.message.to == node && $0.message.carries(index: compacted) }
    case .snapshotPredates(let node, let leader, let index):
      return cluster.node(leader).map { $0.disk.snapshot().index == index && !$0.disk.snapshot().confState.names(node) } ?? false
    case .snapshotUnpublished(let node, let index): return cluster.node(node)?.unpublishedSnapshot?.index == index

    case .notMember(let node, let viewer): return cluster.running(viewer) != nil && cluster.progress(of: node, at: viewer) == nil
    case .learner(let node): return cluster.replica(of: node)?.isLearner == true
    case .learnerNotCounted(let node, let leader, let index):
      return cluster.progress(of: node, at: leader).map { $0.match >= index } == true && !cluster.isVoter(node, at: leader)
        && !cluster.settings.mutants.broken.contains(.learnersAcknowledge)
    case .olderConfiguration(let node, let voters, let viewer):
      guard let own = cluster.replica(of: node), let other = cluster.replica(of: viewer) else { return false }
      let ownVoters = own.tracker.config.voters
      return ownVoters.voters.ids == voters && ownVoters != other.tracker.config.voters && own.log.applied < other.log.applied
    case .voterElsewhere(let node, let viewer):
      // The claim holds only if `viewer` has a newer configuration than `node`, so also check that `viewer` has applied more of the log.
      guard let own = cluster.replica(of: node), let other = cluster.replica(of: viewer) else { return false }
      return cluster.isVoter(node, at: viewer) && !cluster.isVoter(node, at: node) && other.log.applied > own.log.applied
    case .unawareOfChange(let node, _, _, _): return cluster.unawarenessOfChange(at: node) == self
    case .commitNotShared: return cluster.nodes.allSatisfy { $0.raft?.replica.config.sharesCommitInElections != true }
    case .pendingChange(let node, let index, let change, let isCommitted):
      guard let entry = cluster.pendingChange(at: node)?.entry else { return false }
      return entry.index == index && EntryValue(entry) == change && isCommitted == (cluster.commits[index]?.entry.data == entry.data)
    case .votersAfterChange(let leader, let incoming, let outgoing):
      guard let voters = cluster.pendingChange(at: leader)?.config.voters else { return false }
      return voters.incoming.voters.ids == incoming && voters.outgoing.voters.ids == outgoing
    case .stuckJoint(let leader):
      guard let replica = cluster.replica(of: leader), replica.role == .leader, replica.transferee == noNode else { return false }
      return replica.tracker.config.voters.isJoint && replica.tracker.config.autoLeave && replica.log.applied == replica.log.lastIndex
    case .explicitJoint(let leader):
      return cluster.replica(of: leader).map { $0.tracker.config.voters.isJoint && !$0.tracker.config.autoLeave } == true
        && cluster.pendingChange(at: leader) == nil

    case .readAnswered(let answer): return cluster.readAnswers.contains(answer)
    case .noSuchRead(let read): return read < 1 || read > cluster.readCount
    case .readLost(let read):
      return read >= 1 && read <= cluster.readCount && cluster.pendingRead(read) == nil
        && Claim.notYet(subject: .read(read)).holds(in: cluster)
    case .readDropped(let number, let ticks):
      guard let read = cluster.pendingRead(number), read.index == nil, ticks == cluster.settings.electionTicks else { return false }
      return cluster.leader(queuing: read) == nil && !cluster.network.messages.contains { $0.message.carries(read) }
    case .readAwaitsApply(let number, let node, let index, let applied):
      return cluster.pendingRead(number).map { $0.node == node && $0.index == index } == true && applied < index
        && cluster.node(node)?.application.appliedIndex == applied
    case .readAwaitsNoop(let number, let leader, let noop):
      return cluster.pendingRead(number).map { cluster.isPostponed($0, at: leader) } == true
        && cluster.replica(of: leader).map { $0.leadership?.fast.noop == noop && $0.log.committed < noop } == true
    case .readAwaitsQuorum(let number, let leader):
      return cluster.pendingRead(number).flatMap { cluster.round(confirming: $0, at: leader) } != nil

    case .readHeld(let number, let leader, let index):
      return cluster.pendingRead(number).flatMap { cluster.index(holding: $0, at: leader) } == index
        && cluster.running(leader).map { $0.knownCommit < index } == true
    case .fastPathOff: return !cluster.settings.fastPath
    case .fastProposalsOff: return !cluster.fastProposalsOn
    case .fastTrack(let leader, let closure):
      return cluster.settings.fastPath && cluster.running(leader).map { $0.fastStatus.closedReason == closure } == true
    case .lacksPayload(let leader, let index):
      let candidates = cluster.tally(at: index, of: leader)?.candidates ?? []
      return !candidates.isEmpty && candidates.allSatisfy { $0.entry.lacksPayload } && cluster.node(leader)?.entry(at: index) == nil
    case .undecided(let leader, let index, let voted, let needed):
      guard let replica = cluster.replica(of: leader), replica.log.lastIndex < index else { return false }
      return (cluster.tally(at: index, of: leader)?.candidates.flatMap { $0.voters } ?? []).sorted() == voted
        && cluster.votesToChoose(at: index, of: replica) == needed
    case .fastVoted(let node, let leader, let index, let value):
      return cluster.tally(at: index, of: leader)?.candidates.contains {
        Explainer(cluster).value(of: $0.entry) == value && $0.voters.contains(node)
      } == true
    case .fastQuorumLost(let leader, let index):
      return cluster.isFastVoteSplit(at: index, of: leader)
        && Forecast(cluster).end.commits[index].map { $0.track == .fast && $0.committedBy == leader } != true

    case .after(let inputs, let claim): return claim.holds(in: cluster.applying(inputs))
    case .wouldRespond(let node, let verdict, let overtaking):
      return Forecast(cluster, first: overtaking).verdicts(of: node).contains(verdict)
    case .wouldRespondLater(let node, let verdict): return Forecast(cluster).verdicts(of: node).contains(verdict)
    case .wouldCount(let node, let receiver, let quorum): return Forecast(cluster, counting: quorum, at: receiver).origins[node] != nil
    case .wouldWin(let candidates, let winner):
      let forecast: Forecast = Forecast(cluster)
      return forecast.isComplete && forecast.winner(among: candidates) == winner
    case .wouldDropProposal(let leader):
      return cluster.facts(proposingAt: leader).contains { if case .denied(leader, .tailFull) = $0 { true } else { false } }
    case .wouldProposeClassic(let node, let reason):
      return cluster.facts(proposingAt: node).contains { if case .decision(node, .classicProposed(_, reason)) = $0 { true } else { false } }
    case .wouldForward(let node, let hasStaleSlots):
      let facts: [Fact] = cluster.facts(proposingAt: node)
      return facts.contains { if case .forwarded(node, _, .proposal) = $0 { true } else { false } }
        && !facts.contains { if case .decision(node, .classicProposed) = $0 { true } else { false } }
        && cluster.settings.fastPath && cluster.replica(of: node)?.hasStaleSlots == hasStaleSlots
    case .staleSlot(let node, let index, let value):
      return cluster.replica(of: node).map { !$0.isFresh(at: index) && $0.slots.entry(at: index).map(EntryValue.init) == value } == true
    case .wouldCommit(let entry, let commits): return Forecast(cluster).commits(entry) == commits
    case .wouldEnd(let goal, let outcome): return goal.outcome(from: cluster, to: Forecast(cluster).end) == outcome
    case .noFastCommit(let leader, let voters, let needed, let hindrance):
      let probes: [FastProbe] = FastProbe.all(in: cluster, leader: leader)
      return !probes.contains { $0.commitsFast }
        && FastProbe.best(of: probes).map { $0.voters == voters && $0.hindrance == hindrance } == true
        && cluster.replica(of: leader).map { $0.fastCommitQuorum(voters: $0.tracker.voterNodes.count) } == needed
    case .enough(let goal, let opening, let way):
      var end: Cluster = cluster.applying(opening)
      return way.steps.allSatisfy { end.complete($0) } && goal.isReached(in: end) && goal.outcome(from: cluster, to: end) == way.result
    case .notEnough(let goal, let opening):
      var end: Cluster = cluster.applying(opening)
      end.deliverEverything()
      return !goal.isReached(in: end)
    case .wait(let goal, let wait):
      var end: Cluster = cluster
      end.run(ticks: wait.ticks)
      return goal.outcome(from: cluster, to: end) == wait.result
    case .cause(let goal, let faults, let isOnlyDelayed, let proposer):
      let search = CauseSearch(goal, in: cluster)
      return search.helpsToRemove(faults) && isOnlyDelayed == (search.usualTicks != nil) && proposer == cluster.latestProposingFollower
    case .fate(let entry, let fate, let leader):
      return EntryFate(of: entry, in: cluster) == fate && cluster.leader(lacking: entry) == leader
    case .remedy(let goal, let remedy): return remedy.replay(on: cluster, goal: goal) == remedy.outcome
    }
  }
}
