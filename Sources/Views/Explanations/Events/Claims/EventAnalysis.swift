import Raft
import Runs
import Simulation
import TextFormats

/// Groups the `Fact` values recorded during an event into event log lines. For each line, collects the claims (structured statements)
/// that the line will make. ``EventWording`` turns the claims into text.
struct EventAnalysis {
  let run: Run
  let record: EventRecord

  private var context: EventContext { record.context }

  /// Whether the event delivers a commit index in an election (rule E8), whose sender need not be a leader.
  private var deliversSharedCommit: Bool {
    guard case .delivered(let item)? = record.facts.first else { return false }
    return item.message.sharedCommit != nil
  }

  /// The event's lines: first the input, then its effects, then any safety violations.
  var lines: [LineClaims] {
    var lines: [LineClaims] = record.facts.isEmpty ? [LineClaims(subject: .input(record.input))] : []
    var prefix: [Fact] = []
    // Replaying is slow, and few events need it.
    let before: Cluster? =
      record.facts.contains(where: Self.fillsGap) && run.settings.options[.votesByID] ? run.at(record.number - 1).cluster : nil
    for (position, fact) in record.facts.enumerated() {
      switch fact {
      case .was, .leaderLastIndex:
        prefix.append(fact)
        continue
      case .committedConflictingValue, .decision(_, .classicProposed(nil, _)): break
      // Don't report a queued write that contains only the commit index, because no message has to wait for it.
      case .writeWaits(_, let write, _) where !write.isReliedOn: break
      case _ where position > 0 && Self.continues(record.facts[position - 1], with: fact): lines[lines.count - 1].facts.append(fact)
      default:
        lines.append(LineClaims(subject: .fact(fact), facts: prefix + [fact], details: details(of: fact, at: position, before: before)))
      }
      prefix = []
    }
    return lines + record.violations.map { LineClaims(subject: .violation($0)) }
  }

  /// With rule R7 switched off, a node replaces an entry without recording that.
  private func rewritesUnreported(_ index: LogIndex, at node: NodeID) -> Bool {
    guard run.settings.mutants.broken.contains(.cutEntriesDropped) else { return false }
    let terms = [record.number - 1, record.number].map { run.cluster(after: $0).node(node)?.logEntry(at: index)?.term }
    return terms[0] != terms[1]
  }

  /// Whether the fact is a leader's decision for an index at which it has no value to choose from.
  private static func fillsGap(_ fact: Fact) -> Bool {
    if case .decision(_, .decided(_, _, _, 0, let ownSlot, _, _)) = fact { ownSlot.isNone } else { false }
  }

  private static func continues(_ previous: Fact, with fact: Fact) -> Bool {
    switch (previous, fact) {
    case (.applied(let node, _, _), .applied(let other, _, _)): node == other
    case (.delivered, .progressed): true
    case (.decision(_, .slotFilled(let index, _, _, _, _)), .decision(_, .fastVoteSent(_, _, let first, let last))),
      (.decision(_, .slotTaken(let index, _, _)), .decision(_, .fastVoteSent(_, _, let first, let last))):
      first == index && last == index
    default: false
    }
  }

  /// Adds the claims that are needed only when the user asks for an explanation of the line.
  func explaining(_ line: LineClaims) -> LineClaims {
    guard case .fact(let fact) = line.subject else { return line }
    var line: LineClaims = line
    let assumptions: Assumptions = .of(line.facts.last { if case .progressed = $0 { true } else { false } } ?? fact, term: term)
    // Also consider writes that a faulty disk acknowledged without persisting, even if no crash has lost them yet.
    let fault: DiskFault? = (run.cluster.diskFaults + context.lies).last { $0.event <= record.number && assumptions.areBroken(by: $0) }
    let relevant = run.settings.activeMutants.filter(assumptions.areBroken)
    let effective = relevant.filter { run.isAffected(by: $0, through: record.number) }
    let mutants: [EventClaim] = effective.map { .afterwards(.ruleOff(mutant: $0)) }
    line.premise = mutants.first ?? fault.map { .diskFault(fault: $0) }
    if line.premise == nil && relevant.isEmpty { line.premise = .guaranteed(assumptions: assumptions) }
    line.omitsPrinciple = line.premise == nil
    line.remarks = record.reasons(for: fact) + proposalRemarks(on: fact) + remarks(on: fact) + mutants.dropFirst()
    line.remarks += removedCandidate(behind: fact)
    return line
  }

