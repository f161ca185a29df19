import Raft
import Runs
import Simulation

/// The proposer's side of a commit (rules E6, E7).
extension CommitQuestion {
  func addDirectCommits(to findings: inout Findings) {
    if let record = cluster.commits[index], let commit = record.directCommits.first {
      findings.summary.insert(.direct(node: commit.node, index: index, claim: .committed(commit.track, event: commit.event)), at: 1)
      if record.isDirect { findings.rule = .e6 }
    }
    guard cluster.nodes.contains(where: { $0.commitsDirectly }) else { return }
    for wait in waits { add(wait, to: &findings) }
    addHeldHandover(to: &findings)
  }

  /// The deliveries that would add to a proposer's own count.
  func copySteps(in state: Cluster) -> [WhyNot.Step] {
    let copies = state.network.messages.filter { $0.message.isCopy && state.network.linkStatus(of: $0) == .inFlight }
    guard !copies.isEmpty, !state.isTooBusyToSearch else { return [] }
    let waits = waits
    return copies.filter { item in waits.contains { $0.isCounted(item.message, on: .fast) || $0.isCounted(item.message, on: .classic) } }
      .map { WhyNot.Step(message: $0.number, kind: $0.message.kind, link: $0.link) }
  }

  private func obstacles(toHandoverAt node: NodeID) -> [Claim] {
    transfer(at: node) + facts(.knowsNoLeader(node: node), .wouldDropProposal(leader: node), .notMember(node: node, viewer: node))
  }

  /// The followers that are counting for the index, or whose client proposed the entry there.
  private var waits: [DirectWait] {
    let committed = cluster.commits[index]?.entry
    let entry = committed ?? cluster.leaderNode?.logEntry(at: index)
    let client = entry.flatMap { ApplicationCommand(decoding: $0.data)?.request.client }
    return cluster.nodes.compactMap { DirectWait(of: $0.id, for: index, in: cluster) }.filter { wait in
      wait.proposer.id == client || committed == nil && !wait.tracks.isEmpty
    }
  }

  private func claim(_ claim: DirectClaim, _ wait: DirectWait) -> Claim { .direct(node: wait.proposer.id, index: index, claim: claim) }

  private func add(_ wait: DirectWait, to findings: inout Findings) {
    findings.summary += facts(claim(.unaware, wait))
    for track in wait.tracks {
      guard let count = wait.count(on: track) else { continue }
      findings.needs.append(claim(.count(track, count), wait))
      for voter in count.incoming.voters where !count.isReached && !count.agreeing.contains(voter) {
        findings.add(missingCopy(from: voter, on: track, wait), to: voter)
      }
    }
    if let obstacle = wait.obstacle { findings.needs.append(claim(.blocked(obstacle), wait)) }
  }

  private func missingCopy(from voter: NodeID, on track: CommitTrack, _ wait: DirectWait) -> [Claim] {
    if voter == wait.proposer.id { return pendingWrites(of: voter) }
    if let item = cluster.network.messages.first(where: { $0.sender == voter && wait.isCounted($0.message, on: track) }) {
      return claims(about: item)
    }
    guard wait.needsOtherVoters || voter == wait.proposer.leader else { return [] }
    let reasons = facts(claim(.sendsNoCopies(voter: voter), wait), track == .classic ? claim(.copyMissing(voter: voter), wait) : nil)
    return Array(reasons.prefix(1))
  }

  /// A held handover has no index yet, so it concerns only an index that no log has reached.
  private func addHeldHandover(to findings: inout Findings) {
    guard cluster.nodes.allSatisfy({ $0.lastLogIndex < index }), let held = cluster.pendingProposals.first(where: { $0.place == .held })
    else { return }
    let claims = [.pending(proposal: held)] + obstacles(toHandoverAt: held.node)
    let rest = findings.summary.dropFirst().filter { !claims.contains($0) }
    findings.summary = findings.summary.prefix(1) + claims + rest
    findings.rule = .e7
  }
}

extension Question {
  /// Says what ended the proposal that the answer calls lost, or that is left at the index as a self-approved entry.
  func addEnding(at index: LogIndex, in run: Run, to findings: inout Findings) {
    guard findings.status == .pending else { return }
    let abandoned = cluster.pendingProposals.filter { proposal in
      proposal.place == .slot && (proposal.entry.index == index || findings.summary.contains(.pending(proposal: proposal)))
    }
    var lost: [Request] = []
    for case .proposalLost(let request, _) in findings.summary { lost.append(request) }
    let request = cluster.requests.last { request in
      lost.contains(request) || abandoned.contains { request.isCarried(by: $0.entry) }
    }
    guard let request, let ending = ProposalEnding.find(for: request, in: run), ending.holds(in: cluster) else { return }
    findings.summary.append(.proposalEnded(ending))
    if ending.isPreventable { findings.rule = .e7 }
  }
}
