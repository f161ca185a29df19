import Raft
import Simulation

/// Counts the interesting situations that random schedules reach, so that they cannot pass vacuously.
package struct Coverage: Hashable, Sendable {
  private var counts = Array(repeating: 0, count: Sometimes.allCases.count)
  private var outcomes = Array(repeating: 0, count: GuardOutcome.allCases.count)
  /// The number of distinct `GuardOutcome` cases seen so far.
  package private(set) var outcomesMet = 0

  private var decidedByVotes: Set<LogIndex> = []
  private var transferTarget: NodeID = noNode
  private var membership: ConfState?
  /// The leader before the event. One that removes itself steps down in the same event.
  private var previousLeader: NodeID?
  /// The event in which each node last restarted.
  private var restarts: [NodeID: Int] = [:]

  package init() {}

  /// The number of times that the schedules reached this situation.
  package subscript(property: Sometimes) -> Int {
    get { counts[property.rawValue] }
    set { counts[property.rawValue] = newValue }
  }

  /// The number of times the guard outcome occurred.
  package subscript(outcome: GuardOutcome) -> Int { outcomes[outcome.rawValue] }

  /// Returns the situations that occurred fewer than `count` times, in declaration order.
  package func missing(below count: Int = 1) -> [Sometimes] { Sometimes.allCases.filter { self[$0] < count } }

  /// Adds another schedule's counts.
  package mutating func add(_ other: Coverage) {
    for property in Sometimes.allCases { self[property] += other[property] }
    for outcome in GuardOutcome.allCases { note(outcome, other[outcome]) }
  }

  private mutating func note(_ outcome: GuardOutcome, _ times: Int = 1) {
    if outcomes[outcome.rawValue] == 0 && times > 0 { outcomesMet += 1 }
    outcomes[outcome.rawValue] += times
  }

  private mutating func count(_ property: Sometimes, if happened: Bool = true) {
    if happened { self[property] += 1 }
  }
}

extension Coverage {
  /// Updates the counts for an event. `cluster` is the state after the event.
  mutating func count(_ record: EventRecord, in cluster: Cluster) {
    count(record.input, record)
    if cluster.settings.limits.boundsInflight { countInflight(in: cluster) }
    for fact in record.facts {
      switch fact {
      case .decision(let node, let decision):
        if let outcome = GuardOutcome(decision) { note(outcome) }
        count(decision, of: node, in: cluster)
      case .crashed(_, let point): count(point)
      case .writesLost: count(.crashWithWritesWaiting)
      case .restarted(let node, _):
        count(.restart)
        restarts[node] = record.number
      case .delivered(let item): countAcrossRestart(item)
      case .applicationHeld(_, true): count(.heldApplication)
      case .refused(let node, _), .denied(let node, _): countDrop(record.input, at: node, in: cluster)
      case .compacted: count(.compaction)
      case .handedOver: count(.reproposal)
      case .readAnswered: count(cluster.settings.readMethod == .quorum ? .read : .leaseRead)
      default: break
      }
    }
    previousLeader = cluster.leader
  }

  private mutating func count(_ input: Input, _ record: EventRecord) {
    if case .impossible? = record.facts.first { return }
    switch input {
    case .drop: count(.loss)
    case .duplicate: count(.duplicate)
    case .cut(let links): count(links.count == 1 ? .oneWayCut : .partition)
    case .tick(let node): count(.clockSkew, if: node != nil)
    default: break
    }
  }

  /// Counts a message whose sender or receiver restarted while it was in flight.
  private mutating func countAcrossRestart(_ item: InFlightMessage) {
    func isOlder(_ node: NodeID) -> Bool { restarts[node].map { item.sentByEvent < $0 } ?? false }
    let message = item.message
    guard isOlder(message.from) || isOlder(message.to) else { return }
    count(.messageAcrossRestart)
    count(.grantAcrossRestart, if: message.kind == .voteResponse && !message.reject && isOlder(message.to))
  }

  /// Counts an event after which replication to some follower is blocked by the in-flight limit.
  private mutating func countInflight(in cluster: Cluster) {
    guard let progress = cluster.leader.flatMap({ cluster.running($0)?.replica.tracker.progress }) else { return }
    count(.inflightFull, if: progress.indices.contains(where: progress.isThrottled))
  }

