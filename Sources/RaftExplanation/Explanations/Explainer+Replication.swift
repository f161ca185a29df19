import Raft
import RaftSimulation

extension Explainer {
  func replication(_ decision: Decision, of node: NodeID) -> Sentence? {
    switch decision {
    case .appendAccepted(let leader, let previous, let last, let entries):
      return appendAccepted(node, leader, previous, last, entries)
    case .appendRejected(let leader, let previous, let ownTerm, let hint):
      let own =
        ownTerm == 0
        ? "it has no entry \(previous.index)" : "its entry \(previous.index) is from term \(ownTerm), not term \(previous.term)"
      return Sentence(
        node,
        "rejects the append: \(own). It asks \(nodeName(leader)) to retry "
          + "\(hint == 0 ? "from the start of the log" : "after index \(hint)")",
        .refused, .r7)
    case .appended(let index, let term, let content, let cause): return appended(node, index, term, content, cause)
    case .committedFast(let index, let content, let holders, let votes, let quorum, let voters):
      let count =
        votes == holders.count
        ? "\(votes) of \(voters) voters voted for it"
        : "\(holders.count) of \(voters) voters have it, counting \(nodeName(node)), which chose it"
      return Sentence(
        node, "commits \(quoted(content)) at index \(index) on the fast track: \(count) (\(quorum) needed)",
        .fastCommit, .r5)
    case .committedClassic(let from, let to, let count):
      let first = from + 1
      let matched = matches(count, isSingle: first >= to)
      let tags = committedValues(first, to, by: node)
      if confirmsFastCommits(first, to, by: node) {

        return Sentence(
          node, "confirms the fast commit of \(tags) on the classic track: \(matched)",
          .leaderApproved, .r6)
      }
      return Sentence(
        node, "commits \(tags)\(onTrack(.classic)): \(matched)", .classicCommit,
        count.isReached ? .r6 : count.outgoing == nil ? .majority : .jointQuorums)
    case .frontiersLearned(let leader, let commit, let fast):
      let ahead = fast > commit ? ", and up to index \(fast) on the fast track" : ""
      return Sentence(
        node, "learns from \(nodeName(leader)) that the log is committed up to index \(commit)\(ahead)", .leaderApproved, .r15)
    case .entriesCut(let leader, let positions, let contents): return entriesCut(node, leader, positions, contents, through: nil)
    case .demoted(let index, let content, let term):
      return Sentence(
        node, "moves the conflicting \(quoted(content)) (term \(term)) from its log to slot \(index)", .selfApproved,
        .r7)
    case .snapshotRestored(let position, let rebased):
      let what =
        rebased
        ? "replaces its log with the snapshot at \(logPosition(position))\(discarded(by: position, at: node))"
        : "keeps its log: it already has every entry in the snapshot at \(logPosition(position))"
      return Sentence(node, what, .leaderApproved, settings.fastPath ? .r15 : .snapshots)
    case .snapshotSent(let to, let position):
      return Sentence(
        node, "sends \(nodeName(to)) the snapshot at \(logPosition(position)), because the entries it needs have been compacted", .neutral,
        .r12)
    case .snapshotWithheld(let to, let position):
      return Sentence(
        node,
        "needs a newer snapshot for \(nodeName(to)), which joined after the one at \(logPosition(position)) was taken",
        .refused, .r12)
    case .readFailed(let what, let error, let ticks):
      return Sentence(node, "cannot read \(what) (\(error)) and will retry in \(counted(ticks, "tick"))", .fault)
    default: return nil
    }
  }

  /// `2 of 3 voters have it (2 needed)`, once for each half of the configuration.
  private func matches(_ count: QuorumCount, isSingle: Bool) -> String {
    count.words(joinedBy: ", and ") { half, name in
      let voters: String = count.outgoing == nil ? counted(half.voters.count, "voter") : counted(half.voters.count, "\(name) voter")
      return
        "\(half.agreeing.count) of \(voters) \(half.agreeing.count == 1 ? "has" : "have") \(isSingle ? "it" : "them") "
        + "(\(half.needed) needed)"
    }
  }

  /// - Parameter last: the end of the leader's log. Entries beyond it are discarded only because they follow a conflict.
  func entriesCut(
    _ node: NodeID, _ leader: NodeID, _ positions: [EntryPosition], _ contents: [ContentID], through last: LogIndex?
  ) -> Sentence {
    let other = positions.map(\.index).filter { $0 <= last ?? .max }
    let place = other.count == positions.count ? "there" : "at \(indexRange(other.first ?? 0, other.last ?? 0))"
    let why =
      other.isEmpty
      ? "its log diverges earlier from that of \(nodeName(leader)), \(leaderTitle(leader))"
      : "\(nodeName(leader)), \(leaderTitle(leader)), has \(other.count == 1 ? "a different entry" : "different entries") \(place)"
    return Sentence(node, "discards \(discardedEntries(positions, contents)): \(why)", .fault, .logMatching)
  }

  /// `‘a’ and ‘b’ at indexes 2–3 (uncommitted, term 1)`.
  private func discardedEntries(_ positions: [EntryPosition], _ contents: [ContentID]) -> String {
    let entries: String = valuesAt(zip(positions, contents).map { position, content in (position.index, quoted(content, at: position)) })
    guard let first = positions.first?.term, let last = positions.last?.term else { return entries }
    return "\(entries) (uncommitted, \(first == last ? "term \(first)" : "terms \(first) to \(last)"))"
  }

  private func appendAccepted(
    _ node: NodeID, _ leader: NodeID, _ previous: EntryPosition, _ last: LogIndex, _ entries: Int
  ) -> Sentence {
    if entries == 0 {
      return Sentence(node, "confirms that its log matches \(nodeName(leader))'s up to \(logPosition(previous))", .neutral, .r7)
    }
    if alreadyHad(last, node) {
      let all = indexRange(previous.index + 1, last)
      return Sentence(node, "already has \(all) from \(nodeName(leader))", .neutral, .r7)
    }
    return Sentence(
      node, "accepts \(indexRange(previous.index + 1, last)) from \(nodeName(leader))",
      .leaderApproved, .r7)
  }

  /// Whether the node already had the entries up to an index, and did not truncate any in this event.
  func alreadyHad(_ last: LogIndex, _ node: NodeID) -> Bool {
    guard let standing = circumstances.standing(of: node), standing.last >= last else { return false }
    return !happened.contains { if case .decision(node, .entriesCut) = $0 { true } else { false } }
  }

  private func appended(_ node: NodeID, _ index: LogIndex, _ term: Term, _ content: ContentID, _ cause: AppendCause) -> Sentence {
    let tag = quoted(content, at: EntryPosition(term: term, index: index))
    return switch cause {
    case .noop: Sentence(node, "appends its no-op at index \(index) (term \(term))", .leaderApproved, .r3)
    case .proposal:
      Sentence(
        node, "appends \(tag == EntryValue.noop.phrase ? "a no-op" : tag) at index \(index) (term \(term))", .leaderApproved,
        .leaderAppendOnly)
    case .confChange: Sentence(node, "appends \(tag) at index \(index) (term \(term))", .membership, .oneChange)
    case .barrier: Sentence(node, "appends a no-op at index \(index), which must commit before the fast track reopens", .membership, .r14)
    }
  }
}
