import Raft
import Simulation

/// Explains why an index is not committed yet.
struct CommitQuestion: Question {
  let cluster: Cluster
  let index: LogIndex
  let content: ContentID?

  private static let newValue: String = "new"
  /// The maximum number of stuck proposals that a headline names, and of new ones that its advice makes at once.
  private static let proposalCountMax: Int = 3

  func investigate() -> Findings {
    var findings = investigateLeader()
    if findings.status != .impossible { addDirectCommits(to: &findings) }
    return findings
  }

  private func investigateLeader() -> Findings {
    let goal = Goal(subject: .commit(index: index, content: content), expected: content == nil ? expected : nil)
    if let record = cluster.commits[index] { return committed(record, Goal(subject: goal.subject)) }
    var findings = Findings(goal: goal, summary: [.notYet(subject: goal.subject)])
    guard let leader = cluster.actingLeader, let replica = cluster.replica(of: leader) else {
      // A deposed leader can still commit with acknowledgements that were sent before its term ended.
      findings.search = goal.ways(in: cluster, isBroad: false, candidates: steps)
      findings = leaderless(findings)
      let lost: [Claim] = index <= (cluster.nodes.map { $0.lastLogIndex }.max() ?? 0) + 1 ? lostProposal : []
      // A proposal that is in no log has nothing to do with an index that holds another value.
      let isTaken: Bool = cluster.nodes.contains { $0.logEntry(at: index)?.data.isEmpty == false }
      if case .proposalStranded? = lost.first { findings.summary += lost } else if !isTaken { findings.summary += lost }
      return findings
    }
    findings.search = goal.search(in: cluster, candidates: steps)
    let isAppended: Bool = index <= replica.log.lastIndex
    let isVoting: Bool = addFastTrack(at: leader, to: &findings)
    // Once the entry is in the log and votes cannot commit it, only the classic rule decides.
    if isAppended && (findings.rule == nil || cluster.isFastVoteSplit(at: index, of: leader)) { findings.rule = .r6 }
    if findings.rule == .r5 && cluster.isFastQuorumOutOfReach(at: index, of: leader) { findings.rule = isAppended ? .r6 : .r4 }
    if let content, let entry = replica.log.entry(at: index), entry.content != content {
      findings.summary.append(.holds(node: leader, index: index, value: EntryValue(entry)))
      findings.rule = .r4
    }
    if index > replica.log.knownCommit + 1 && !cluster.settings.mutants.broken.contains(.fastCommitOutOfOrder) {
      let known = max(replica.log.knownCommit, cluster.node(leader)?.application.appliedIndex ?? 0)
      findings.summary += facts(
        .unaware(leader: leader, first: known + 1, last: cluster.commits.lastIndex),
        .earlierUncommitted(first: cluster.commits.lastIndex + 1, last: index - 1))
    }
    guard isAppended else { return missing(findings, at: leader, isVoting: isVoting) }
    addAcknowledgements(at: leader, to: &findings)
    let change: [Claim] = pendingChange(at: leader) { $0.index < index && $1.voters != replica.tracker.config.voters }
    if !change.isEmpty, let voters = cluster.pendingChange(at: leader)?.config.voters {
      findings.summary +=
        change + [.votersAfterChange(leader: leader, incoming: voters.incoming.voters.ids, outgoing: voters.outgoing.voters.ids)]
    }
    return findings
  }

  /// Proposes the value that was lost, if there is one, and then new values.
  func action(in state: Cluster) -> Input? {
    guard let leader = state.leader else { return nil }
    guard state.requests.count == cluster.requests.count, case .proposalLost(let request, _)? = lostProposal.first else {
      return .propose(node: leader, value: Self.newValue)
    }
    let client: NodeID = request.id.client
    let node: NodeID = state.running(client)?.replica.leader == leader && state.progress(of: client, at: leader) != nil ? client : leader
    return switch request.value {
    case .text(let value): .propose(node: node, value: value)
    case .put(let pair): .put(node: node, key: pair.key, value: pair.value)
    default: .propose(node: leader, value: Self.newValue)
    }
  }

