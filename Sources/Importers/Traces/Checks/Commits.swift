import TextFormats

/// The entries that a trace shows to be committed. The initializer also checks that a committed entry never changes.
struct Commits: Sendable {
  struct Commit: Sendable {
    var entry: TraceEntry
    /// The lowest term in which any node knew that the entry was committed.
    @Compact var term: Int?
    let position: Int32
    let node: Node
  }

  private(set) var byIndex: [Int: Commit] = [:]
  /// The trace positions at which a leader raised its commit index above that of every other node. The leader cannot have learned of
  /// these commits from another node, so it must have committed the entries itself.
  private(set) var firstPositions: Set<Int32> = []
  /// The lines at which a node that may be a follower raised its commit index beyond its leader's.
  private(set) var aheadOfLeader: [(node: Node, line: Int)] = []

  init(_ replay: Replay, _ findings: inout Findings) {
    // For each node, the highest committed index that has been checked since the node last restarted.
    var checked: [Int] = replay.nodes.map { _ in 0 }
    var highest: Int = 0
    let seesEveryCommit = replay.isInOrder && replay.events.isTotallyOrdered && replay.reportsEveryCommit
    replay.forEachLine { node, line in
      let current = replay.nodes[Int(node)].lines[line]
      let before = replay.nodes[Int(node)][line - 1]
      if current.state.incarnation != before.incarnation { checked[Int(node)] = 0 }
      if let changed = current.changedIndex, changed <= checked[Int(node)] {
        checkUnchanged(changed...checked[Int(node)], node, line, replay, &findings)
      }
      guard let commit = current.state.commit, commit != before.commit || current.changedIndex != nil else { return }
      let isFirst: Bool = seesEveryCommit && commit > highest && current.state.role == .leader
      if isFirst { firstPositions.insert(current.position) }
      if commit > highest && current.state.role != .leader {
        // A leader may print its commit index late or not at all, and then only its message shows that index.
        let leaderCommit = replay.lastReceived(by: node, before: line)?.details.commit
        if seesEveryCommit || leaderCommit.isBelow(commit) { aheadOfLeader.append((node, line)) }
      }
      highest = max(highest, commit)
      if commit > checked[Int(node)], let top = record(after: checked[Int(node)], node, line, isFirst: isFirst, replay, &findings) {
        checked[Int(node)] = top
      }
    }
  }

  /// Records the entries that a trace line shows to be committed, and returns the highest recorded index. Records nothing and returns nil
  /// if the node might still replace those entries before it finishes handling its current input.
  private mutating func record(after checked: Int, _ node: Node, _ line: Int, isFirst: Bool, _ replay: Replay, _ findings: inout Findings)
    -> Int?
  {
    let history = replay[node]
    let logs = replay.logs
    let window: NodeHistory.Window = replay.window(of: node, from: line)
    let state: NodeState = history[line]
    let top: Int = min(state.commit ?? 0, state.log.tip.map(logs.index) ?? 0)
    guard top > checked, let cell = logs.cell(at: top, in: state.log) else { return nil }
    let isKnown: Bool = logs.entry(of: cell).term != nil && byIndex[top]?.entry == logs.entry(of: cell)
    let isSettled: Bool = !window.isCutShort && window.lines.allSatisfy { logs.cell(at: top, in: history[$0].log) == cell }
    guard isFirst || isKnown || isSettled else { return nil }
    // The traced program may print its new term after its new commit index, so use the term at the end of the step.
    let termAfterStep = window.isCutShort ? nil : history[window.lines.upperBound].term
    let term = isFirst ? state.term : termAfterStep
    for cell in logs.cells(from: checked + 1, to: top, in: state.log) where logs.entry(of: cell) != TraceEntry() {
      var commit = Commit(entry: logs.entry(of: cell), term: term, position: history.lines[line].position, node: node)
      // A node that fails to adopt its leader's term may commit an entry of a later term than its own.
      if !replay.isFast, let entryTerm = commit.entry.term, term.isBelow(entryTerm) { commit.term = entryTerm }
      merge(commit, at: logs.index(of: cell), replay, &findings)
    }
    return top
  }

