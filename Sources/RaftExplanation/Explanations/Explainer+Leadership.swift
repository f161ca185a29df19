import Raft
import RaftSimulation

extension Explainer {
  func leadership(_ decision: Decision, of node: NodeID) -> Sentence? {
    switch decision {
    case .decided(let index, let content, let votesForContent, let votes, let ownSlot, let voters, let cause):
      let support: String = support(for: content, votesForContent, of: votes, ownSlot, node)
      return decided(node, index, content, support, votes: votes, voters, cause)
    case .recovered(let index, let content, let reports, let grants, let byMajority):
      return recovered(node, index, content, reports, grants, byMajority)
    case .recoveryEnded(let index, _) where !holds([.recoveryStopsWithoutMajority]):
      return Sentence(node, "ends recovery at index \(index), where its no-op will go", .recovery, .r10)
    case .recoveryEnded(let index, _):
      return Sentence(
        node, "ends recovery at index \(index): no voter reported a value there, so its no-op goes there",
        .recovery, .r10)
    case .fastTrackOpened(let commit, let barrier):
      if !holds(.fastTrackGates) { return Sentence(node, "opens the fast track at commit index \(commit)", .leaderApproved, .r3) }
      if barrier == 0 {
        return Sentence(
          node, "opens the fast track: its no-op is committed", .leaderApproved, .r3)
      }
      return Sentence(
        node, "opens the fast track: the no-op at index \(barrier), which follows the membership change, is committed", .leaderApproved,
        .r14)
    case .fastTrackClosed(let reason):
      return Sentence(node, "closes the fast track: \(reason.phrase)", .refused, reason.rule)
    case .quorumLost(let count):
      let heard = count.words(joinedBy: ", ") { half, name in
        count.outgoing == nil
          ? "only \(half.agreeing.count) of \(half.voters.count) voters"
          : "\(half.agreeing.count) of the \(half.voters.count) \(name) voters (\(half.needed) needed)"
      }
      return Sentence(node, "loses its quorum: it has heard from \(heard)", .fault, .checkQuorum)
    case .transferStarted(let to):
      return Sentence(node, "starts transferring leadership to \(nodeName(to))", .election, .leadershipTransfer)
    case .transferRefused(let to, let reason):
      let (text, rule) = words(for: reason, successor: to, at: node)
      return Sentence(node, text, .refused, rule)
    case .readIndexed(let index, let from):
      let whose = from == node ? "its own read" : from == noNode ? "a read" : "\(nodeName(from))'s read"
      let how = settings.readsByLease ? ", relying on its lease" : ""
      return Sentence(node, "assigns read index \(index) to \(whose)\(how)", .read, settings.readsByLease ? .leaseReads : .r16)
    case .readPostponed(let noop, _):
      return Sentence(node, "postpones a read until its no-op at index \(noop) is committed", .read, .r16)
    default: return nil
    }
  }

  /// The support for the chosen value: `‘x’ leads 2–1`. The leader's own slot affects the choice even before it is counted as a vote.
  private func support(for content: ContentID, _ votesForContent: Int, of votes: Int, _ ownSlot: ContentID, _ node: NodeID) -> String {
    let own: String? = ownSlot.isNone ? nil : "its own slot has \(quoted(ownSlot))"
    if votes == 0 { return (own ?? "there are no votes").asSentence }
    let (value, others): (String, Int) = (quoted(content).asSentence, votes - votesForContent)
    let lead: String =
      others == 0
      ? "\(value) has \(votes == 1 ? "the only vote" : "every vote so far")"
      : votesForContent > others
        ? "\(value) leads \(votesForContent)–\(others)" : "\(value) has \(votesForContent) of the \(counted(votes, "vote")) cast"
    return lead + (own.map { ", and \($0)" } ?? "")
  }

  private func decided(
    _ node: NodeID, _ index: LogIndex, _ content: ContentID, _ support: String, votes: Int, _ voters: Int, _ cause: DecisionCause
  ) -> Sentence {
    let (why, rule): (String, Rule) =
      switch cause {
      case .quorum: (": \(votes) of \(counted(voters, "voter")) \(votes == 1 ? "has" : "have") voted, enough to choose", .r4)
      case .overdue(let ticks): (" after waiting \(counted(ticks, "tick")) for a quorum", .l3)
      case .classicFollows: (" now, because a classic entry has to follow it", .l3)
      case .askedAlone: (" at once, because its proposer lost an earlier index", .l1)
      case .fastTrackClosed: (" at once, because the fast track is closed", .l3)
      }
    return Sentence(node, "puts \(quoted(content)) at index \(index)\(why). \(support)", .decision, rule)
  }

  private func recovered(
    _ node: NodeID, _ index: LogIndex, _ content: ContentID, _ reports: [HintReport], _ grants: [NodeID], _ byMajority: Bool
  ) -> Sentence {
    let supporters: [NodeID] = reports.filter { $0.content == content }.map(\.voter)
    let share: String =
      supporters.count < grants.count
      ? "\(supporters.count) of \(grants.count) voters"
      : grants.count == 1 ? "its only voter" : grants.count == 2 ? "both voters" : "all \(grants.count) voters"
    let why: String =
      byMajority
      ? ", so it must be kept"
      : rival(of: content, reports, grants.count).map { ", although a majority reported \(quoted($0))" }
        ?? ". No value has a majority, so any of them is safe"
    return Sentence(node, "recovers \(quoted(content)) at index \(index): \(share) reported it\(why)", .recovery, .r10)
  }
}
