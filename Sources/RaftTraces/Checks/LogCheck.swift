import Raft

/// Checks every log change against three rules: log matching holds, a leader only appends, and a follower truncates only on a conflict.
struct LogCheck {
  private let replay: Replay
  private let elections: Elections
  private var known: KnownEntries = KnownEntries()
  /// For each node, the last trace line at which it added entries (`lastGrowth`), and the last one at which it sent a message or applied
  /// entries (`lastOutput`).
  private var lastGrowth: [Int]
  private var lastOutput: [Int]
  /// The highest term that any node has reported so far.
  private var highestTerm: Int = 0

  init(replay: Replay, elections: Elections) {
    (self.replay, self.elections) = (replay, elections)
    lastGrowth = replay.nodes.map { _ in 0 }
    lastOutput = lastGrowth
  }

  mutating func run(_ findings: inout Findings) {
    let replay: Replay = replay
    replay.forEachLine { node, line in
      let current: NodeLine = replay.nodes[Int(node)].lines[line]
      highestTerm = max(highestTerm, current.state.term ?? 0)
      if current.isOutput { lastOutput[Int(node)] = line }
      guard let changed = current.changedIndex else { return }
      checkMatching(node, line, from: changed, &findings)
      checkRemoval(node, line, from: changed, &findings)
      if !replay.logs.log(current.state.log, lacks: changed) { lastGrowth[Int(node)] = line }
    }
  }

  private mutating func checkMatching(_ node: Node, _ line: Int, from first: Int, _ findings: inout Findings) {
    let (history, logs): (NodeHistory, LogTree) = (replay[node], replay.logs)
    let window: NodeHistory.Window = replay.window(of: node, from: line)
    // In a single-node cluster, skip a log change that a crash may have lost. After restarting, the node can lead the same term again and
    // legally write a different entry at the same index.
    if window.isCutShort && replay.membership(of: history[line])?.value.voters.count == 1 { return }
    let settled: NodeLog = history[window.lines.upperBound].log
    for cell in logs.cells(from: first, to: .max, in: history[line].log) {
      let (index, entry): (Int, TraceEntry) = (logs.index(of: cell), logs.entry(of: cell))
      guard let term = entry.term else { continue }
      // The program may print an entry before printing the snapshot that precedes it, so the previous entry may not be final yet.
      let previous: TraceEntry? = logs.entry(at: index - 1, in: history[line].log)
      let isPreviousFinal: Bool =
        index > first || (!window.isCutShort && (settled.snapshotIndex != index - 1 || previous == logs.entry(at: index - 1, in: settled)))
      let previousTerm: Int = isPreviousFinal ? previous?.term ?? 0 : 0
      let seen: KnownEntries.Facts = known.add(KnownEntries.Facts(previousTerm: previousTerm, value: entry.value), index: index, term: term)
      if let value = entry.value, let other = seen.value, value != other {
        report(node, line, index: index, term: term, differingAt: index, &findings)
      }
      if previousTerm != 0 && seen.previousTerm != 0 && previousTerm != seen.previousTerm {
        report(node, line, index: index, term: term, differingAt: index - 1, &findings)
      }
    }
  }

  private func report(_ node: Node, _ line: Int, index: Int, term: Int, differingAt: Int, _ findings: inout Findings) {
    let own: TraceEntry = replay.logs.entry(at: differingAt, in: replay[node][line].log) ?? TraceEntry()
    findings.add(.logMatching, at: replay[node].lines[line].position, node: node, index: differingAt) {
      var rival: (position: Int32, text: String) = (.max, "another log had a different one")
      for other in replay.allNodes {
        for earlier in replay[other].lines where earlier.kind == .log && earlier.position < rival.position {
          guard replay.logs.entry(at: index, in: earlier.state.log)?.term == term,
            let entry = replay.logs.entry(at: differingAt, in: earlier.state.log), entry.differs(from: own)
          else { continue }
          rival = (earlier.position, "\(replay.name(other)) had \(replay.describe(entry)) there (\(replay.place(earlier.position)))")
        }
      }
      let after: String = differingAt == index ? "" : ", before entry \(index) of term \(term)"
      return "\(replay.subject(node)) has \(replay.describe(own)) at index \(differingAt)\(after), but \(rival.text)."
        + misplacement(of: index, node, line)
    }
  }

  /// A sentence for a follower that has stored an entry beyond the end of the append that brought it. Otherwise empty.
  private func misplacement(of index: Int, _ node: Node, _ line: Int) -> String {
    guard replay[node][line].role == .follower, let receive = replay[node].nearest(.receive, from: line, direction: -1),
      let append = replay.message(node, at: receive), let previous = append.details.prevIndex, let end = append.details.endIndex,
      end > previous,
      replay.logs.lastIndex(of: replay[node][line].log) ?? 0 > max(end, replay.logs.lastIndex(of: replay[node][line - 1].log) ?? .max)
    else { return "" }
    return
      " The append that it received (\(replay.place(append.position))) ends at index \(end), so it seems to add entries at the end of its "
      + "log instead of after prevIndex."
  }

