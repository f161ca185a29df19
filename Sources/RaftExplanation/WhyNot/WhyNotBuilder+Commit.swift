import Raft
import RaftSimulation

extension WhyNotBuilder {
  func whyNotCommitted(_ index: LogIndex, _ content: ContentID?) -> WhyNot {
    let subject = WhyNot.Subject.commit(index: index, content: content)
    if let record = cluster.commits[index] { return happened(subject, record, content) }
    let name = content.map { "\(index) = \(explainer.tag($0))" } ?? "index \(index)"
    guard let leader = cluster.actingLeader, let replica = cluster.running(leader)?.replica else {
      var answer = WhyNot(
        subject: subject, hasHappened: false,
        headline: "\(name) is not committed, and \(cluster.leaderless): only a leader commits\(elections)",
        rule: .r6)
      let newest = cluster.nodes.map { $0.raft?.replica.log.lastIndex ?? $0.disk.lastIndex() }.max() ?? 0
      if index <= newest + 1, let proposalsAdrift { answer.headline += "; \(proposalsAdrift)" }
      if content == nil { answer.expected = expected(at: index) }
      return lateCommit(answer, index, name) ?? leaderless(answer)
    }
    var answer = WhyNot(
      subject: subject, hasHappened: false, headline: "\(name) is not committed", rule: cluster.settings.fastPath ? .r5 : .r6)
    if content == nil { answer.expected = expected(at: index) }
    if let content, let decided = replica.log.entry(at: index), decided.content != content {
      answer.headline += ": \(nodeName(leader)) has placed \(EntryValue(decided).quoted) there, and a leader does not change its choice"
      answer.rule = .r4
    }
    addOrder(to: &answer, index, leader, replica)
    if index > replica.log.lastIndex, let handingOver {
      answer.headline += ": \(handingOver)"
      answer.rule = .leadershipTransfer
    }
    let counted = indexCounted(for: index, replica)
    if counted != index { explainOlderTerm(&answer, index, counted, leader, replica) }
    let steps = commitSteps(index, counted: counted)
    addWays(to: &answer, from: cluster, steps)
    if isVotedOn(index, leader) || cluster.running(leader)?.fastStatus.closure != nil {
      addFastNeed(to: &answer, index, leader, replica)
    } else if cluster.settings.fastPath {
      answer.rule = answer.rule == .r5 ? .r6 : answer.rule
    }
    addClassicNeeds(to: &answer, counted, leader, replica, steps)
    return answer
  }

  /// A leader whose term is over still commits by answers that were given before, as long as it has not heard of the higher term.
  private func lateCommit(_ answer: WhyNot, _ index: LogIndex, _ name: String) -> WhyNot? {
    guard let leader = cluster.leader, let replica = cluster.running(leader)?.replica else { return nil }
    var answer = answer
    findWays(for: &answer, from: cluster, commitSteps(index, counted: indexCounted(for: index, replica)), isBroad: false)
    answer.headline =
      "\(name) is not committed, and \(cluster.leaderless): but answers that were given before still count at \(nodeName(leader))"
    return answer.ways.isEmpty ? nil : answer
  }

  /// What has to be committed before an index, as far as the leader knows.
  private func addOrder(to answer: inout WhyNot, _ index: LogIndex, _ leader: NodeID, _ replica: Replica) {
    let (first, committed) = (replica.log.frontier + 1, cluster.commits.lastIndex)
    guard index > first, explainer.holds([.fastCommitOutOfOrder]) else { return }
    let known = min(committed, index - 1)
    if known >= first {
      answer.headline +=
        "; \(nodeName(leader)), which leads now, does not know yet that \(indexes(first, known)) \(first < known ? "are" : "is") committed"
    }
    let missing = max(first, committed + 1)
    if missing < index {
      answer.headline += "; commits are in order, and \(indexes(missing, index - 1)) \(missing < index - 1 ? "come" : "comes") first"
    }
  }