  /// Says that a campaign or a vote request comes from a node that has been removed.
  private func removedCandidate(behind fact: Fact) -> [EventClaim] {
    var candidate: NodeID?
    if let item = record.delivered, item.message.kind.asksForVote { candidate = item.sender }
    if case .decision(let node, .campaignStarted) = fact { candidate = node }
    guard let candidate, run.at(record.number).cluster.unawareRemovedNodes.contains(candidate) else { return [] }
    return [.afterwards(.unawareOfRemoval(node: candidate))]
  }

  /// The term of the election whose votes are counted in the event.
  private var term: Term {
    for case .decision(_, .campaignStarted(let term, false, _)) in record.facts { return term }
    for case .decision(let node, .pollCounted) in record.facts { return context.summary(of: node)?.term ?? 0 }
    return 0
  }

  private func details(of fact: Fact, at position: Int, before: Cluster?) -> [EventClaim] {
    switch fact {
    case .decision(let node, .pollCounted(let voter, _, _, _)) where voter != node:
      return CauseFinder(run: run, record: record).hasCounted(voter, at: node) ? [.repeatedVote(candidate: node, voter: voter)] : []
    case .decision(let node, .decided(let index, _, _, _, _, _, _)) where Self.fillsGap(fact):
      var count: Int = before?.tally(at: index, of: node)?.voteCount ?? 0
      for case .decision(node, .fastVoteCounted(index, _, _, _, let votes, _)) in record.facts[..<position] { count = votes }
      return count == 0 ? [] : [.votesWithoutValue(leader: node, index: index, count: count)]
    case .decision(let node, .slotFilled), .decision(let node, .slotTaken): return nonVoter(node)
    case .delivered(let item) where item.message.kind == .append: return formerLeader(item.message.from, orReplaced: true)
    case .lost(let item, .cutOff): return [.afterwards(.fault(fault: fault(stopping: item)))]
    case .denied(let node, .leads): return replaced(node)
    case .forwarded: return record.reasons(for: fact).filter { if case .reason(_, .steppedAside) = $0 { true } else { false } }
    case .persisted(let node, _, _) where context.lyingDisks.contains(node): return [.lyingDisk(node: node)]
    case .decision(_, .frontiersLearned) where deliversSharedCommit: return []
    case .decision(_, .entriesCut(let leader, _, _)), .decision(_, .slotReplaced(_, _, let leader)),
      .decision(_, .frontiersLearned(let leader, _, _)):
      return formerLeader(leader, orReplaced: true)
    case .decision(let node, .confChangeApplied): return [.configured(node: node, source: source(at: position, of: node))]
    case .decision(let node, .appendAccepted(_, _, let last, 1...)):
      let isChanged: Bool = record.facts.contains { if case .decision(node, .entriesCut) = $0 { true } else { false } }
      return !isChanged && !rewritesUnreported(last, at: node) && context.summary(of: node)?.last ?? 0 >= last
        ? [.alreadyHad(node: node, last: last)] : []
    case .decision(let node, .committedClassic(let from, let to, _)):
      for case .committedConflictingValue(node, _, _) in record.facts { return [] }
      let isFast: Bool = from < to && (from + 1...to).allSatisfy { run.cluster.commits[$0]?.track == .fast }
      return isFast ? [.committedFastBefore(first: from + 1, last: to)] : []
    case .decision(let node, .snapshotRestored(let snapshot, rebased: true)): return discarded(by: snapshot, at: node)
    case .decision(let node, .fastProposed(let index, _, let attempt)):
      // In a single event, a node may send a retried proposal only to the leader and broadcast other proposals. To detect such a retry,
      // check whether one receiver is sent more proposals than any other.
      let receivers: [NodeID] = context.sent.filter { $0.kind == .fastProposal && $0.link.from == node }.map { $0.link.to }
      let counts: [NodeID: Int] = receivers.counts()
      let most: [NodeID] = counts.keys.filter { counts[$0] == counts.values.max() }
      let only: NodeID? = attempt > 1 && most.count == 1 ? most[0] : nil
      let omitsSome: Bool = only == nil && run.nodeIDs.contains { $0 != node && counts[$0] == nil && context.summary(of: $0) != nil }
      guard !receivers.isEmpty else { return [] }
      return [.proposalSent(node: node, index: index, only: only)]
        + (omitsSome ? [.sent(node: node, kind: .fastProposal, to: counts.keys.sorted())] : [])
    case .decision(let node, .fastVoteSent(let leader, _, _, _)) where leader != node && !run.settings.isRecorded:
      return context.sent.contains { $0.kind == .fastVote && $0.link.from == node }
        ? nonVoter(node) : [.voteNotSent(node: node)] + nonVoter(node)
    case .decision(_, .fastVoteIgnored(_, let index, .outOfRange)) where isCommitted(index): return [.alreadyCommitted(index: index)]
    case .decision(let node, .fastVoteCounted(let index, _, let content, let votesForContent, let votes, let voters)):
      guard let counted = context.counted.first(where: { $0.leader == node && $0.index == index }), let own = context.summary(of: node)
      else { return [] }
      let broken: BrokenRules = run.settings.mutants.broken
      let isEnough: Bool =
        counted.placed.map { $0 == content && votesForContent >= QuorumSize.fast(voters: voters, broken: broken) }
        ?? (votes >= QuorumSize.classic(voters: voters, broken: broken))
      let blocker: CountedIndex.Blocker? = isEnough && !isCommitted(index) ? counted.blocker : nil
      let placed: ContentID? = index <= own.last ? counted.placed : nil
      var closure: EventClaim?
      if case .closed(let reason)? = counted.blocker, blocker == nil { closure = .afterwards(.fastTrack(leader: node, closure: reason)) }
      return [
        closure, placed.map { .placed(leader: node, position: EntryPosition(term: own.term, index: index), content: $0) },
        blocker.map { .blocked(leader: node, index: index, blocker: $0) },
      ].compactMap { $0 }
    default: return []
    }
  }

