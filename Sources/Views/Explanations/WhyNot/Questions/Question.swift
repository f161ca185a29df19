import Raft
import Runs
import Simulation

/// A kind of "why not" question, such as why an index is not committed. It collects claims, which ``Wording`` renders as text.
protocol Question {
  var cluster: Cluster { get }

  func investigate() -> Findings

  /// Returns the input to try next if the cluster has become idle without reaching the goal.
  func action(in state: Cluster) -> Input?
}

/// The claims that answer a "why not" question, before they are rendered as text.
struct Findings {
  enum Status { case happened, impossible, pending }

  var goal: Goal
  var status: Status = .pending
  /// The conclusion, followed by its main causes.
  var summary: [Claim]
  var rule: Rule?
  var needs: [Claim] = []
  var rows: [NodeID: [Claim]] = [:]
  var search = SearchResult()
  /// Whether each entry at the index can still be lost.
  var fates: [Claim] = []

  var stateClaims: [Claim] { summary + needs + rows.sorted { $0.key < $1.key }.flatMap { $0.value } }

  /// Adds claims to a node's row, unless the row or the summary already has them.
  mutating func add(_ claims: [Claim], to node: NodeID) {
    for claim in claims where !summary.contains(claim) && rows[node]?.contains(claim) != true { rows[node, default: []].append(claim) }
  }
}

extension Question {
  func answer(in run: Run) -> WhyNot {
    var findings: Findings = investigate()
    let explainer = Explainer(cluster)
    if findings.status == .pending && findings.search.isStuck && !cluster.isTooBusyToSearch { addRemedy(to: &findings) }
    if findings.status == .pending && findings.search.isStuck { addSnapshotDeadlock(to: &findings) }
    if findings.status == .pending { findings.search.tryWaiting(for: findings.goal, in: cluster) }
    // An open fast track may still commit nothing.
    let isStalled = findings.status == .pending || (findings.goal.subject == .fastTrack && findings.status == .happened)
    if isStalled && !cluster.isTooBusyToSearch && !cluster.settings.isRecorded { addCauses(to: &findings) }
    if case .commit(let index, _) = findings.goal.subject {
      findings.fates = fates(at: index).filter { !findings.summary.contains($0) }
      addEnding(at: index, in: run, to: &findings)
    }
    if findings.status == .pending && cluster.actingLeader == nil {
      findings.summary += cluster.unawareRemovedNodes.map { .unawareOfRemoval(node: $0) }
    }
    // The quorum counts in the answer assume that all rules are enabled, so mention a disabled rule that makes a difference.
    for mutant in cluster.settings.activeMutants where findings.status != .happened {
      if case .lag = findings.goal.subject, !Assumptions(.r7, .r11, .r12, .terms, .flowControl).areBroken(by: mutant) { continue }
      if matters(mutant, to: findings, in: run) { findings.summary.append(.ruleOff(mutant: mutant)) }
    }
    if findings.goal.subject != .fastTrack { findings.rule = explainer.cited(findings.rule) }
    findings.summary = findings.summary.map { addingHistory(to: $0, from: run) }
    findings.rows = findings.rows.mapValues { claims in claims.map { addingHistory(to: $0, from: run) } }
    return WhyNot(findings, Wording(explainer: explainer, messageNames: run.messageNames), in: run)
  }

  /// Adds the earlier event behind a claim, which the present state does not show.
  private func addingHistory(to claim: Claim, from run: Run) -> Claim {
    switch claim {
    case .appendLost(let node, let leader, let index, _):
      return .appendLost(node: node, leader: leader, index: index, loss: EntryLoss(of: index, on: Link(from: leader, to: node), in: run))
    case .diskLostEntries(let node, let leader, let last, let match, _):
      let late = LateAcknowledgement(of: match, on: Link(from: node, to: leader), in: run)
      return .diskLostEntries(node: node, leader: leader, last: last, match: match, late: late)
    default: return claim
    }
  }