  /// Adds one node's commit to what is known about an index, or reports that it contradicts an earlier commit.
  private mutating func merge(_ commit: Commit, at index: Int, _ replay: Replay, _ findings: inout Findings) {
    var known = byIndex[index] ?? commit
    if known.entry.differs(from: commit.entry, comparingTerms: !replay.isFast) {
      return findings.add(.committedEntries, at: commit.position, node: commit.node, index: index) {
        "\(replay.subject(commit.node)) committed \(replay.describe(commit.entry)) at index \(index), but \(replay.name(known.node)) "
          + "committed \(replay.describe(known.entry)) there (\(replay.place(known.position)))."
      }
    }
    if let term = commit.term, known.term.mayBeAbove(term) { known.term = term }
    known.entry.value = known.entry.value ?? commit.entry.value
    byIndex[index] = known
  }

  private func checkUnchanged(_ indexes: ClosedRange<Int>, _ node: Node, _ line: Int, _ replay: Replay, _ findings: inout Findings) {
    let history = replay[node]
    let logs = replay.logs
    let last: Int = logs.lastIndex(of: history[line].log) ?? 0
    // In Fast Raft, a missing entry does not count as a change, because a follower may briefly remove a committed entry while replacing it
    // with the same value under a newer term.
    func isChanged(_ index: Int, in log: NodeLog) -> Bool {
      guard let known = byIndex[index], index > log.snapshotIndex else { return false }
      return logs.entry(at: index, in: log)?.differs(from: known.entry, comparingTerms: !replay.isFast)
        ?? (!replay.isFast && logs.log(log, lacks: index))
    }
    let candidates: [Int] = logs.cells(from: indexes.lowerBound, to: indexes.upperBound, in: history[line].log).map(logs.index)
    guard let index = (candidates + [last + 1]).first(where: { indexes.contains($0) && isChanged($0, in: history[line].log) }),
      replay.holds(node, after: line, { isChanged(index, in: $0.log) }), let known = byIndex[index]
    else { return }
    findings.add(.committedEntries, at: history.lines[line].position, node: node, index: index) {
      let action: String = logs.entry(at: index, in: history[line].log).map { "put \(replay.describe($0)) at" } ?? "deleted its entry at"
      return "\(replay.subject(node)) \(action) index \(index), where it had already committed \(replay.describe(known.entry))."
    }
  }

  /// The highest index that was committed in each term or before it, in the order of the terms.
  private var highestIndexByTerm: [(term: Int, index: Int)] {
    var lastByTerm: [Int: Int] = [:]
    for (index, commit) in byIndex {
      if let term = commit.term { lastByTerm[term] = max(lastByTerm[term] ?? 0, index) }
    }
    var highest = 0
    var result: [(term: Int, index: Int)] = []
    for (term, index) in lastByTerm.sorted(by: { $0.key < $1.key }) {
      highest = max(highest, index)
      result.append((term, highest))
    }
    return result
  }

  /// Checks that each new leader has the entries committed in earlier terms (leader completeness). It is enough to look for the last of
  /// those entries, because log matching then implies that the leader has the rest.
  func checkLeaders(_ elections: Elections, _ replay: Replay, _ findings: inout Findings) {
    let highestByTerm = highestIndexByTerm
    // In Fast Raft, two logs can have the same value at one index and still differ before it.
    let precedingCount = replay.isFast ? 64 : 8
    for election in elections.all {
      func isMissing(_ index: Int) -> Bool {
        guard let commit = byIndex[index], commit.term.isBelow(election.term), index > election.log.snapshotIndex else { return false }
        return replay.logs.log(election.log, lacks: commit.entry, at: index, comparingTerms: !replay.isFast)
      }
      let earlierTermCount = highestByTerm.partitionPoint { $0.term >= election.term }
      guard earlierTermCount > 0 else { continue }
      let last = highestByTerm[earlierTermCount - 1].index
      let first = max(last - precedingCount, 0)
      guard let index = (first...last).first(where: isMissing), let commit = byIndex[index] else { continue }
      findings.add(.leaderCompleteness, at: max(election.position, commit.position), node: election.node, index: index) {
        "\(replay.subject(election.node)) became leader in term \(election.term) (\(replay.place(election.position))) without "
          + "\(replay.describe(commit.entry)) at index \(index), which \(replay.name(commit.node)) committed in term \(commit.term ?? 0) "
          + "(\(replay.place(commit.position)))."
      }
    }
  }
}
