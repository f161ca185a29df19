import Raft
import RaftSimulation

extension Explainer {
  /// Why entries were appended, rejected or committed.
  ///
  /// - Parameter before: the node's state before the decision, if known.
  func appendReason(_ decision: Decision, _ node: NodeID, _ before: NodeStateSummary?) -> Reason? {
    let name = nodeName(node)
    switch decision {
    case .committedFast(let index, let content, let holders, let votes, let quorum, let voters):
      return committedFast(name, index, content, holders, votes, quorum, voters)
    case .committedClassic(let from, let to, let count): return committedClassic(name, from + 1, to, count, before)
    case .entriesCut(let leader, _, _):
      return Reason(
        "\(leading(leader)), and \(name)'s log conflicts with its log. A follower discards the first conflicting entry and "
          + "everything after it, then takes the leader's entries. \(name) did not know any of these entries to be committed. "
          + guarantee("Every later leader has all committed entries.", by: allSafetyGuards, disks: .all))
    case .frontiersLearned(let leader, let commit, let fast):
      return Reason(learned(node, leader, commit: commit, fast: fast))
    case .appendAccepted(let leader, let previous, _, 0) where previous.index > 0 && holds([.previousEntryUnchecked]):
      return Reason(
        "\(name)'s log matches the leader's up to \(logPosition(previous)). \(nodeName(leader)) sent no entries and only "
          + "checked for that one. Logs that share an entry are identical up to it.")
    case .appendAccepted(let leader, let previous, let last, _) where alreadyHad(last, node):
      return Reason(
        "Nothing changes, because \(name) already had the entries up to index \(last) that \(nodeName(leader)) sent after "
          + "\(logPosition(previous)). It just acknowledges them again.")
    case .appendAccepted(let leader, let previous, let last, _):
      if previous.index == 0 {
        return Reason(
          "\(name) accepts the entries up to index \(last). \(nodeName(leader)) sent its log from the start, so there is no "
            + "earlier entry that could conflict.")
      }
      if !holds([.previousEntryUnchecked]) {
        return Reason(
          "\(name) accepts \(nodeName(leader))'s entries up to index \(last). "
            + guarantee(
              "\(name) has the entry at \(logPosition(previous)), which comes just before them.", by: [.previousEntryUnchecked]))
      }
      return Reason(
        "\(name) accepts \(nodeName(leader))'s entries up to index \(last), because it has the entry just before them, at "
          + "\(logPosition(previous)). Logs that share an entry are identical up to it.")
    case .appendRejected(let leader, let previous, let ownTerm, let hint):
      return Reason(
        "\(nodeName(leader))'s append continues from \(logPosition(previous)), but "
          + "\(name)\(ownTerm == 0 ? "'s log ends before that" : " has an entry from term \(ownTerm) there"). It asks the leader to "
          + "go back to \(hint == 0 ? "the start of the log" : "index \(hint)").",
        ownTerm == 0 ? [] : ["\(ownTerm) ≠ \(previous.term)"])
    case .demoted(let index, let content, let term):
      return Reason(
        "\(name)'s entry \(quoted(content)) at index \(index) (term \(term)) has to leave its log, which conflicts with the "
          + "leader's. It may be part of a fast commit that counted \(name), so \(name) keeps it in a slot. "
          + guarantee("It will report the entry in the next election.", by: .reports))
    case .readPostponed(let noop, let commit):
      return Reason(
        "A new leader may not know how far its predecessor had committed until its own no-op, at index \(noop), commits. Its "
          + "commit index is still \(commit).", ["\(commit) < \(noop)"])
    default: return nil
    }
  }
}

extension Explainer {
  /// A value that a majority reported but that was not recovered. Only a mutant can cause that.
  func rival(of content: ContentID, _ reports: [HintReport], _ grantCount: Int) -> ContentID? {
    reports.map(\.content).first { other in
      other != content && !other.isNone && reports.count { $0.content == other } >= QuorumSize.reports(grants: grantCount)
    }
  }

  /// Why a new leader recovered a value, or stopped recovering.
  func recoveryReason(_ decision: Decision, _ name: String) -> Reason? {
    switch decision {
    case .recovered(let index, let content, let reports, let grants, let byMajority):
      let supporters = reports.filter { $0.content == content }.map(\.voter)
      let majority = QuorumSize.reports(grants: grants.count)
      let others = reports.filter { !$0.content.isNone && $0.content != content }
      let rest = others.isEmpty ? "" : " \(nodeNames(others.map(\.voter))) reported something else."
      let why =
        byMajority
        ? "If \(quoted(content)) was committed on the fast track, at least \(majority) of any \(grants.count) voters have it, so "
          + "it must be kept."
        : "Without a majority, nothing can have been committed on the fast track at index \(index), so any reported value is "
          + "safe. The one with the most reports wins, and ties go to the lowest identifier."
      let basis =
        rival(of: content, reports, grants.count).flatMap { rival in
          mutant(among: BrokenRules.recovery.union(allSafetyGuards)).map {
            "\(switchedOff($0)) With that rule, \(name) would have to keep \(quoted(rival)), which a majority reported."
          }
        } ?? guarantee(why, by: BrokenRules.recovery.union(allSafetyGuards), disks: .all)
      let end = holds([.recoveredKeepOldTerm]) ? "The entry gets the new term." : "The entry keeps its old term."
      return Reason(
        "\(name) won with \(counted(grants.count, "vote")) (\(nodeNames(grants))). \(nodeNames(supporters)) reported "
          + "\(quoted(content)) at index \(index). That is \(supporters.count) of \(grants.count), and a majority is "
          + "\(majority).\(rest) \(basis) \(end)",
        ["\(supporters.count) \(supporters.count >= majority ? "≥" : "<") \(majority)"])
    case .recoveryEnded(let index, let grants) where !holds(BrokenRules.recovery.union([.fastCommitOutOfOrder])):
      return Reason(
        "\(name) recovers nothing from index \(index) on and puts its no-op there. "
          + guarantee(
            "None of its voters (\(nodeNames(grants))) has a value at index \(index), so no later index can have been committed "
              + "on the fast track either.",
            by: BrokenRules.recovery.union([.fastCommitOutOfOrder])))
    case .recoveryEnded(let index, let grants):
      return Reason(
        "None of \(name)'s voters (\(nodeNames(grants))) reported a value at index \(index), so its no-op goes there. Fast "
          + "commits happen in order, so no later index can have been committed either.", ["0 of \(grants.count)"])
    default: return nil
    }
  }
}
