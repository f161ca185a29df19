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

  init(_ replay: Replay, _ findings: inout Findings) {
    // For each node, the highest committed index that has been checked since the node last restarted.
    var checked: [Int] = replay.nodes.map { _ in 0 }
    var highest: Int = 0
    let seesEveryCommit: Bool =
      replay.isInOrder && replay.events.isTotallyOrdered && !replay.reported.contains(.gap)
      && replay.nodes.allSatisfy { $0.reported.contains(.commit) || $0.lines.count == 1 }
    replay.forEachLine { node, line in
      let (current, before): (NodeLine, NodeState) = (replay.nodes[Int(node)].lines[line], replay.nodes[Int(node)][line - 1])
      if current.state.incarnation != before.incarnation { checked[Int(node)] = 0 }
      if let changed = current.changedIndex, changed <= checked[Int(node)] {
        checkUnchanged(changed...checked[Int(node)], node, line, replay, &findings)
      }
      guard let commit = current.state.commit, commit != before.commit || current.changedIndex != nil else { return }
      let isFirst: Bool = seesEveryCommit && commit > highest && current.state.role == .leader
      if isFirst { firstPositions.insert(current.position) }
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
    let (history, logs): (NodeHistory, LogTree) = (replay[node], replay.logs)
    let window: NodeHistory.Window = replay.window(of: node, from: line)
    let state: NodeState = history[line]
    let top: Int = min(state.commit ?? 0, state.log.tip.map(logs.index) ?? 0)
    guard top > checked, let cell = logs.cell(at: top, in: state.log) else { return nil }
    let isKnown: Bool = logs.entry(of: cell).term != nil && byIndex[top]?.entry == logs.entry(of: cell)
    let isSettled: Bool = !window.isCutShort && window.lines.allSatisfy { logs.cell(at: top, in: history[$0].log) == cell }
    guard isFirst || isKnown || isSettled else { return nil }
    // The traced program may print its new term after its new commit index, so use the term at the end of the step.
    let term: Int? = isFirst ? state.term : window.isCutShort ? nil : history[window.lines.upperBound].term
    for cell in logs.cells(from: checked + 1, to: top, in: state.log) where logs.entry(of: cell) != TraceEntry() {
      let (index, entry): (Int, TraceEntry) = (logs.index(of: cell), logs.entry(of: cell))
      // A node that fails to adopt its leader's term may commit an entry of a later term than its own.
      let term: Int? = replay.isFast ? term : term.map { max($0, entry.term ?? 0) }
      guard var known = byIndex[index] else {
        byIndex[index] = Commit(entry: entry, term: term, position: history.lines[line].position, node: node)
        continue
      }
      if known.entry.differs(from: entry, comparingTerms: !replay.isFast) {
        findings.add(.committedEntries, at: history.lines[line].position, node: node, index: index) {
          "\(replay.subject(node)) committed \(replay.describe(entry)) at index \(index), but \(replay.name(known.node)) committed "
            + "\(replay.describe(known.entry)) there (\(replay.place(known.position)))."
        }
      } else if term ?? .max < known.term ?? .max || (known.entry.value == nil && entry.value != nil) {
        (known.term, known.entry.value) = ([term, known.term].compactMap { $0 }.min(), known.entry.value ?? entry.value)
        byIndex[index] = known
      }
    }
    return top
  }

  private func checkUnchanged(_ indexes: ClosedRange<Int>, _ node: Node, _ line: Int, _ replay: Replay, _ findings: inout Findings) {
    let (history, logs): (NodeHistory, LogTree) = (replay[node], replay.logs)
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

  /// Checks that each new leader has the entries committed in earlier terms (leader completeness). It is enough to look for the last of
  /// those entries, because log matching then implies that the leader has the rest.
  func checkLeaders(_ elections: Elections, _ replay: Replay, _ findings: inout Findings) {
    var lastByTerm: [Int: Int] = [:]
    for (index, commit) in byIndex { if let term = commit.term { lastByTerm[term] = max(lastByTerm[term] ?? 0, index) } }
    var frontiers: [(term: Int, index: Int)] = []
    for term in lastByTerm.keys.sorted() { frontiers.append((term, max(lastByTerm[term] ?? 0, frontiers.last?.index ?? 0))) }
    for election in elections.all {
      func isMissing(_ index: Int) -> Bool {
        guard let commit = byIndex[index], commit.term ?? .max < election.term, index > election.log.snapshotIndex else { return false }
        return replay.logs.entry(at: index, in: election.log)?.differs(from: commit.entry, comparingTerms: !replay.isFast)
          ?? replay.logs.log(election.log, lacks: index)
      }
      let count: Int = frontiers.partitionPoint { $0.term >= election.term }
      guard count > 0 else { continue }
      // Check more of the preceding indexes for Fast Raft, where two logs can have the same value at one index and still differ before it.
      let last: Int = frontiers[count - 1].index
      guard let index = (max(last - (replay.isFast ? 64 : 8), 0)...last).first(where: isMissing), let commit = byIndex[index] else {
        continue
      }
      findings.add(.leaderCompleteness, at: max(election.position, commit.position), node: election.node, index: index) {
        "\(replay.subject(election.node)) became leader in term \(election.term) (\(replay.place(election.position))) without "
          + "\(replay.describe(commit.entry)) at index \(index), which \(replay.name(commit.node)) committed in term \(commit.term ?? 0) "
          + "(\(replay.place(commit.position)))."
      }
    }
  }
}