  private func remarks(on fact: Fact) -> [EventClaim] {
    switch fact {
    case .ticked: return sent
    case .decision(let node, .directAcknowledgementCounted(let index, _, _)), .decision(let node, .directVoteCounted(let index, _, _)):
      return obstacle(afterCounting: index, at: node)
    case .decision(_, .committedFast(let index, _, _, _, _, _)), .decision(_, .committedClassic(_, let index, _)):
      return earlierDirectCommit(of: index)
    case .decision(let node, .fastProposed(let index, let content, _)) where !run.settings.isRecorded:
      return prospects(of: content, at: index, proposer: node).map { .afterwards($0) }
    case .delivered(let item):
      guard item.message.kind == .heartbeat, let own = context.summary(of: item.message.to), own.term <= item.message.term,
        survives(item.message.to)
      else { return sent }
      return [own.isVoter ? .resetsTimer(node: item.message.to) : .nonVoter(node: item.message.to, isLearner: own.isLearner)] + sent
    case .restarted(let node, _):
      var members: ConfState?
      for case .decision(node, .confChangeApplied(let state)) in record.facts { members = state }
      guard let members, !(members.voters + members.votersOutgoing).contains(node) else { return [] }
      return [.nonVoter(node: node, isLearner: members.learners.contains(node))]
    case .persisted(let node, let write, _) where survives(node): return ownCount(of: node, write) + (context.sent.isEmpty ? [] : sent)
    case .denied(let node, .tailFull(_, _, isHeld: true, _, _)): return [.afterwards(.fault(fault: .pausedApplication(node)))]
    case .transferGivenUp(let node, _, _), .decision(let node, .transferStarted), .decision(let node, .appended(_, _, _, .proposal)),
      .decision(let node, .appended(_, _, _, .confChange)):
      return replaced(node)
    case .decision(let node, .frontiersLearned(_, let commit, let fast)) where survives(node):
      let last: LogIndex = max(commit, fast)
      if context.summary(of: node)?.applied ?? 0 >= last { return [.appliedBefore(node: node, index: last)] }
      guard let backlog = context.backlogs[node], backlog.applied < last else { return [.appliesNow(node: node, index: last)] }
      if backlog.isHeld { return [.afterwards(.fault(fault: .pausedApplication(node)))] }
      return backlog.written < last ? [.unwritten(node: node, last: backlog.written)] : []
    case .decision(let node, .messageIgnored(_, let leader, _)):
      // The reply to a leader from an older term makes that leader step down.
      guard let reply = context.sent.first(where: { $0.link == Link(from: node, to: leader) }) else { return [] }
      if context.summary(of: leader) == nil { return [.afterwards(.fault(fault: .down(leader)))] }
      if context.isReceiverMember == false { return [.afterwards(.notMember(node: node, viewer: leader))] }
      let former: [EventClaim] = formerLeader(leader)
      return former.isEmpty ? [.wouldStepDown(leader: leader, reply: reply.number)] : former
    default: return []
    }
  }

