import Raft
import RaftSimulation

extension Explainer {
  /// Why entries were appended, refused or committed.
  ///
  /// - Parameter before: what the node was when it decided, as far as that is known.
  func appendReason(_ decision: Decision, _ node: NodeID, _ before: NodeStanding?) -> Reason? {
    let name = nodeName(node)
    switch decision {
    case .committedFast(let index, let content, let holders, let votes, let quorum, let voters):
      return committedFast(name, index, content, holders, votes, quorum, voters)
    case .committedClassic(let from, let to, let count): return committedClassic(name, from + 1, to, count, before)
    case .entriesCut(let leader, _, _):
      return Reason(
        "\(leading(leader)), and \(name)'s log differs from its log. A follower's log is cut from the first entry that differs, with all that stands "
          + "behind it, and becomes what its leader's is. \(name) did not know any of these entries to be committed. "
          + claim("What is committed, every later leader has.", by: anyGuard, disks: .all))
    case .frontiersLearned(let leader, let commit, let fast):
      return Reason(learned(node, leader, commit: commit, fast: fast))
    case .appendAccepted(let leader, let previous, _, 0) where previous.index > 0 && holds([.previousEntryUnchecked]):
      return Reason(
        "\(nodeName(leader)) sends no entry, and asks whether \(name) has the one at \(place(previous)). It has. Logs that agree on one entry agree on all before "
          + "it. So \(name)'s log is the leader's up to there.")
    case .appendAccepted(let leader, let previous, let last, _) where knew(last, node):
      return Reason(
        "\(nodeName(leader)) sent what follows \(previous.index == 0 ? "the start of the log" : place(previous)), up to \(last). \(name) has taken all of that "
          + "before, so nothing changes. It only says again that it has it.")
    case .appendAccepted(let leader, let previous, let last, _):
      if previous.index == 0 {
        return Reason("\(nodeName(leader)) sends its log from the start, so nothing before can differ. \(name) takes it up to \(last).")
      }
      if !holds([.previousEntryUnchecked]) {
        return Reason(
          "\(name) takes \(nodeName(leader))'s entries up to \(last). "
            + claim(
              "\(name) has the entry at \(place(previous)), just before what \(nodeName(leader)) sent.", by: [.previousEntryUnchecked]))
      }
      return Reason(
        "\(name) has the entry at \(place(previous)), just before what \(nodeName(leader)) sent. Logs that agree on one entry agree on all "
          + "before it. So it takes the leader's entries up to \(last).")
    case .appendRejected(let leader, let previous, let ownTerm, let hint):
      return Reason(
        "\(nodeName(leader)) sent what follows \(place(previous)), but \(name) holds \(ownTerm == 0 ? "nothing" : "term \(ownTerm)") there: "
          + "\(ownTerm == 0 ? "its log ends before" : "the logs part before"). It suggests to go back to \(hint == 0 ? "the start of the log" : "\(hint)").",
        ownTerm == 0 ? [] : ["\(ownTerm) ≠ \(previous.term)"])
    case .demoted(let index, let content, let term):
      return Reason(
        "The leader's log differs from \(name)'s, whose entry \(quoted(content)) of term \(term) at \(index) is cut. It may be committed "
          + "fast, with \(name) as a witness, so \(name) keeps it in a slot. " + claim("It will report it.", by: .reports))
    case .readPostponed(let noop, let commit):
      return Reason(
        "A new leader may not know yet how far the old one had committed. Once its own no-op at \(noop) is committed, it does. So far "
          + "all up to \(commit) is committed.", ["\(commit) < \(noop)"])
    default: return nil
    }
  }
}

extension Explainer {
  /// Another value than the one that was taken, which a majority of the grants reported. With all rules there is none.
  func rival(of content: ContentID, _ reports: [HintReport], _ grantCount: Int) -> ContentID? {
    reports.map(\.content).first { other in
      other != content && !other.isNone && reports.count { $0.content == other } >= QuorumSize.reports(grants: grantCount)
    }
  }

  /// Why a new leader took a value over, or stopped.
  func recoveryReason(_ decision: Decision, _ name: String) -> Reason? {
    switch decision {
    case .recovered(let index, let content, let reports, let grants, let byMajority):
      let supporters = reports.filter { $0.content == content }.map(\.voter)
      let majority = QuorumSize.reports(grants: grants.count)
      let others = reports.filter { !$0.content.isNone && $0.content != content }
      let rest = others.isEmpty ? "" : " \(nodeNames(others.map(\.voter))) reported something else."
      let why =
        byMajority
        ? "If \(quoted(content)) was committed fast, at least \(majority) of any \(grants.count) voters hold it, so it must be taken."
        : "Nothing can have been committed fast at \(index) then, so any reported value will do: the one with most reports, and of several the one with the lowest "
          + "identifier."
      let basis =
        rival(of: content, reports, grants.count).flatMap { rival in
          mutant(amongst: BrokenRules.recovery.union(anyGuard)).map {
            "\(switchedOff($0)) With that rule \(name) would have to take \(quoted(rival)), which a majority reported."
          }
        } ?? claim(why, by: BrokenRules.recovery.union(anyGuard), disks: .all)
      let end = holds([.recoveredKeepOldTerm]) ? "The entry gets the new term." : "The entry keeps its old term."
      return Reason(
        "\(name) won with \(counted(grants.count, "grant")) (\(nodeNames(grants))). \(nodeNames(supporters)) reported \(quoted(content)) at "
          + "\(index): \(supporters.count) of \(grants.count), and a strict majority is \(majority).\(rest) "
          + "\(basis) \(end)",
        ["\(supporters.count) \(supporters.count >= majority ? "≥" : "<") \(majority)"])
    case .recoveryEnded(let index, let grants) where !holds(BrokenRules.recovery.union([.fastCommitOutOfOrder])):
      return Reason(
        "\(name) takes over nothing from \(index) on, and its no-op goes there. "
          + claim(
            "None of \(nodeNames(grants)) holds anything at \(index), and nothing above can be committed fast either.",
            by: BrokenRules.recovery.union([.fastCommitOutOfOrder])))
    case .recoveryEnded(let index, let grants):
      return Reason(
        "None of \(nodeNames(grants)) holds anything at \(index). Fast commits are in order, so nothing above can be committed fast either: "
          + "\(name)'s no-op goes there.", ["0 of \(grants.count)"])
    default: return nil
    }
  }
}
