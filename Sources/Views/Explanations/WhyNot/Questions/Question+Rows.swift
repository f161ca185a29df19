import Raft
import Simulation

// The rows of an answer say why each voter has not been counted toward a quorum yet.
extension Question {
  /// Adds the progress toward a quorum, and a row for each voter that has not been counted yet.
  func addQuorum(_ quorum: Quorum, at receiver: NodeID, to findings: inout Findings) {
    let counts: [Quorum.Count] = quorum.counts(at: receiver, in: cluster)
    findings.needs += counts.map { .count(receiver: receiver, count: $0) }
    if counts.contains(where: { $0.half != .all }), [.r1, .r5, .r6, .commitRule].contains(findings.rule) { findings.rule = .jointQuorums }
    addRows(for: Set(counts.flatMap { $0.voters }).sorted(), quorum, at: receiver, to: &findings)
  }

  func addRows(for voters: [NodeID], _ quorum: Quorum, at receiver: NodeID, to findings: inout Findings) {
    for voter in voters where !quorum.hasCounted(voter, at: receiver, in: cluster) {
      let claims =
        voter == receiver ? pendingWrites(of: voter) + claims(.stalledDisk(voter), at: voter) : row(of: voter, quorum, at: receiver)
      findings.add(claims, to: voter)
    }
  }

  private func row(of voter: NodeID, _ quorum: Quorum, at receiver: NodeID) -> [Claim] {
    let term: Term = cluster.running(receiver)?.term ?? 0
    let related: [InFlightMessage] = cluster.network.messages.filter { quorum.concerns($0, of: voter, at: receiver, in: cluster) }
    let moving: [InFlightMessage] = related.filter { cluster.network.linkStatus(of: $0) == .inFlight }
    func isReply(_ item: InFlightMessage) -> Bool {
      item.sender == voter && item.message.term >= term && item.message.kind != .fastProposal
    }
    // A reply that is already in flight can still be counted, even if its sender has crashed since.
    if let reply = moving.first(where: isReply) { return [.inFlight(message: reply)] }
    let lost: [Claim] = lostAppend(to: voter, from: receiver, quorum)
    let stuck: [Claim] = related.first(where: isReply).map { [.undeliverable(message: $0)] } ?? []
    let obstacles: [Claim] = stuck + obstacles(at: voter, quorum, receiver: receiver, term: term)
    if !obstacles.isEmpty { return lost + obstacles }
    if let request = moving.first ?? related.first { return lost + claims(about: request) }
    if hasStored(quorum, at: voter, for: receiver) { return [.replyMissing(node: voter, receiver: receiver, quorum: quorum)] }
    return lost.isEmpty ? [.nothingInFlight(node: voter, receiver: receiver, quorum: quorum)] : lost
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
    if cluster.node(voter)?.isUnknown == true { return absence(of: voter) + claims(links) }
    return higherTerm(of: voter, than: term) + (needsDisk ? pendingWrites(of: voter) : []) + claims(own + links)
  }

  private func hasStored(_ quorum: Quorum, at voter: NodeID, for receiver: NodeID) -> Bool {
    guard let node = cluster.node(voter) else { return false }
    return switch quorum {
    case .acknowledgements(let index):
      node.logEntry(at: index).map { $0.term == cluster.node(receiver)?.logEntry(at: index)?.term } == true
    case .fastVotes(let index): node.slotEntries.contains { $0.index == index } && node.raft?.replica.isFresh(at: index) != false
    case .votes, .confirmations: false
    }
  }

  /// The follower's next entry, if the leader has sent it and no message has it any more.
  private func lostAppend(to id: NodeID, from leader: NodeID, _ quorum: Quorum) -> [Claim] {
    guard case .acknowledgements(let index) = quorum, let last = cluster.node(id)?.lastLogIndex, last < index else { return [] }
    // In the replicate state, the leader has already sent every entry between `match` and `next`.
    guard let progress = cluster.progress(of: id, at: leader), progress.state == .replicate else { return [] }
    let isSent: Bool = progress.match <= last && last + 1 < progress.next
    let isInNetwork: Bool = cluster.network.messages.contains {
      $0.link == Link(from: leader, to: id) && Quorum.acknowledgements(index: last + 1).concerns($0.message)
    }
    return isSent && !isInNetwork ? [.appendLost(node: id, leader: leader, index: last + 1)] : []
  }
}
