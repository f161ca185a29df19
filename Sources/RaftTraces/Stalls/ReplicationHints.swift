import Raft

/// Suggests why entries are not replicated, committed or applied at the end of a run.
struct ReplicationHints {
  /// An append or snapshot of the last leader, and the reply that the leader received.
  private struct Round {
    let request: TraceMessage
    let reply: TraceMessage
    let end: Int32
  }

  private let stall: Stall
  private let replay: Replay
  /// How many round trips must pass without progress.
  private let patience: Int

  init(_ stall: Stall) { (self.stall, replay, patience) = (stall, stall.replay, stall.hasFailed ? 3 : 7) }

  func run(_ findings: inout Findings) {
    for node in replay.allNodes where !stall.state(of: node).isDown {
      findUnapplied(node, &findings)
      findUnanswered(node, &findings)
    }
    guard !replay.isFast else { return }
    if stall.hasFailed { findSlowBackUp(&findings) }
    guard let leader = stall.leader, let term = stall.state(of: leader).term, let election = stall.elections[term] else { return }
    var rounds: [[Round]] = replay.nodes.map { _ in [] }
    var sent: [TraceMessage?] = replay.nodes.map { _ in nil }
    for line in replay[leader].lines[election.line...max(stall.lastLine(of: leader), election.line)].suffix(20_000) {
      guard let message = replay.messages.message(at: line.position) else { continue }
      if line.kind == .send && message.isFromLeader { sent[Int(message.to)] = message }
      guard line.kind == .receive, message.kind == .appendResponse || message.kind == .heartbeatResponse,
        let request = replay.messages.request(of: message) ?? sent[Int(message.from)], request.details.term ?? term == term,
        message.details.term ?? term <= term
      else { continue }
      rounds[Int(message.from)].append(Round(request: request, reply: message, end: line.position))
    }
    findUncommitted(leader, term: term, rounds, &findings)
    for node in replay.allNodes where node != leader && !stall.state(of: node).isDown {
      findLaggingLog(of: node, leader, rounds[Int(node)], &findings)
      if stall.hasFailed { findSlowCatchUp(of: node, leader, rounds[Int(node)], &findings) }
      findLaggingCommit(of: node, leader, rounds[Int(node)], &findings)
    }
  }

  /// Whether a log has the leader's entry at an index. False if that is unknown.
  private func log(_ log: NodeLog, has index: Int, of leader: NodeLog) -> Bool {
    index <= log.snapshotIndex || replay.logs.entry(at: index, in: log)?.term ?? -1 == replay.logs.entry(at: index, in: leader)?.term ?? -2
  }

  /// The position from which a condition has held for a node until the end.
  private func since(_ node: Node, _ condition: (NodeState) -> Bool) -> Int32 {
    let (history, last): (NodeHistory, Int) = (replay[node], stall.lastLine(of: node))
    return history.lines[min(((0...last).last { !condition(history[$0]) } ?? 0) + 1, last)].position
  }

  private func findUncommitted(_ leader: Node, term: Int, _ rounds: [[Round]], _ findings: inout Findings) {
    let state: NodeState = stall.state(of: leader)
    guard let commit = state.commit, let voters = replay.membership(of: state)?.value,
      let cell = replay.logs.cells(from: commit + 1, to: .max, in: state.log).first(where: { replay.logs.entry(of: $0).term == term })
    else { return }
    let index: Int = replay.logs.index(of: cell)
    let acknowledged: [Int32?] = rounds.map {
      $0.first { $0.reply.details.success == true && $0.request.details.endIndex ?? 0 >= index }?.end
    }
    let times: [Int32] = acknowledged.compactMap { $0 }.sorted()
    guard let position = times.first(where: { time in voters.hasQuorum { $0 == leader || acknowledged[Int($0)] ?? .max <= time } }),
      rounds.contains(where: { $0.count { $0.request.position > position } >= patience })
        || (stall.hasFailed && stall.milliseconds(since: position) ?? 0 > 500)
    else { return }
    findings.add(.advanceCommit, .hint, at: position, node: leader, index: index) {
      "\(replay.subject(leader)), the leader of term \(term), now knows that a majority has entry \(index), which is from that term. But its "
        + "commit index stays at \(commit). It may update matchIndex wrongly, or not count itself."
    }
  }

