import Raft

/// Looks for a mistake in the printing that would explain a violation. The protocol is not blamed then.
struct Misreadings {
  /// A program that prints its state at every tick repeats its initial state more often than this.
  private static let mixedClustersMax: Int = 4
  /// How far to look back for the append that shortened a log.
  private static let appendLinesMax: Int = 32

  let replay: Replay

  /// Returns the mistake as `file:line: cause`, or nil if there is no sign of one.
  func explanation(of violation: Finding) -> String? {
    let place: String = place(Int32(violation.step - 1))
    if (replay.events.isParallel && hasSharedOutput) || startsTwice {
      return "\(place): the events of several clusters seem to be mixed, so they cannot be checked; run one test at a time, for example "
        + "with go test -parallel 1"
    }
    if let node = violation.node, omitsSnapshot(node, at: Int32(violation.step - 1)) {
      return "\(place): the log seems to have been compacted; print a snapshot event, and keep the indexes of the remaining entries"
    }
    if let position = replay.allNodes.compactMap(firstRelativeCommit).min(), position < violation.step {
      return "\(self.place(position)): the commit index seems to count from the snapshot; print the index in the whole log"
    }
    var first: (position: Int32, cause: String)?
    for node in replay.allNodes {
      for line in replay[node].lines.indices where replay[node].lines[line].kind == .log {
        let position: Int32 = replay[node].lines[line].position
        guard position < min(first?.position ?? .max, Int32(violation.step)), let cause = printedPlaceholder(node, line) else { continue }
        first = (position, cause)
      }
    }
    return first.map { "\(self.place($0.position)): \($0.cause)" }
  }

  var misnamedRoles: String? { RoleNames(replay).mistake.map { "\(place($0.position)): \($0.cause)" } }

  /// Finds nodes that print under one name and are addressed by another, which makes the cluster look twice as large.
  var mismatchedNames: String? {
    func isSilent(_ node: Node) -> Bool { replay[node].isSilent }
    func problem(_ field: String, _ other: Node, at position: Int32) -> String {
      "\(place(position)): \"\(field)\" is \"\(Replay.shortened(replay[other].name))\", but no node prints under that name; name each node "
        + "the same way in \"node\", \"to\" and \"vote\""
    }
    guard replay.allNodes.contains(where: isSilent) else { return nil }
    let messages: PagedArray<TraceMessage> = replay.messages.messages
    if replay.allNodes.count(where: { !isSilent($0) }) > 1, replay.messages.unmatchedCount > 0, messages.allSatisfy({ isSilent($0.to) }),
      let request = messages.first(where: { $0.kind == .vote || $0.kind == .append })
    {
      return problem("to", request.to, at: request.position)
    }
    // A candidate votes for itself.
    var first: (vote: Node, position: Int32)?
    for node in replay.allNodes {
      for line in replay[node].lines where line.state.role == .candidate || line.state.role == .leader {
        guard case .node(let vote)? = line.state.vote else { continue }
        guard isSilent(vote) else { return nil }
        if line.state.role == .leader && line.position < first?.position ?? .max { first = (vote, line.position) }
      }
    }
    return first.map { problem("vote", $0.vote, at: $0.position) }
  }

  private func place(_ position: Int32) -> String { replay.events.source.place(of: replay.events[Int(position)].line) }

  /// Whether the events were written straight to the output. Go can only tell which test printed a line through `t.Log`, which indents it.
  private var hasSharedOutput: Bool {
    replay.events.first { $0.node != nil }.map { !replay.events.source.text(of: $0.line).includes(".go:") } ?? false
  }

  /// Whether every node prints its empty log twice at the start, with other nodes in between, as when two clusters start together.
  private var startsTwice: Bool {
    var starts = replay.nodes.map { _ in 0 }
    var last: Node?
    let hasLogs: Bool = replay.reported.contains(.log)
    for event in replay.events.prefix(while: { $0.term.mayBe(0) }) {
      guard let node = replay.node(of: event) else { continue }
      switch event.body {
      case .log(1, let entries) where entries.isEmpty: if node != last { starts[Int(node)] += 1 }
      case .state where !hasLogs: if node != last { starts[Int(node)] += 1 }
      case .restart, .crash: return false
      default: continue
      }
      last = node
    }
    return starts.count { $0 > 1 } > max(starts.count / 2, 1) && starts.allSatisfy { $0 <= Self.mixedClustersMax }
  }

  /// Whether the node's log shrinks here, and the node then applies an entry beyond its end, in a run that reports no snapshot.
  private func omitsSnapshot(_ node: Node, at position: Int32) -> Bool {
    let history = replay[node]
    let line = replay[node].line(at: Int(position))
    guard history.lines[line].kind == .log, let before = replay.logs.lastIndex(of: history[line - 1].log),
      replay.logs.log(history[line].log, lacks: before), let apply = history.nearest(.apply, from: line, direction: 1),
      let index = history[apply].applied
    else { return false }
    // A follower that cuts its log at the end of an append has truncated it.
    let last: Int? = replay.logs.lastIndex(of: history[line].log)
    let isTruncated: Bool = (0..<line).suffix(Self.appendLinesMax).contains {
      history.lines[$0].kind == .receive && replay.message(node, at: $0)?.details.endIndex == last
    }
    return !isTruncated && replay.logs.log(history[apply].log, lacks: index)
      && replay.nodes.allSatisfy { $0.lines.allSatisfy { $0.state.log.snapshotIndex == 0 } }
  }

  /// Where the node's commit index first drops by exactly the number of entries that a new snapshot removes.
  private func firstRelativeCommit(of node: Node) -> Int32? {
    let history: NodeHistory = replay[node]
    for line in history.lines.indices.dropFirst(2) where history.lines[line].kind == .snapshot {
      let removed: Int = history[line].log.snapshotIndex - history[line - 1].log.snapshotIndex
      guard removed > 0, let before = history[line - 2].commit else { continue }
      for near in line..<min(line + 3, history.lines.count) where history[near].commit == before - removed {
        if history[near].incarnation == history[line - 2].incarnation { return history.lines[line].position }
      }
    }
    return nil
  }

  /// Finds a log that is printed after a snapshot with every entry one index too high, and returns the advice for it.
  private func printedPlaceholder(_ node: Node, _ line: Int) -> String? {
    let history: NodeHistory = replay[node]
    guard case .log(let from, let entries) = replay.events[Int(history.lines[line].position)].body, !entries.isEmpty else {
      return nil
    }
    let old: NodeLog = history[line - 1].log
    let followsSnapshot = history.lines[line - 1].kind == .snapshot && from > 1 && from == old.snapshotIndex + 1
    let newLast = from + entries.count - 1
    guard followsSnapshot, replay.logs.lastIndex(of: old) == newLast - 1 else { return nil }
    for (entry, index) in zip(entries, from...) {
      guard let previous = replay.logs.entry(at: index - 1, in: old), !previous.differs(from: entry) else { return nil }
    }
    return
      "the log seems to begin with a placeholder for the snapshot's last entry; leave it out, and print the next entry at index \(from)"
  }
}
