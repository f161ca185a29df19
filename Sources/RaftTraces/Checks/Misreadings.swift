/// Looks for a mistake in the printing that would explain a violation. The protocol is not blamed then.
struct Misreadings {
  let replay: Replay

  /// Returns the mistake as `file:line: cause`, or nil if there is no sign of one.
  func explanation(of violation: Finding) -> String? {
    let place: String = place(Int32(violation.step - 1))
    if replay.events.isParallel && hasSharedOutput || startsTwice {
      return "\(place): the events of several clusters seem to be mixed, so they cannot be checked; run one test at a time, for example "
        + "with go test -parallel 1"
    }
    if let node = violation.node, omitsSnapshot(node, at: Int32(violation.step - 1)) {
      return "\(place): the log seems to have been compacted; print a snapshot event, and keep the indexes of the remaining entries"
    }
    var first: (position: Int32, cause: String)?
    for node in replay.allNodes {
      for line in replay[node].lines.indices where replay[node].lines[line].kind == .log {
        let position: Int32 = replay[node].lines[line].position
        guard position < min(first?.position ?? .max, Int32(violation.step)), let cause = cause(node, line) else { continue }
        first = (position, cause)
      }
    }
    return first.map { "\(self.place($0.position)): \($0.cause)" }
  }

  private func place(_ position: Int32) -> String { replay.events.source.place(of: replay.events[Int(position)].line) }

  /// Whether the events were written straight to the output. Go can only tell which test printed a line through `t.Log`, which indents it.
  private var hasSharedOutput: Bool {
    replay.events.first { $0.node != nil }.map { !replay.events.source.text(of: $0.line).includes(".go:") } ?? false
  }

  /// Whether every node prints its empty log twice at the start, with other nodes in between, as when two clusters start together.
  private var startsTwice: Bool {
    var (starts, last): ([Int], Node?) = (replay.nodes.map { _ in 0 }, nil)
    let hasLogs: Bool = replay.reported.contains(.log)
    for event in replay.events.prefix(while: { $0.term ?? 0 == 0 }) {
      guard let node = replay.node(of: event) else { continue }
      switch event.body {
      case .log(1, let entries) where entries.isEmpty: if node != last { starts[Int(node)] += 1 }
      case .state where !hasLogs: if node != last { starts[Int(node)] += 1 }
      case .restart, .crash: return false
      default: continue
      }
      last = node
    }
    // A program that prints its state at every tick repeats it more often than that.
    return starts.count { $0 > 1 } > max(starts.count / 2, 1) && starts.allSatisfy { $0 <= 4 }
  }

  /// Whether the node's log shrinks here, and the node then applies an entry beyond its end, in a run that reports no snapshot.
  private func omitsSnapshot(_ node: Node, at position: Int32) -> Bool {
    let (history, line): (NodeHistory, Int) = (replay[node], replay[node].line(at: Int(position)))
    guard history.lines[line].kind == .log, let before = replay.logs.lastIndex(of: history[line - 1].log),
      replay.logs.log(history[line].log, lacks: before), let apply = history.nearest(.apply, from: line, direction: 1),
      let index = history[apply].applied
    else { return false }
    return replay.logs.log(history[apply].log, lacks: index)
      && replay.nodes.allSatisfy { $0.lines.allSatisfy { $0.state.log.snapshotIndex == 0 } }
  }

  private func cause(_ node: Node, _ line: Int) -> String? {
    let history: NodeHistory = replay[node]
    guard case .log(let from, let entries) = replay.events[Int(history.lines[line].position)].body, let first = entries.first else {
      return nil
    }
    let old: NodeLog = history[line - 1].log
    guard history.lines[line - 1].kind == .snapshot, from == old.snapshotIndex + 1, from > 1,
      replay.logs.lastIndex(of: old) == from + entries.count - 2, let last = replay.logs.entry(at: from - 1, in: old),
      !first.differs(from: last),
      zip(entries.dropFirst(), from...).allSatisfy({ replay.logs.entry(at: $1, in: old)?.differs(from: $0) == false })
    else { return nil }
    return
      "the log seems to begin with a placeholder for the snapshot's last entry; leave it out, and print the next entry at index \(from)"
  }
}
