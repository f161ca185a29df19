import Raft
import Simulation

@testable import Explanations

extension Transition {
  func holds(_ fact: Fact) -> Bool {
    let (input, old, new): (Input, Network, Network) = (record.input, before.network, after.network)
    func isGone(_ item: InFlightMessage) -> Bool { old.message(item.number) == item && new.message(item.number) == nil }
    func state(_ id: NodeID, _ test: (_ old: SimulatedNode, _ new: SimulatedNode) -> Bool) -> Bool {
      after.node(id).map { test(before.node(id) ?? $0, $0) } ?? false
    }
    switch fact {
    case .decision(let node, let decision): return holds(decision, of: node)
    case .requested(let request, let value):
      return after.requests.last.map { $0.id == request && $0.value == value && $0.event == record.number } == true
    case .readAsked(let read): return input == .read(node: read.node, key: read.key) && read.number == after.readCount
    case .delivered(let item): return input == .deliver(item.number) && isGone(item)
    case .dropped(let item): return input == .drop(item.number) && isGone(item)
    case .lost(let item, .receiverDown) where input == .restart(item.message.to): return isGone(item) && after.settings.dropsWhenDown
    case .lost(let item, let status): return isGone(item) && old.status(of: item) == status && status != .inFlight
    case .duplicated(let item): return new.message(item.number) == item && old.messages.contains { $0.message == item.message }
    case .held(let item): return new.message(item.number)?.isHeld == true
    case .released(let item): return new.message(item.number)?.isHeld == false
    case .reordered(let item, let place): return (place == .first ? new.messages.first : new.messages.last) == item
    case .delayed(let item, let time): return new.message(item.number) == item && old.message(item.number)?.dueAt == item.dueAt - time
    case .ticked(let node): return input == .tick(node)
    case .crashArmed(let node, let point): return after.node(node)?.crashPoint == point
    case .crashed(let node, let point): return state(node) { $0.isAlive && !$1.isAlive && (point == .now || $0.crashPoint == point) }
    case .restarted(let node, let applied): return state(node) { !$0.isAlive && $1.isAlive && $1.application.appliedIndex >= applied }
    case .joined(let node): return before.node(node) == nil && after.node(node)?.lastLogIndex == 0
    case .linksCut(let links): return links.allSatisfy { !old.isCut($0) && new.isCut($0) }
    case .linksHealed(let links): return links.allSatisfy { old.isCut($0) && !new.isCut($0) }
    case .kindBlocked(let links, let kind, let isOn): return links.allSatisfy { after.faults.contains(.blocked($0, kind)) == isOn }
    case .allKindsUnblocked: return !old.blocked.isEmpty && new.blocked.isEmpty
    case .lossSet(let links, let percent): return links.allSatisfy { new.lossPercent(on: $0) == percent }
    case .latencySet(let links, let time): return links.allSatisfy { new.ownLatencyMicroseconds(on: $0) ?? 0 == time }
    case .linksRestored: return old.isImpaired && !new.isImpaired
    case .clockSet(let node, let percent): return after.node(node)?.clockPercent == percent
    case .clockRan(let node, let ticks): return before.node(node).map { abs(100 * ticks - $0.clockPercent) < 100 } == true
    case .configured(let node, let setting, let isUp): return state(node) { $1.ownSettings.contains(setting) && $1.isAlive == isUp }
    case .diskStalled(let node, let isStalled): return after.node(node)?.isDiskStalled == isStalled
    case .diskCopySaved(let node, let isLying): return input == (isLying ? .lyingDisk(node) : .copyDisk(node))
    case .diskReplaced(let node): return state(node) { $0.lastLogIndex == $1.lastLogIndex } && before.diskFaults == after.diskFaults
    case .diskFailed(let fault): return after.diskFaults.last == fault && after.node(fault.node)?.lastLogIndex == fault.last
    case .campaignAsked(let node): return input == .campaign(node)
    case .transferAsked(let from, let to):
      return input == .transferFrom(from, to: to) || input == .transfer(to: to) && before.leader == from
    case .forgetAsked(let node): return input == .forgetLeader(node)
    case .fastProposalsSwitched(let isOn): return after.fastProposalsOn == isOn
    case .memberAsked(let change, let node): return input == .memberAt(node, change) || input == .member(change) && before.leader == node
    case .jointAsked(let change, let leader): return input == .joint(change) && before.leader == leader
    case .leaveAsked(let leader): return input == .leaveJoint && before.leader == leader
    case .writeWaits(let node, let write, let count):
      return state(node) { count <= $1.waitingWrites.count && $1.news(inWrite: count - 1) == write }
    case .persisted(let node, let write, let count):
      return state(node) { old, _ in old.waitingWrites.count == count + 1 && old.news(inWrite: 0) == write }
    case .writesLost(let node, let count):
      return state(node) { $0.waitingWrites.count == count + (input == .persist(node) ? 1 : 0) && !$1.isAlive }
    case .applicationHeld(let node, let isHeld): return after.node(node)?.isApplicationHeld == isHeld
    case .snapshotTaken(let node, let index, _):
      return state(node) { $0.disk.snapshot().index < index && $1.disk.snapshot().index >= index }
    case .snapshotWaits(let node, let index, let commit): return after.node(node)?.unpublishedSnapshot?.index == index && commit < index
    case .compacted(let node, let index): return after.node(node)?.disk.firstIndex() == index + 1
    case .snapshotReported(let node, let to, let succeeded):
      return old.messages.contains { $0.message.kind == .snapshot && $0.link == Link(from: node, to: to) && isGone($0) }
        && (!succeeded || message != nil)
    case .applicationRestored(let node, let index):
      return state(node) { $0.application.appliedIndex < index && $1.disk.snapshot().index >= index }
    case .applied(let node, let index, let effect):
      // After a violation, nodes can have committed different values.
      let own: EntryValue? = after.violations.isEmpty ? nil : after.node(node)?.logEntry(at: index).map { EntryValue($0) }
      guard let value = own ?? after.commits[index]?.value, after.node(node)?.application.appliedIndex ?? 0 >= index else { return false }
      if case .recorded(let text) = effect { return value == .text(text) }
      if case .stored(let pair) = effect { return value == .put(pair) }
      return true
    case .committedConflictingValue(_, let index, let value): return after.commits[index].map { $0.value != value } == true
    case .was(let node, let summary):
      return before.replica(of: node) == nil || was(node) { $0.role == summary.role && $0.term == summary.term }
        || record.facts.contains { if case .decision(node, .roleChanged(summary.role, summary.term, _)) = $0 { true } else { false } }
    case .leaderLastIndex(let leader, let last): return after.node(leader)?.lastLogIndex == last
    case .voteSplit(let split):
      func canWin(_ candidate: SimulatedNode) -> Bool {
        let count = candidate.raft?.replica.count { voter in
          guard let state = after.node(voter)?.currentHardState else { return false }
          if state.term == split.term, let vote = state.vote { return vote == candidate.id }
          return split.absentVoters.isEmpty || after.reach(of: candidate.id).contains(voter)
        }
        return count?.isReached == true
      }
      return !after.nodes.contains(where: canWin)
        && split.shares.allSatisfy { share in share.count.agreeing.allSatisfy { after.node($0)?.currentHardState.vote == share.candidate } }
    case .readAnswered(let answer):
      return state(answer.request.node) {
        $1.application.appliedIndex >= answer.request.index ?? .max && $1.application.value(of: answer.request.key) == answer.value
      }
    case .leaseOverrun(let overrun):
      return after.node(overrun.leader)?.currentHardState.term ?? 0 >= overrun.term
        && overrun.missed.map { after.commits[$0.index]?.event == $0.event } != false
    case .readsLost(let node, let reads): return state(node) { $0.reads.count <= reads.count && $1.reads.isEmpty }
    case .readRepeated(let read): return before.pendingRead(read.number).map { $0.index == nil } == true
    case .forwarded(let node, let leader, _):
      return ever(node) { $0.leader == leader }
        && sends(node) { $0.to == leader && [.propose, .readIndex, .transferLeader].contains($0.kind) }
    case .confirming(let node, let index):
      return now(node) { $0.leadership?.readOnly.pending.contains { $0.index == index } != false }
    case .progressed(let leader, let node, let from, let to):
      let pairs: [(PeerProgress?, ProgressSummary)] = [
        (before.progress(of: node, at: leader), from), (after.progress(of: node, at: leader), to),
      ]
      return pairs.allSatisfy { $0?.match == $1.match && $0?.next == $1.next && $0?.state == $1.state }
    case .forgot(let node, let leader, _): return was(node) { $0.leader == leader } && now(node) { $0.leader == noNode }
    case .transferReplaced(let node, let former), .transferGivenUp(let node, let former, _):
      return was(node) { $0.transferee == former } && now(node) { $0.transferee != former }
    case .handedOver(let node, let handover):
      return after.commits[handover.lostIndex].map { $0.entry.content != handover.content } == true
        && (ever(node) { $0.role == .leader } && now(node) { $0.log.lastIndex > handover.lostIndex } || sends(node) { $0.kind == .propose })
    case .successorDemoted(let node, let successor): return now(node) { $0.transferee == noNode && !after.isVoter(successor, at: node) }
    case .unneeded(let node, let reason): return was(node) { isIgnored(by: $0, reason) }
    case .denied(let node, let reason): return ever(node) { isRejected(by: $0, reason) }
    case .refused(let node, let reason): return errors(at: node).contains(reason)
    case .impossible: return old.messages == new.messages && before.faults == after.faults
    case .recorded(let node, let fact): return holds(fact, of: node)
    }
  }

