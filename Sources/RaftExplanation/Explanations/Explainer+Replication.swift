import Raft
import RaftSimulation

extension Explainer {
  func replication(_ decision: Decision, of node: NodeID) -> Sentence? {
    switch decision {
    case .appendAccepted(let leader, let previous, let last, let entries):
      return appendAccepted(node, leader, previous, last, entries)
    case .appendRejected(let leader, let previous, let ownTerm, let hint):
      let own = ownTerm == 0 ? "holds nothing there" : "holds term \(ownTerm) there"
      return Sentence(
        node,
        "rejects what \(nodeName(leader)) sends behind \(place(previous)): \(own); suggests \(hint == 0 ? "the start of the log" : "to try \(hint)")",
        .refused, .r7)
    case .appended(let index, let term, let content, let cause): return appended(node, index, term, content, cause)
    case .committedFast(let index, let content, let holders, let votes, let quorum, let voters):
      let count =
        votes == holders.count
        ? "\(votes) of \(voters) voted for \(quoted(content))"
        : "\(holders.count) of \(voters) hold \(quoted(content)) (\(votes) by their votes, \(nodeName(node)) by its decision)"
      return Sentence(
        node, "COMMITS \(index) = \(tag(content)) on the fast track: \(count), \(fastQuorumWords(quorum, voters: voters))",
        .fastCommit, .r5)
    case .committedClassic(let from, let to, let count):
      let first = from + 1
      let matched = matches(count)
      let tags = committedTags(first, to, by: node)
      if confirmsFastCommits(first, to, by: node) {
        let verb = first == to ? "is" : "are"
        return Sentence(
          node, "\(indexes(first, to)) = \(tags), committed fast, \(verb) committed classically too: \(matched)",
          .leaderApproved, .r6)
      }
      return Sentence(
        node, "COMMITS \(indexes(first, to)) = \(tags)\(onTrack(.classic)): \(matched)", .classicCommit,
        count.isReached ? .r6 : count.outgoing == nil ? .majority : .jointQuorums)
    case .frontiersLearned(let leader, let commit, let fast):
      let ahead = fast > commit ? "; on the fast track up to \(fast)" : ""
      return Sentence(node, "learns from \(nodeName(leader)) that all up to \(commit) is committed\(ahead)", .leaderApproved, .r15)
    case .entriesCut(let leader, let positions, let contents): return entriesCut(node, leader, positions, contents, through: nil)
    case .demoted(let index, let content, let term):
      return Sentence(
        node, "keeps \(quoted(content)), which a conflict cuts at \(index), in slot \(index) (demoted, from term \(term))", .selfApproved,
        .r7)
    case .snapshotRestored(let position, let rebased):
      let what =
        rebased
        ? "puts the snapshot at \(place(position)) in place of its log"
        : "keeps its log: the snapshot at \(place(position)) brings no entry that it lacks"
      return Sentence(node, what, .leaderApproved, settings.fastPath ? .r15 : .snapshots)
    case .snapshotSent(let to, let position):
      return Sentence(node, "sends \(nodeName(to)) the snapshot at \(place(position)): the entries it needs are cut", .neutral, .r12)
    case .snapshotWithheld(let to, let position):
      return Sentence(
        node,
        "keeps the snapshot at \(place(position)) from \(nodeName(to)), which joined after it was taken and would refuse it; asks for a newer one",
        .refused, .r12)
    case .readFailed(let what, let error, let ticks):
      return Sentence(node, "cannot read \(what) (\(error)); tries again after \(counted(ticks, "tick"))", .fault)
    default: return nil
    }
  }

  /// `2 of 3 matched, classic quorum is ⌊3/2⌋+1 = 2`, or, with two halves, each with its own quorum.
  private func matches(_ count: QuorumCount) -> String {
    count.words(joinedBy: "; ") { half, name in
      let place = count.outgoing == nil ? "" : "of the \(name) half "
      return "\(place)\(half.agreeing.count) of \(half.voters.count) matched, \(quorumWords(half.needed, voters: half.voters.count))"
    }
  }

