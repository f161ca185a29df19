import Raft
import Simulation

/// Builds the per-node rows of an answer, which say why each voter has not been counted toward a quorum yet.
extension Question {
  /// Adds the progress toward a quorum, and a row for each voter that has not been counted yet.
  func addQuorum(_ quorum: Quorum, at receiver: NodeID, to findings: inout Findings) {
    let counts: [Quorum.Count] = quorum.counts(at: receiver, in: cluster)
    findings.needs += counts.map { .count(receiver: receiver, count: $0) }
    if counts.contains(where: { $0.half != .all }), [.r1, .r5, .r6, .commitRule].contains(findings.rule) { findings.rule = .jointQuorums }
    addRows(for: Set(counts.flatMap { $0.voters }).sorted(), quorum, at: receiver, to: &findings)
  }

  func addRows(for voters: [NodeID], _ quorum: Quorum, at receiver: NodeID, to findings: inout Findings) {
    let playout = Playout(cluster, counting: quorum, at: receiver)
    let helpful: [WhyNot.Step] = findings.search.ways.flatMap { $0.steps }.filter { $0.isSent }
    for voter in voters where !quorum.hasCounted(voter, at: receiver, in: cluster) {
      if voter == receiver {
        findings.add(pendingWrites(of: voter) + facts(.fault(fault: .stalledDisk(voter))), to: voter)
      } else {
        let (lost, row): ([Claim], [Claim]) = (
          lostAppend(to: voter, from: receiver, quorum), row(of: voter, quorum, at: receiver, helpful, playout)
        )
        findings.add(
          lost + row.filter { lost.isEmpty || $0 != .nothingInFlight(node: voter, receiver: receiver, quorum: quorum) }, to: voter)
      }
    }
  }

  /// Explains why a voter has not been counted yet. To stay consistent with the solutions that the search found, the explanation cites
  /// messages from those solutions where possible.
  private func row(of voter: NodeID, _ quorum: Quorum, at receiver: NodeID, _ helpful: [WhyNot.Step], _ playout: Playout) -> [Claim] {
    let steps: [WhyNot.Step] = helpful.filter { $0.producesReply(from: voter, to: receiver) }
    // A voter's own read would start another round of heartbeats, but it is not what this round waits for.
    let used: [InFlightMessage] = steps.compactMap { $0.message.flatMap(cluster.network.message) }.filter { $0.message.kind != .readIndex }
    let term: Term = cluster.running(receiver)?.term ?? 0
    let related: [InFlightMessage] = cluster.network.messages.filter { quorum.concerns($0, of: voter, at: receiver, in: cluster) }
    let reply: InFlightMessage? = (used + related).first {
      $0.sender == voter && $0.message.term >= term && $0.message.kind != .fastProposal
    }
    // A reply that is already in flight can still be counted, even if its sender has crashed since.
    if let reply, cluster.network.linkStatus(of: reply) == .inFlight { return [.inFlight(message: reply)] }
    let rejections: [Claim] = playout.verdicts(of: voter).filter {
      if case .rejectsAppend(receiver, _) = $0 { quorum.requests.contains(.append) } else { false }
    }.prefix(1).map { .wouldRespond(node: voter, verdict: $0, overtaking: nil) }
    if steps.contains(where: { $0.message == nil }) { return pendingWrites(of: voter) }
    if let item = used.first { return [.inFlight(message: item)] + rejections }
    if case .deliver(let number)? = playout.origins[voter], let item = cluster.network.message(number),
      item.link.to == voter || item.sender == voter && item.message.reject
    {
      return [.inFlight(message: item)] + rejections + pendingWrites(of: voter)
    }
    var missing: [Claim] = facts(.replyMissing(node: voter, receiver: receiver, quorum: quorum))
    if case .fastVotes(let index) = quorum, let entry = cluster.node(voter)?.entry(at: index) {
      missing += facts(.staleSlot(node: voter, index: index, value: EntryValue(entry)))
    }
    if playout.origins[voter] != nil {
      return missing + pendingWrites(of: voter) + [.wouldCount(node: voter, receiver: receiver, quorum: quorum)]
    }
    let obstacles: [Claim] =
      (reply.map { [.undeliverable(message: $0)] } ?? []) + obstacles(at: voter, quorum, receiver: receiver, term: term)
    if !obstacles.isEmpty { return obstacles }
    let item: InFlightMessage? = related.first { cluster.network.linkStatus(of: $0) == .inFlight } ?? related.first
    return item.map(claims(about:)) ?? (missing.isEmpty ? [.nothingInFlight(node: voter, receiver: receiver, quorum: quorum)] : missing)
  }

  /// Returns the reasons why a voter's reply cannot reach the receiver. They cover the voter's own state, and faults on the link between
  /// the two nodes in either direction.
  func obstacles(at voter: NodeID, _ quorum: Quorum, receiver: NodeID, term: Term) -> [Claim] {
    var needsDisk: Bool = true
    if case .confirmations = quorum { needsDisk = false }
    let own: [Fault] = cluster.faults(of: voter).filter { needsDisk ? $0 != .pausedApplication(voter) : $0 == .down(voter) }
    let links: [Fault] =
      cluster.faults(on: Link(from: receiver, to: voter), quorum.requests)
      + cluster.faults(on: Link(from: voter, to: receiver), quorum.replies)
    return facts(.unrecorded(node: voter), cluster.node(voter).map { .higherTerm(node: voter, term: $0.currentHardState.term, than: term) })
      + (needsDisk ? pendingWrites(of: voter) : []) + claims(own + links)
  }

  /// Returns a claim about the first entry that was sent to the follower but never arrived. `quorum` must be a quorum of acknowledgements
  /// for an index. Entries after that index are ignored.
  private func lostAppend(to id: NodeID, from leader: NodeID, _ quorum: Quorum) -> [Claim] {
    guard case .acknowledgements(let index) = quorum, let last = cluster.node(id)?.lastLogIndex, last < index else { return [] }
    let candidates: [Claim] = (last + 1...min(index, last + 64)).map { .appendLost(node: id, leader: leader, index: $0) }
    return candidates.first { $0.holds(in: cluster) }.map { [$0] } ?? []
  }
}