  private func findLaggingLog(of node: Node, _ leader: Node, _ rounds: [Round], _ findings: inout Findings) {
    let (own, full): (NodeLog, NodeLog) = (stall.state(of: node).log, stall.state(of: leader).log)
    guard let ownEnd = replay.end(of: own), let fullEnd = replay.end(of: full), fullEnd.index > 0, !log(own, has: fullEnd.index, of: full)
    else {
      return
    }
    let missing: Int = min(ownEnd.index + 1, fullEnd.index)
    let start: Int32 = max(since(node) { $0.log.tip == own.tip }, since(leader) { !replay.logs.log($0.log, lacks: missing) })
    let idle: [Round] = rounds.filter { $0.request.position > start }
    guard let first = idle.first, let last = idle.last, idle.count >= patience, stall.milliseconds(since: first.end) ?? .max > 300 else {
      return
    }
    let text: String
    if last.request.kind == .snapshot {
      text = "The leader keeps sending it a snapshot."
    } else if last.reply.details.success == false {
      // A leader that is still backing up has not failed yet.
      guard stall.hasFailed else { return }
      text =
        "It rejects the leader's appends, whose prevIndex went from \(first.request.details.prevIndex ?? 0) to \(last.request.details.prevIndex ?? 0)."
    } else if idle.allSatisfy({ $0.request.kind == .heartbeat || $0.request.details.entryCount == 0 }) {
      text = "The leader sends it only empty appends, so its nextIndex may be too high."
    } else {
      text = "It accepts appends that end at index \(last.request.details.endIndex ?? 0), so the leader may not advance its nextIndex."
    }
    findings.add(.catchUp, .hint, at: first.request.position, node: leader, index: missing) {
      "\(replay.subject(node)) answered the leader \(idle.count) more times without catching up: its log \(ownEnd.text), and the leader's "
        + "\(fullEnd.text). \(text)"
    }
  }

  /// Finds a follower that makes progress, but gets so few entries per append that it is still far behind at the end.
  private func findSlowCatchUp(of node: Node, _ leader: Node, _ rounds: [Round], _ findings: inout Findings) {
    let accepted: [Round] = rounds.filter { $0.reply.details.success == true && $0.request.details.entryCount ?? 0 > 0 }
    guard accepted.count >= 5, let first = accepted.first, let most = accepted.compactMap({ $0.request.details.entryCount }).max(),
      let own = replay.logs.lastIndex(of: stall.state(of: node).log), own > first.request.details.endIndex ?? .max,
      let full = replay.logs.lastIndex(of: replay.state(of: leader, before: accepted[accepted.count - 1].request.position).log),
      full - own > 10 * most
    else { return }
    findings.add(.catchUp, .hint, at: first.request.position, node: leader, index: own + 1) {
      "\(replay.subject(leader)) sends \(replay.name(node)) at most \(most) \(most == 1 ? "entry" : "entries") per append, so that it is "
        + "still \(full - own) entries behind at the end. That may be too slow for the test."
    }
  }

  private func findLaggingCommit(of node: Node, _ leader: Node, _ rounds: [Round], _ findings: inout Findings) {
    let (own, full): (NodeState, NodeState) = (stall.state(of: node), stall.state(of: leader))
    guard let commit = own.commit, commit < full.commit ?? 0, log(own.log, has: commit + 1, of: full.log), commit >= own.log.snapshotIndex
    else {
      return
    }
    let start: Int32 = max(
      since(leader) { $0.commit ?? 0 > commit }, since(node) { $0.commit == commit && !replay.logs.log($0.log, lacks: commit + 1) })
    let idle: [Round] = rounds.filter { $0.request.position > start && $0.request.isAppend && $0.reply.details.success != false }
    guard let first = idle.first, idle.count >= patience, stall.milliseconds(since: first.end) ?? .max > 300 else { return }
    let told: Round? = idle.first { $0.request.details.commit ?? 0 > commit }
    findings.add(.advanceCommit, .hint, at: (told?.reply ?? first.request).position, node: told == nil ? leader : node, index: commit + 1) {
      let cause: String =
        told.map { "although the append that it accepted here says \($0.request.details.commit ?? 0)" }
        ?? "because the leader's appends don't carry its commit index of \(full.commit ?? 0)"
      return "The commit index of \(replay.name(node)) stays at \(commit) through \(idle.count) appends, \(cause)."
    }
  }

  private func findUnapplied(_ node: Node, _ findings: inout Findings) {
    let (history, state): (NodeHistory, NodeState) = (replay[node], stall.state(of: node))
    let highest: Int? = replay.nodes.compactMap { $0.lines.last { $0.kind == .apply }?.state.applied }.max()
    let done: Int = lastAppliedEntry(of: node) ?? (state.incarnation == 0 ? 0 : state.log.snapshotIndex)
    let applied: Int =
      highest == nil || history.lines.contains(where: { $0.kind == .apply && isSnapshot($0) }) ? done : max(done, state.log.snapshotIndex)
    // After a restart, a durable state machine needs no entry again.
    guard let commit = state.commit, commit > applied, highest != nil || stall.hasFailed,
      state.applied != nil || state.incarnation == 0 || stall.hasFailed
    else { return }
    // The first entry of a term may be a no-op, which is never applied.
    let index: Int? = (applied + 1...min(commit, applied + 64)).first { (index: Int) -> Bool in
      let entry: TraceEntry? = replay.logs.entry(at: index, in: state.log)
      let hasCommand: Bool = entry?.value.map { !Array(replay.text($0).utf8).letters.includes("noop") } ?? false
      return index < highest ?? 0 && index > applied + 1 || index == highest || (stall.hasFailed && hasCommand)
        || entry?.term ?? -1 == replay.logs.entry(at: index - 1, in: state.log)?.term
    }
    guard let index else { return }
    let position: Int32 = since(node) { $0.commit ?? 0 >= index && $0.applied == state.applied }
    let lines: Int = stall.lastLine(of: node) - history.line(at: Int(position))
    guard stall.milliseconds(since: position).map({ $0 > 500 }) ?? (lines >= 3 * patience) else { return }
    findings.add(.keepApplying, .hint, at: position, node: node, index: index) {
      "\(replay.subject(node)) has committed index \(commit), but never applies entry \(index)."
        + (highest == nil ? " The trace has no apply event at all." : "")
    }
  }

