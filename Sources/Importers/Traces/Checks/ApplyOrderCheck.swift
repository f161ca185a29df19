import Raft
import TextFormats

/// Checks that each node applies only committed entries, once each and in order.
struct ApplyOrderCheck {
  /// What one incarnation of a node has applied.
  private struct Progress {
    var index: Int?
    var line: Int = 0
    /// Whether the last thing applied was a snapshot.
    var isSnapshot: Bool = false
    /// Whether the node may have restarted without saying so, or been given a snapshot, since its last apply.
    var mayHaveRestarted: Bool = false
    var mayHaveSnapshot: Bool = false
    /// The first index that the node skipped although it must be applied, and the line at which it did.
    var skip: (index: Int, line: Int)?
  }

  /// A set of log indexes that needs one bit for each.
  private struct IndexSet {
    private var words: [Int: UInt64] = [:]

    mutating func insert(_ index: Int) { words[index / 64, default: 0] |= 1 << UInt64(index % 64) }
    func contains(_ index: Int) -> Bool { words[index / 64, default: 0] & 1 << UInt64(index % 64) != 0 }
  }

  private static let examinedEntriesMax: Int = 64
  /// An apply this close to the end of the test may be what ended it.
  private static let finalEvents: Int32 = 200
  /// How far to look back for an append whose entries a voter has not printed yet.
  private static let lateLinesMax: Int = 32

  private let replay: Replay
  /// The indexes that some node applies. Any other may be a no-op, which nodes skip.
  private var applied = IndexSet()
  /// Each rise of the highest commit index in the cluster.
  private var commits: [(index: Int, position: Int32)] = []
  private var printsSnapshotApplies: Bool = false

  init(replay: Replay) {
    self.replay = replay
    replay.forEachLine { node, line in
      let line: NodeLine = replay.nodes[Int(node)].lines[line]
      if let commit = line.state.commit, commit > commits.last?.index ?? 0 { commits.append((commit, line.position)) }
      guard line.kind == .apply else { return }
      if case .apply(let index, _) = replay.events[Int(line.position)].body { applied.insert(index) } else { printsSnapshotApplies = true }
    }
  }

  func run(_ findings: inout Findings) {
    for node in replay.allNodes { checkApplies(of: node, &findings) }
  }

  private func checkApplies(of node: Node, _ findings: inout Findings) {
    let history = replay[node]
    var progress = Progress()
    var killedIndex: Int?
    for line in history.lines.indices.dropFirst() {
      let current = history.lines[line]
      if current.state.incarnation != history[line - 1].incarnation {
        reportSkip(progress, node, &findings)
        killedIndex = progress.index ?? killedIndex
        progress = Progress()
      }
      if suggestsUnreportedRestart(node, line, progress) { progress.mayHaveRestarted = true }
      if replay.mayReceiveSnapshot(current) { progress.mayHaveSnapshot = true }
      guard current.kind == .apply, let index = current.state.applied else { continue }
      // A thread of the killed node may carry on where it was.
      if killedIndex == index - 1 && isOutOfReach(index, current.state, progress) {
        killedIndex = index
        // A snapshot may just as well be this incarnation's own, so it is unknown which entry comes next.
        if replay.appliesSnapshot(current) { progress.index = nil }
        continue
      }
      let isSnapshot = replay.appliesSnapshot(current)
      if !isSnapshot {
        checkCommitted(index, node, line, &findings)
        if progress.skip == nil, let skipped = skippedIndex(before: index, node, line, progress) { progress.skip = (skipped, line) }
      }
      checkOrder(index, isSnapshot: isSnapshot, node, line, &progress, &findings)
      progress = Progress(index: index, line: line, isSnapshot: isSnapshot, skip: progress.skip)
    }
    reportSkip(progress, node, &findings)
  }

  /// In a trace without restart events, a commit index that is unknown or falls below the applied index may mean one.
  private func suggestsUnreportedRestart(_ node: Node, _ line: Int, _ progress: Progress) -> Bool {
    guard !replay.reported.contains(.restart) else { return false }
    let commit = replay[node][line].commit ?? 0
    guard progress.index.isAbove(commit) else { return false }
    guard let previous = replay[node][line - 1].commit else { return commit == 0 }
    return commit < previous
  }

  /// Whether the index is beyond both what this incarnation has committed and what it would apply next.
  private func isOutOfReach(_ index: Int, _ state: NodeState, _ progress: Progress) -> Bool {
    let next = (progress.index ?? state.log.snapshotIndex) + 1
    return index > next && state.commit.mayBeBelow(index)
  }

  /// The first entry that the node jumps over although it must be applied, unless a snapshot may cover it.
  private func skippedIndex(before index: Int, _ node: Node, _ line: Int, _ progress: Progress) -> Int? {
    let history = replay[node]
    guard let last = progress.index, index > last + 1, !history.reported.contains(.gap) else { return nil }
    if printsSnapshotApplies { return firstRequired(after: last, before: index, in: history[line].log) }
    if progress.mayHaveSnapshot || progress.mayHaveRestarted { return nil }
    let showsSnapshots = history.reported.contains(.receive) || replay.reported.contains(.snapshot)
    let showsRestarts = replay.reported.contains(.restart) || history.reported.contains(.commit)
    guard showsSnapshots, showsRestarts else { return nil }
    let endOfStep = history.window(from: line, isInOrder: false, isComplete: true).lines.upperBound
    return firstRequired(after: max(last, history[endOfStep].log.snapshotIndex), before: index, in: history[line].log)
  }

