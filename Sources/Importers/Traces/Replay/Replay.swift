import Raft

/// One run from a trace, with the reconstructed state of every node after every event.
struct Replay: Sendable {
  let events: RunEvents
  private(set) var messages: MessageTable
  private let numbers: [Symbol: Node]
  private(set) var nodes: [NodeHistory]
  /// For each position, the node whose event is there, or -1. Every check walks the run, and this saves it a lookup per event.
  let nodeAtPosition: [Node]
  private(set) var logs = LogTree()
  private(set) var memberships: [Membership<Node>] = []
  /// The event kinds and fields that appear in the trace of at least one node.
  private(set) var reported: Reported
  /// Whether every node prints each state change before any send or apply event that depends on it, as the trace format recommends.
  private(set) var isInOrder: Bool = true
  /// Whether the whole run has been read. False while more events may arrive.
  let isComplete: Bool

  /// The position at which the test failed or began to shut its cluster down, or else the end of the run.
  private(set) var end: Int32 = 0
  /// Nil unless the test failed.
  let complaint: Complaint?

  /// One lifetime of a node, from start to crash. It is tracked so that events printed late by a crashed node's threads can be ignored.
  private struct Incarnation {
    var number: Int?
    /// Whether the node is known to have restarted although the trace has no `restart` event for it yet. That event may still follow.
    var isUnannounced: Bool = false
    var awaitsRestart: Bool = false
    /// The term that the node led when it was killed. It cannot lead that term again.
    var killedLeaderTerm: Int?
  }

  init(_ events: RunEvents, isComplete: Bool) throws(TraceError) {
    let roster = try Roster(events)
    self.events = events
    self.isComplete = isComplete
    numbers = roster.numbers
    complaint = Complaint(events)
    nodeAtPosition = events.map { $0.node.flatMap { roster.numbers[$0] } ?? -1 }
    messages = MessageTable(events: events, nodes: roster.numbers)
    reported = roster.reported.reduce([]) { $0.union($1) }
    nodes = roster.names.indices.map { (node: Int) -> NodeHistory in
      var history = NodeHistory(name: roster.names[node], reported: roster.reported[node])
      history.lines.reserveCapacity(roster.eventCounts[node] + 16)
      history.lines.append(
        NodeLine(state: NodeState(log: roster.startsEmpty[node] ? LogTree.emptyLog : NodeLog()), position: -1, kind: .start))
      return history
    }
    var incarnations: [Incarnation] = nodes.map { _ in Incarnation() }
    for position in events.indices {
      let event: ParsedEvent = events[position]
      switch event.body {
      case .note, .reset, .call, .return: break
      case .gap(let loss): addGap(loss, at: position, node: node(of: event))
      default:
        let node = Int(nodeAtPosition[position])
        guard node >= 0 else { continue }
        guard admit(event, at: position, node: node, &incarnations[node]) else {
          if case .log = event.body { nodes[node].changesLogWhenDown = true }
          continue
        }
        if case .crash = event.body { incarnations[node].awaitsRestart = roster.crashesWithRestart.contains(position) }
        apply(event.body, at: position, node: node)
      }
    }
    isInOrder = !nodes.contains(where: printsLate)
    for node in allNodes {
      nodes[Int(node)].findBatches()
      nodes[Int(node)].unheardLines = unheardLines(of: node)
      for (reply, request) in RequestMatcher.pairs(of: node, in: self) { messages.link(replyAt: reply, toRequestReceivedAt: request) }
    }
    end = endOfTest
  }

  func node(of event: ParsedEvent) -> Node? { event.node.flatMap { numbers[$0] } }

  subscript(node: Node) -> NodeHistory { nodes[Int(node)] }

  var allNodes: Range<Node> { 0..<Node(nodes.count) }

  /// Whether the traced program runs Fast Raft, in which a committed value may get a new term and the commit rules differ.
  var isFast: Bool { reported.contains(.slot) || messages.kinds.contains(.fastProposal) || messages.kinds.contains(.fastVote) }

  func window(of node: Node, from line: Int) -> NodeHistory.Window {
    nodes[Int(node)].window(from: line, isInOrder: isInOrder, isComplete: isComplete)
  }