  /// Replays the event on a copy of the node and returns the errors that the Raft core throws. The replay includes any membership changes
  /// that the node applied during the event.
  private func errors(at id: NodeID) -> [String] {
    guard var raft = before.running(id)?.raw else { return [] }
    var errors: [String] = []
    func attempt(_ call: () throws -> Void) { do { try call() } catch { errors.append("\(error)") } }
    let applied: StrideThrough<LogIndex> = stride(
      from: raft.replica.log.applied + 1, through: after.replica(of: id)?.log.applied ?? 0, by: 1)
    if let message, message.to == id { attempt { try raft.step(message) } }
    if [.campaign(id), .forgetLeader(id)].contains(record.input) {
      attempt { try record.input == .campaign(id) ? raft.campaign() : raft.forgetLeader() }
    }
    for fact in record.facts {
      if case .requested(let request, _) = fact, request.client == id { attempt { try raft.propose([0]) } }
      if case .memberAsked(let change, id) = fact { attempt { try raft.proposeConfChange(change.confChange) } }
      if case .jointAsked(let change, id) = fact { attempt { try raft.proposeConfChange(change.confChange) } }
      if case .leaveAsked(id) = fact { attempt { try raft.proposeConfChange(.v2(ConfChangeV2())) } }
    }
    for change in applied.compactMap({ try? after.commits[$0]?.entry.confChange() }) { attempt { _ = try raft.applyConfChange(change) } }
    return errors
  }

