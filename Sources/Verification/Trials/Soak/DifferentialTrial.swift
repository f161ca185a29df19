import Raft
import RandomSchedules
import Runs
import Simulation

/// Runs the same random faults and proposals with and without the fast track, in simulated time. Whenever classic Raft commits a proposal,
/// the fast-track cluster must also commit it, at most one election timeout later. Faults are not healed during the comparison.
/// ``ComparisonSkip`` lists the cases that are not compared.
///
/// With `boundsProposals` (rules E4, E5), some trials have a distant proposer or a steadily busy leader, and a proposer counts as informed
/// if it can ask any node that follows the leader. The number of no-ops is bounded, and some trials end by checking that abandoned
/// proposals don't return.
///
/// With direct commits too (rule E7), some trials limit the uncommitted log, and some inject faults while the proposals are in flight.
package struct DifferentialTrial: Sendable {
  /// The first problem found, if any.
  package private(set) var failure: ScheduleFailure?
  /// The number of proposals compared between the two clusters. Only proposals that classic Raft committed are compared.
  package private(set) var comparedCount: Int = 0
  /// The reason for each proposal that was not compared.
  package private(set) var skipped: [ComparisonSkip] = []

  private var pair: ClusterPair

  /// Runs the trial for a seed.
  ///
  /// - Precondition: `nodeCount` is at least 2.
  package init(seed: UInt64, nodeCount: Int, options: OptionalSettings = .tuned, mutants: [Mutant] = []) {
    pair = ClusterPair(seed: seed, nodeCount: nodeCount, options: options, mutants: mutants)
    let client: NodeID = pair.follower()
    pair.apply(.campaign(1))
    pair.wait(milliseconds: 100)
    if isBounded && pair.draw(below: 3) == 0 { pair.moveAway(client) }
    for _ in 0..<pair.draw(below: 6) { pair.disturb(around: client) }
    if isBounded && pair.draw(below: 4) == 0 { pair.cutFromLeader(client) }
    if isBounded && pair.draw(below: 4) == 0 { pair.keepLeaderBusy() }
    // The client's proposal then loses its index.
    if guardsEndings && pair.draw(below: 2) == 0 { pair.propose(at: classic.cluster.leader ?? 1) }
    compare(proposers: [client] + (0..<pair.draw(below: 3)).map { _ in pair.anyNode() })
    guard isBounded, failure == nil else { return }
    if pair.draw(below: 4) == 0 { abandonProposals() }
    // A no-op fills an index that a proposal left unused: its own, or one that was kept free for it while it was forwarded.
    if failure == nil && fast.noopCount > 2 * pair.valueCount { failure = .flooded(count: fast.noopCount) }
  }

  private var classic: TimedCluster { pair.classic }
  private var fast: TimedCluster { pair.fast }
  private var isBounded: Bool { fast.cluster.settings.options[.boundProposals] }
  private var guardsEndings: Bool { isBounded && fast.cluster.settings.options[.direct] }
  private var isLogLimited: Bool { fast.cluster.settings.limits.uncommittedBytesMax > 0 }

  /// The election timeout in microseconds.
  private var timeout: UInt64 { UInt64(fast.cluster.settings.electionTicks) * fast.cluster.settings.tickMicroseconds }

  /// Returns the text of a scenario file that reproduces the fast-track cluster's run.
  package func scenarioText(title: String) -> String {
    var run = Run(settings: fast.cluster.settings)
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
    let isTransferred: Bool = guardsEndings && pair.disturbInFlight(sparing: proposers)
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
    let value: String = pair.propose(at: node)
    let isRouted: Bool = fast.isOnFastTrack(value) || fast.canForward(from: node)
    return Proposal(node: node, value: value, skip: skip ?? (isRouted ? nil : .classicInBoth))
  }

  private func obstacle(for node: NodeID) -> ComparisonSkip? {
    guard let leader: NodeID = classic.cluster.leader, leader == fast.cluster.leader else { return .leadersDiffer }
    guard classic.cluster.running(node)?.replica.leader == fast.cluster.running(node)?.replica.leader else { return .leadersDiffer }
    guard fast.learnsOfCommits(node, from: leader) else { return .uninformed }
    return fast.isAboutToLoseRoute(from: node, to: leader) ? .noRoute : nil
  }

  private mutating func playUntilResolved(_ values: [String], allowance: UInt64) {
    pair.classic.play(for: timeout) { run in values.allSatisfy { run.committedAt[$0] != nil } }
    let expected: [String] = values.filter { classic.committedAt[$0] != nil }
    // Keep running until the proposers know the outcomes of their proposals, so that the outcomes are checked too.
    pair.fast.play(for: timeout + allowance) { run in !run.hasPendingProposals && expected.allSatisfy { run.committedAt[$0] != nil } }
  }

  /// Returns the documented limit that explains why the fast track did not commit a proposal in time, if there is one.
  private func excuse(for proposal: Proposal, deadline: UInt64, transferredFrom former: NodeID?) -> ComparisonSkip? {
    let unknown: TimedCluster.UnknownOutcome? = fast.unknown[proposal.value]
    if !guardsEndings { return unknown.flatMap { $0.time <= deadline ? .unknownWithoutDirect : nil } }
    guard let leader: NodeID = fast.cluster.leader else { return .leadersDiffer }
    let mayHaveLostChange: Bool = isLogLimited || fast.hasRefusedChange || classic.hasRefusedChange
    if mayHaveLostChange && classic.leaderVoters != fast.leaderVoters { return .votersDiffer }
    if !fast.reachesMajority(from: leader) { return .quorumLost }
    if !fast.isOnFastTrack(proposal.value) && (isLogLimited || former != nil) { return .classicInBoth }
    if let unknown, fast.isHiddenByCompaction(unknown, leader: leader) { return .compacted }
    guard let former else { return nil }
    guard fast.learnsOfCommits(proposal.node, from: leader) else { return .uninformed }
    let hasRoute: Bool = [proposal.node, former].allSatisfy { fast.reaches($0, leader) && fast.reaches(leader, $0) }
    if !hasRoute { return .noRoute }
    return fast.hasLeaderCommitted ? nil : .failedTransfer
  }

  /// Blocks the acknowledgements, and has the leader append a value that leaves no room for another.
  private mutating func fillUncommittedLog() {
    let leader: NodeID = fast.cluster.leader ?? 1
    pair.fast.apply(.block(fast.nodes.filter { $0 != leader }.map { Link(from: $0, to: leader) }, .appendResponse))
    pair.fast.apply(.propose(node: leader, value: String(repeating: "f", count: fast.cluster.settings.limits.uncommittedBytesMax)))
    pair.fast.playOn(for: fast.cluster.settings.tickMicroseconds)
  }

  /// Strands two proposals of a follower, by isolating it or by filling the leader's log. Once every proposal has expired and every
  /// self-approved entry is stale, heals the network and sometimes transfers leadership. The log must then get no further value.
  private mutating func abandonProposals() {
    let node: NodeID = pair.follower()
    pair.fast.loadInterval = nil
    if isLogLimited {
      fillUncommittedLog()
    } else {
      pair.fast.apply(.cut(fast.nodes.filter { $0 != node }.flatMap { Link.both(node, $0) }))
    }
    for proposer in [node, node, fast.cluster.leader ?? 1] {
      let value: String = pair.nextValue()
      pair.fast.apply(.propose(node: proposer, value: value))
    }
    pair.fast.playOn(for: 3 * timeout + 2 * fast.cluster.settings.tickMicroseconds)
    pair.fast.dropMessages(exceptTo: noNode)
    pair.fast.isIdle = true
    pair.fast.apply(.heal)
    pair.fast.playOn(for: timeout / 2)
    if pair.draw(below: 2) == 0 { pair.fast.apply(.transfer(to: node)) }
    pair.fast.playOn(for: timeout / 2)
    failure = fast.failure
  }
}
