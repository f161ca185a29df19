import Raft
import Runs
import Simulation

// The proposer's side of a commit (rule E6).
extension CommitQuestion {
  func addDirectCommits(to findings: inout Findings) {
    if let record = cluster.commits[index], let commit = record.directCommits.first {
      findings.summary.insert(.direct(node: commit.node, index: index, claim: .committed(commit.track, event: commit.event)), at: 1)
      if record.isDirect { findings.rule = .e6 }
    }
    guard cluster.nodes.contains(where: { $0.commitsDirectly }) else { return }
    for wait in waits { add(wait, to: &findings) }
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
    if cluster.commits[index] != nil { findings.summary.append(claim(.unaware, wait)) }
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
    guard track == .classic, wait.needsOtherVoters || voter == wait.proposer.leader, let node = cluster.node(voter) else { return [] }
    let hasWritten: Bool = node.waitingWrites.isEmpty && node.logEntry(at: index)?.term == wait.proposer.term
    return hasWritten ? [claim(.copyMissing(voter: voter), wait)] : []
  }
}
