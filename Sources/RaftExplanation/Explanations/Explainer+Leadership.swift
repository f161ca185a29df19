import Raft
import RaftSimulation

extension Explainer {
  func leadership(_ decision: Decision, of node: NodeID) -> Sentence? {
    switch decision {
    case .decided(let index, let content, let votesForContent, let votes, let ownSlot, let voters, let cause):
      let support = support(for: content, votesForContent, of: votes, ownSlot, node)
      return decided(node, index, content, support, voters, cause)
    case .recovered(let index, let content, let reports, let grants, let byMajority):
      return recovered(node, index, content, reports, grants, byMajority)
    case .recoveryEnded(let index, _) where !holds([.recoveryStopsWithoutMajority]):
      return Sentence(node, "ends its recovery before \(index), so its no-op goes there", .recovery, .r10)
    case .recoveryEnded(let index, let grants):
      return Sentence(
        node, "hears of no value at \(index) from its \(grants.count == 1 ? "voter" : "\(grants.count) voters"), so its no-op goes there",
        .recovery, .r10)
    case .fastTrackOpened(let commit, let barrier):
      if !holds(.fastTrackGates) { return Sentence(node, "opens the fast track: commit is \(commit)", .leaderApproved, .r3) }
      if barrier == 0 {
        return Sentence(
          node, "opens the fast track: its no-op is committed on the classic track, commit is \(commit)", .leaderApproved, .r3)
      }
      return Sentence(node, "opens the fast track: commit \(commit) has reached the barrier at \(barrier)", .leaderApproved, .r14)
    case .fastTrackClosed(let reason):
      return Sentence(node, "closes the fast track: \(reason.words)", .refused, reason.rule)
    case .quorumLost(let count):
      let heard = count.words(joinedBy: ", ") { half, name in
        count.outgoing == nil
          ? "\(half.agreeing.count) of \(half.voters.count) only"
          : "\(half.agreeing.count) of \(half.voters.count) in the \(name) half (\(half.needed) needed)"
      }
      return Sentence(node, "hears from \(heard) and steps down", .fault, .checkQuorum)
    case .transferStarted(let to):
      return Sentence(node, "begins to hand leadership over to \(nodeName(to))", .election, .leadershipTransfer)
    case .transferRefused(let to, let reason):
      let (text, rule) = words(for: reason, successor: to, at: node)
      return Sentence(node, text, .refused, rule)
    case .readIndexed(let index, let from):
      let whose = from == node ? "its own read" : from == noNode ? "a read" : "\(nodeName(from))'s read"
      let how = settings.readsByLease ? ", by its lease" : ""
      return Sentence(node, "assigns read index \(index) to \(whose)\(how)", .read, settings.readsByLease ? .leaseReads : .r16)
    case .readPostponed(let noop, let commit):
      return Sentence(node, "lets a read wait until its no-op at \(noop) is committed; commit is \(commit)", .read, .r16)
    default: return nil
    }
  }

  /// Who is for the value that a leader chooses: `‘x’ has 2 of 3 votes`. What its own slot holds takes part, though that is no vote yet.
  private func support(for content: ContentID, _ votesForContent: Int, of votes: Int, _ ownSlot: ContentID, _ node: NodeID) -> String {
    let own = ownSlot.isNone ? nil : "\(nodeName(node)) itself holds \(quoted(ownSlot))"
    if votes == 0 { return own ?? "nobody has voted there" }
    return "\(quoted(content)) has \(votesForContent) of \(counted(votes, "vote"))" + (own.map { " (\($0))" } ?? "")
  }

  private func decided(
    _ node: NodeID, _ index: LogIndex, _ content: ContentID, _ numbers: String, _ voters: Int, _ cause: DecisionCause
  ) -> Sentence {
    let tag = quoted(content)
    switch cause {
    case .quorum(let quorum):
      return Sentence(
        node, "DECIDES \(index): \(numbers), \(classicQuorumWords(quorum, voters: voters)); appends \(tag) leader-approved", .decision, .r4)
    case .overdue(let ticks):
      return Sentence(
        node, "DECIDES \(index) alone after \(counted(ticks, "tick")): \(numbers); appends \(tag) leader-approved", .decision, .l3)
    case .classicFollows:
      return Sentence(
        node, "DECIDES \(index), since a classic entry follows: \(numbers); appends \(tag) leader-approved", .decision, .l3)
    case .askedAlone:
      return Sentence(
        node, "DECIDES \(index) at once for a proposer that has lost its index: \(numbers); appends \(tag) leader-approved", .decision, .l1)
    case .fastTrackClosed:
      return Sentence(
        node, "DECIDES \(index) at once, since the fast track is closed: \(numbers); appends \(tag) leader-approved", .decision, .l3)
    }
  }

  private func recovered(
    _ node: NodeID, _ index: LogIndex, _ content: ContentID, _ reports: [HintReport], _ grants: [NodeID], _ byMajority: Bool
  ) -> Sentence {
    let tag = tag(content)
    let supporters = reports.filter { $0.content == content }.map(\.voter)
    let share = "\(supporters.count) of \(counted(grants.count, "grant")) report it (\(nodeNames(supporters)))"
    let why =
      byMajority
      ? "a strict majority, so it must be taken"
      : rival(of: content, reports, grants.count).map { "though a majority reports \(quoted($0))" }
        ?? "no majority, so any reported value may be taken"
    return Sentence(node, "RECOVERS \(index) = \(tag): \(share), \(why)", .recovery, .r10)
  }
}