  /// Says what keeps a new proposal off the fast track or, if nothing does, how it would commit.
  private func prospects(of content: ContentID, at index: LogIndex, proposer: NodeID) -> [Claim] {
    let cluster: Cluster = run.at(record.number).cluster
    guard let leader = cluster.actingLeader else { return cluster.leader == nil ? [.noLeader] : [] }
    if let closure = cluster.running(leader)?.fastStatus.closedReason { return [.fastTrack(leader: leader, closure: closure)] }
    if cluster.progress(of: proposer, at: leader) == nil { return [.notMember(node: proposer, viewer: leader)] }
    let goal = Goal(subject: .commit(index: index, content: content))
    var experiment = FaultExperiment(cluster)
    guard let end = experiment.deliveries()?.end, let outcome = goal.outcome(from: cluster, to: end) else { return [] }
    return [.wouldEnd(goal: goal, outcome: outcome)]
  }

  private func nonVoter(_ node: NodeID) -> [EventClaim] {
    for case .decision(node, .confChangeApplied) in record.facts { return [] }
    guard let own = context.summary(of: node), !own.isVoter else { return [] }
    return [.nonVoter(node: node, isLearner: own.isLearner)]
  }

  private func survives(_ node: NodeID) -> Bool { !record.facts.contains { if case .crashed(node, _) = $0 { true } else { false } } }

  private func isCommitted(_ index: LogIndex) -> Bool { run.cluster.commits[index].map { $0.event <= record.number } ?? false }

  private func replaced(_ node: NodeID) -> [EventClaim] {
    context.successor(of: node).map { [.replaced(node: node, by: $0.node, term: $0.term)] } ?? []
  }

  private func formerLeader(_ node: NodeID, orReplaced: Bool = false) -> [EventClaim] {
    guard let term = record.delivered?.message.term, record.delivered?.sender == node else { return [] }
    guard context.summary(of: node).map({ $0.role == .leader && $0.term == term }) == true else {
      return [.formerLeader(node: node, term: term)]
    }
    return orReplaced ? replaced(node) : []
  }

