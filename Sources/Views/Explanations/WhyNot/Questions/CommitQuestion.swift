import Raft
import Runs
import Simulation

/// Explains why an index is not committed yet.
struct CommitQuestion: Question {
  private let run: Run
  let index: LogIndex
  private let content: ContentID?
  /// The uncommitted values that have this index or, if it is the next one, none yet.
  private let proposals: [PendingProposal]
  /// A lost write, which has to be proposed again.
  private var lostRequest: Request?
  private(set) var goal: Goal
  /// Whether to find out which values can still be lost. That holds every possible election.
  private let triesElections: Bool

  var cluster: Cluster { run.cluster }

  private static let newValue: String = "new"
  /// The maximum number of values that a headline names, and of new ones that its advice proposes at once.
  private static let proposalCountMax: Int = 3
  /// With more nodes, or more messages and writes waiting, the elections would hold up the screen.
  private static let hurriedNodeCountMax: Int = 5
  private static let hurriedWaitingCountMax: Int = 20

  init(index: LogIndex, content: ContentID?, in run: Run, isHurried: Bool = false) {
    let cluster: Cluster = run.cluster
    self.run = run
    self.index = index
    self.content = content
    triesElections = !isHurried || (cluster.nodes.count <= Self.hurriedNodeCountMax && cluster.waitingCount <= Self.hurriedWaitingCountMax)
    let isOpen: Bool = cluster.commits[index] == nil
    let isNext: Bool = index == cluster.nextFreeIndex
    proposals = cluster.pendingProposals.filter {
      isOpen && ($0.entry.index == index || (isNext && $0.entry.index <= cluster.commits.lastIndex))
    }
    lostRequest = cluster.requests.last.flatMap { isNext && cluster.isLost($0) ? $0 : nil }
    // The user has in mind the leader's entry or, without a leader, the only value that wants the index.
    let expected: Entry? = cluster.leader == nil && proposals.count == 1 ? proposals[0].entry : cluster.leaderNode?.logEntry(at: index)
    goal = Goal(subject: .commit(index: index, content: content), expected: content == nil && isOpen ? expected : nil)
  }

  /// The question about an uncommitted write: at its own index, or at the next one if it has none that is open.
  init(write position: Int, in run: Run) {
    let record: RequestRecord = run.cluster.requestHistory.records[position]
    let hasIndex: Bool = record.loss == nil && record.index > run.cluster.commits.lastIndex
    self.init(index: hasIndex ? record.index : run.cluster.nextFreeIndex, content: nil, in: run, isHurried: true)
    lostRequest = record.loss == nil ? nil : cluster.requests.last { record.subject == .write($0.id) }
    if record.loss == nil { goal = Goal(subject: goal.subject, write: position) }
  }

  func investigate(_ findings: inout Findings) {
    if let record = cluster.commits[index] {
      addCommit(record, to: &findings)
    } else if let leader = cluster.actingLeader, let replica = cluster.replica(of: leader) {
      addStatuses(to: &findings)
      addWait(at: leader, replica, to: &findings)
    } else {
      addMissingLeader(to: &findings)
      addStatuses(to: &findings)
      let holders = cluster.nodes.filter { node in proposals.contains { node.entry(at: index)?.data == $0.entry.data } }
      findings.shortcuts = holders.filter { cluster.isVoter($0.id, at: $0.id) }.map { [.campaign($0.id)] }
    }
    if findings.status != .impossible { addDirectCommits(to: &findings) }
    // A write that has lost its index to the leader's choice has nothing left to lose there.
    let chosen: Entry? = cluster.leaderNode?.logEntry(at: index)
    let hasLostIndex: Bool = goal.write != nil && chosen != nil && chosen.flatMap(cluster.requestPosition) != goal.write
    if triesElections && !hasLostIndex { findings.fates = fates.filter { !findings.summary.contains($0) } }
  }

