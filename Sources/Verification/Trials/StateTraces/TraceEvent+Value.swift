import Raft

extension TraceEvent {
  /// The event as a line of a full trace.
  var value: StateTraceValue {
    StateTraceValue([
      "name": .word(name.rawValue), "nid": StateTraceValue(node), "role": .word("\(role)"),
      "state": holdings.map { StateTraceValue(state, $0) },
      "conf": .list([StateTraceValue(voters.incoming.voters.ids), StateTraceValue(voters.outgoing.voters.ids)]),
      "msg": message.map(StateTraceValue.init), "prop": properties,
    ])
  }

  private var properties: StateTraceValue? {
    switch detail {
    case .none, .progress, .changes, .voters: nil
    case .entries(let entries): StateTraceValue(["entries": StateTraceValue(entries)])
    case .index(let index): StateTraceValue([indexKey: .number(index)])
    case .grants(let voters): StateTraceValue(["grants": StateTraceValue(voters)])
    case .work(let committed, let isWritten): StateTraceValue(["entries": StateTraceValue(committed), "written": .truth(isWritten)])
    case .disk(let state, let holdings): StateTraceValue(["disk": StateTraceValue(state, holdings)])
    }
  }

  private var indexKey: String {
    switch name {
    case .start: "applied"
    case .fastCommit: role == .leader ? "barrier" : "released"
    default: "index"
    }
  }
}

extension StateTraceValue {
  /// Encodes a node ID as a string, as etcd/raft's traces do.
  init(_ node: NodeID) { self = .word("\(node)") }

  init(_ nodes: [NodeID]) { self = .list(nodes.map(StateTraceValue.init)) }

  fileprivate init(_ state: HardState, _ holdings: TraceHoldings) {
    self.init([
      "term": .number(state.term.value), "vote": StateTraceValue(state.voteOrNoNode), "commit": .number(state.commit),
      "incarnation": .number(state.incarnation), "last": .number(holdings.last.index), "lastTerm": .number(holdings.last.term.value),
      "compacted": .number(holdings.compacted), "frontier": .number(holdings.frontier), "slots": StateTraceValue(holdings.slots),
    ])
  }

  /// Encodes a message. A snapshot is represented by its last index and term. For a granted vote, `entries` holds the entries that the
  /// voter reports to the candidate. For a heartbeat, `round` is the number of reads that it confirms.
  fileprivate init(_ message: Message) {
    // The index of a heartbeat holds the time of a lease, and the specification has no clocks.
    let isHeartbeat: Bool = message.kind == .heartbeat || message.kind == .heartbeatResponse
    let index: LogIndex = isHeartbeat ? 0 : message.index
    self.init([
      "type": .word("\(message.kind)"), "from": StateTraceValue(message.from), "to": StateTraceValue(message.to),
      "term": .number(message.term.value), "index": .number(message.snapshot?.index ?? index),
      "logTerm": .number((message.snapshot?.term ?? message.logTerm).value), "commit": .number(message.commit),
      "frontier": .number(max(message.commit, message.fastCommit)), "reject": .truth(message.reject),
      "entries": StateTraceValue(message.entries), "part": .number(UInt64(message.hintPart) + 1),
      "parts": .number(UInt64(max(message.hintPartCount, 1))), "round": .number(ReadOnlyRequests.number(in: message.context) ?? 0),
      "acceptsVotesByID": message.acceptsVotesByID ? .truth(true) : nil,
      "direct": message.wantsDirectCommit ? .truth(true) : nil, "copy": message.isCopy ? .truth(true) : nil,
      "released": message.release.map { .number($0.index) }, "moves": message.allowsMoves ? .truth(true) : nil,
    ])
  }

  fileprivate init(_ entries: [Entry]) {
    self = .list(
      entries.map { StateTraceValue(["index": .number($0.index), "term": .number($0.term.value), "value": Self.value(of: $0)]) })
  }

  /// Encodes the parts of an entry that stay the same when a new leader gives it a new term. The payload is replaced by its hash.
  private static func value(of entry: Entry) -> StateTraceValue {
    var payload = StateEncoder()
    payload.encode(entry.data)
    return StateTraceValue([
      "node": StateTraceValue(entry.content.node), "incarnation": .number(entry.content.incarnation),
      "sequence": .number(entry.content.original.sequence), "moved": entry.content.isMoved ? .truth(true) : nil,
      "data": .word(entry.data.isEmpty ? "" : String(payload.fingerprint.high, radix: 36)),
      "change": (try? entry.confChange()).map { value(of: $0.asV2) }, "byID": entry.lacksPayload ? .truth(true) : nil,
    ])
  }

  /// Encodes the net effect of a configuration change on the voters. If a node appears more than once, its last change wins.
  private static func value(of change: ConfChangeV2) -> StateTraceValue {
    let steps = change.changes.filter { $0.kind != .updateNode && $0.node != noNode }
    let nodes = NodeIDSet(steps.map { $0.node }).ids
    let added = nodes.filter { node in steps.last { $0.node == node }?.kind == .addNode }
    return StateTraceValue([
      "kind": .word(change.leavesJoint ? "leave" : change.entersJoint.useJoint ? "enter" : "simple"), "add": StateTraceValue(added),
      "remove": StateTraceValue(nodes.filter { !added.contains($0) }),
    ])
  }
}