  /// Whether the event belongs to the node's current incarnation. Starts a new incarnation if the event implies a restart.
  private mutating func admit(_ event: ParsedEvent, at position: Int, node: Int, _ incarnation: inout Incarnation) -> Bool {
    if let new = event.incarnation, let current = incarnation.number, new < current { return false }
    let isDown: Bool = nodes[node].lines[nodes[node].lines.count - 1].state.isDown
    let isNewer: Bool = event.incarnation.map { $0 > incarnation.number ?? .max } ?? false
    switch event.body {
    case .crash: return !isDown
    case .restart:
      let isRepeated: Bool = incarnation.isUnannounced && !isDown && event.incarnation == incarnation.number
      let last: NodeState = nodes[node].lines[nodes[node].lines.count - 1].state
      incarnation = Incarnation(number: event.incarnation ?? incarnation.number, killedLeaderTerm: last.role == .leader ? last.term : nil)
      return !isRepeated
    case .state(let report) where report.role == .leader && report.term != nil && report.term == incarnation.killedLeaderTerm:
      // This is a late line of the killed leader, unless the node has forgotten that term and won it again.
      let current: NodeState = nodes[node].lines[nodes[node].lines.count - 1].state
      if !isDown && event.incarnation == nil && current.role != .leader && current.term ?? 0 > report.term ?? 0 { return false }
      fallthrough
    default:
      if isDown && !isNewer && (incarnation.awaitsRestart || (event.incarnation != nil && event.incarnation == incarnation.number)) {
        return false
      }
      if isDown || isNewer {
        apply(.restart, at: position, node: node)
        incarnation.isUnannounced = isNewer
      }
      incarnation.number = event.incarnation ?? incarnation.number
      return true
    }
  }

  private mutating func apply(_ body: ParsedEvent.Body, at position: Int, node: Int) {
    var line = NodeLine(state: nodes[node].lines[nodes[node].lines.count - 1].state, position: Int32(position), kind: .other)
    switch body {
    case .state(let report):
      line.kind = .state
      if let term = report.term, let old = line.state.term, term != old {
        line.state.role = nil
        line.state.vote = nil
      }
      line.state.term = report.term ?? line.state.term
      line.state.role = report.role ?? line.state.role
      line.state.commit = report.commit ?? line.state.commit
      if let vote = report.vote { line.state.vote = vote.flatMap { numbers[$0] }.map(Vote.node) ?? .nobody }
    case .log(let from, let entries):
      line.kind = .log
      line.changedIndex = logs.write(entries, from: from, to: &line.state.log)
    case .snapshot(let last, let index):
      line.kind = .snapshot
      let mayPrecede: Bool = follows(logFrom: index + 1, node: node)
      logs.compact(&line.state.log, to: index, last: last)
      if mayPrecede && line.state.log.tip.map(logs.index) == index { line.state.log.hasKnownEnd = false }
    case .slot(let index, let value): nodes[node].slots[index, default: []].append((nodes[node].lines.count, value))
    case .send: (line.kind, line.isReply) = (.send, messages.message(at: line.position)?.kind?.isResponse == true)
    case .receive:
      line.kind = .receive
      // If the node receives a snapshot but its trace never reports installing one, treat its log as unknown from here on.
      if !nodes[node].reported.contains(.snapshot) && messages.message(at: line.position)?.kind == .snapshot { line.state.log = NodeLog() }
    case .config(let membership):
      let voters: [Node] = Set(membership.voters.compactMap { numbers[$0] }).sorted()
      line.state.membership = voters.isEmpty ? nil : Int32(memberships.count)
      memberships.append(Membership(voters: voters, outgoing: Set(membership.outgoing.compactMap { numbers[$0] }).sorted()))
    case .apply(let index, _):
      line.kind = .apply
      line.state.applied = index
    case .applySnapshot(let index):
      line.kind = .apply
      line.state.applied = index
    case .crash:
      line.kind = .crash
      line.state.isDown = true
    case .restart: (line.kind, line.state) = (.restart, NodeState(incarnation: line.state.incarnation + 1))
    case .call, .return, .note, .reset, .gap: return
    }
    nodes[node].lines.append(line)
  }

  /// Whether the node's most recent `log` event starts at `index`. Used to detect out-of-order output, in which the traced program prints a
  /// snapshot only after it has printed the entries that follow the snapshot.
  private func follows(logFrom index: Int, node: Int) -> Bool {
    guard let line = nodes[node].lines.suffix(TraceLimits.nodes).last(where: { $0.kind == .log }),
      case .log(let from, _) = events[Int(line.position)].body
    else { return false }
    return from == index
  }

  private mutating func addGap(_ loss: ParsedEvent.Loss, at position: Int, node: Node?) {
    guard loss != .clientOperation else { return }
    reported.insert(.gap)
    for node in node.map({ [Int($0)] }) ?? Array(nodes.indices) {
      guard let last = nodes[node].lines.last, last.kind != .gap else { continue }
      nodes[node].reported.insert(.gap)
      // If the damaged line was a send or a receive, assume that the node received an unknown message. Such a message could have caused any
      // state change.
      let state: NodeState = loss == .message ? last.state : NodeState(incarnation: last.state.incarnation + 1)
      nodes[node].lines.append(NodeLine(state: state, position: Int32(position), kind: loss == .message ? .receive : .gap))
    }
  }
}
