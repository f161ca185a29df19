import Raft
import RaftSession
import RaftSimulation

/// Runs the same random faults and proposals with and without the fast track, in simulated time. Whenever classic Raft commits a proposal,
/// the fast-track cluster must also commit it, or report its outcome as unknown, at most one election timeout later.
///
/// The faults are injected before the compared proposals and are never healed. Two cases are not compared:
/// - The clusters have different leaders, so the same faults have different effects.
/// - The link from the leader to the proposer is cut. A proposer may retry a fast proposal at another index only after learning that
///   another value took the original index (rule L1), whereas a classic proposal needs no reply.
public struct DifferentialTrial: Sendable {
  /// The first problem found, if any.
  public private(set) var failure: ScheduleFailure?
  /// The number of proposals compared between the two clusters. Only proposals that classic Raft committed are compared.
  public private(set) var comparedCount: Int = 0

  private var classic: TimedCluster
  private var fast: TimedCluster
  private let randomness: Randomness
  private var drawCount: UInt64 = 0
  private var valueCount: Int = 0

  /// Runs the trial for a seed.
  ///
  /// - Precondition: `nodeCount` is at least 2.
  public init(seed: UInt64, nodeCount: Int, options: FastTrackOptions = .all, mutants: [Mutant] = []) {
    randomness = Randomness(seed: seed)
    var settings: ClusterSettings = ClusterSettings(nodeCount: nodeCount, seed: seed, fastPath: false)
    // Without pre-vote and CheckQuorum, a partitioned node would depose the leader, and most trials could not be compared.
    (settings.preVote, settings.checkQuorum) = (true, true)
    classic = TimedCluster(settings)
    (settings.fastPath, settings.options, settings.mutants) = (true, options, mutants)
    settings.yieldsUnderContention = randomness.happens(.differential, subject: 1, ordinal: 0, permille: 500)
    if randomness.happens(.differential, subject: 1, ordinal: 1, permille: 250) { settings.limits.fastWindow = 2 }
    fast = TimedCluster(settings)

    let client: NodeID = follower()
    apply(.campaign(1))
    wait(milliseconds: 100)
    for _ in 0..<draw(below: 6) { disturb(around: client) }
    compare(proposers: [client] + (0..<draw(below: 3)).map { _ in anyNode() })
  }

  /// Returns the text of a scenario file that reproduces the fast-track cluster's run.
  public func scenarioText(title: String) -> String {
    var run: Run = Run(settings: fast.cluster.settings)
    for input in fast.inputs { run.apply(input) }
    return run.journalText(title: title)
  }

  private mutating func compare(proposers: [NodeID]) {
    let leader: NodeID? = classic.cluster.leader
    let terms: [Term] = [classic.leaderTerm, fast.leaderTerm]
    var compared: [String] = []
    for node in proposers {
      let believed: NodeID? = classic.cluster.running(node)?.replica.leader
      let hearsLeader: Bool = leader.map { !fast.cluster.network.isCut(Link(from: $0, to: node)) } ?? false
      let isComparable: Bool = hearsLeader && leader == fast.cluster.leader && believed == fast.cluster.running(node)?.replica.leader
      let value: String = propose(at: node)
      if isComparable { compared.append(value) }
    }
    let timeout: UInt64 = UInt64(fast.cluster.settings.electionTicks) * fast.cluster.settings.tickMicroseconds
    let values: [String] = compared
    classic.play(for: timeout) { run in values.allSatisfy { run.resolvedAt[$0] != nil } }
    let deadlines: [(value: String, time: UInt64)] = values.compactMap { value in classic.resolvedAt[value].map { (value, $0 + timeout) } }
    // Keep running until the proposers know the outcomes of their proposals, so that the outcomes are checked too.
    fast.play(for: 2 * timeout) { run in !run.hasPendingProposals && deadlines.allSatisfy { run.resolvedAt[$0.value] != nil } }
    failure = fast.failure ?? classic.failure
    guard failure == nil, terms == [classic.leaderTerm, fast.leaderTerm] else { return }
    comparedCount = deadlines.count
    failure = deadlines.first { fast.resolvedAt[$0.value] ?? .max > $0.time }.map { .stalled(value: $0.value) }
  }
}

