import Raft
import Simulation

extension Run {
  /// Answers a query at the cursor, for expectations and lessons alike. Nil if there is no such leader, value or count.
  ///
  /// - Throws: ``CommandFailure`` if the query names a node that does not exist, or the leader when there is none.
  package func value(of query: ClusterQuery) throws(CommandFailure) -> String? {
    switch query {
    case .leader: return cluster.leader.map(nodeName)
    case .term(let selector): return "\(try node(selector).currentTerm)"
    case .role(let selector): return try node(selector).raft?.replica.role.word
    case .state(let selector): return try node(selector).isAlive ? "up" : "down"
    case .log(let selector): return cluster.logText(of: try node(selector))
    case .knownCommit(let selector): return "\(try node(selector).raft?.knownCommit ?? 0)"
    case .classicCommit(let selector): return "\(try node(selector).classicCommit)"
    case .commitIndexes(let selector): return Self.commitIndexes(try node(selector))
    case .applied(let selector): return "\(try node(selector).application.appliedIndex)"
    case .compacted(let selector): return "\(try node(selector).disk.firstIndex() - 1)"
    case .nextIndex(let selector): return "\(try progress(of: selector).next)"
    case .matchIndex(let selector): return "\(try progress(of: selector).match)"
    case .timer(let selector): return Self.timer(try node(selector))
    case .value(let selector, let key): return try node(selector).application.value(of: key)
    case .read(let selector, let key): return lastRead(of: key, at: try known(selector))?.value
    case .slot(let selector, let index): return try node(selector).slotValue(at: index)
    case .held(let selector, let index): return Self.held(try node(selector), index)
    case .holders(let index, let tag): return nodeNames(cluster.nodes.filter { $0.isAlive && Self.held($0, index) == tag }.map { $0.id })
    case .committed(let index): return cluster.commits[index]?.tag
    case .track(let index): return cluster.commits[index].map { $0.track == .fast ? "fast" : "classic" }
    case .aware(let index): return nodeNames(cluster.nodes.filter { ($0.raft?.knownCommit ?? 0) >= index }.map { $0.id })
    case .index(let tag): return cluster.commits.records.first { $0.tag == tag }.map { "\($0.index)" }
    case .votes(let index, let tag): return "\(votes(index, tag))"
    case .messages(let pattern): return "\(try messages(matching: pattern).count)"
    case .delays(let isEverywhere): return shownDelays(isEverywhere: isEverywhere).map { "\($0)" }
    case .delaysAt(let selector):
      let id = try known(selector)
      return shownDelays(at: id).map { "\($0)" }
    case .fastTrack: return isFastTrackOpen ? "open" : "closed"
    case .broken:
      let names = cluster.violations.map { $0.checker }
      return names.isEmpty ? nil : Set(names).sorted().joined(separator: ", ")
    }
  }

  /// Resolves a selector to a node's state, whether the node is up or down.
  package func node(_ selector: NodeSelector) throws(CommandFailure) -> SimulatedNode {
    let id: NodeID = try known(selector)
    guard let node: SimulatedNode = cluster.node(id) else { throw unknownNode(id) }
    return node
  }

  func lastRead(of key: String, at node: NodeID) -> ReadAnswer? {
    cluster.readAnswers.last { $0.request.node == node && $0.request.key == key }
  }

  /// The commit of the newest proposal, or nil if it has not committed.
  package var newestProposalCommit: CommitRecord? {
    cluster.requests.last.flatMap { request in cluster.commits.records.last { $0.request == request.id } }
  }

  /// The delays until the newest proposal was committed, as its row counts them, or until every live node knew.
  package func shownDelays(isEverywhere: Bool) -> Int? {
    guard isEverywhere else { return newestProposal?.commit?.path.count }
    let counts = cluster.nodes.filter { $0.isAlive }.map { shownDelays(at: $0.id) }
    return counts.contains(nil) ? nil : counts.compactMap { $0 }.max()
  }

  /// The delays until a node knew of that commit. A row counts them only for the committer and the client's node.
  package func shownDelays(at node: NodeID) -> Int? {
    guard let request = newestProposal, request.commit != nil, let commit = cluster.commits[request.index] else { return nil }
    if node == request.node { return request.answer?.path.count }
    return node == commit.committedBy ? request.commit?.path.count : commit.delays(at: node)
  }

  private var newestProposal: RequestRecord? { cluster.requestHistory.records.last { !$0.isRead } }

  /// The delays until the leader, or every live node, knew of a commit, as `expect` counts them. Nil if no unbroken chain of messages led there.
  package func delays(of commit: CommitRecord, isEverywhere: Bool) -> Int? {
    isEverywhere ? cluster.commits.delays(of: commit.index, at: cluster.nodes.filter { $0.isAlive }.map { $0.id }) : commit.delaysAtLeader
  }

  /// The state of the fast track at the leader, or nil if there is no leader.
  var leaderFastStatus: FastStatus? { cluster.leader.flatMap { cluster.running($0)?.fastStatus } }

  private var isFastTrackOpen: Bool { settings.fastPath && leaderFastStatus.map { $0.closedReason == nil } == true }

  private func progress(of selector: NodeSelector) throws(CommandFailure) -> (next: LogIndex, match: LogIndex) {
    let id = try known(selector)
    guard let progress = try node(.leader).raft?.replica.tracker.progress[id] else { throw impossible("\(nodeName(id)) is not a member") }
    return (progress.next, progress.match)
  }

  private static func held(_ node: SimulatedNode, _ index: LogIndex) -> String? {
    let disk = node.disk
    let isApproved = index >= disk.firstIndex() && index <= disk.lastIndex()
    let approved = isApproved ? disk.entry(at: index) : nil
    return approved.map { EntryValue($0).tag } ?? node.slotValue(at: index)
  }

  private static func commitIndexes(_ node: SimulatedNode) -> String {
    guard let log = node.raft?.replica.log else { return "0" }
    return log.knownCommit > log.committed ? "\(log.committed)+\(log.knownCommit - log.committed)" : "\(log.committed)"
  }

  private static func timer(_ node: SimulatedNode) -> String? {
    guard let replica = node.raft?.replica, replica.role != .leader else { return nil }
    return "\(replica.randomizedElectionTimeout - replica.electionElapsed)"
  }

  private func votes(_ index: LogIndex, _ tag: String?) -> Int {
    let tallies = leaderFastStatus?.tallies ?? []
    let candidates = tallies.first { $0.index == index }?.candidates ?? []
    return candidates.filter { tag == nil || EntryValue($0.entry).tag == tag }.reduce(0) { $0 + $1.voters.count }
  }
}

/// A running node answers from memory, and a crashed one from its disk.
extension SimulatedNode {
  package var currentTerm: Term { raft?.replica.term ?? disk.hardState.term }

  fileprivate var classicCommit: LogIndex { raft?.replica.log.committed ?? disk.hardState.commit }

  package var knownCommit: LogIndex { raft?.knownCommit ?? disk.hardState.commit }

  /// The value of the self-approved entry at `index`.
  fileprivate func slotValue(at index: LogIndex) -> String? {
    (raft?.replica.slots.entries ?? disk.slots).first { $0.index == index }.map { EntryValue($0).tag }
  }
}