  /// Checks a fact about a real (not simulated) node against the recorded step that the event replays.
  private func holds(_ fact: RecordedFact, of id: NodeID) -> Bool {
    guard case .recorded(let step) = record.input else { return false }
    var (inputs, beginning): ([NodeInput], RecordedStep.Beginning?) = ([], nil)
    if case .takes(let taken) = step.event, step.node == id { inputs = taken }
    if case .begins(let recorded, let kind) = step.event, recorded.node.replica.id == id { beginning = kind }
    func takes(_ test: (NodeInput) -> Bool?) -> Bool { inputs.contains { test($0) == true } }
    func value(_ change: AnyConfChange) -> EntryValue { EntryValue(Entry(kind: change.encoded().kind, data: change.encoded().data)) }
    return switch fact {
    case .begins(let applied): beginning == .first && after.replica(of: id)?.log.applied == applied
    case .beginsAgain(let applied): beginning == .afterGap && after.replica(of: id)?.log.applied == applied
    case .continues: beginning == .continues
    case .ends(let reason): step.event == .ends(reason) && after.node(id)?.isUnknown == true
    case .founded(let members): takes { if case .bootstrap(let peers) = $0 { peers.map { $0.id }.sorted() == members } else { nil } }
    case .proposed(let values):
      takes { if case .propose(let data) = $0 { data.map { EntryValue(Entry(data: $0)) } == values } else { nil } }
    case .proposedChange(let shown): takes { if case .proposeConfChange(let change) = $0 { value(change) == shown } else { nil } }
    case .appliedChange(let shown): takes { if case .applyConfChange(let change) = $0 { value(change) == shown } else { nil } }
    case .readAsked: takes { if case .readIndex = $0 { true } else { nil } }
    case .arrived(let message): inputs.contains(.step(message)) && !before.network.messages.contains { $0.message == message }
    case .ticked(let count): inputs.prefix { $0 == .tick }.count == count
    case .unreachable(let other): inputs.contains(.reportUnreachable(other))
    case .fastProposalsSwitched(let isOn): inputs.contains(.suspendFastProposals(!isOn))
    case .directCommitsSwitched(let isOn): inputs.contains(.suspendDirectCommits(!isOn))
    case .snapshotRead(let index): takes { if case .snapshotRead(let snapshot) = $0 { snapshot.index == index } else { nil } }
    case .worked: takes { $0.isFollowUp(at: id) }
    case .faultApplied(let text): if case .faultApplied(text, _) = step.event { true } else { false }
    case .lost(let count, let receiver):
      before.network.messages.count {
        $0.message.to == receiver && !$0.isHeartbeat && after.network.message($0.number) == nil && !inputs.contains(.step($0.message))
      } == count
    }
  }