  /// Who stands for election where nobody leads.
  var elections: String {
    func names(_ role: Role) -> [NodeID] { cluster.nodes.filter { $0.raft?.replica.role == role }.map(\.id) }
    let (candidates, asking) = (names(.candidate), names(.preCandidate))
    if !candidates.isEmpty {
      var end = cluster
      for item in cluster.network.messages where item.isHeld { end.apply(.release(item.number)) }
      end.carryOut(.everything)
      let isWon = end.leader.map(candidates.contains) == true
      return "; \(nodeNames(candidates)) \(candidates.count == 1 ? "has" : "have") started an election, "
        + (isWon ? "which has to be won first" : "and nobody wins if all arrives in order")
    }
    if asking.isEmpty { return "" }
    return
      "; \(nodeNames(asking)) \(asking.count == 1 ? "asks" : "ask") first whether a quorum would vote, and \(asking.count == 1 ? "has" : "have") "
      + "started no election yet"
  }

  /// The index whose acknowledgements commit this one: a leader counts only entries of its own term, and what stands before one of them is
  /// committed with it (Raft paper, section 5.4.2 and figure 8).
  private func indexCounted(for index: LogIndex, _ replica: Replica) -> LogIndex {
    guard index <= replica.log.lastIndex, replica.log.termOrZero(at: index) < replica.term,
      explainer.holds([.olderTermsCommittedByCount])
    else { return index }
    return (index...replica.log.lastIndex).first { replica.log.termOrZero(at: $0) == replica.term } ?? replica.log.lastIndex + 1
  }

  private func explainOlderTerm(
    _ answer: inout WhyNot, _ index: LogIndex, _ counted: LogIndex, _ leader: NodeID, _ replica: Replica
  ) {
    let tag = replica.log.entry(at: index).map { EntryValue($0).quoted } ?? "it"
    answer.headline +=
      ": \(tag) is of term \(replica.log.termOrZero(at: index)), and \(nodeName(leader)) leads term \(replica.term); a leader commits only entries of "
      + "its own term by counting, so \(tag) commits together with index \(counted)"
    answer.rule = .r6
  }

  /// The deliveries that could help. A leader of an older term that does not know of a newer one counts on, and may commit.
  private func commitSteps(_ index: LogIndex, counted: LogIndex) -> [WhyNot.Step] {
    let leaders = cluster.nodes.filter { $0.raft?.replica.role == .leader }.map(\.id)
    let steps = leaders.flatMap { leader in
      WhyNotSteps(
        cluster: cluster, receiver: leader, direct: [.fastVote, .fastProposal, .appendResponse],
        // Whoever learns of its leader votes for all that it holds (rule L4), so a heartbeat may bring a vote forth.
        answered: [.fastProposal, .append, .heartbeat, .snapshot]
      ).steps { Self.commitEffect($0, max(index, counted), leader) }
    }
    guard leaders.count > 1 else { return steps }
    // Writes come first: what waits behind them may be what a message needs.
    let order = cluster.network.messages.map(\.number)
    func place(_ step: WhyNot.Step) -> Int { step.message.map { (order.firstIndex(of: $0) ?? 0) + 1 } ?? 0 }
    return steps.sorted { place($0) < place($1) }
  }

  private func happened(_ subject: WhyNot.Subject, _ record: CommitRecord, _ content: ContentID?) -> WhyNot {
    let track = cluster.settings.fastPath ? "on the \(record.track == .fast ? "fast" : "classic") track, " : ""
    let how = "\(track)by \(nodeName(record.committedBy)) in event \(record.event)"
    guard content == nil || record.entry.content == content else {
      return WhyNot(
        subject: subject, hasHappened: false, isOutOfQuestion: true,
        headline: "\(record.index) is committed with \(record.value.quoted), \(how): no other value can ever be committed there", rule: .r4)
    }
    return WhyNot(
      subject: subject, hasHappened: true, headline: "\(record.index) = \(record.tag) is committed \(how)",
      rule: record.track == .fast ? .r5 : .r6)
  }

  /// What the leader has counted for the index and everything before it: a delivery that changes nothing of it cannot help.
  private static func commitEffect(_ cluster: Cluster, _ index: LogIndex, _ leader: NodeID) -> [UInt64] {
    guard let raft = cluster.running(leader), raft.replica.role == .leader else { return [] }
    var effect = [min(raft.replica.log.lastIndex, index), min(raft.replica.log.frontier, index)]
    for voter in raft.replica.tracker.voterNodes { effect.append(min(raft.replica.tracker.progress[voter]?.match ?? 0, index)) }
    for tally in raft.fastStatus.tallies where tally.index <= index {
      effect.append(tally.index)
      effect.append(UInt64(tally.voteCount))
    }
    return effect
  }
}