  /// The first index between two others that must be applied. A test that notices a gap may end before another node gets there.
  private func firstRequired(after low: Int, before high: Int, in log: NodeLog) -> Int? {
    if let index = firstApplied(after: low, before: high) { return index }
    guard replay.events.failure(mentions: ["outoforder"]) else { return nil }
    return indexes(after: low, before: high).first { replay.logs.entry(at: $0, in: log)?.value != nil }
  }

  /// The first index between two others that some node applies.
  private func firstApplied(after low: Int, before high: Int) -> Int? {
    indexes(after: low, before: high).first(where: applied.contains)
  }

  private func indexes(after low: Int, before high: Int) -> [Int] {
    Array(stride(from: low + 1, to: high, by: 1).prefix(Self.examinedEntriesMax))
  }

  /// Reports an entry that is applied again or too late, and a snapshot that is older than what the node has applied.
  private func checkOrder(_ index: Int, isSnapshot: Bool, _ node: Node, _ line: Int, _ progress: inout Progress, _ findings: inout Findings)
  {
    guard let last = progress.index else { return }
    let goesBack = isSnapshot ? index < last : index <= last
    guard goesBack else { return }
    if progress.skip?.index == index {
      // The entry was late rather than skipped.
      progress.skip = nil
    } else if progress.mayHaveRestarted && canRestart(at: index, node, line) {
      return
    }
    let history = replay[node]
    let position = history.lines[line].position
    var certainty = Finding.Certainty.violation
    if isSnapshot || progress.isSnapshot {
      // Some services reject a snapshot that is older than their state, or an entry that a snapshot covers.
      let endsTest = history.nearest(.apply, from: line, direction: 1) == nil && replay.end - position < Self.finalEvents
      certainty = findings.certainty(of: endsTest ? .lasting(from: position) : .temporary)
    }
    // After an old snapshot, the entry that is due next no longer fits.
    let entries = index...(isSnapshot ? last + 1 : last)
    findings.add(isSnapshot ? .snapshotForward : .applyInOrder, certainty, at: position, node: node, index: index, entries: entries) {
      let what = isSnapshot ? "a snapshot up to index \(index)" : "entry \(index)"
      var earlier = index == last ? "it already" : "entry \(last)"
      if progress.isSnapshot { earlier = "a snapshot up to index \(last)" }
      let place = replay.place(history.lines[progress.line].position)
      return "\(replay.subject(node)) applied \(what), although it had applied \(earlier) (\(place))."
    }
  }

  /// Whether a restarted node may apply this index first: it is the first of the log, or may follow a snapshot.
  private func canRestart(at index: Int, _ node: Node, _ line: Int) -> Bool {
    let isLogKnown: Bool = replay[node].reported.contains(.log) && replay[node][line].log.tip != nil
    return !isLogKnown || firstApplied(after: replay[node][line].log.snapshotIndex, before: index) == nil
  }

  private func reportSkip(_ progress: Progress, _ node: Node, _ findings: inout Findings) {
    guard let (index, line) = progress.skip else { return }
    let reason = applied.contains(index) ? "which other nodes apply" : "which holds a command"
    let next = replay[node][line].applied ?? index
    findings.add(.applyInOrder, at: replay[node].lines[line].position, node: node, index: index, entries: index...next) {
      "\(replay.subject(node)) applied entry \(next) and skipped entry \(index), \(reason)."
    }
  }

  private func checkCommitted(_ index: Int, _ node: Node, _ line: Int, _ findings: inout Findings) {
    let position = replay[node].lines[line].position
    guard let own = replay[node][line].commit, own < index else { return }
    guard !replay.isFast, replay.reportsEveryCommit, !mayBeCommitted(index, before: position) else { return }
    // The node may print its new commit index late, but then the entry is already on a majority.
    if mayCommitSoon(index, node, line) && mayBeOnMajority(index, node, line) { return }
    findings.add(.applyCommitted, at: position, node: node, index: index) {
      "\(replay.subject(node)) applied entry \(index), which no node had committed. Its own commit index was \(own)."
    }
  }

  private func mayBeCommitted(_ index: Int, before position: Int32) -> Bool {
    let first = commits.partitionPoint { $0.index >= index }
    guard first < commits.count else { return false }
    return commits[first].position < position || !replay.events.isTotallyOrdered
  }

  /// Whether the node's commit index may reach the index within this step, or in the next state that it prints.
  private func mayCommitSoon(_ index: Int, _ node: Node, _ line: Int) -> Bool {
    let history = replay[node]
    let window = history.window(from: line, isInOrder: false, isComplete: replay.isInOrder && replay.isComplete)
    if window.isCutShort { return true }
    let nextState = history.nearest(.state, from: line, direction: 1) ?? line
    return (line...max(nextState, window.lines.upperBound)).contains { history[$0].commit.mayBeAtLeast(index) }
  }

  private func mayBeOnMajority(_ index: Int, _ node: Node, _ line: Int) -> Bool {
    guard replay.events.isTotallyOrdered else { return true }
    let position = replay[node].lines[line].position
    let entry = replay.logs.entry(at: index, in: replay[node][line].log) ?? TraceEntry()
    let verdict = replay.quorum(of: node, around: line) { voter in
      // The voter may print its log late, too.
      if voter == node || wasJustOffered(index, to: voter, before: position) { return true }
      return !replay.logs.log(replay.state(of: voter, before: position).log, lacks: entry, at: index)
    }
    return verdict?.isReached ?? true
  }

  private func wasJustOffered(_ index: Int, to voter: Node, before position: Int32) -> Bool {
    let last = replay[voter].line(at: Int(position))
    let first = max(last - Self.lateLinesMax, 0)
    return replay[voter].lines[first...last].contains { line in
      guard line.kind == .receive, let append = replay.messages.message(at: line.position) else { return false }
      return append.details.endIndex.isAtLeast(index)
    }
  }
}
