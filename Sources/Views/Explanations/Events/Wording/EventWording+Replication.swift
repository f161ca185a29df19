import Raft
import Simulation
import TextFormats

extension EventWording {
  func appendAccepted(_ node: NodeID, _ leader: NodeID, _ previous: EntryPosition, _ last: LogIndex, _ count: Int) -> Line {
    let matching: String =
      "\(nodeName(node)) has a matching entry at index \(previous.index). If two logs have an entry with the same index and term, they are identical up to that entry."
    if count == 0 {
      return line(node, "confirms that its log matches \(nodeName(leader))'s up to \(logPosition(previous))", .neutral, .r7)
        .because("An append without entries checks that the logs match and carries the commit index.")
        .inGeneral(previous.index > 0 ? matching : "")
    }
    let entries: String = "\(indexRange(previous.index + 1, last)) from \(nodeName(leader))"
    let sent: String = "the \(count == 1 ? "entry" : "entries") that \(nodeName(leader)) sent for \(indexRange(previous.index + 1, last))"
    if let had = claims.details.first { return line(node, "already has \(sent)", .neutral, .r7).because("\(sentence(had)).") }
    return line(node, "accepts \(entries)", .leaderApproved, .r7)
      .inGeneral(previous.index > 0 ? matching : "")
  }

  func appendRejected(_ node: NodeID, _ leader: NodeID, _ previous: EntryPosition, _ ownTerm: Term, _ hint: LogIndex) -> Line {
    let start: String = hint == 0 ? "start from the beginning of the log" : "look for a match at or before index \(hint)"
    let own: String =
      ownTerm == 0
      ? "its \(explainer.log) has no entry \(previous.index)"
      : "its own entry \(previous.index) is from term \(ownTerm), not term \(previous.term)"
    let text: String = "rejects the append: \(own). It tells \(nodeName(leader)) to \(start)"
    return line(node, text, .refused, .r7)
  }

  func learnedFromElection(_ node: NodeID, _ sender: NodeID, _ commit: LogIndex) -> Line {
    let isRequest: Bool = message?.kind == .vote || message?.kind == .preVote
    let isGrant: Bool = !isRequest && message?.reject == false
    let response: String = isGrant ? "vote" : "refusal"
    let source: String = isRequest ? "request" : response
    let text: String = "learns from \(nodeName(sender))'s \(source) that the log is committed up to index \(commit)"
    return line(node, text, .leaderApproved, isGrant ? .e9 : .e8)
      .inGeneral("\(nodeName(node)) has the same entry at index \(commit), so the two logs are identical up to there.")
  }

  func learnedFromLeader(_ node: NodeID, _ leader: NodeID, _ commit: LogIndex, _ fastCommit: LogIndex) -> Line {
    var fast = fastCommit
    // The fast commit index may come from the node's own count, and need not stand for a fast quorum.
    if explainer.isCommittedDirectly(fast, before: event) { fast = min(fast, message?.fastCommit ?? 0) }
    let isAcknowledged = explainer.isCommittedDirectly(fast, before: event) && explainer.track(ofCommitAt: fast) == .classic
    let way = isAcknowledged ? "by its fast commit index" : "on the fast track"
    let ahead: String = fast > commit ? ", and up to index \(fast) \(way)" : ""
    let known: LogIndex = max(commit, fast)
    let reported: LogIndex = max(known, message?.commit ?? 0, message?.fastCommit ?? 0)
    let limit: String = ", so \(nodeName(node)) stops at index \(known)"
    let text: String = "learns from \(nodeName(leader)) that the log is committed up to index \(commit)\(ahead)"
    return line(node, text, .leaderApproved, fast > commit ? .r15 : .commitIndex)
      .because("\(leading(leader)), and reported that the log is committed up to index \(reported).")
      .inGeneral("A follower commits only entries that are known to match the leader's log\(reported > known ? limit : "").")
  }

  func appended(_ node: NodeID, _ position: EntryPosition, _ content: ContentID, _ cause: AppendCause) -> Line {
    let value: String = explainer.quoted(content, at: position)
    let place: String = logPosition(position)
    return switch cause {
    case .noop:
      line(node, "appends its no-op at \(place)", .leaderApproved, .r3)
        .because("A leader counts replicas only for entries of its own term. Once the no-op commits, so do all earlier entries.")
    case .proposal:
      line(node, "appends \(value == EntryValue.noop.phrase ? "a no-op" : value) at \(place)", .leaderApproved, .leaderAppendOnly)
    case .confChange:
      line(node, "appends \(value) at \(place)", .membership, .oneChange)
        .because("The change is stored as an entry in the log. It takes effect at each node when that node applies it.")
    case .barrier:
      line(node, "appends a no-op at index \(position.index), which must commit before the fast track reopens", .membership, .r14)
    }
  }