  /// Says where a proposal is and what holds it up, without searching for a way forward.
  private func summary(of proposal: PendingProposal) -> [Claim] {
    let status = proposal.status(in: cluster)
    var faults: [Fault] = []
    if case .obstructed(let obstruction)? = status.cause { faults = obstruction.faults }
    return [.pending(proposal: proposal), .status(of: proposal, status)] + claims(faults)
  }

  /// The entry that is expected to commit, normally the leader's entry at the index. If there is no leader, this is the entry that the
  /// nodes have at the index, provided that they agree on its value. If there is no leader and no node has a value at the index, this is
  /// the entry in a forwarded proposal that can't be delivered.
  private var expected: Entry? {
    if let leader = cluster.leader { return cluster.node(leader)?.logEntry(at: index) }
    let held: [Entry] = cluster.nodes.compactMap { $0.entry(at: index) }.filter { !$0.data.isEmpty }
    if held.isEmpty { return stuckProposal?.message.entries.first }
    return Set(held.map { $0.data }).count == 1 ? held.first : nil
  }

  private func committed(_ record: CommitRecord, _ goal: Goal) -> Findings {
    let claim: Claim = .committed(index: index, value: record.value, track: record.track, by: record.committedBy, event: record.event)
    guard goal.isDecided(in: cluster) else {
      return Findings(goal: goal, status: .impossible, summary: [.notYet(subject: goal.subject), claim], rule: .r4)
    }
    var findings = Findings(goal: goal, status: .happened, summary: [claim], rule: record.track == .fast ? .r5 : .r6)
    // A given state was committed by no rule.
    if record.event == 0 { findings.rule = nil }
    if let erasure = facts(.commitErased(index: index, faults: cluster.faults(erasingCommit: index))).first {
      findings.summary += [erasure] + facts(.unknownToRunningNodes(index: index))
    } else if let leader = cluster.actingLeader, let unaware = facts(.unaware(leader: leader, first: index, last: index)).first {
      findings.summary.append(unaware)
      findings.rule = .r6
      addAcknowledgements(at: leader, to: &findings)
    } else {
      findings.summary += facts(.unknownToRunningNodes(index: index))
    }
    return findings
  }

  private func olderTerm(at leader: NodeID) -> [Claim] {
    let counted: LogIndex = cluster.countedIndex(for: index, at: leader)
    guard counted != index, let term = cluster.node(leader)?.logEntry(at: index)?.term else { return [] }
    return [.olderTerm(leader: leader, index: index, term: term, with: counted)]
  }

  private func addAcknowledgements(at leader: NodeID, to findings: inout Findings) {
    let counted: LogIndex = cluster.countedIndex(for: index, at: leader)
    findings.summary += olderTerm(at: leader)
    if counted != index { findings.rule = .commitRule }
    addQuorum(.acknowledgements(index: counted), at: leader, to: &findings)
    for id in cluster.nodes.map({ $0.id }) { findings.add(facts(.learnerNotCounted(node: id, leader: leader, index: counted)), to: id) }
  }

