import Raft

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
    /// The first index that the node skipped although another node applies it, and the line at which it did.
    var skip: (index: Int, line: Int)?
  }

  /// A set of log indexes that needs one bit for each.
  private struct IndexSet {
    private var words: [Int: UInt64] = [:]

    mutating func insert(_ index: Int) { words[index / 64, default: 0] |= 1 << UInt64(index % 64) }
    func contains(_ index: Int) -> Bool { words[index / 64, default: 0] & 1 << UInt64(index % 64) != 0 }
  }

  private let replay: Replay
  /// The indexes that some node applies. Any other may be a no-op, which nodes skip.
  private var applied: IndexSet = IndexSet()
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
    for node in replay.allNodes {
      let history: NodeHistory = replay[node]
      var (progress, killed): (Progress, Int?) = (Progress(), nil)
      for line in history.lines.indices.dropFirst() {
        let (state, before): (NodeState, NodeState) = (history[line], history[line - 1])
        if state.incarnation != before.incarnation {
          reportSkip(progress, node, &findings)
          (progress, killed) = (Progress(), progress.index ?? killed)
        }
        if !replay.reported.contains(.restart) && state.commit ?? 0 < before.commit ?? 1 && state.commit ?? 0 < progress.index ?? 0 {
          progress.mayHaveRestarted = true
        }
        if history.lines[line].kind == .receive && (replay.message(node, at: line)?.kind ?? .snapshot) == .snapshot {
          progress.mayHaveSnapshot = true
        }
        guard history.lines[line].kind == .apply, let index = state.applied else { continue }
        // A thread of the killed node may carry on where it was.
        if let last = killed, index == last + 1, index > max(state.commit ?? 0, (progress.index ?? state.log.snapshotIndex) + 1) {
          killed = index
          continue
        }
        var isSnapshot: Bool = true
        if case .apply = replay.events[Int(history.lines[line].position)].body { isSnapshot = false }
        if !isSnapshot { checkCommitted(index, node, line, &findings) }
        checkOrder(index, isSnapshot: isSnapshot, node, line, &progress, &findings)
        progress = Progress(index: index, line: line, isSnapshot: isSnapshot, skip: progress.skip)
      }
      reportSkip(progress, node, &findings)
    }
  }

  private func checkOrder(_ index: Int, isSnapshot: Bool, _ node: Node, _ line: Int, _ progress: inout Progress, _ findings: inout Findings)
  {
    let history: NodeHistory = replay[node]
    guard let last = progress.index else { return }
    if index > last + 1 && !isSnapshot && progress.skip == nil {
      let mayBeCompacted: Bool = !history.reported.contains(.receive) && !replay.reported.contains(.snapshot)
      let mayBeRestored: Bool = progress.mayHaveRestarted || !replay.reported.contains(.restart) && !history.reported.contains(.commit)
      guard printsSnapshotApplies || !(progress.mayHaveSnapshot || mayBeCompacted || mayBeRestored), !history.reported.contains(.gap) else {
        return
      }
      let first: Int =
        printsSnapshotApplies
        ? last + 1
        : max(last, history[history.window(from: line, isInOrder: false, isComplete: true).lines.upperBound].log.snapshotIndex) + 1
      if let skipped = stride(from: first, to: min(index, first + 64), by: 1).first(where: applied.contains) {
        progress.skip = (skipped, line)
      }
    }
    guard index < last || (index == last && !isSnapshot) else { return }
    let isSkipped: Bool = progress.skip?.index == index
    if isSkipped { progress.skip = nil }
    guard !progress.mayHaveRestarted || isSkipped || !canRestart(at: index, node, line) else { return }
    // Some services reject a snapshot that is older than their state, or an entry that a snapshot covers.
    let isLast: Bool = history.nearest(.apply, from: line, direction: 1) == nil && Int(replay.end - history.lines[line].position) < 200
    let certainty: Finding.Certainty =
      isSnapshot || progress.isSnapshot ? findings.certainty(ofDelay: isLast ? .lasting : .temporary) : .violation
    findings.add(isSnapshot ? .snapshotForward : .applyInOrder, certainty, at: history.lines[line].position, node: node, index: index) {
      let what: String = isSnapshot ? "a snapshot up to index \(index)" : "entry \(index)"
      let earlier: String = progress.isSnapshot ? "a snapshot up to index \(last)" : index == last ? "it already" : "entry \(last)"
      return
        "\(replay.subject(node)) applied \(what), although it had applied \(earlier) (\(replay.place(history.lines[progress.line].position)))."
    }
  }

  /// Whether a restarted node may apply this index first: it is the first of the log, or may follow a snapshot.
  private func canRestart(at index: Int, _ node: Node, _ line: Int) -> Bool {
    let isLogKnown: Bool = replay[node].reported.contains(.log) && replay[node][line].log.tip != nil
    let first: Int = replay[node][line].log.snapshotIndex + 1
    return !isLogKnown || !stride(from: first, to: min(index, first + 64), by: 1).contains(where: applied.contains)
  }

  private func reportSkip(_ progress: Progress, _ node: Node, _ findings: inout Findings) {
    guard let (index, line) = progress.skip else { return }
    findings.add(.applyInOrder, at: replay[node].lines[line].position, node: node, index: index) {
      "\(replay.subject(node)) applied entry \(replay[node][line].applied ?? 0) and skipped entry \(index), which other nodes apply."
    }
  }

  private func checkCommitted(_ index: Int, _ node: Node, _ line: Int, _ findings: inout Findings) {
    let history: NodeHistory = replay[node]
    let position: Int32 = history.lines[line].position
    guard let own = history[line].commit, own < index, !replay.isFast, !replay.reported.contains(.gap),
      replay.nodes.allSatisfy({ $0.reported.contains(.commit) || $0.lines.count == 1 })
    else { return }
    let first: Int = commits.partitionPoint { $0.index >= index }
    if first < commits.count && (commits[first].position < position || !replay.events.isTotallyOrdered) { return }
    // The node may print its new commit index late, but then the entry is already on a majority.
    let entry: TraceEntry? = replay.logs.entry(at: index, in: history[line].log)
    func mayHaveStored(_ voter: Node) -> Bool {
      let log: NodeLog = replay.state(of: voter, before: position).log
      return voter == node
        || !(replay.logs.entry(at: index, in: log)?.differs(from: entry ?? TraceEntry()) ?? replay.logs.log(log, lacks: index))
    }
    let next: Int? = history.nearest(.state, from: line, direction: 1)
    let window: NodeHistory.Window = history.window(from: line, isInOrder: false, isComplete: replay.isInOrder && replay.isComplete)
    let commitsSoon: Bool = (line...max(next ?? line, window.lines.upperBound)).contains { history[$0].commit ?? index >= index }
    let isStored: Bool = !replay.events.isTotallyOrdered || replay.quorum(of: node, around: line, mayHaveStored)?.isReached != false
    guard !isStored || !(commitsSoon || window.isCutShort) else { return }
    findings.add(.applyCommitted, at: position, node: node, index: index) {
      "\(replay.subject(node)) applied entry \(index), which no node had committed. Its own commit index was \(own)."
    }
  }
}
