import Raft

/// Checks every log change against three rules: log matching holds, a leader only appends, and a follower truncates only on a conflict.
struct LogCheck {
  /// How far to look ahead for replies to the requests that a node is still handling.
  private static let pendingLinesMax: Int = 64

  private let replay: Replay
  private let elections: Elections
  private var known = KnownEntries()
  /// For each node, the last trace line at which it added entries (`lastGrowth`), and the last one at which it sent a message or applied
  /// entries (`lastOutput`).
  private var lastGrowth: [Int]
  private var lastOutput: [Int]
  /// The highest term that any node has reported so far.
  private var highestTerm: Int = 0

  init(replay: Replay, elections: Elections) {
    self.replay = replay
    self.elections = elections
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
    let history = replay[node]
    let logs = replay.logs
    let window: NodeHistory.Window = replay.window(of: node, from: line)
    // In a single-node cluster, skip a log change that a crash may have lost. After restarting, the node can lead the same term again and
    // legally write a different entry at the same index.
    if window.isCutShort && replay.membership(of: history[line])?.value.voters.count == 1 { return }
    let settled: NodeLog = history[window.lines.upperBound].log
    for cell in logs.cells(from: first, to: .max, in: history[line].log) {
      let index = logs.index(of: cell)
      let entry = logs.entry(of: cell)
      guard let term = entry.term else { continue }
      // The program may print an entry before printing the snapshot that precedes it, so the previous entry may not be final yet.
      let previous: TraceEntry? = logs.entry(at: index - 1, in: history[line].log)
      let isReplacedBySnapshot = settled.snapshotIndex == index - 1 && previous != logs.entry(at: index - 1, in: settled)
      let mayChange = index == first && (window.isCutShort || isReplacedBySnapshot)
      let previousTerm = mayChange ? 0 : (previous?.term ?? 0)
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
    findings.add(.logMatching, at: replay[node].lines[line].position, node: node, index: differingAt, entries: 0...index) {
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
    guard replay[node][line].role == .follower, let append = replay.lastReceived(by: node, before: line) else { return "" }
    guard append.hasEntries, let end = append.details.endIndex else { return "" }
    guard let oldLast = replay.logs.lastIndex(of: replay[node][line - 1].log) else { return "" }
    guard replay.logs.lastIndex(of: replay[node][line].log).isAbove(max(end, oldLast)) else { return "" }
    return
      " The append that it received (\(replay.place(append.position))) ends at index \(end), so it seems to add entries at the end of its "
      + "log instead of after prevIndex."
  }

  private func checkRemoval(_ node: Node, _ line: Int, from changed: Int, _ findings: inout Findings) {
    let history = replay[node]
    let logs = replay.logs
    let old = history[line - 1].log
    let new = history[line].log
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
      findings.add(.leaderAppendOnly, at: position, node: node, index: index, entries: index...max(index, oldLast)) {
        "\(replay.subject(node)) \(replaced == nil ? "deleted" : "overwrote") \(replay.describe(removed)) at index \(index) while it was "
          + "the leader of term \(term)."
      }
    } else if replaced == nil, let reason = objection(toRemoving: removed, at: index, node, line) {
      findings.add(.truncateOnConflict, at: position, node: node, index: index, entries: index...max(index, oldLast)) {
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
      if !replay.logs.log(log, lacks: entry, at: index) { return false }
    }
    return true
  }

  private func staysLeader(_ node: Node, _ line: Int, replacement: TraceEntry?) -> Bool {
    let term: Int? = replay[node][line].term
    // If the replacement entry has the node's own term, the node was still the leader. Otherwise the node may have stepped down first,
    // which is possible only if some node has reached a later term.
    if replacement?.term == term { return true }
    let isLatest: Bool = highestTerm == term && replay.nodes.allSatisfy { $0.reportsEvery(.term) }
    return (replay.events.isTotallyOrdered && isLatest) || replay.holds(node, after: line) { $0.role == .leader && $0.term == term }
  }

  /// Returns nil if an append that the node received could have caused the truncation. Otherwise, explains why the truncation is invalid.
  private func objection(toRemoving removed: TraceEntry, at index: Int, _ node: Node, _ line: Int) -> String? {
    var appends: [TraceMessage] = []
    for message in messagesBeingHandled(by: node, at: line) {
      guard let message, !message.kind.mayBe(.snapshot) else { return nil }
      if message.isAppend { appends.append(message) }
    }
    if let append = appendEnding(justBefore: index, among: appends, position: replay[node].lines[line].position) {
      let place = replay.place(append.position)
      return "The append that it received (\(place)) ends at index \(index - 1) and says nothing about later entries."
    }
    let terms = possibleLeaderTerms(of: node, at: line, appends)
    guard let latest = terms.max(), terms.allSatisfy({ leader(of: $0, has: removed, at: index) }) else { return nil }
    return "The leader of term \(latest) has the same entry at index \(index)."
  }

  /// The messages that may have caused a line. An unknown one is nil.
  private func messagesBeingHandled(by node: Node, at line: Int) -> [TraceMessage?] {
    let history = replay[node]
    let lastSend = history.nearest(.send, from: line, direction: -1) ?? line
    let lastReceive = history.nearest(.receive, from: line, direction: -1) ?? line
    let step = min(lastSend, lastReceive)...replay.window(of: node, from: line).lines.upperBound
    var messages: [TraceMessage?] = []
    // A node that handles several requests at once may be working on an earlier one.
    for later in history.lines[line...].prefix(Self.pendingLinesMax) where later.isReply {
      guard let reply = replay.messages.message(at: later.position) else { continue }
      if reply.requestReceivedAt.isBelow(history.lines[step.lowerBound].position) { messages.append(replay.messages.request(of: reply)) }
    }
    for other in step where history.lines[other].kind == .receive { messages.append(replay.message(node, at: other)) }
    return messages
  }

  /// The append at whose end the log was cut, preferring one that had arrived by the position.
  private func appendEnding(justBefore index: Int, among appends: [TraceMessage], position: Int32) -> TraceMessage? {
    // An append that covers the index may conflict with the entry or fail the consistency check. Either case justifies deleting the entry.
    if appends.contains(where: { $0.details.endIndex.mayBeAtLeast(index) }) { return nil }
    let ending = appends.filter { $0.details.endIndex == index - 1 }
    return ending.last { $0.receivedAt.mayBeBelow(position) } ?? ending.last
  }

  /// The terms whose leader the node may be following in this step. Empty if they are unknown.
  private func possibleLeaderTerms(of node: Node, at line: Int, _ appends: [TraceMessage]) -> [Int] {
    let ownTerm = replay[node][line].term
    if ownTerm == nil && appends.contains(where: { $0.details.term == nil }) { return [] }
    let restOfStep = line...replay.window(of: node, from: line).lines.upperBound
    let terms = restOfStep.compactMap { replay[node][$0].term } + appends.compactMap { $0.details.term }
    return terms.filter { !ownTerm.isAbove($0) }
  }

  /// A leader has every entry of its own term, and those that it had when it was elected.
  private func leader(of term: Int, has entry: TraceEntry, at index: Int) -> Bool {
    if entry.term == term { return true }
    guard let election = elections[term] else { return false }
    return replay.logs.term(at: index, in: election.log) == entry.term
  }
}
