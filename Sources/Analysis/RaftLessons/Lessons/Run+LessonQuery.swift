import Raft
import RaftExplanation
import RaftSession
import RaftSimulation

extension Run {
  /// Evaluates a lesson's query against the cluster at the cursor.
  ///
  /// - Throws: ``CommandFailure`` if the query names a node that does not exist, or the leader when there is none.
  public func answer(_ query: LessonQuery) throws(CommandFailure) -> String {
    switch query {
    case .leader: return cluster.leader.map(nodeName) ?? "nobody"
    case .term(let node): return "\(try self.node(node).currentTerm)"
    case .role(let node): return try self.node(node).raft?.replica.role.word ?? "down"
    case .state(let node): return try self.node(node).isAlive ? "up" : "down"
    case .log(let node): return cluster.logText(of: try self.node(node))
    case .commit(let node): return "\(try self.node(node).raft?.replica.log.knownCommit ?? 0)"
    case .applied(let node): return "\(try self.node(node).application.appliedIndex)"
    case .commitIndexes(let node): return Self.commitIndexes(try self.node(node))
    case .compacted(let node): return "\(try self.node(node).disk.firstIndex() - 1)"
    case .nextIndex(let node): return "\(try progress(of: node).next)"
    case .matchIndex(let node): return "\(try progress(of: node).match)"
    case .timer(let node): return Self.timer(try self.node(node)) ?? "none"
    case .value(let node, let key): return try self.node(node).application.value(of: key) ?? "nothing"
    case .read(let node, let key): return lastRead(of: key, at: try known(node))?.value ?? "nothing"
    case .slot(let node, let index): return try self.node(node).slotValue(at: index) ?? "nothing"
    case .held(let node, let index): return Self.held(try self.node(node), index) ?? "nothing"
    case .messages(let pattern): return "\(try messages(matching: pattern).count)"
    case .delaysAt(let node):
      let id = try known(node)
      return newestProposalCommit?.delays(at: id).map { "\($0)" } ?? "unknown"
    case .voters: return "\(membership.voters.count)"
    case .members(let kind): return nodeNames(membership[kind])
    case .quorum(let track, let voters): return quorum(track, voters: voters)
    default: return answerAboutIndexes(query)
    }
  }

  private func progress(of selector: NodeSelector) throws(CommandFailure) -> (next: LogIndex, match: LogIndex) {
    let id = try known(selector)
    guard let progress = try node(.leader).raft?.replica.tracker.progress[id] else {
      throw CommandFailure(.impossible, "\(nodeName(id)) is not a member")
    }
    return (progress.next, progress.match)
  }

  private func answerAboutIndexes(_ query: LessonQuery) -> String {
    switch query {
    case .holders(let index, let tag):
      return nodeNames(cluster.nodes.filter { $0.isAlive && Self.held($0, index) == tag }.map { $0.id })
    case .committed(let index): return cluster.commits[index]?.tag ?? "nothing"
    case .track(let index): return cluster.commits[index].map { $0.track == .fast ? "fast" : "classic" } ?? "none"
    case .aware(let index):
      return nodeNames(cluster.nodes.filter { ($0.raft?.replica.log.knownCommit ?? 0) >= index }.map { $0.id })
    case .index(let tag): return cluster.commits.records.first { $0.tag == tag }.map { "\($0.index)" } ?? "nowhere"
    case .delays(let isEverywhere):
      return newestProposalCommit.flatMap { delays(of: $0, isEverywhere: isEverywhere) }.map { "\($0)" } ?? "unknown"
    case .votes(let index, let tag): return "\(votes(index, tag))"
    case .fastTrack: return isFastTrackOpen ? "open" : "closed"
    case .broken:
      let names = cluster.violations.map { $0.checker }
      return names.isEmpty ? "none" : Set(names).sorted().joined(separator: ", ")
    default: return answerAboutRecovery(query)
    }
  }

  private func answerAboutRecovery(_ query: LessonQuery) -> String {
    guard let report = recovery() else { return "0" }
    switch query {
    case .grants: return "\(report.grantCount)"
    case .majority: return "\(report.majority)"
    case .reports(let index, let tag):
      let slot = report.slots.first { $0.index == index }
      return "\(slot?.reports.count { $0.tag == tag } ?? 0)"
    case .recovered(let index): return report.slots.first { $0.index == index }?.choice.tag ?? "nothing"
    default: return "unknown"
    }
  }
}

extension Run {
  /// The numbers that a lesson may use as the total in a phrase such as `two of five`: the quorum sizes, the counts of all nodes, live
  /// nodes and voters, and the number of votes granted in the last election.
  var groupSizes: Set<Int> {
    let members = membership
    return [
      cluster.nodes.count, cluster.nodes.count { $0.isAlive }, members.voters.count, members.votersOutgoing.count, members.classicQuorum,
      members.fastQuorum, recovery()?.grantCount ?? 0,
    ]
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

  private func quorum(_ track: CommitTrack, voters: Int?) -> String {
    let count = voters ?? membership.voters.count
    return "\(track == .fast ? QuorumSize.fast(voters: count) : QuorumSize.classic(voters: count))"
  }

  private func votes(_ index: LogIndex, _ tag: String?) -> Int {
    let tallies = leaderFastStatus?.tallies ?? []
    let candidates = tallies.first { $0.index == index }?.candidates ?? []
    return candidates.filter { tag == nil || EntryValue($0.entry).tag == tag }.reduce(0) { $0 + $1.voters.count }
  }
}

extension MembershipView {
  fileprivate subscript(kind: MemberKind) -> [NodeID] {
    switch kind {
    case .voters: voters
    case .learners: learners
    case .outgoing: votersOutgoing
    }
  }
}

extension Run {
  /// Rewrites the logs quoted in a paragraph in the notation that the screen uses. For example, an author's `[x1]` becomes `[x t1]`.
  func typeset(_ paragraph: Lesson.Paragraph) -> Lesson.Paragraph {
    var paragraph = paragraph
    for (position, span) in paragraph.spans.enumerated() {
      guard case .log(let selector) = span.claim, let node = try? node(selector) else { continue }
      let text = PrintedForms.blocks(of: node, in: cluster)
      if !text.isEmpty { paragraph.spans[position].text = text }
    }
    return paragraph
  }
}
