import Raft
import RaftSession
import RaftSimulation

/// Runs the same random faults and proposals with and without the fast track, in simulated time. Whenever classic Raft commits a proposal,
/// the fast-track cluster must also commit it, at most one election timeout later. Faults are not healed during the comparison.
/// ``ComparisonSkip`` lists the cases that are not compared.
///
/// With `boundsProposals` (rules E4, E5), some trials have a distant proposer or a steadily busy leader, and a proposer counts as informed
/// if it can ask any node that follows the leader. The number of no-ops is bounded, and some trials end by checking that abandoned
/// proposals don't return.
///
/// With direct commits too (rule E7), some trials limit the uncommitted log, and some inject faults while the proposals are in flight.
public struct DifferentialTrial: Sendable {
  /// The first problem found, if any.
  public private(set) var failure: ScheduleFailure?
  /// The number of proposals compared between the two clusters. Only proposals that classic Raft committed are compared.
  public private(set) var comparedCount: Int = 0
  /// The reason for each proposal that was not compared.
  public private(set) var skipped: [ComparisonSkip] = []

  private var classic: TimedCluster
  private var fast: TimedCluster
  private let randomness: Randomness
  private var drawCount: UInt64 = 0
  private var valueCount: Int = 0

  /// Runs the trial for a seed.
  ///
  /// - Precondition: `nodeCount` is at least 2.
  public init(seed: UInt64, nodeCount: Int, options: OptionalSettings = .tuned, mutants: [Mutant] = []) {
    randomness = Randomness(seed: seed)
    var settings: ClusterSettings = ClusterSettings(nodeCount: nodeCount, seed: seed, fastPath: false)
    // Without pre-vote and CheckQuorum, a partitioned node would depose the leader, and most trials could not be compared.
    (settings.preVote, settings.checkQuorum) = (true, true)
    if options[.direct] && options[.boundProposals] && randomness.happens(.differential, subject: 1, ordinal: 2, permille: 300) {
      settings.limits.uncommittedBytesMax = 1 + Int(randomness.draw(.differential, subject: 1, ordinal: 3, below: 20))
    }
    classic = TimedCluster(settings)
    (settings.fastPath, settings.options, settings.mutants) = (true, options, mutants)
    settings.yieldsUnderContention = randomness.happens(.differential, subject: 1, ordinal: 0, permille: 500)
    if randomness.happens(.differential, subject: 1, ordinal: 1, permille: 250) { settings.limits.fastWindow = 2 }
    fast = TimedCluster(settings)

    let client: NodeID = follower()
    apply(.campaign(1))
    wait(milliseconds: 100)
    if isBounded && draw(below: 3) == 0 { moveAway(client) }
    for _ in 0..<draw(below: 6) { disturb(around: client) }
    if isBounded && draw(below: 4) == 0 { cutFromLeader(client) }
    if isBounded && draw(below: 4) == 0 { keepLeaderBusy() }
    // The client's proposal then loses its index.
    if guardsEndings && draw(below: 2) == 0 { propose(at: classic.cluster.leader ?? 1) }
    compare(proposers: [client] + (0..<draw(below: 3)).map { _ in anyNode() })
    guard isBounded, failure == nil else { return }
    if draw(below: 4) == 0 { abandonProposals() }
    // A no-op fills an index that a proposal left unused: its own, or one that was kept free for it while it was forwarded.
    if failure == nil && fast.noopCount > 2 * valueCount { failure = .flooded(count: fast.noopCount) }
  }

  private var isBounded: Bool { fast.cluster.settings.options[.boundProposals] }
  private var guardsEndings: Bool { isBounded && fast.cluster.settings.options[.direct] }
  private var isLogLimited: Bool { fast.cluster.settings.limits.uncommittedBytesMax > 0 }

  /// The election timeout in microseconds.
  private var timeout: UInt64 { UInt64(fast.cluster.settings.electionTicks) * fast.cluster.settings.tickMicroseconds }

  /// Returns the text of a scenario file that reproduces the fast-track cluster's run.
  public func scenarioText(title: String) -> String {
    var run: Run = Run(settings: fast.cluster.settings)
    for input in fast.inputs { run.apply(input) }
    return run.journalText(title: title)
  }

  private struct Proposal {
    let node: NodeID
    let value: String
    /// What already ruled out a comparison when the proposal was made.
    let skip: ComparisonSkip?
  }