  /// Finds the faults that block the goal, by undoing faults on a copy of the cluster. Adds each blocking fault to `findings` unless it is
  /// already listed there.
  private func addRemedy(to findings: inout Findings) {
    let named: [Fault] = findings.stateClaims.compactMap { if case .fault(let fault) = $0 { fault } else { nil } }
    findings.search.remedy = findings.search.remedy ?? repairForWaitingValue(findings, suspects: named)
    // The nodes whose election timers expire may repeatedly be candidates that don't bring the goal any closer. As a last resort, start a
    // campaign at the node with the most up-to-date log.
    for mayCampaign in [false, true] where findings.search.remedy == nil && !(mayCampaign && findings.search.wait != nil) {
      findings.search.remedy = Remedy.find(in: cluster, goal: findings.goal, suspects: named, isStrict: findings.search.wait != nil) {
        mayCampaign && $0.leader == nil ? $0.referenceNode.map(Input.campaign) : action(in: $0)
      }
    }
    for fault in findings.search.remedy?.faults ?? [] where !named.contains(fault) {
      findings.add([.fault(fault: fault)], to: fault.node(leader: cluster.leader))
    }
  }

  /// A new proposal could fill the index too, but would leave the waiting value where it is.
  private func repairForWaitingValue(_ findings: Findings, suspects: [Fault]) -> Remedy? {
    guard case .commit = findings.goal.subject, findings.goal.expected == nil, cluster.actingLeader != nil else { return nil }
    let waiting = cluster.pendingProposals.map { $0.value }
    if waiting.isEmpty { return nil }
    let remedy = Remedy.find(in: cluster, goal: findings.goal, suspects: suspects, isStrict: true) { _ in nil }
    guard case .commits(_, let value, _)? = remedy?.outcome.result, waiting.contains(value) else { return nil }
    return remedy
  }

  /// Returns those of the given claims that hold in the current state.
  func facts(_ candidates: Claim?...) -> [Claim] { candidates.compactMap { $0 }.filter { $0.holds(in: cluster) } }

  func claims(_ faults: [Fault]) -> [Claim] { faults.map { .fault(fault: $0) } }

  /// Returns a claim about a message in flight. If the message can't be delivered, also returns a claim for each fault that blocks it.
  func claims(about item: InFlightMessage) -> [Claim] {
    if cluster.network.linkStatus(of: item) == .inFlight { return [.inFlight(message: item)] }
    return [.undeliverable(message: item)] + claims(cluster.faults(stopping: item))
  }

  func pendingWrites(of id: NodeID) -> [Claim] {
    guard cluster.hasWaitingWrites(id), let node = cluster.node(id) else { return [] }
    // Of several writes, it is not known which one matters.
    let writes: [StorageWrite] = node.waitingWrites.indices.map(node.news).filter { $0.isReliedOn }
    return [.pendingWrites(node: id, count: node.waitingWrites.count, only: writes.count == 1 ? writes[0] : nil)]
  }

  func transfer(at leader: NodeID) -> [Claim] {
    facts(cluster.replica(of: leader).map { .transferring(leader: leader, to: $0.transferee) })
  }

  /// Returns claims showing that node `id` has been deposed, although it still considers itself the leader. Returns an empty array if the
  /// node has not been deposed.
  func lostLeadership(of id: NodeID) -> [Claim] {
    guard let term = cluster.running(id)?.term else { return [] }
    let successor: NodeID? = cluster.leader == id ? nil : cluster.leader
    return facts(
      .deposed(node: id, term: term, by: cluster.votersInHigherTerm(of: id)),
      successor.flatMap { node in cluster.running(node).map { .leads(node: node, term: $0.term) } })
  }

  /// Returns claims about the node's first unapplied membership change, or no claims if the `matters` predicate is false for that change.
  func pendingChange(at id: NodeID?, where matters: (Entry, TrackerConfig) -> Bool) -> [Claim] {
    guard let id, let (entry, config) = cluster.pendingChange(at: id), matters(entry, config) else { return [] }
    let isCommitted: Bool = cluster.commits[entry.index]?.entry.data == entry.data
    return [.pendingChange(node: id, index: entry.index, change: EntryValue(entry), isCommitted: isCommitted)]
      + facts(.fault(fault: .pausedApplication(id)))
  }