  /// The log index of what the node last applied. A program that leaves no-ops out of its numbering prints a lower one.
  private func lastAppliedEntry(of node: Node) -> Int? {
    let state: NodeState = stall.state(of: node)
    guard let applied = state.applied, let line = replay[node].lines[...stall.lastLine(of: node)].last(where: { $0.kind == .apply }),
      case .apply(_, let value?) = replay.events[Int(line.position)].body
    else { return state.applied }
    let cells: [LogTree.Cell] = replay.logs.cells(from: applied, to: state.commit ?? applied, in: state.log)
    return cells.first { replay.logs.entry(of: $0).value == value }.map(replay.logs.index) ?? applied
  }

  private func isSnapshot(_ line: NodeLine) -> Bool {
    if case .applySnapshot = replay.events[Int(line.position)].body { true } else { false }
  }

  private func findUnanswered(_ node: Node, _ findings: inout Findings) {
    let history: NodeHistory = replay[node]
    guard replay.nodes.contains(where: { $0.lines.contains { $0.isReply } }), history.reported.contains(.send) else { return }
    let last: Int = stall.lastLine(of: node)
    let active: Int =
      (0...last).last { history.lines[$0].kind != .receive && (history.lines[$0].kind != .send || history.lines[$0].isReply) } ?? 0
    let waiting: [Int] = (active..<last + 1).filter { (line: Int) -> Bool in
      guard history.lines[line].kind == .receive, let request = replay.message(node, at: line) else { return false }
      return (request.isFromLeader || request.kind == .vote && history[line].role != .leader)
        && request.details.term ?? .max >= history[line].term ?? 0
    }
    let start: Int32 = history.lines[waiting.first ?? active].position
    // The lab's emitter prints a note about a lock that is never released.
    let note: Symbol? = (max(history.lines[active].position, 0)..<replay.end).lazy.compactMap { (position: Int32) -> Symbol? in
      let event: ParsedEvent = replay.events[Int(position)]
      guard replay.node(of: event) == node, case .note(let text?) = event.body else { return nil }
      return replay.events.source.symbols.bytes(of: text).includes("held the lock") ? text : nil
    }.first
    let isLong: Bool = stall.milliseconds(since: start).map { $0 > 1000 && waiting.count > 1 } ?? (waiting.count >= patience + 3)
    guard start >= 0, isLong || (note != nil && stall.hasFailed) else { return }
    findings.add(.answerRequests, .hint, at: start, node: node) {
      let silence: String = waiting.isEmpty ? "did nothing after this" : "answered none of the \(waiting.count) requests from here on"
      return "\(replay.subject(node)) \(silence), so it may be deadlocked." + (note.map { " It \(replay.text($0, length: 120))." } ?? "")
    }
  }

  /// Finds a leader that backs up by one entry per round trip over a long conflict.
  private func findSlowBackUp(_ findings: inout Findings) {
    var lowest: [[Int]: (index: Int, steps: Int, first: TraceMessage)] = [:]
    for message in replay.messages.messages.reversed().prefix(while: { stall.milliseconds(since: $0.position) ?? 0 < 15_000 }).prefix(
      50_000
    ).reversed() {
      guard message.kind == .append, message.position < replay.end, let index = message.details.prevIndex else { continue }
      let key: [Int] = [Int(message.from), Int(message.to), message.details.term ?? 0]
      let known: (index: Int, steps: Int, first: TraceMessage) = lowest[key] ?? (index, 0, message)
      lowest[key] = (min(index, known.index), known.steps + (index == known.index - 1 ? 1 : 0), known.first)
    }
    let slow: [(index: Int, steps: Int, first: TraceMessage)] = lowest.values.filter {
      $0.steps >= 10 && 2 * $0.steps > ($0.first.details.prevIndex ?? 0) - $0.index
    }
    guard let worst = slow.max(by: { ($0.steps, $0.first.position) < ($1.steps, $1.first.position) }) else { return }
    findings.add(.catchUp, .hint, at: worst.first.position, node: worst.first.from) {
      "\(replay.subject(worst.first.from)) backed up one entry per round trip for \(replay.name(worst.first.to)), \(worst.steps) times, from "
        + "index \(worst.first.details.prevIndex ?? 0) to \(worst.index). That may be too slow for the test."
    }
  }
}