  private mutating func compare(proposers: [NodeID]) {
    let terms: [Term] = [classic.leaderTerm, fast.leaderTerm]
    let formerLeader: NodeID = fast.cluster.leader ?? 1
    let proposals: [Proposal] = proposers.map { proposeForComparison(at: $0) }
    let isTransferred: Bool = guardsEndings && disturbInFlight(sparing: proposers)
    // A transfer that fails blocks the leader for an election timeout.
    let allowance: UInt64 = isTransferred ? 2 * timeout : timeout
    playUntilResolved(proposals.filter { $0.skip == nil }.map { $0.value }, allowance: allowance)
    failure = fast.failure ?? classic.failure
    let isTermKept: Bool = terms == [classic.leaderTerm, fast.leaderTerm]
    let hasElectionFailed: Bool = fast.leaderTerm > terms[1] + 1
    for proposal in proposals where failure == nil {
      let classicTime: UInt64? = classic.committedAt[proposal.value]
      guard proposal.skip == nil, let deadline: UInt64 = classicTime.map({ $0 + allowance }) else {
        skipped.append(proposal.skip ?? .classicLost)
        continue
      }
      if let time: UInt64 = fast.committedAt[proposal.value], time <= deadline {
        comparedCount += 1
      } else if !isTermKept && !isTransferred {
        skipped.append(.leadersDiffer)
      } else if hasElectionFailed {
        skipped.append(.failedTransfer)
      } else if let skip: ComparisonSkip = excuse(for: proposal, deadline: deadline, transferredFrom: isTransferred ? formerLeader : nil) {
        skipped.append(skip)
      } else {
        failure = .stalled(value: proposal.value)
      }
    }
  }

  private mutating func proposeForComparison(at node: NodeID) -> Proposal {
    let skip: ComparisonSkip? = obstacle(for: node)
    let value: String = propose(at: node)
    let isRouted: Bool = fast.isOnFastTrack(value) || fast.canForward(from: node)
    return Proposal(node: node, value: value, skip: skip ?? (isRouted ? nil : .classicInBoth))
  }

  private func obstacle(for node: NodeID) -> ComparisonSkip? {
    guard let leader: NodeID = classic.cluster.leader, leader == fast.cluster.leader else { return .leadersDiffer }
    guard classic.cluster.running(node)?.replica.leader == fast.cluster.running(node)?.replica.leader else { return .leadersDiffer }
    guard learnsOfCommits(node, from: leader) else { return .uninformed }
    return isAboutToLoseRoute(from: node, to: leader) ? .noRoute : nil
  }

  private mutating func playUntilResolved(_ values: [String], allowance: UInt64) {
    classic.play(for: timeout) { run in values.allSatisfy { run.committedAt[$0] != nil } }
    let expected: [String] = values.filter { classic.committedAt[$0] != nil }
    // Keep running until the proposers know the outcomes of their proposals, so that the outcomes are checked too.
    fast.play(for: timeout + allowance) { run in !run.hasPendingProposals && expected.allSatisfy { run.committedAt[$0] != nil } }
  }

  /// Returns the documented limit that explains why the fast track did not commit a proposal in time, if there is one.
  private func excuse(for proposal: Proposal, deadline: UInt64, transferredFrom former: NodeID?) -> ComparisonSkip? {
    let unknown: TimedCluster.UnknownOutcome? = fast.unknown[proposal.value]
    if !guardsEndings { return unknown.flatMap { $0.time <= deadline ? .unknownWithoutDirect : nil } }
    guard let leader: NodeID = fast.cluster.leader else { return .leadersDiffer }
    if !fast.isOnFastTrack(proposal.value) && (isLogLimited || former != nil) { return .classicInBoth }
    if let unknown, isHiddenByCompaction(unknown, leader: leader) { return .compacted }
    guard let former else { return nil }
    guard learnsOfCommits(proposal.node, from: leader) else { return .uninformed }
    let hasRoute: Bool = [proposal.node, former].allSatisfy { reaches($0, leader) && reaches(leader, $0) }
    if !hasRoute { return .noRoute }
    return fast.hasLeaderCommitted ? nil : .failedTransfer
  }

  /// Whether the proposer does not hold the entry at `index`, and a node that it would have to ask has compacted it.
  private func isHiddenByCompaction(_ outcome: TimedCluster.UnknownOutcome, leader: NodeID) -> Bool {
    let node: NodeID = outcome.content.node
    let index: LogIndex = outcome.index
    if reaches(leader, node) && reaches(node, leader) && fast.leaderCanRuleOut(outcome) { return false }
    guard fast.cluster.running(node)?.replica.log.entry(at: index) == nil else { return false }
    let informants: [NodeID] = reaches(leader, node) ? [leader] : nodes
    return informants.contains { informant in fast.cluster.running(informant).map { $0.replica.log.firstIndex > index } == true }
  }

  private func reaches(_ from: NodeID, _ to: NodeID) -> Bool { !fast.cluster.network.isCut(Link(from: from, to: to)) }

  /// Whether a node still follows a former leader, and hears from the new one but cannot send to it.
  private func isAboutToLoseRoute(from node: NodeID, to leader: NodeID) -> Bool {
    fast.cluster.running(node)?.replica.leader != leader && reaches(leader, node) && !reaches(node, leader)
  }

