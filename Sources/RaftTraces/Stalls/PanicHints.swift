import Raft

/// Says what the nodes were doing when the program panicked, or when its test timed out.
struct PanicHints {
  private typealias Fact = (position: Int32, node: Node, text: String)

  private let stall: Stall
  private let replay: Replay

  init(_ stall: Stall) { (self.stall, replay) = (stall, stall.replay) }

  func run(_ findings: inout Findings) {
    if stall.failure(mentions: "outofrange", "outofbound") {
      findIndexOutOfRange(&findings)
    } else if stall.failure(mentions: "timedout") {
      findBlockedTest(&findings)
    } else if stall.failure(mentions: "panic") {
      findLateMessage(&findings)
    }
  }

  private func findBlockedTest(_ findings: inout Findings) {
    guard let call = GoStacks(replay.events)?.blockedCall, replay.end > 0 else { return }
    // A test that is merely slow may be waiting for a lock just then. Go shows how long only from a minute on.
    let idle: Int? = stall.lastCommit.flatMap { stall.milliseconds(since: $0.position) }
    guard Array(call.state.utf8).includes("minute") || (idle ?? .max > 5000 && stall.milliseconds(since: 0) ?? 0 < 90_000) else { return }
    findings.add(.answerRequests, .hint, at: replay.end - 1, node: nil) {
      "The test called \(call.function), which never returned. It is waiting at \(call.place) (\(call.state))."
    }
  }

  private func findLateMessage(_ findings: inout Findings) {
    for position in (max(replay.end - 8, 0)..<replay.end).reversed() {
      guard let message = replay.messages.message(at: position), message.position != position else { continue }
      let history: NodeHistory = replay[message.to]
      guard history.lines[stall.lastLine(of: message.to)].position == position, let own = stall.state(of: message.to).term,
        let term = replay.term(answeredBy: message), term < own
      else { continue }
      return findings.add(.lateMessages, .hint, at: position, node: message.to) {
        let what: String = message.kind?.isResponse == true ? "the reply to a request" : "a request"
        return "The program stopped just after \(replay.name(message.to)), in term \(own), had received \(what) from term \(term)."
      }
    }
  }

  /// Lists the indexes that lie outside a node's log at the moment of a panic.
  private func findIndexOutOfRange(_ findings: inout Findings) {
    var facts: [Fact] = replay.allNodes.filter { !stall.state(of: $0).isDown }.flatMap(self.facts).sorted { $0.position > $1.position }
    if facts.isEmpty, let fact = lastActivity { facts = [fact] }
    guard let latest = facts.first, latest.position >= 0 else { return }
    findings.add(.indexRange, .hint, at: latest.position, node: latest.node) {
      "The program stopped on an index that is out of range. At that moment, " + facts.prefix(3).map { $0.text }.joined(separator: "; ")
        + "."
    }
  }

  private func facts(about node: Node) -> [Fact] {
    let (history, state, last): (NodeHistory, NodeState, Int) = (replay[node], stall.state(of: node), stall.lastLine(of: node))
    let (first, name, position): (Int, String, Int32) = (state.log.snapshotIndex, replay.name(node), history.lines[last].position)
    guard let end = replay.logs.lastIndex(of: state.log) else { return [] }
    let range: String = self.range(of: node, end: end)
    var facts: [Fact] = []
    for (received, request) in unansweredRequests(of: node) {
      guard let index = request.kind == .snapshot ? request.details.lastIndex : request.details.prevIndex else { continue }
      if index > end || (index <= first && first > 0) {
        facts.append((received, node, "\(range), and it is handling a request for index \(index)"))
      } else if request.details.commit ?? 0 > end {
        facts.append((received, node, "\(range), and it is handling an append with commit index \(request.details.commit ?? 0)"))
      } else if request.details.entryCount == 0 && stall.failure(mentions: "withlength") && received + 8 > replay.end {
        facts.append((received, node, "\(name) is handling an append that has no entries, after index \(index)"))
      }
      if !facts.isEmpty { break }
    }
    if let commit = state.commit, commit > end || (commit < first && state.role == .leader) {
      facts.append((position, node, "\(range), but its commit index is \(commit)"))
    }
    if let applied = state.applied, applied < first {
      facts.append((position, node, "\(range), but its next entry to apply is \(applied + 1)"))
    }
    if first > 0 && state.incarnation > 0 && !hasAppliedEntry(node) {
      facts.append((position, node, "\(range), and it has applied no entry since its restart, so its lastApplied may still be 0"))
    }
    if state.role == .leader, let behind = replay.allNodes.first(where: { replay.logs.log(stall.state(of: $0).log, lacks: first) }) {
      let next: Int = (replay.logs.lastIndex(of: stall.state(of: behind).log) ?? 0) + 1
      facts.append((position, node, "\(range), but as leader it must send \(replay.name(behind)) the entries from \(next) on"))
    }
    if state.role == .leader, history.lines[last].kind == .receive, let reply = replay.message(node, at: last),
      reply.details.success == false, position + 8 > replay.end
    {
      facts.append((position, node, "\(range), and it is lowering nextIndex after a rejection from \(replay.name(reply.from))"))
    }
    return facts
  }

  private func range(of node: Node, end: Int) -> String {
    let first: Int = stall.state(of: node).log.snapshotIndex
    return "the log of \(replay.name(node)) "
      + (end > first ? "holds \(Replay.entries(first + 1, end))" : first > 0 ? "is compacted up to its end at \(end)" : "is empty")
  }

  /// The log of the node that acted last, if it is empty or the node is handling a request for its last entry. An index that is off by one
  /// shows at just those places.
  private var lastActivity: Fact? {
    guard
      let node = replay.allNodes.max(by: {
        replay[$0].lines[stall.lastLine(of: $0)].position < replay[$1].lines[stall.lastLine(of: $1)].position
      }),
      let end = replay.logs.lastIndex(of: stall.state(of: node).log)
    else { return nil }
    let position: Int32 = replay[node].lines[stall.lastLine(of: node)].position
    if let (received, request) = unansweredRequests(of: node).first, received == position, request.details.prevIndex == end {
      return (position, node, "\(range(of: node, end: end)), and it is handling a request for index \(end)")
    }
    return end == 0 ? (position, node, range(of: node, end: end)) : nil
  }

  /// The last few appends and snapshots that the node received but did not answer, with the latest first.
  private func unansweredRequests(of node: Node) -> [(received: Int32, request: TraceMessage)] {
    var (answered, requests): (Set<Int32>, [(received: Int32, request: TraceMessage)]) = ([], [])
    for line in replay[node].lines[...stall.lastLine(of: node)].suffix(32).reversed() {
      guard let message = replay.messages.message(at: line.position) else { continue }
      if line.isReply {
        guard let request = message.requestReceivedAt else { break }
        answered.insert(request)
      } else if line.kind == .receive && message.isFromLeader && !answered.contains(line.position) {
        requests.append((line.position, message))
      }
    }
    return requests
  }

  /// Whether the node has applied anything other than a snapshot since it last started.
  private func hasAppliedEntry(_ node: Node) -> Bool {
    replay[node].lines[...stall.lastLine(of: node)].reversed().prefix { $0.kind != .restart }.contains { (line: NodeLine) -> Bool in
      guard line.kind == .apply, case .apply = replay.events[Int(line.position)].body else { return false }
      return true
    }
  }
}
