import Raft

/// Finds nodes that have stopped applying entries or answering requests at the end of a run.
struct StuckNodeHints {
  /// A healthy node applies a committed entry, or answers a request, well within these times.
  private static let applyMilliseconds: Int = 500
  private static let answerMilliseconds: Int = 1000
  /// Without timestamps, time is counted in a node's lines, of which a round trip takes about this many.
  private static let linesPerRound: Int = 3
  /// How many requests a healthy node may be handling at once.
  private static let concurrentRequestsMax: Int = 3
  private static let examinedEntriesMax: Int = 64
  private static let noteLength: Int = 120

  let stall: Stall
  private var replay: Replay { stall.replay }

  func run(_ findings: inout Findings) {
    let lastApplies = replay.nodes.compactMap { history in history.lines.last { $0.kind == .apply } }
    let highestApplied = lastApplies.compactMap { $0.state.applied }.max()
    for node in stall.runningNodes {
      findings.add(unappliedEntry(of: node, highestApplied: highestApplied))
      findings.add(deadlock(of: node))
    }
  }

  /// Finds an entry that the node committed long ago, and has not applied.
  ///
  /// - Parameter highestApplied: The highest index that any node has applied, or nil if the trace has no apply event.
  private func unappliedEntry(of node: Node, highestApplied: Int?) -> Hint? {
    let state = stall.state(of: node)
    let tracesApplies = highestApplied != nil
    // After a restart, a durable state machine needs no entry again.
    let mayBeDurable = state.applied == nil && state.incarnation > 0
    let shouldPrintApplies = tracesApplies && !mayBeDurable
    guard stall.hasFailed || shouldPrintApplies else { return nil }
    let applied = stateMachineIndex(of: node, tracesApplies: tracesApplies)
    guard let commit = state.commit, commit > applied else { return nil }
    guard let index = firstCommand(among: applied + 1...commit, in: state.log, highestApplied: highestApplied) else { return nil }
    let position = stall.position(since: node) { $0.commit.isAtLeast(index) && $0.applied == state.applied }
    guard hadTimeToApply(node, since: position) else { return nil }
    let remark = tracesApplies ? "" : " The trace has no apply event at all."
    return Hint(.keepApplying, at: position, node: node, index: index) {
      "\(replay.subject(node)) has committed index \(commit), but never applies entry \(index).\(remark)"
    }
  }

  /// The last log index that the node's state machine has, from entries or from a snapshot.
  private func stateMachineIndex(of node: Node, tracesApplies: Bool) -> Int {
    let state = stall.state(of: node)
    let restored = state.incarnation > 0 ? state.log.snapshotIndex : 0
    let applied = lastAppliedEntry(of: node) ?? restored
    let mayApplySnapshotsSilently = tracesApplies && !replay[node].lines.contains(where: replay.appliesSnapshot)
    return mayApplySnapshotsSilently ? max(applied, state.log.snapshotIndex) : applied
  }

  /// The log index of what the node last applied. A program that leaves no-ops out of its numbering prints a lower one.
  private func lastAppliedEntry(of node: Node) -> Int? {
    let state = stall.state(of: node)
    guard let printed = state.applied else { return nil }
    guard let line = stall.lines(of: node).last(where: { $0.kind == .apply }) else { return printed }
    guard case .apply(_, let value?) = replay.events[Int(line.position)].body else { return printed }
    return replay.logs.firstIndex(of: value, from: printed, to: state.commit ?? printed, in: state.log) ?? printed
  }

  /// The first of the indexes whose entry seems to be a command. The first entry of a term may be a no-op, which is never applied.
  private func firstCommand(among indexes: ClosedRange<Int>, in log: NodeLog, highestApplied: Int?) -> Int? {
    for index in indexes.prefix(Self.examinedEntriesMax) {
      if index == highestApplied { return index }
      // Another node is past this index, and two no-ops in a row are unlikely.
      if highestApplied.isAbove(index) && index > indexes.lowerBound { return index }
      guard let entry = replay.logs.entry(at: index, in: log) else { continue }
      if stall.hasFailed && showsCommand(entry) { return index }
      let continuesTerm = entry.term != nil && entry.term == replay.logs.term(at: index - 1, in: log)
      if continuesTerm { return index }
    }
    return nil
  }

  private func showsCommand(_ entry: TraceEntry) -> Bool {
    guard let value = entry.value else { return false }
    return !Array(replay.text(value).utf8).letters.includes("noop")
  }

  private func hadTimeToApply(_ node: Node, since position: Int32) -> Bool {
    if let waited = stall.milliseconds(since: position) { return waited > Self.applyMilliseconds }
    let lineCount = stall.lastLine(of: node) - replay[node].line(at: Int(position))
    return lineCount >= Self.linesPerRound * stall.idleRoundsMin
  }

  /// Finds a node that leaves requests unanswered, or that the lab's emitter says never releases its lock.
  private func deadlock(of node: Node) -> Hint? {
    let tracesReplies = replay.nodes.contains { history in history.lines.contains { $0.isReply } }
    guard tracesReplies, replay[node].reported.contains(.send) else { return nil }
    let lines = stall.lines(of: node)
    // A node needs no lock to receive a message, or to send a request that it has already built.
    let lastActive = lines.lastIndex { $0.kind != .receive && !$0.isRequest } ?? 0
    let unanswered = lines[lastActive...].filter(needsAnswer)
    let start = (unanswered.first ?? lines[lastActive]).position
    guard start >= 0 else { return nil }
    let note = lockNote(of: node, from: max(lines[lastActive].position, 0))
    let failedWithLockHeld = note != nil && stall.hasFailed
    guard failedWithLockHeld || areOverdue(requestCount: unanswered.count, since: start) else { return nil }
    let silence = unanswered.isEmpty ? "did nothing after this" : "answered none of the \(unanswered.count) requests from here on"
    let remark = note.map { " It \(replay.text($0, length: Self.noteLength))." } ?? ""
    return Hint(.answerRequests, at: start, node: node) { "\(replay.subject(node)) \(silence), so it may be deadlocked.\(remark)" }
  }

  /// Whether the line receives a request that a correct node answers. It may ignore a stale one, and a leader may ignore a candidate.
  private func needsAnswer(_ line: NodeLine) -> Bool {
    guard line.kind == .receive, let request = replay.messages.message(at: line.position) else { return false }
    if request.isToSelf || request.isStale(for: line.state) { return false }
    if request.kind == .vote { return line.state.role != .leader }
    return request.isFromLeader
  }

  private func areOverdue(requestCount: Int, since position: Int32) -> Bool {
    if let waited = stall.milliseconds(since: position) { return waited > Self.answerMilliseconds && requestCount > 1 }
    return requestCount >= stall.idleRoundsMin + Self.concurrentRequestsMax
  }

  /// The note that the lab's emitter prints about a lock that is never released.
  private func lockNote(of node: Node, from start: Int32) -> Symbol? {
    for position in start..<replay.end {
      let event = replay.events[Int(position)]
      guard replay.node(of: event) == node, case .note(let text?) = event.body else { continue }
      if replay.events.source.symbols.bytes(of: text).includes("held the lock") { return text }
    }
    return nil
  }
}
