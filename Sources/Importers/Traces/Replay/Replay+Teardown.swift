import Raft

extension Replay {
  /// The last rise of the highest commit index in the cluster.
  struct LastCommit {
    let index: Int
    let node: Node
    let position: Int32
  }

  /// How many events of other nodes may come between two crashes of one shutdown.
  private static let teardownGapMax: Int = 12

  /// Computes ``end``.
  var endOfTest: Int32 {
    let failure: Int = events.result.failure.flatMap { events.order.lastIndex(of: $0) } ?? events.count
    // Go may print the verdict before the events, so a failure that no event precedes says nothing about when it happened.
    var end: Int = (0..<failure).contains { events[$0].node != nil } ? failure : events.count
    // Unless Go has already printed its verdict, the shutdown is over only when every node is down.
    let hasVerdict: Bool = events.order[max(failure - 20, 0)..<min(failure + 1, events.count)].contains {
      events.source.testLines[$0]?.kind == .failed
    }
    guard hasVerdict || allNodes.allSatisfy({ state(of: $0, before: Int32(end)).isDown || self[$0].lines.count == 1 }) else {
      return Int32(end)
    }
    var gap: Int = 0
    var crashed: Set<Symbol> = []
    for position in (0..<end).reversed() {
      let event: ParsedEvent = events[position]
      guard let node = event.node else { continue }
      switch event.body {
      case .note: continue
      case .restart: return Int32(end)
      case .crash:
        // A node that crashed long before the others was crashed by the test.
        if !crashed.isEmpty && milliseconds(from: Int32(position), to: Int32(end)) ?? 0 > 500 { return Int32(end) }
        if crashed.isEmpty && gap > 0 && allNodes.contains(where: { !state(of: $0, before: Int32(end)).isDown }) { return Int32(end) }
        crashed.insert(node)
        end = position
        gap = 0
      default:
        gap += 1
        let isTimed: Bool = event.time != nil
        if gap > (isTimed || crashed.isEmpty ? Self.teardownGapMax : 1) { return Int32(end) }
      }
    }
    return Int32(end)
  }

  /// If the trace has no commit indexes, the applied indexes stand in for them.
  func findLastCommit() -> LastCommit? {
    var last: LastCommit?
    forEachLine { node, number in
      let line = nodes[Int(node)].lines[number]
      let index = reported.contains(.commit) ? line.state.commit : line.state.applied
      guard line.position < end, let index, index > (last?.index ?? 0) else { return }
      last = LastCommit(index: index, node: node, position: line.position)
    }
    return last
  }

  /// The position of the event whose time stands for the end of the test.
  ///
  /// Prefers the first crash of the shutdown to the last event before it, because a stalled cluster may print nothing for a long time.
  func findTimedEnd() -> Int32? {
    let eventsBeforeEnd: Int32 = 200
    let eventsAfterEnd: Int32 = 20
    let first = max(end - eventsBeforeEnd, 0)
    let limit = min(end + eventsAfterEnd, Int32(events.count))
    let timed = (first..<limit).filter { events[Int($0)].time != nil }
    return timed.first { $0 >= end } ?? timed.last
  }

  /// Computes ``NodeHistory/unheardLines``.
  func unheardLines(of node: Node) -> [Range<Int>] {
    let history: NodeHistory = self[node]
    var ranges: [Range<Int>] = []
    var start: Int = 1
    guard history.reported.contains([.send, .restart]) else { return [] }
    for line in history.lines.indices {
      if history.lines[line].kind == .restart {
        ranges.append(start..<max(line, start))
        start = line
      } else if history.lines[line].kind == .send, let message = message(node, at: line) {
        // etcd/raft traces a message when it queues it, so a crash may lose it unsent. It also traces every message that arrives.
        let isEtcd = message.details.isIDContent
        let isKnown = isEtcd || (self[message.to].reported.contains(.receive) && message.isIdentifiable)
        if !isKnown || message.receivedAt != nil { start = line + 1 }
      }
    }
    return ranges
  }
}
