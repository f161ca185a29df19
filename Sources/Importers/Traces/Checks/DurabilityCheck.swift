import Raft

/// Looks for entries and snapshots that a node had promised to keep, but lost in a restart or by going back to an older snapshot.
struct DurabilityCheck {
  private struct Promise {
    var index: Int
    let position: Int32
    /// What the node did, as the end of a sentence.
    let deed: String
    /// False if the trace does not show how much of its log the node acknowledged.
    var isExact: Bool = true
  }

  let replay: Replay

  func run(_ findings: inout Findings) {
    for node in replay.allNodes {
      for line in replay[node].lines.indices {
        let kind = replay[node].lines[line].kind
        if kind == .snapshot { checkSnapshot(node, line, &findings) }
        if kind == .restart { checkSnapshotSurvives(node, line, &findings) }
      }
      if replay[node].reported.contains(.restart) { checkPromises(of: node, &findings) }
    }
  }

  /// Tracks the highest entry that the node has promised to keep, and looks for it in the log that the node loads after a restart.
  private func checkPromises(of node: Node, _ findings: inout Findings) {
    let history = replay[node]
    var promise: Promise?
    for line in history.lines.indices.dropFirst() {
      let current = history.lines[line]
      if current.kind == .gap { promise = nil }
      if current.kind == .log, let old = promise {
        if history[line - 1].log.hasKnownEnd {
          // A conflict releases the node from its promise.
          if let changed = current.changedIndex { promise?.index = min(old.index, changed - 1) }
        } else if history[history.line(at: Int(old.position))].incarnation != current.state.incarnation {
          check(old, node, line, &findings)
          promise = nil
        }
      }
      guard history.isHeard(at: line), let new = promiseByCommit(node, line) ?? promiseByReply(current) else { continue }
      if new.index > (promise?.index ?? 0) { promise = new }
    }
  }

  /// A leader promises to keep an entry if it needs its own copy for a majority. Otherwise it may commit before its write is done.
  private func promiseByCommit(_ node: Node, _ line: Int) -> Promise? {
    let current = replay[node].lines[line]
    guard current.kind == .state, current.state.role == .leader, let commit = current.state.commit else { return nil }
    guard replay[node][line - 1].commit.isBelow(commit), replay.logs.lastIndex(of: current.state.log).isAtLeast(commit) else { return nil }
    guard replay.events.isTotallyOrdered, let membership = replay.membership(of: current.state)?.value else { return nil }
    let followersSuffice = membership.hasQuorum { voter in
      voter != node && !replay.logs.log(replay.state(of: voter, before: current.position).log, lacks: commit)
    }
    return followersSuffice ? nil : Promise(index: commit, position: current.position, deed: "counted its own copy to commit it")
  }

  /// A follower promises to keep the entries or the snapshot that it acknowledges.
  private func promiseByReply(_ current: NodeLine) -> Promise? {
    let log = current.state.log
    guard current.isReply, let reply = replay.messages.message(at: current.position), reply.kind == .appendResponse else { return nil }
    guard reply.details.success != false, !reply.details.acknowledgesNothing, let last = replay.logs.lastIndex(of: log) else { return nil }
    let request: TraceMessage? = replay.messages.request(of: reply)
    if request?.kind == .snapshot || (request == nil && reply.details.success == nil) {
      return Promise(index: log.snapshotIndex, position: current.position, deed: "acknowledged a snapshot that covers it")
    }
    guard reply.details.success == true, request?.kind != .heartbeat else { return nil }
    let end: Int? = request?.details.endIndex
    return Promise(
      index: min(end ?? last, last), position: current.position, deed: "accepted an append that covers it", isExact: end != nil)
  }

  private func check(_ promise: Promise, _ node: Node, _ line: Int, _ findings: inout Findings) {
    let history: NodeHistory = replay[node]
    let window: NodeHistory.Window = replay.window(of: node, from: line)
    // If the entry is there at any line of the step, it survived the restart, and a conflict may have removed it later.
    guard !window.isCutShort, (line...window.lines.upperBound).allSatisfy({ replay.logs.log(history[$0].log, lacks: promise.index) }) else {
      return
    }
    let certainty: Finding.Certainty = promise.isExact ? .warning : .suspicion
    findings.add(.durableLog, certainty, at: history.lines[line].position, node: node, index: promise.index, entries: 0...promise.index) {
      let deed: String = promise.isExact ? promise.deed : "had that entry when it accepted an append"
      let remark = promise.isExact ? " It failed to save its log, or to load it." : ""
      return "\(replay.subject(node)) has no entry \(promise.index) after a restart, although it \(deed) "
        + "(\(replay.place(promise.position))).\(remark)"
    }
  }

  /// Finds a node that restarts with a compacted log, but without the snapshot that replaces the rest.
  private func checkSnapshotSurvives(_ node: Node, _ restart: Int, _ findings: inout Findings) {
    let history: NodeHistory = replay[node]
    guard let line = history.nearest(.log, from: restart, direction: 1), history[line - 1].log.tip == nil else { return }
    guard case .log(let from, _) = replay.events[Int(history.lines[line].position)].body else { return }
    let isCompacted = from > 1 && from <= history[restart - 1].log.snapshotIndex + 1
    let mayComeFromLeader = history.lines[restart..<line].contains { $0.kind == .receive && $0.state.term != nil }
    let hasSnapshot = replay.stateAfterStep(of: node, at: line).log.snapshotIndex > 0
    guard isCompacted, !mayComeFromLeader, !hasSnapshot else { return }
    findings.add(.durableLog, .warning, at: history.lines[line].position, node: node, index: from - 1, entries: 0...(from - 1)) {
      "\(replay.subject(node)) restarted with a log that begins at index \(from), but without a snapshot of the entries before it. Either it "
        + "did not save the snapshot with its state, or the trace omits it."
    }
  }

  private func checkSnapshot(_ node: Node, _ line: Int, _ findings: inout Findings) {
    let history: NodeHistory = replay[node]
    let position = history.lines[line].position
    let old = history[line - 1].log.snapshotIndex
    guard case .snapshot(_, let index) = replay.events[Int(position)].body, index < old, index > 0 else { return }
    // Without restart events, only a snapshot that was just received is known not to come from the node's disk.
    let received = replay.lastReceived(by: node, before: line)
    let isCertain: Bool = replay.reported.contains(.restart) || received?.kind == .snapshot || history[line].role == .leader
    findings.add(.snapshotForward, isCertain ? .violation : .warning, at: position, node: node, index: index, entries: index...(old + 1)) {
      "\(replay.subject(node)) replaced its snapshot up to index \(old) with an older one, up to index \(index)."
    }
  }
}