  /// Adds to `findings` why the leader has no entry at the index yet.
  private func missing(_ findings: Findings, at leader: NodeID, isVoting: Bool) -> Findings {
    var findings: Findings = findings
    let transfer: [Claim] = transfer(at: leader)
    findings.summary += transfer + facts(.notMember(node: leader, viewer: leader), .wouldDropProposal(leader: leader))
    if !transfer.isEmpty { findings.rule = .leadershipTransfer }
    guard isVoting, let replica = cluster.replica(of: leader) else {
      findings.needs.append(.nothingAt(leader: leader, index: index))
      // Mention a lost or stuck proposal only if `index` comes directly after the end of the leader's log.
      if cluster.node(leader)?.lastLogIndex == index - 1 {
        let stuck: [PendingProposal] = cluster.pendingProposals.filter { $0.place == .proposer || $0.place == .slot }
        let reasons = lostProposal + stuck.prefix(Self.proposalCountMax).flatMap(summary)
        for claim in reasons where !findings.summary.contains(claim) {
          findings.summary.append(claim)
        }
      }
      addNothingProposed(at: leader, to: &findings)
      let forwarded: InFlightMessage? = cluster.network.messages.first {
        $0.message.kind == .propose && cluster.network.linkStatus(of: $0) == .inFlight
      }
      if let forwarded { findings.add([.inFlight(message: forwarded)], to: forwarded.sender) }
      return findings
    }
    let voters: [NodeID] = replica.tracker.voterNodes
    let voted: [NodeID] = (cluster.tally(at: index, of: leader)?.candidates.flatMap { $0.voters } ?? []).sorted()
    findings.summary += missingPayload(at: leader)
    // During a transfer, no number of votes makes the leader choose.
    if transfer.isEmpty {
      findings.needs.append(.undecided(leader: leader, index: index, voted: voted, needed: cluster.votesToChoose(at: index, of: replica)))
    }
    addRows(for: voters, .fastVotes(index: index), at: leader, to: &findings)
    // A node stores only the first proposal that it receives.
    for voter in voters where !voted.contains(voter) && cluster.node(voter)?.entry(at: index) == nil {
      let proposals: [InFlightMessage] = cluster.network.messages.filter {
        $0.message.kind == .fastProposal && $0.message.to == voter && $0.message.carries(index: index)
      }
      let first: InFlightMessage? = proposals.first { cluster.network.linkStatus(of: $0) == .inFlight } ?? proposals.first
      findings.add(first.map(claims(about:)) ?? [], to: voter)
    }
    return findings
  }

  /// Says that the leader waits for a payload, if it does, and where its request for it is.
  private func missingPayload(at leader: NodeID) -> [Claim] {
    guard let lack = facts(.lacksPayload(leader: leader, index: index)).first else { return [] }
    let request = cluster.network.messages.first { $0.sender == leader && $0.message.kind == .fastVote && $0.message.carries(index: index) }
    return [lack] + (request.map(claims(about:)) ?? [])
  }

  /// If nothing has been proposed, says so, and prefers a proposal to waiting for the no-op of some later leader.
  private func addNothingProposed(at leader: NodeID, to findings: inout Findings) {
    guard let claim = facts(.nothingProposed(leader: leader, index: index)).first, let last = cluster.node(leader)?.lastLogIndex else {
      return
    }
    findings.summary.append(claim)
    findings.needs = [.nothingAt(leader: leader, index: index)]
    findings.rule = nil
    let count = Int(min(index - last, LogIndex(Self.proposalCountMax)))
    guard findings.search.wait != nil,
      let remedy = Remedy.acting(
        Array(repeating: .propose(node: leader, value: Self.newValue), count: count), in: cluster, goal: findings.goal),
      case .commits(_, .text(Self.newValue), _) = remedy.outcome.result
    else { return }
    findings.search.wait = nil
    findings.search.remedy = remedy
  }

  /// Adds the state of the fast vote at the index to the findings, or the reason why the fast track is closed.
  ///
  /// - Returns: Whether a fast vote is under way at the index. There is none for an entry that the leader appended directly.
  private func addFastTrack(at leader: NodeID, to findings: inout Findings) -> Bool {
    guard cluster.settings.fastPath else { return false }
    if let closure = cluster.running(leader)?.fastStatus.closedReason {
      findings.needs.append(.fastTrack(leader: leader, closure: closure))
      return false
    }
    let candidates: [FastTally.Candidate] = cluster.tally(at: index, of: leader)?.candidates ?? []
    guard
      !candidates.isEmpty || cluster.nodes.contains(where: { $0.slotEntries.contains { $0.index == index } })
        || cluster.network.messages.contains(where: {
          [.fastProposal, .fastVote].contains($0.message.kind) && $0.message.carries(index: index)
        })
    else { return false }
    // Omit the vote count if the leader has appended a value but has not tallied any votes yet. In that state, the leader's own vote would
    // be missing from the count. Nobody else votes for a no-op, or for a value that the leader proposed.
    if cluster.node(leader)?.logEntry(at: index).map({ !candidates.isEmpty && !$0.data.isEmpty && $0.content.node != leader }) ?? true {
      findings.rule = .r5
      findings.needs += Quorum.fastVotes(index: index).counts(at: leader, in: cluster).map { .count(receiver: leader, count: $0) }
    }
    findings.needs += facts(.fastQuorumLost(leader: leader, index: index))
    let favorite: ContentID? = cluster.node(leader)?.logEntry(at: index)?.content ?? candidates.first?.content
    for candidate in candidates where candidate.content != favorite {
      for voter in candidate.voters where voter != leader {
        findings.add(
          [.fastVoted(node: voter, leader: leader, index: index, value: Explainer(cluster).value(of: candidate.entry))], to: voter)
      }
    }
    return true
  }