  func entriesCut(_ node: NodeID, _ leader: NodeID, _ positions: [EntryPosition], _ contents: [ContentID]) -> Line {
    // Find the leader's last index. The follower's entries beyond that index don't conflict with the leader's log; they are discarded only
    // because an earlier entry does. If the sender is no longer the leader, use the index of the last entry in its message.
    var end: LogIndex = message?.entries.last?.index ?? .max
    for case .leaderLastIndex(_, let last) in claims.facts where claims.details.isEmpty { end = last }
    let replaced: [LogIndex] = positions.map { $0.index }.filter { $0 <= end }
    let who: String = "\(nodeName(leader)), \(leaderTitle)"
    let place: String = replaced.count == positions.count ? "there" : "at \(indexRange(replaced.first ?? 0, replaced.last ?? 0))"
    let cause: String =
      replaced.isEmpty
      ? "an earlier entry conflicts with the log of \(who)"
      : "\(who), has \(replaced.count == 1 ? "a different entry" : "different entries") \(place)"
    let first: Term = positions.first?.term ?? 0
    let last: Term = positions.last?.term ?? 0
    let entries: String = valuesAt(zip(positions, contents).map { ($0.index, explainer.quoted($1, at: $0)) })
    let text: String = "discards \(entries) (\(first == last ? "term \(first)" : "terms \(first) to \(last)")): \(cause)"
    return line(node, text, .fault, .logMatching)
      .because("\(leading(leader)).")
      .inGeneral("Every leader has all entries that were committed before its election.")
  }

  func committedValues(_ node: NodeID, _ first: LogIndex, _ last: LogIndex) -> String {
    valuesAt(
      stride(from: first, through: last, by: 1).map { index in
        for case .committedConflictingValue(node, index, let value) in facts { return (index, value.phrase) }
        return (index, explainer.committedValue(at: index))
      })
  }

  static func acknowledgers(_ count: QuorumCount, areSeveral: Bool) -> String {
    count.words(joinedBy: ", and ") { half, voter in
      "\(half.agreeing.count) of \(counted(half.voters.count, voter)) \(half.agreeing.count == 1 ? "has" : "have") "
        + "acknowledged \(areSeveral ? "them" : "it") (\(half.needed) needed)"
    }
  }

  func committedClassic(_ node: NodeID, _ first: LogIndex, _ last: LogIndex, _ count: QuorumCount) -> Line {
    let values = committedValues(node, first, last)
    let holders = Self.acknowledgers(count, areSeveral: first < last)
    let verdict: String = count.missing("acknowledgement").map { "A correct node would wait for \($0)." } ?? "That is a quorum."
    let isNew: Bool = claims.details.isEmpty
    let text: String =
      (isNew ? "commits \(values)\(explainer.onTrack(.classic))" : "commits \(values) on the classic track too")
      + ": \(holders)"
    let quorumRule: Rule = count.outgoing == nil ? .majority : .jointQuorums
    var commit = line(node, text, isNew ? .classicCommit : .leaderApproved, count.isReached ? .r6 : quorumRule)
    commit.isRepetition = !isNew
    return
      commit
      .because("\(subject(count.agreeing, "has", "have")) acknowledged \(nodeName(node))'s log up to index \(last). \(verdict)")
      .inGeneral("Entry \(last) is from the leader's own term, so every later leader will have it and all earlier entries.")
      .comparing(count.comparisons)
  }

  func applied(_ node: NodeID, _ first: LogIndex) -> Line {
    var entries: [(index: LogIndex, name: String)] = []
    for case .applied(_, let index, let effect) in claims.facts where index >= first {
      entries.append((index, explainer.name(of: effect, at: index)))
    }
    return line(node, "applies \(valuesAt(entries))")
      .inGeneral("Every node applies the same entries in the same order, so they all reach the same state.")
  }

  func progressed(_ leader: NodeID, _ follower: NodeID, _ from: ProgressSummary, _ to: ProgressSummary) -> Line {
    let name: String = nodeName(leader)
    let who: String = nodeName(follower)
    let mode: String =
      switch to.state {
      case .probe: "\(name) probes \(who)'s log: it sends one append at a time until one is accepted."
      case .replicate:
        from.state == .replicate ? "" : "\(name) has found where \(who)'s log matches its own, and sends entries from there on."
      case .snapshot: "\(who) needs entries that \(name) has compacted, so \(name) sends a snapshot and pauses replication."
      }
    return line(leader, "updates its progress for \(who): \(Self.change(from, to))", .neutral, .flowControl)
      .because(mode)
      .inGeneral(
        to.match > from.match ? "A node acknowledges only what it has on disk, so \(who) has stored the log up to index \(to.match)." : ""
      )
  }
}