  /// Adds to `findings` why the cluster has no leader, and searches for a solution that elects one first.
  func leaderless(_ findings: Findings) -> Findings {
    var findings: Findings = findings
    findings.summary += (cluster.leader.map(lostLeadership) ?? [.noLeader] + lastLeader(unlessIn: findings.summary)) + elections
    if case .noLeaderToFollow? = findings.summary.first { findings.summary.removeAll { $0 == .noLeader } }
    addMembershipDeadlock(to: &findings)
    if findings.search.ways.isEmpty { findings.search = findings.goal.search(in: cluster) }
    guard findings.search.isStuck && !cluster.isTooBusyToSearch else { return findings }
    if let election = ElectQuestion.electionThatCommits(findings.goal, in: cluster) {
      findings.search = election
      return findings
    }
    var later = Rehearsal(cluster)
    // Describe an election that is under way rather than an imagined one.
    let candidates: [NodeID] = cluster.nodes.filter { $0.raft?.role == .candidate || $0.raft?.role == .preCandidate }.map { $0.id }
    let best: NodeID? = candidates.first { $0 == cluster.referenceNode } ?? candidates.first ?? cluster.referenceNode
    if findings.search.wait == nil, let best, cluster.isVoter(best, at: best),
      later.wait(idleTicksMax: 0, until: { $0.actingLeader != nil }) != .reached
    {
      // Waiting does not produce a leader, so show which votes the candidate, or the running node with the best log, still needs.
      ElectQuestion(cluster: cluster, id: best).addBallots(to: &findings)
    }
    return findings
  }

  private func lastLeader(unlessIn summary: [Claim]) -> [Claim] {
    guard let (node, term) = cluster.latestLeader, !summary.contains(.fault(fault: .down(node))) else { return [] }
    return facts(.lastLeaderDown(node: node, term: term))
  }

  private var elections: [Claim] {
    for role in [Role.candidate, .preCandidate] {
      let nodes: [NodeID] = cluster.nodes.filter { $0.raft?.role == role }.map { $0.id }
      if nodes.isEmpty { continue }
      let playout = Playout(cluster)
      return [.campaigning(nodes: nodes, isPreVote: role == .preCandidate)]
        + (playout.isComplete ? [.wouldWin(candidates: nodes, winner: playout.winner(among: nodes))] : [])
        + cluster.network.messages.filter { $0.isHeld && Quorum.votes.concerns($0.message) }.flatMap(claims(about:))
    }
    return []
  }
}

extension Run {
  /// Explains why `subject` has not happened as of the cursor or, if it has, when it happened.
  ///
  /// - Complexity: runs the core on copies of the cluster, for a bounded number of events.
  package func whyNot(_ subject: GoalSubject) -> WhyNot {
    switch subject {
    case .commit(let index, let content): CommitQuestion(cluster: cluster, index: index, content: content).answer(in: self)
    case .elect(let node): ElectQuestion(cluster: cluster, id: node).answer(in: self)
    case .fastTrack: FastTrackQuestion(cluster: cluster).answer(in: self)
    case .read(let number): ReadQuestion(cluster: cluster, number: number).answer(in: self)
    case .lag(let node): LagQuestion(cluster: cluster, id: node).answer(in: self)
    }
  }

  /// Returns the "why not" questions that apply at the cursor, most relevant first. Questions about elections, lag and reads are asked
  /// about `node` where possible.
  package func openQuestions(about node: NodeID) -> [GoalSubject] {
    // A new leader may not know of the last commits, but they have happened.
    let next: LogIndex = cluster.commits.lastIndex + 1
    let isProposed: Bool =
      cluster.nodes.contains { $0.lastLogIndex >= next || $0.slotEntries.contains { $0.index >= next } }
      || cluster.pendingProposals.contains { $0.entry.index >= next || $0.entry.index == 0 }
    func isLagging(_ id: NodeID) -> Bool { cluster.leader.map { $0 != id } == true && !Goal(subject: .lag(id)).isDecided(in: cluster) }
    // With nothing to commit, another running node's lag says more than how this one could be elected.
    let others: [NodeID] = isProposed ? [] : cluster.nodes.filter { $0.isAlive && $0.lastLogIndex + 1 < next }.map { $0.id }
    let laggard: NodeID? = ([node] + others).first(where: isLagging)
    let read: ReadRequest? = cluster.node(node)?.reads.first ?? cluster.nodes.flatMap { $0.reads }.min { $0.number < $1.number }
    // A proposer may still be counting for an index that the leader has committed.
    let index = isProposed ? next : DirectWait.oldest(in: cluster).first?.index
    return [
      index.map { .commit(index: $0, content: nil) }, laggard.map { .lag($0) }, read.map { .read($0.number) }, .elect(node),
      settings.fastPath ? .fastTrack : nil,
    ].compactMap { $0 }
  }
}