  private var stuckProposal: InFlightMessage? {
    cluster.network.messages.first { $0.message.kind == .propose && cluster.network.linkStatus(of: $0) != .inFlight }
  }

  /// Returns claims about a forwarded proposal that cannot be delivered, if there is one. Otherwise, if the latest proposal was lost,
  /// returns claims about that proposal.
  private var lostProposal: [Claim] {
    if let stuckProposal { return claims(about: stuckProposal) }
    guard let request = cluster.requests.last, cluster.requestHistory.record(of: request.id)?.commit == nil else { return [] }
    let loss: [Claim] = cluster.lossReason(of: request.id).map { [.proposalLost(request: request, reason: $0)] } ?? []
    for node in cluster.nodes {
      for entry in cluster.conflictingEntries(of: node, with: cluster.actingLeader) where request.isCarried(by: entry) {
        return [.proposalStranded(request: request, node: node.id, index: entry.index)] + loss
      }
    }
    if loss.isEmpty { return [] }
    let link: Link? = cluster.actingLeader.map { Link(from: request.id.client, to: $0) }
    return loss + facts(link.map { .knowsNoLeader(node: $0.from) })
      + claims(link.map { cluster.faults(on: $0, [.propose]) } ?? [])
  }

  /// Returns the deliveries and writes that would give a leader another vote or acknowledgement at or below the index in question. Deposed
  /// leaders are included, because they can still commit.
  private func steps(in state: Cluster) -> [WhyNot.Step] {
    let leaders: [NodeID] = state.nodes.filter { $0.raft?.role == .leader }.map { $0.id }
    let steps: [WhyNot.Step] = leaders.flatMap { leader -> [WhyNot.Step] in
      let last: LogIndex = cluster.countedIndex(for: index, at: leader)
      // A node that learns of its leader sends votes for all its self-approved entries (rule L4), so even a heartbeat may trigger a vote.
      return CandidateSteps(
        cluster: state, receiver: leader, direct: [.fastVote, .fastProposal, .appendResponse],
        answered: [.fastProposal, .append, .heartbeat, .snapshot]
      ).steps { next in
        guard let raft = next.running(leader), raft.role == .leader else { return [] }
        let matches: [LogIndex] = raft.replica.tracker.voterNodes.map { raft.replica.tracker.progress[$0]?.match ?? 0 }
        let votes: [UInt64] = raft.fastStatus.tallies.filter { $0.index <= last }.flatMap { [$0.index, UInt64($0.voteCount)] }
        return ([raft.replica.log.lastIndex, raft.knownCommit] + matches).map { min($0, last) } + votes
      }
    }
    let copies = copySteps(in: state)
    guard leaders.count > 1 || !copies.isEmpty else { return steps }
    // The steps are grouped by receiver. Sort them so that disk writes come first, followed by messages in delivery order.
    let order: [MessageNumber?] = state.network.messages.map { $0.number }
    return (steps + copies).sorted { order.firstIndex(of: $0.message) ?? -1 < order.firstIndex(of: $1.message) ?? -1 }
  }
}