  private func checkRemoval(_ node: Node, _ line: Int, from changed: Int, _ findings: inout Findings) {
    let (history, logs): (NodeHistory, LogTree) = (replay[node], replay.logs)
    let (old, new): (NodeLog, NodeLog) = (history[line - 1].log, history[line].log)
    guard let oldLast = old.tip.map(logs.index), oldLast >= changed, let newLast = logs.lastIndex(of: new) else { return }
    let replaced: Int? = logs.cells(from: changed, to: newLast, in: old).first { (cell: LogTree.Cell) -> Bool in
      logs.entry(at: logs.index(of: cell), in: new)?.differs(from: logs.entry(of: cell)) == true
    }.map(logs.index)
    let index: Int = replaced ?? newLast + 1
    guard let removed = logs.entry(at: index, in: old), removed.term != nil, staysRemoved(removed, at: index, node, line) else { return }
    // In a trace that does not report restarts, an unreported restart could explain the missing entries. Losing them in a restart is legal
    // if the node has not sent or applied anything since its log last grew.
    if !replay.reported.contains(.restart) && history.reported.contains(.send) && lastOutput[Int(node)] < lastGrowth[Int(node)] { return }
    let position: Int32 = history.lines[line].position
    if let term = history[line].term, history[line].role == .leader, elections[term]?.node == node {
      guard staysLeader(node, line, replacement: logs.entry(at: index, in: new)) else { return }
      findings.add(.leaderAppendOnly, at: position, node: node, index: index) {
        "\(replay.subject(node)) \(replaced == nil ? "deleted" : "overwrote") \(replay.describe(removed)) at index \(index) while it was "
          + "the leader of term \(term)."
      }
    } else if replaced == nil, let reason = unjustified(removed, at: index, node, line) {
      findings.add(.truncateOnConflict, at: position, node: node, index: index) {
        "\(replay.subject(node)) truncated its log and deleted \(Replay.entries(index, oldLast)) without a conflict. \(reason)"
      }
    }
  }

  /// Whether the entry stays deleted for the rest of the step, instead of being re-appended or covered by a snapshot.
  private func staysRemoved(_ entry: TraceEntry, at index: Int, _ node: Node, _ line: Int) -> Bool {
    let history: NodeHistory = replay[node]
    let window: NodeHistory.Window = replay.window(of: node, from: line)
    guard !window.isCutShort else { return false }
    let hasReceives: Bool = history.reported.contains(.receive)
    var hasReplied: Bool = false
    for other in line...window.lines.upperBound {
      // Once the node has sent a reply, the next message that it receives starts a new step. This holds even if the traced program prints
      // the events within a step out of order.
      if history.lines[other].kind == .receive && hasReplied && hasReceives { break }
      hasReplied = hasReplied || history.lines[other].isReply
      let log: NodeLog = history[other].log
      if log.snapshotIndex > history[line - 1].log.snapshotIndex { return false }
      if !replay.logs.log(log, lacks: index) && replay.logs.entry(at: index, in: log)?.differs(from: entry) != true { return false }
    }
    return true
  }

  private func staysLeader(_ node: Node, _ line: Int, replacement: TraceEntry?) -> Bool {
    let term: Int? = replay[node][line].term
    // If the replacement entry has the node's own term, the node was still the leader. Otherwise the node may have stepped down first,
    // which is possible only if some node has reached a later term.
    if replacement?.term == term { return true }
    let isLatest: Bool = highestTerm == term && replay.nodes.allSatisfy { $0.reported.intersection([.term, .gap]) == .term }
    return (replay.events.isTotallyOrdered && isLatest) || replay.holds(node, after: line) { $0.role == .leader && $0.term == term }
  }

  /// Returns nil if an append that the node received could have caused the truncation. Otherwise, explains why the truncation is invalid.
  private func unjustified(_ removed: TraceEntry, at index: Int, _ node: Node, _ line: Int) -> String? {
    let history: NodeHistory = replay[node]
    let end: Int = replay.window(of: node, from: line).lines.upperBound
    let previous: Int? = history.nearest(.receive, from: line, direction: -1)
    let first: Int = min(history.nearest(.send, from: line, direction: -1) ?? line, previous ?? line)
    // A node that handles several requests at once may be working on an earlier one.
    let pending: [TraceMessage?] = (line..<min(line + 64, history.lines.count)).compactMap { (later: Int) -> TraceMessage?? in
      guard history.lines[later].isReply, let reply = replay.message(node, at: later),
        reply.requestReceivedAt ?? .max < history.lines[first].position
      else { return nil }
      return replay.messages.request(of: reply)
    }
    let received: [TraceMessage?] =
      pending + (first...end).filter { history.lines[$0].kind == .receive }.map { replay.message(node, at: $0) }
    if received.contains(where: { $0?.kind == nil || $0?.kind == .snapshot }) { return nil }
    let appends: [TraceMessage] = received.compactMap { $0 }.filter { $0.isAppend }
    // An append that covers the index may conflict with the entry or fail the consistency check. Either case justifies deleting the entry.
    let mayConflict: Bool = appends.contains { $0.details.endIndex ?? .max >= index }
    let ending: [TraceMessage] = appends.filter { $0.details.endIndex == index - 1 }
    if !mayConflict, let append = ending.last(where: { $0.receivedAt ?? 0 < history.lines[line].position }) ?? ending.last {
      return
        "The append that it received (\(replay.place(append.position))) ends at index \(index - 1) and says nothing about later entries."
    }
    let terms: Set<Int> = Set((line...end).compactMap { history[$0].term } + appends.compactMap { $0.details.term })
    let latest: [Int] = terms.filter { $0 >= history[line].term ?? 0 }
    let leadersHaveIt: Bool = latest.allSatisfy { term in
      removed.term == term || elections[term].flatMap { replay.logs.entry(at: index, in: $0.log) }?.term == removed.term
    }
    guard let term = latest.max(), leadersHaveIt, history[line].term != nil || appends.allSatisfy({ $0.details.term != nil }) else {
      return nil
    }
    return "The leader of term \(term) has the same entry at index \(index)."
  }
}