  /// `cuts its uncommitted 2 ‘lost1’, 3 ‘lost2’ (term 1): S2, which leads, has other entries there`
  ///
  /// - Parameter last: where the leader's log ends; what is cut behind that only follows what differs.
  func entriesCut(
    _ node: NodeID, _ leader: NodeID, _ positions: [EntryPosition], _ contents: [ContentID], through last: LogIndex?
  ) -> Sentence {
    let other = positions.map(\.index).filter { $0 <= last ?? .max }
    let place = other.count == positions.count ? "there" : "at \(indexes(other.first ?? 0, other.last ?? 0))"
    let why =
      other.isEmpty
      ? "its log parts from that of \(nodeName(leader)), \(whichLeads(leader)), before them"
      : "\(nodeName(leader)), \(whichLeads(leader)), has \(other.count == 1 ? "another entry" : "other entries") \(place)"
    return Sentence(node, "cuts its uncommitted \(cutWords(positions, contents)): \(why)", .fault, .logMatching)
  }

  /// `2 ‘a’, 3 ‘b’ (term 1), 4 ‘c’ (term 2)`; a long run is cut in the middle.
  private func cutWords(_ positions: [EntryPosition], _ contents: [ContentID]) -> String {
    let named = zip(positions, contents).map { position, content in "\(position.index) \(quoted(content, at: position))" }
    let terms = Array(Set(positions.map(\.term))).sorted()
    if named.count > 4 {
      let span = terms.count == 1 ? "term \(terms[0])" : "terms \(terms[0]) to \(terms[terms.count - 1])"
      return "\(named[0]), \(named[1]), …, \(named[named.count - 1]) (\(span))"
    }
    return terms.map { term in
      "\(zip(positions, named).filter { $0.0.term == term }.map(\.1).joined(separator: ", ")) (term \(term))"
    }.joined(separator: ", ")
  }

  private func appendAccepted(
    _ node: NodeID, _ leader: NodeID, _ previous: EntryPosition, _ last: LogIndex, _ entries: Int
  ) -> Sentence {
    if entries == 0 { return Sentence(node, "matches \(nodeName(leader))'s log at \(place(previous))", .neutral, .r7) }
    if knew(last, node) {
      let all = indexes(previous.index + 1, last)
      return Sentence(node, "has \(all) from \(nodeName(leader)) already: its log matches at \(place(previous))", .neutral, .r7)
    }
    return Sentence(
      node, "accepts \(indexes(previous.index + 1, last)) from \(nodeName(leader)): its log matches at \(place(previous))",
      .leaderApproved, .r7)
  }

  /// Whether a node had all up to an index before the event, and has cut nothing of it since.
  func knew(_ last: LogIndex, _ node: NodeID) -> Bool {
    guard let standing = circumstances.standing(of: node), standing.last >= last else { return false }
    return !happened.contains { if case .decision(node, .entriesCut) = $0 { true } else { false } }
  }

  private func appended(_ node: NodeID, _ index: LogIndex, _ term: Term, _ content: ContentID, _ cause: AppendCause) -> Sentence {
    let tag = quoted(content, at: EntryPosition(term: term, index: index))
    return switch cause {
    case .noop: Sentence(node, "appends its no-op at \(index), term \(term)", .leaderApproved, .r3)
    case .proposal:
      Sentence(
        node, "appends \(tag == EntryValue.noop.quoted ? "an empty entry" : tag) at \(index)\(approved), term \(term)", .leaderApproved,
        .leaderAppendOnly)
    case .confChange: Sentence(node, "appends the membership change \(tag) at \(index), term \(term)", .membership, .oneChange)
    case .barrier: Sentence(node, "appends a no-op at \(index) behind the membership change: the fast barrier", .membership, .r14)
    }
  }
}
