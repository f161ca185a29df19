import Raft

extension InteractionEnvironment {
  /// `fast-status 1`: prints the node's classic and fast commit indexes, why the fast track is closed if it is, the votes at each
  /// uncommitted index, and the node's pending proposals.
  func fastStatus(_ directive: Directive) throws(DirectiveFailure) {
    let node = nodes[try firstPosition(directive)].raft
    let status = node.fastStatus
    let basic = node.basicStatus
    output.write("commit=\(basic.hardState.commit) fast=\(status.fast) applied=\(basic.applied)\n")
    if basic.softState.role == .leader {
      output.write(status.closedReason.map { "closed: \($0.reason)\n" } ?? "open since no-op \(status.noop)\n")
    }
    for tally in status.tallies { output.write(text(of: tally)) }
    for pending in status.pending {
      let place = pending.index == 0 ? "backing off" : "at \(pending.index)"
      output.write("proposal \(pending.content) \(place), attempt \(pending.attempt)\n")
    }
  }

  private func text(of tally: FastTally) -> String {
    var text = "\(tally.index): \(tally.voteCount) of \(tally.voterCount) voters, classic quorum \(tally.classicQuorum), "
    text += "fast quorum \(tally.fastQuorum)\n"
    for candidate in tally.candidates {
      let mark = candidate.content == tally.decided ? " decided" : ""
      let voters = candidate.voters.map(String.init).joined(separator: " ")
      text += "  \(quotedText(candidate.entry.data)) id=\(candidate.content) by (\(voters))\(mark)\n"
    }
    return text
  }

  /// `slots 2`: prints the node's self-approved entries, reading them from disk if it is down.
  func slots(_ directive: Directive) throws(DirectiveFailure) {
    let node = nodes[try firstPosition(directive, mayBeDown: true)]
    let entries = node.isDown ? node.raft.storage.memory.slots : node.raft.fastStatus.slots
    output.write(entries.isEmpty ? "no slots\n" : entries.describe())
  }
}

extension FastTrackClosedReason {
  /// Why the fast track is closed, as text that includes the relevant log indexes.
  fileprivate var reason: String {
    switch self {
    case .notLeader: "not the leader"
    case .noopUncommitted(let noop, let commit): "no-op \(noop) is not committed (commit \(commit))"
    case .confChangePending(let index): "a conf change up to \(index) may be unapplied"
    case .jointConfiguration: "the configuration is joint"
    case .barrierUncommitted(let barrier, let commit): "barrier \(barrier) is not committed (commit \(commit))"
    }
  }
}
