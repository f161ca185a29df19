import Raft
import Runs
import Simulation

/// A kind of "why not" question, such as why an index is not committed. It collects claims, which ``Wording`` renders as text.
protocol Question {
  var cluster: Cluster { get }
  var goal: Goal { get }

  func investigate(_ findings: inout Findings)

  /// Returns the input to try next if the cluster has become idle without reaching the goal.
  func action(in state: Cluster) -> Input?
}

/// The claims that answer a "why not" question, before they are rendered as text.
struct Findings {
  enum Status { case happened, impossible, pending }

  let goal: Goal
  /// Gives the statuses of Results. Its futures also serve the predictions and the search for a remedy.
  var finder: StatusFinder
  var status: Status = .pending
  /// The conclusion, followed by its main causes.
  var summary: [Claim]
  var rule: Rule?
  var needs: [Claim] = []
  var rows: [NodeID: [Claim]] = [:]
  /// Whether each entry at the index can still be lost.
  var fates: [Claim] = []
  /// Commands that may reach the goal without a repair.
  var shortcuts: [[Input]] = []

  var stateClaims: [Claim] { summary + needs + rows.sorted { $0.key < $1.key }.flatMap { $0.value } }

  /// Adds claims to a node's row, unless the row or the summary already has them.
  mutating func add(_ claims: [Claim], to node: NodeID) {
    for claim in claims where !summary.contains(claim) && rows[node]?.contains(claim) != true { rows[node, default: []].append(claim) }
  }

  /// Ends a question that waits for nothing.
  mutating func conclude(_ status: Status, _ summary: [Claim], rule: Rule? = nil) {
    self.status = status
    self.summary = summary
    self.rule = rule
  }
}

extension Question {
  func answer(in run: Run) -> WhyNot {
    var findings = Findings(goal: goal, finder: StatusFinder(cluster), summary: [.notYet(subject: goal.subject)])
    investigate(&findings)
    var search = RemedySearch(for: findings, action: action)
    if findings.status == .pending {
      search.run()
      addFaults(of: search, to: &findings)
      if cluster.actingLeader == nil { findings.summary += cluster.unawareRemovedNodes.map { .unawareOfRemoval(node: $0) } }
    }
    let explainer = Explainer(cluster)
    // The quorum counts in the answer assume that all rules are enabled, so mention a disabled rule that makes a difference.
    for mutant in cluster.settings.activeMutants where findings.status != .happened {
      if matters(mutant, to: &findings, remedy: search.best, in: run) { findings.summary.append(.ruleOff(mutant: mutant)) }
    }
    if goal.subject != .fastTrack { findings.rule = explainer.cited(findings.rule) }
    return WhyNot(findings, search, Wording(explainer: explainer, messageNames: run.messageNames), in: run)
  }

  /// Adds the faults that the search has found to be in the way, unless the answer names them already.
  private func addFaults(of search: RemedySearch, to findings: inout Findings) {
    let named: [Fault] = findings.stateClaims.compactMap { $0.namedFault }
    for fault in search.best?.faults ?? [] where !named.contains(fault) {
      findings.add([.fault(fault: fault)], to: fault.node(leader: cluster.leader))
    }
    if search.isHeldUpByTiming { findings.summary += claims(cluster.unusualTimings.filter { !named.contains($0) }) }
  }

  /// Whether an injected bug has changed the run so far, or would change what the answer advises or predicts.
  private func matters(_ mutant: Mutant, to findings: inout Findings, remedy: Remedy?, in run: Run) -> Bool {
    if case .lag = goal.subject, !Assumptions(.r7, .r11, .r12, .terms, .flowControl).areBroken(by: mutant) { return false }
    // Without a remedy, the bug may be the reason why nothing helps.
    guard let remedy else { return findings.status == .pending || run.isAffected(by: mutant, through: run.cursor) }
    var futures: [[Input]] = [remedy.inputs]
    for opening in [[]] + findings.shortcuts {
      futures.append(opening + (findings.finder.experiment.deliveries(after: opening)?.events.map { $0.input } ?? []))
    }
    return futures.contains { run.isAffected(by: mutant, through: run.cursor, then: $0) }
  }
}

extension Run {
  /// Explains why `subject` has not happened as of the cursor or, if it has, when it happened.
  ///
  /// - Parameter isHurried: Whether a key is waiting. In a large or busy cluster, the answer then leaves out which values can be lost.
  /// - Complexity: runs the core on copies of the cluster, for a bounded number of events.
  package func whyNot(_ subject: GoalSubject, isHurried: Bool = false) -> WhyNot {
    switch subject {
    case .commit(let index, let content): CommitQuestion(index: index, content: content, in: self, isHurried: isHurried).answer(in: self)
    case .elect(let node): ElectQuestion(cluster: cluster, id: node).answer(in: self)
    case .fastTrack: FastTrackQuestion(cluster: cluster).answer(in: self)
    case .read(let number): ReadQuestion(cluster: cluster, number: number).answer(in: self)
    case .lag(let node): LagQuestion(cluster: cluster, id: node).answer(in: self)
    }
  }

  /// Explains why a write that is waiting has not committed.
  package func whyNot(write position: Int) -> WhyNot { CommitQuestion(write: position, in: self).answer(in: self) }

  /// The commands that get a lost write committed after all, by proposing it again. Nil if a copy of the cluster showed none.
  package func advice(forLostWrite position: Int) -> WhyNot.Advice? {
    let value: EntryValue = cluster.requestHistory.records[position].value
    guard let advice = whyNot(write: position).advice, case .commits(_, value, _) = advice.result.result else { return nil }
    return advice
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
    // A node that is campaigning is more likely meant than one that happens to be selected.
    let candidates: [NodeID] = cluster.nodes.filter { $0.raft?.role == .candidate || $0.raft?.role == .preCandidate }.map { $0.id }
    let hopefuls: [NodeID] = candidates.contains(node) ? [node] : candidates.prefix(1) + [node]
    let waits: [GoalSubject?] = [
      index.map { .commit(index: $0, content: nil) }, laggard.map { .lag($0) }, read.map { .read($0.number) },
    ]
    return waits.compactMap { $0 } + hopefuls.map { .elect($0) } + (settings.fastPath ? [.fastTrack] : [])
  }
}