  private func isIgnored(by node: Replica, _ reason: IgnoreReason) -> Bool {
    switch reason {
    case .answer(let role, let term):
      guard let message, node.role == role, node.term == term else { return false }
      return role != .candidate || message.kind == .preVoteResponse || message.hintPartCount > 1
        || node.campaignVote(of: message.from) != nil
    case .acknowledgement(_, let term, _): return node.term == term && now(node.id) { $0.role != .leader }
    case .copy(let reason): return message?.isCopy == true && isUncounted(by: node, reason)
    case .membership: return after.pendingChange(at: node.id).map { $0.config.voters == node.tracker.config.voters } != false
    case .entries(let commit): return node.log.committed == commit && message.map { $0.snapshot?.index ?? $0.index <= commit } == true
    case .refusal(let index, let follower, let progress):
      return message?.reject == true && message?.index == index && node.tracker.progress[follower]?.match == progress.match
        && (progress.state == .snapshot || index <= progress.match || index != progress.next - 1)
    }
  }

  private func isRejected(by node: Replica, _ reason: RejectionReason) -> Bool {
    switch reason {
    case .noLeader(let term): node.leader == noNode && node.term == term
    case .handingOver(let successor), .underWay(let successor): node.transferee == successor
    case .removed: node.role == .leader && node.tracker.progress[node.id] == nil
    case .tailFull(_, _, _, _, let limit): node.config.uncommittedEntriesSizeMax == limit && now(node.id) { $0.role == .leader }
    case .leads(let term), .cannotForgetSelf(let term): node.role == .leader && node.term == term
    case .learner(let other): node.tracker.config.learners.contains(other)
    case .stranger(let other), .successorUnknown(let other): node.tracker.progress[other] == nil
    case .promotionUnapplied(let leader): Claim.voterElsewhere(node: node.id, viewer: leader).holds(in: after)
    case .installing: after.node(node.id)?.waitingWrites.contains { $0.snapshot != nil } == true
    case .alreadyCampaigning: (node.role == .candidate || node.role == .preCandidate) && sent.isEmpty
    case .unappliedChange(_, let commit): after.pendingChange(at: node.id).map { $0.entry.index <= commit } == true
    case .noLeaderToForget: node.leader == noNode
    case .leaseHolds(let isTimed): after.settings.readMethod == (isTimed ? .timedLease : .untimedLease)
    case .leasePromised(let ticks): node.promiseTicks == ticks && node.role == .follower && sent.isEmpty
    case .snapshotCurrent(let index):
      after.node(node.id).map { $0.disk.snapshot().index == index && $0.application.appliedIndex <= index } == true
    case .noVoterLeft(let index): after.commits[index]?.entry.kind.isConfChange == true && !node.tracker.voterNodes.isEmpty
    case .logLost(let commit, let last, _): message?.commit == commit && node.log.lastIndex == last && last < commit
    case .committedDiffers(let index, _, _):
      message?.entries.contains { $0.index == index && $0.data != node.log.entry(at: index)?.data } == true && index <= node.log.knownCommit
    case .acknowledgedBeyond(let index, let last, _, _): message?.index == index && node.log.lastIndex == last && last < index
    case .halted: node.haltReason != nil
    }
  }
}
