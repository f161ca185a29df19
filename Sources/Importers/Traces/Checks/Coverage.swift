import Raft

/// A check that could not run.
package struct SkippedCheck: Hashable, Sendable {
  package let rule: TraceRule
  /// A message that names the events missing from the trace, or says why the check does not apply.
  package let reason: String
}

extension Replay {
  /// The checks of Raft's rules that cannot run because the trace lacks the events that they need.
  var skippedChecks: [SkippedCheck] {
    let sentTerms: Bool = messages.messages.contains { $0.isAppend && $0.isNamed && $0.details.term != nil }
    let hasGrants: Bool = messages.messages.contains { $0.kind == .voteResponse && $0.details.granted != nil }
    let hasAppends: Bool = reported.contains(.receive) && messages.messages.contains { $0.isAppend && $0.details.endIndex != nil }
    let hasVotes: Bool = reported.contains([.term, .vote]) || (hasGrants && (reported.contains(.term) || sentTerms))

    func need(_ isMet: Bool, _ text: String) -> [String] { isMet ? [] : [text] }
    let terms: [String] = need(reported.contains(.term), "state.term")
    let leaders: [String] = reported.contains([.role, .term]) || sentTerms ? [] : need(reported.contains(.role), "state.role") + terms
    let logs: [String] = need(reported.contains(.entryTerms), "log with the term of each entry")
    let commits: [String] = need(reported.contains(.commit), "state.commit")
    let votes: [String] = hasVotes ? [] : need(reported.contains(.vote), "state.vote") + terms
    let grants: [String] = need(hasGrants, "send.granted")
    let restarts: [String] = need(reported.contains(.restart), "restart")
    let hasMatches: Bool = messages.messages.contains { $0.requestReceivedAt != nil }
    let replies: [String] = need(hasMatches, "send and receive of requests and replies")
    let applies: [String] = need(nodes.contains { $0.lines.contains { $0.kind == .apply } }, "apply")
    let needs: [(TraceRule, [String])] = [
      (.durableVote, votes + grants + restarts), (.upToDateVote, votes + logs), (.truncateOnConflict, logs + (hasAppends ? [] : terms)),
      (.commitOwnTerm, leaders + terms + logs + commits), (.commitMatchedEntries, commits + (hasAppends ? [] : leaders + logs)),
      (.commitWithinLog, logs + commits),
      (.onlyLeaderAppends, need(reported.contains(.role), "state.role") + terms + need(reported.contains(.send), "send")),
      (.rejectOldTerm, replies + terms), (.matchPrevious, replies + terms + logs), (.storeEntries, replies + terms + logs),
      (.adoptTerm, replies + terms), (.clearVote, replies + votes + logs), (.grantVote, replies + votes + logs), (.lowerNextIndex, replies),
      (.snapshotForward, need(reported.contains(.snapshot) || reported.contains(.log) && !messages.kinds.contains(.snapshot), "snapshot")),
      (.applyCommitted, applies + commits), (.applyInOrder, applies),
      (.electionQuorum, leaders + grants), (.commitQuorum, leaders + terms + logs + commits), (.termsIncrease, terms), (.oneVote, votes),
      (.oneLeader, leaders), (.leaderAppendOnly, need(reported.contains(.role), "state.role") + terms + logs), (.logMatching, logs),
      (.leaderCompleteness, leaders + terms + logs + commits), (.committedEntries, logs + commits),
      (.appliedValues, need(reported.contains(.appliedValues), "apply.value")),
    ]
    return needs.compactMap { (rule: TraceRule, missing: [String]) -> SkippedCheck? in
      if isFast && [.commitOwnTerm, .commitMatchedEntries, .commitQuorum, .commitWithinLog, .applyCommitted].contains(rule) {
        return SkippedCheck(rule: rule, reason: "Fast Raft has different commit rules")
      }
      if isFast && missing.first == replies.first && !replies.isEmpty {
        return SkippedCheck(rule: rule, reason: "Fast Raft answers requests differently")
      }
      let distinct: [String] = missing.indices.filter { missing.firstIndex(of: missing[$0]) == $0 }.map { missing[$0] }
      return missing.isEmpty ? nil : SkippedCheck(rule: rule, reason: "needs " + distinct.joined(separator: ", "))
    }
  }

  /// Whether the node's log is missing from the trace after a restart. This is true if a node that normally reports its log restarts and
  /// then sends a message or applies an entry before reporting the log again.
  private func omitsLogAfterRestart(_ node: Node) -> Bool {
    let history: NodeHistory = self[node]
    guard history.reported.contains(.entryTerms), !history.reported.contains(.gap) else { return false }
    return history.lines.contains { (line: NodeLine) -> Bool in line.isOutput && line.state.incarnation > 0 && line.state.log.tip == nil }
  }

  /// Notes for the report that explain gaps in the checks' coverage, such as a node that omits events or a receive without a matching send.
  var coverageNotes: [String] {
    let kinds: [(Reported, String)] = [(.term, "state.term"), (.role, "state.role"), (.log, "log"), (.commit, "state.commit")]
    var notes: [String] = kinds.compactMap { (kind: Reported, word: String) -> String? in
      let silent: [Node] = allNodes.filter { !self[$0].reported.contains(kind) }
      return reported.contains(kind) && !silent.isEmpty ? "No \(word) is reported by \(silent.map(name).joined(separator: ", "))." : nil
    }
    notes = events.notes + notes
    let forgetful: [Node] = allNodes.filter(omitsLogAfterRestart)
    if !forgetful.isEmpty {
      let names: String = forgetful.map(name).joined(separator: ", ")
      notes.append("The log is unknown after a restart of \(names). Print the whole log at each restart, so that it can be checked.")
    }
    let ambiguous: [Int32: Int] = messages.ambiguousReceives
    if let first = ambiguous.keys.min() {
      notes.append("Receive events that match several sends, so their message is unknown: \(ambiguous.count), first at \(place(first)).")
    }
    if messages.unmatchedCount > 0 && reported.contains(.send) { notes.append("Receives that match no send: \(messages.unmatchedCount).") }
    return notes
  }
}