  /// Counts a proposal that a leader dropped because of the uncommitted size limit.
  private mutating func countDrop(_ input: Input, at node: NodeID, in cluster: Cluster) {
    switch input {
    case .propose, .put, .deliver: break
    default: return
    }
    guard cluster.settings.limits.uncommittedBytesMax > 0, let replica = cluster.running(node)?.replica else { return }
    count(.uncommittedFull, if: replica.role == .leader && replica.transferee == noNode)
  }

  private mutating func count(_ point: CrashPoint) {
    switch point {
    case .now: count(.crash)
    case .beforeWrite, .duringWrite: count(.crashBeforeWrite)
    case .afterWrite: count(.crashAfterWrite)
    }
  }

  private mutating func count(_ decision: Decision, of node: NodeID, in cluster: Cluster) {
    switch decision {
    case .roleChanged(.leader, _, _): countElection(of: node, in: cluster)
    case .transferStarted(let target): transferTarget = target
    case .voteRefused(_, _, _, .logNotUpToDate, _, _): count(.outdatedCandidate)
    case .voteRefused(_, _, _, .leaseNotExpired, _, _): count(.leaseRefusal)
    case .quorumLost: count(.quorumLost)
    case .confChangeApplied(let state): countMembership(state, of: node, in: cluster)
    case .snapshotRestored(_, let isRebased):
      count(.snapshotRestored)
      count(.snapshotRebased, if: isRebased)
    case .readPostponed: count(.readPostponed)
    default: countFastTrack(decision, of: node, in: cluster)
    }
  }

  private mutating func countFastTrack(_ decision: Decision, of node: NodeID, in cluster: Cluster) {
    switch decision {
    case .decided(let index, _, _, _, _, _, .quorum): decidedByVotes.insert(index)
    case .decided(_, _, _, _, _, _, .overdue): count(.overdueDecision)
    case .recovered(let index, _, _, _, let isByMajority):
      count(.recovery)
      count(.recoveryByPlurality, if: !isByMajority)
      count(.recoveryOfFastCommit, if: cluster.commits[index]?.track == .fast)
    case .demoted: count(.demotion)
    case .slotFilled(let index, _, _, _, _):
      guard let replica = cluster.running(node)?.replica else { return }
      count(.gap, if: index > replica.log.lastIndex + 1 && replica.slots.entry(at: index - 1) == nil)
    case .slotTaken(_, let held, let proposed) where held != proposed: count(.contention)
    case .slotRefused(_, _, .beyondWindow), .classicProposed(_, .windowFull), .classicProposed(_, .proposalsFull):
      count(.windowFull)
    case .proposalSettled(.reproposed): count(.reproposal)
    default: break
    }
  }

  private mutating func countElection(of node: NodeID, in cluster: Cluster) {
    count(.election)
    count(.preVoteElection, if: cluster.settings.preVote)
    count(.transfer, if: transferTarget == node)
    transferTarget = noNode
  }

  /// Counts a membership change once, when the leader applies it.
  private mutating func countMembership(_ state: ConfState, of node: NodeID, in cluster: Cluster) {
    guard cluster.leader == node || previousLeader == node else { return }
    let before = membership ?? cluster.initialConfState
    membership = state
    count(.confChange)
    count(.confChangeBesideFastTrack, if: cluster.nodes.contains { $0.raft?.replica.slots.isEmpty == false })
    count(.jointConfiguration, if: !state.votersOutgoing.isEmpty)
    count(.learner, if: state.learners.contains { !before.learners.contains($0) })
    count(.learnerPromoted, if: before.learners.contains { state.voters.contains($0) })
    count(.leaderRemoved, if: !state.voters.contains(node) && !state.votersOutgoing.contains(node))
  }

  /// Counts the commits on each track and the fallbacks to the classic track. These are known only at the end of the run.
  mutating func finish(_ commits: CommitHistory) {
    for record in commits.records {
      count(record.track == .fast ? .fastCommit : .classicCommit)
      count(.fallback, if: record.track == .classic && decidedByVotes.contains(record.index))
    }
    (decidedByVotes, transferTarget, membership, restarts) = ([], noNode, nil, [:])
  }

  /// Counts a message that was delivered out of order.
  mutating func countReordered() { count(.reorder) }
}

extension Coverage: CustomStringConvertible {
  package var description: String { Sometimes.allCases.map { "\($0.name) \(self[$0])" }.joined(separator: ", ") }
}