  /// The record does not say whether a link was cut or blocked. Replaying is slow, so do it only if this kind was ever blocked there.
  private func fault(stopping item: InFlightMessage) -> Fault {
    let wasBlocked: Bool = run.milestones.contains { milestone in
      guard milestone.kind == .fault, case .block(let links, item.message.kind)? = run.input(of: milestone.event) else { return false }
      return links.contains(item.link)
    }
    return wasBlocked && !run.at(record.number).cluster.network.isCut(item.link) ? .blocked(item.link, item.message.kind) : .cut(item.link)
  }

  /// Claims that describe the messages sent during the event, one for each combination of sender and message kind.
  private var sent: [EventClaim] {
    var claims: [EventClaim] = []
    for first in context.sent {
      let receivers: [NodeID] = context.sent.filter { $0.link.from == first.link.from && $0.kind == first.kind }.map { $0.link.to }
      let claim: EventClaim = .sent(node: first.link.from, kind: first.kind, to: Set(receivers).sorted())
      if !claims.contains(claim) { claims.append(claim) }
    }
    return claims.isEmpty ? [.nothingSent] : claims
  }

  /// A candidate or leader counts its own vote or entries toward a quorum only once they are on disk. If the completed write allows the
  /// node to count them, returns a claim stating this. Otherwise returns an empty array.
  private func ownCount(of node: NodeID, _ write: StorageWrite) -> [EventClaim] {
    for case .decision(node, .pollCounted(node, true, false, _)) in record.facts { return [.countsOwnVote(node: node)] }
    guard let own = context.summary(of: node), own.isVoter, own.role == .leader, let last = write.entries.last, last.term == own.term
    else { return [] }
    return [.countsOwnEntries(node: node, index: last.index)]
  }

  /// Returns the source of a configuration that a node applied. The first configuration after the node starts does not count as a
  /// membership change, because it is either the initial configuration or one loaded from disk.
  private func source(at position: Int, of node: NodeID) -> MembershipSource {
    for case .decision(node, .snapshotRestored(_, rebased: true)) in record.facts[position...] { return .snapshot }
    for case .decision(node, .confChangeApplied) in record.facts[..<position] { return .change }
    for case .restarted(node, _) in record.facts { return .disk }
    return record.facts.contains(.joined(node)) ? .founding : .change
  }

  /// The uncommitted entries that a node loses by restoring a snapshot. The event's record does not list them, so they are computed
  /// from the state before the event.
  private func discarded(by snapshot: EntryPosition, at id: NodeID) -> [EventClaim] {
    let before: Cluster = run.at(record.number - 1).cluster
    guard let node = before.node(id) else { return [] }
    let covered: [Entry] = node.slotEntries.filter { $0.index <= snapshot.index }
    let lost: [Entry] = (node.logEntries(from: node.currentHardState.commit + 1) + covered).filter { entry in
      !record.facts.contains(.decision(id, .demoted(index: entry.index, content: entry.content, term: entry.term)))
        && (entry.index > snapshot.index || before.commits[entry.index].map { $0.entry.data != entry.data } == true)
    }
    return lost.isEmpty ? [] : [.discarded(node: id, entries: lost)]
  }
}

extension [Fact] {
  /// Whether a clock ticked in the event. A proposal whose outcome becomes unknown in such an event has expired (rule E4).
  var hasTick: Bool {
    contains { fact in
      switch fact {
      case .ticked, .recorded(_, .ticked): true
      default: false
      }
    }
  }
}

extension EventRecord {
  /// The message whose delivery started the event.
  package var delivered: InFlightMessage? { if case .delivered(let item)? = facts.first { item } else { nil } }
}

extension Run {
  /// Returns a copy of this run with its cursor at `event`.
  func at(_ event: Int) -> Run {
    var copy: Run = self
    copy.seek(to: event)
    return copy
  }
}