  /// Whether a node hears from the leader or, with `boundsProposals`, can ask another node that receives the leader's log.
  private func learnsOfCommits(_ node: NodeID, from leader: NodeID) -> Bool {
    let network: Network = fast.cluster.network
    func isMember(_ other: NodeID, at viewer: NodeID) -> Bool { fast.cluster.running(viewer)?.replica.tracker.progress[other] != nil }
    if reaches(leader, node) { return true }
    return isBounded
      && nodes.contains { other in
        other != node && fast.cluster.running(other) != nil && isMember(other, at: leader) && isMember(other, at: node)
          && reaches(node, other) && reaches(other, node) && reaches(leader, other) && reaches(other, leader)
          && !network.blocked.contains { $0.link == Link(from: leader, to: other) }
      }
  }

  /// Blocks the acknowledgements, and has the leader append a value that leaves no room for another.
  private mutating func fillUncommittedLog() {
    let leader: NodeID = fast.cluster.leader ?? 1
    fast.apply(.block(nodes.filter { $0 != leader }.map { Link(from: $0, to: leader) }, .appendResponse))
    fast.apply(.propose(node: leader, value: String(repeating: "f", count: fast.cluster.settings.limits.uncommittedBytesMax)))
    fast.playOn(for: fast.cluster.settings.tickMicroseconds)
  }

  /// Strands two proposals of a follower, by isolating it or by filling the leader's log. Once every proposal has expired and every
  /// self-approved entry is stale, heals the network and sometimes transfers leadership. The log must then get no further value.
  private mutating func abandonProposals() {
    let node: NodeID = follower()
    fast.loadInterval = nil
    if isLogLimited {
      fillUncommittedLog()
    } else {
      fast.apply(.cut(nodes.filter { $0 != node }.flatMap { Link.both(node, $0) }))
    }
    for proposer in [node, node, fast.cluster.leader ?? 1] {
      valueCount += 1
      fast.apply(.propose(node: proposer, value: "v\(valueCount)"))
    }
    fast.playOn(for: 3 * timeout + 2 * fast.cluster.settings.tickMicroseconds)
    fast.dropMessages(exceptTo: noNode)
    fast.isIdle = true
    fast.apply(.heal)
    fast.playOn(for: timeout / 2)
    if draw(below: 2) == 0 { fast.apply(.transfer(to: node)) }
    fast.playOn(for: timeout / 2)
    failure = fast.failure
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

  /// Injects up to two faults while the compared proposals are in flight.
  ///
  /// - Returns: Whether one of them is a leadership transfer.
  private mutating func disturbInFlight(sparing proposers: [NodeID]) -> Bool {
    var isTransferred: Bool = false
    for _ in 0..<draw(below: 3) {
      wait(milliseconds: draw(below: 50))
      switch draw(below: 5) {
      case 0, 1:
        if !isTransferred { apply(.transfer(to: anyNode())) }
        isTransferred = true
      case 2, 3: for node in nodes where draw(below: 4) > 0 { apply(.compact(node, nil)) }
      default: restartBystander(sparing: isTransferred ? nodes : proposers)
      }
    }
    return isTransferred
  }

  /// Restarts a node that neither proposes nor is anyone's leader.
  private mutating func restartBystander(sparing proposers: [NodeID]) {
    let node: NodeID = anyNode()
    let isFollowed: Bool = nodes.contains { fast.cluster.running($0)?.replica.leader == node }
    guard !proposers.contains(node), !isFollowed, fast.cluster.running(node) != nil else { return }
    apply(.crash(node, .now))
    apply(.restart(node))
  }

  /// Puts 20 to 80 ms between a node and all others.
  private mutating func moveAway(_ node: NodeID) {
    let links: [Link] = nodes.filter { $0 != node }.flatMap { Link.both(node, $0) }
    apply(.setLatency(links, microseconds: UInt64(20_000 + draw(below: 60_000))))
  }

  /// Cuts the link from the leader to a node, and commits a value that the node does not learn of. Sometimes that leader is a new one, so
  /// the node still follows the former leader.
  private mutating func cutFromLeader(_ node: NodeID) {
    let former: NodeID = classic.cluster.leader ?? 1
    let leader: NodeID = draw(below: 2) == 0 ? former : anyNode()
    guard leader != node else { return }
    apply(.cut([Link(from: leader, to: node)]))
    if leader == former { propose(at: leader) } else { apply(.transfer(to: leader)) }
    wait(milliseconds: draw(below: 150))
  }

  /// Makes the leader propose every 5 to 20 ms from now on.
  private mutating func keepLeaderBusy() {
    let interval: UInt64 = UInt64(5_000 + draw(below: 15_000))
    (classic.loadInterval, fast.loadInterval) = (interval, interval)
    wait(milliseconds: draw(below: 100))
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