  /// Proposes the value that was lost, if there is one, and then new values.
  func action(in state: Cluster) -> Input? {
    guard let leader = state.leader else { return nil }
    guard state.requests.count == cluster.requests.count, let request = lostRequest else {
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

  private func addCommit(_ record: CommitRecord, to findings: inout Findings) {
    let claim: Claim = .committed(index: index, value: record.value, track: record.track, by: record.committedBy, event: record.event)
    guard goal.isDecided(in: cluster) else { return findings.conclude(.impossible, findings.summary + [claim], rule: .r4) }
    // A given state was committed by no rule.
    findings.conclude(.happened, [claim], rule: record.event == 0 ? nil : record.track == .fast ? .r5 : .r6)
    let erasures: [DiskFault] = cluster.faults(erasingCommit: index)
    if !erasures.isEmpty { findings.summary.append(.commitErased(index: index, faults: erasures)) }
    if erasures.isEmpty, let leader = cluster.actingLeader, knownCommit(at: leader) < index {
      findings.summary.append(.unaware(leader: leader, first: index, last: index))
      findings.rule = .r6
      addAcknowledgements(at: leader, to: &findings)
    } else if !cluster.nodes.contains(where: { $0.isUnknown || $0.isAlive && knownCommit(at: $0.id) >= index }) {
      findings.summary.append(.unknownToRunningNodes(index: index))
    }
  }

  /// A crash loses the fast commit index, but not what the node has applied.
  private func knownCommit(at id: NodeID) -> LogIndex { cluster.node(id).map { max($0.knownCommit, $0.application.appliedIndex) } ?? 0 }

  // MARK: The values

  /// Says what holds up the values, in the words of Results.
  private func addStatuses(to findings: inout Findings) {
    var requests: [Request] = []
    if let request = lostRequest, let reason = cluster.lossReason(of: request.id) {
      findings.summary.append(.proposalLost(request: request, reason: reason))
      findings.summary += claims(cluster.actingLeader.map { cluster.faults(on: Link(from: request.id.client, to: $0), [.propose]) } ?? [])
      requests.append(request)
    }
    if let position = goal.write, let value = goal.record(in: cluster)?.value {
      let status: RequestStatus = findings.finder.status(ofRequestAt: position)
      findings.summary[0] = .status(of: value, status)
      if status.cause == .noLeader { findings.summary.removeAll { $0 == .noLeader } }
    }
    let named: [PendingProposal] = proposals.filter { goal.write == nil && (content == nil || $0.entry.content == content) }
    for proposal in named.prefix(Self.proposalCountMax) {
      let status: RequestStatus = findings.finder.status(of: proposal.entry, at: proposal.node)
      if status.cause.map(Self.isToldElsewhere) == false { findings.summary.append(.status(of: proposal.value, status)) }
      if status.isStranded { requests += cluster.requests.filter { $0.isCarried(by: proposal.entry) } }
    }
    for item in cluster.network.messages where item.message.kind == .propose {
      if proposals.contains(where: { item.message.entries.contains($0.entry) }) { findings.add(claims(about: item), to: item.sender) }
    }
    guard let ending = requests.lazy.compactMap({ ProposalEnding($0, in: run) }).first else { return }
    findings.summary.append(.proposalEnded(ending))
  }

  /// Whether the answer has its own words for a cause, such as the rows for the messages in flight.
  private static func isToldElsewhere(_ cause: WaitCause) -> Bool {
    if case .noOp = cause { true } else { cause == .noLeader || cause.isOrdinary }
  }

  /// Says whether each entry at the index is lost, or can still be.
  var fates: [Claim] {
    // A value that the leader has moved to a later index is not lost with its old copy.
    let moved: [ContentID] = cluster.nodes.flatMap { $0.logEntries(from: index + 1) }.map { $0.content }.filter { $0.isMoved }
    let entries: [Entry] = cluster.undecidedEntries(at: index).filter { entry in !moved.contains { $0.original == entry.content } }
    return zip(entries, EntryFate.of(entries, in: cluster)).map { entry, fate in
      if let request = cluster.requests.last(where: { $0.isCarried(by: entry) }), let reason = cluster.lossReason(of: request.id) {
        return .proposalLost(request: request, reason: reason)
      }
      return .fate(entry: entry, fate: fate, undecidedLeader: cluster.leader(lacking: entry))
    }
  }

  // MARK: At the leader

  private func addWait(at leader: NodeID, _ replica: Replica, to findings: inout Findings) {
    let isAppended: Bool = index <= replica.log.lastIndex
    let isVoting: Bool = addFastTrack(at: leader, to: &findings)
    // Once the entry is in the log and votes cannot commit it, only the classic rule decides.
    let canCommitFast: Bool = findings.rule == .r5 && !cluster.isFastVoteSplit(at: index, of: leader) && cluster.hasFastQuorum(at: leader)
    if !canCommitFast { findings.rule = isAppended ? .r6 : isVoting ? .r4 : nil }
    if let content, let entry = replica.log.entry(at: index), entry.content != content {
      findings.summary.append(.holds(node: leader, index: index, value: EntryValue(entry)))
      findings.rule = .r4
    }
    if !cluster.settings.mutants.broken.contains(.fastCommitOutOfOrder) {
      let (known, last): (LogIndex, LogIndex) = (knownCommit(at: leader), cluster.commits.lastIndex)
      if known < last { findings.summary.append(.unaware(leader: leader, first: known + 1, last: last)) }
      if last + 1 < index { findings.summary.append(.earlierUncommitted(first: last + 1, last: index - 1)) }
    }
    guard isAppended else { return addMissingEntry(at: leader, replica, isVoting: isVoting, to: &findings) }
    addAcknowledgements(at: leader, to: &findings)
    findings.summary += pendingChange(at: leader) { $0.index < index && $1.voters != replica.tracker.config.voters }
  }

  private func addAcknowledgements(at leader: NodeID, to findings: inout Findings) {
    let counted: LogIndex = cluster.countedIndex(for: index, at: leader)
    if counted != index, let term = cluster.node(leader)?.logEntry(at: index)?.term {
      findings.summary.append(.olderTerm(leader: leader, index: index, term: term, with: counted))
      findings.rule = .commitRule
    }
    addQuorum(.acknowledgements(index: counted), at: leader, to: &findings)
    if cluster.settings.mutants.broken.contains(.learnersAcknowledge) { return }
    for id in cluster.nodes.map({ $0.id }) where !cluster.isVoter(id, at: leader) && id != leader {
      let hasAcknowledged: Bool = cluster.progress(of: id, at: leader)?.match ?? 0 >= counted
      if hasAcknowledged { findings.add([.learnerNotCounted(node: id, leader: leader, index: counted)], to: id) }
    }
  }

  /// Says why the leader has no entry at the index yet.
  private func addMissingEntry(at leader: NodeID, _ replica: Replica, isVoting: Bool, to findings: inout Findings) {
    let transfer: [Claim] = transfer(at: leader)
    if !transfer.isEmpty { findings.rule = .leadershipTransfer }
    findings.summary += transfer + nonMembership(of: leader, at: leader)
    var copy: Cluster = cluster
    for case .denied(leader, .tailFull) in copy.apply(.propose(node: leader, value: Self.newValue)).facts {
      findings.summary.append(.wouldDropProposal(leader: leader))
    }
    guard isVoting else {
      findings.needs.append(.nothingAt(leader: leader, index: index))
      let isAllAppended: Bool = cluster.pendingProposals.allSatisfy { replica.log.entry(at: $0.entry.index) == $0.entry }
      guard isAllAppended, lostRequest == nil, goal.write == nil else { return }
      findings.summary.append(.nothingProposed(leader: leader, index: index))
      findings.needs = [.nothingAt(leader: leader, index: index)]
      let count = Int(min(index - replica.log.lastIndex, LogIndex(Self.proposalCountMax)))
      findings.shortcuts = [Array(repeating: .propose(node: leader, value: Self.newValue), count: count)]
      return
    }
    let candidates: [FastTally.Candidate] = cluster.tally(at: index, of: leader)?.candidates ?? []
    if !candidates.isEmpty && candidates.allSatisfy({ $0.entry.lacksPayload }) && cluster.node(leader)?.entry(at: index) == nil {
      let request = cluster.network.messages.first {
        $0.sender == leader && $0.message.kind == .fastVote && $0.message.carries(index: index)
      }
      findings.summary += [.lacksPayload(leader: leader, index: index)] + (request.map(claims(about:)) ?? [])
    }
    // During a transfer, no number of votes makes the leader choose.
    if transfer.isEmpty {
      let voted: [NodeID] = candidates.flatMap { $0.voters }.sorted()
      findings.needs.append(.undecided(leader: leader, index: index, voted: voted, needed: cluster.votesToChoose(at: index, of: replica)))
    }
    addRows(for: replica.tracker.voterNodes, .fastVotes(index: index), at: leader, to: &findings)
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
    let isInSlot: Bool = cluster.nodes.contains { $0.slotEntries.contains { $0.index == index } }
    let isInFlight: Bool = (cluster.messagesInFlight(.fastProposal) + cluster.messagesInFlight(.fastVote)).contains {
      $0.carries(index: index)
    }
    guard !candidates.isEmpty || isInSlot || isInFlight else { return false }
    // Omit the vote count if the leader has appended a value but has not tallied any votes yet. In that state, the leader's own vote would
    // be missing from the count. Nobody else votes for a no-op, or for a value that the leader proposed.
    let chosen: Entry? = cluster.node(leader)?.logEntry(at: index)
    if chosen.map({ !candidates.isEmpty && !$0.data.isEmpty && $0.content.node != leader }) ?? true {
      findings.rule = .r5
      findings.needs += Quorum.fastVotes(index: index).counts(at: leader, in: cluster).map { .count(receiver: leader, count: $0) }
    }
    if cluster.isFastVoteSplit(at: index, of: leader), let end = findings.finder.experiment.deliveries()?.end {
      if end.commits[index]?.track != .fast { findings.needs.append(.fastQuorumLost(leader: leader, index: index)) }
    }
    for candidate in candidates where candidate.content != chosen?.content ?? candidates[0].content {
      let value: EntryValue = Explainer(cluster).value(of: candidate.entry)
      for voter in candidate.voters where voter != leader {
        findings.add([.fastVoted(node: voter, leader: leader, index: index, value: value)], to: voter)
      }
    }
    return true
  }
}

extension Cluster {
  /// Where a new value would go.
  package var nextFreeIndex: LogIndex { max(actingLeader.flatMap(node)?.lastLogIndex ?? 0, commits.lastIndex) + 1 }
}