extension DifferentialTrial {
  /// Applies one random fault or workload, usually involving `client`. The trial later compares how the classic and fast-track clusters
  /// handle proposals from `client`.
  private mutating func disturb(around client: NodeID) {
    let node: NodeID = draw(below: 3) == 0 ? follower() : client
    let leader: NodeID = classic.cluster.leader ?? 1
    switch draw(below: 12) {
    case 0: apply(.cut([Link(from: anyNode(), to: anyNode())].filter { $0.from != $0.to }))
    case 1: apply(.cut(nodes.filter { $0 != node && $0 != leader }.flatMap { Link.both(node, $0) }))
    case 2, 3:
      if node == leader { return }
      for kind in [MessageKind.append, .snapshot].prefix(1 + draw(below: 2)) { apply(.block([Link(from: leader, to: node)], kind)) }
      for _ in 0..<draw(below: 5) { propose(at: draw(below: 2) == 0 ? leader : node) }
      wait(milliseconds: draw(below: 80))
    case 4:
      apply(.member(MemberChange(kind: draw(below: 3) == 0 ? .learner : .remove, node: node)))
      wait(milliseconds: 100)
    case 5: for other in nodes where draw(below: 4) > 0 { apply(.compact(other, nil)) }
    case 6:
      propose(at: node)
      dropMessages(exceptTo: noNode)
    case 7:
      // The proposer crashes after its proposal has reached at most one other node.
      let doomed: NodeID = follower()
      propose(at: doomed)
      dropMessages(exceptTo: node)
      apply(.crash(doomed, .now))
      wait(milliseconds: draw(below: 30))
      if draw(below: 2) == 0 { dropMessages(exceptTo: noNode) }
    case 8:
      apply(.transfer(to: follower()))
      wait(milliseconds: 100)
    case 9: wait(milliseconds: draw(below: 500))
    default:
      propose(at: node)
      wait(milliseconds: draw(below: 100))
    }
  }

  private var nodes: [NodeID] { (1...fast.cluster.settings.nodeCount).map { NodeID($0) } }

  private mutating func draw(below bound: Int) -> Int {
    drawCount += 1
    return Int(randomness.draw(.differential, ordinal: drawCount, below: UInt64(bound)))
  }

  private mutating func anyNode() -> NodeID { NodeID(1 + draw(below: fast.cluster.settings.nodeCount)) }

  /// Returns any node other than the first leader.
  private mutating func follower() -> NodeID { NodeID(2 + draw(below: fast.cluster.settings.nodeCount - 1)) }

  private mutating func apply(_ input: Input) {
    if case .cut(let links) = input, links.isEmpty { return }
    classic.apply(input)
    fast.apply(input)
  }

  @discardableResult
  private mutating func propose(at node: NodeID) -> String {
    valueCount += 1
    let value: String = "v\(valueCount)"
    apply(.propose(node: node, value: value))
    return value
  }

  private mutating func dropMessages(exceptTo node: NodeID) {
    classic.dropMessages(exceptTo: node)
    fast.dropMessages(exceptTo: node)
  }

  private mutating func wait(milliseconds: Int) {
    classic.play(for: UInt64(milliseconds) * 1000)
    fast.play(for: UInt64(milliseconds) * 1000)
  }
}

/// A cluster that runs in simulated time. For each proposal, it records when the proposal committed or its outcome was reported as unknown.
private struct TimedCluster: Sendable {
  private(set) var cluster: Cluster
  private(set) var inputs: [Input] = []
  private(set) var resolvedAt: [String: UInt64] = [:]
  private(set) var failure: ScheduleFailure?
  private var values: [ContentID: String] = [:]
  /// The simulated time up to which the cluster has run. This can be later than `cluster.time`, which stops at the last event.
  private var horizon: UInt64 = 0

  init(_ settings: ClusterSettings) { cluster = Cluster(settings: settings) }

  var leaderTerm: Term { cluster.leader.flatMap { cluster.running($0)?.replica.term } ?? 0 }

  var hasPendingProposals: Bool { cluster.nodes.contains { cluster.running($0.id)?.replica.proposer.pendingCount ?? 0 > 0 } }

  mutating func apply(_ input: Input) {
    inputs.append(input)
    let commitCount: Int = cluster.commits.records.count
    let record: EventRecord = cluster.apply(input)
    var resolved: [String] = cluster.commits.records.dropFirst(commitCount).map { $0.tag }
    for case .decision(_, let decision) in record.facts {
      if case .fastProposed(_, let content, attempt: 1) = decision, case .propose(_, let value) = input { values[content] = value }
      if case .proposalSettled(.unknown(let content, _)) = decision, let value: String = values[content] { resolved.append(value) }
    }
    for value in resolved where resolvedAt[value] == nil { resolvedAt[value] = cluster.time }
    if failure == nil { failure = record.violations.first.map { .violation($0) } ?? cluster.wrongOutcome(in: record) }
  }

  mutating func dropMessages(exceptTo node: NodeID) {
    for item in cluster.network.messages where item.message.to != node { apply(.drop(item.number)) }
  }

  mutating func play(for microseconds: UInt64, until isDone: (TimedCluster) -> Bool = { _ in false }) {
    horizon += microseconds
    while failure == nil && !isDone(self) && min(cluster.network.nextDeliverable?.dueAt ?? .max, cluster.nextTickAt) <= horizon {
      apply(cluster.nextDueInput)
    }
  }
}
