import TextFormats

/// Decodes etcd/raft's state traces. Each line holds a node's whole state, so events are emitted only for the fields that changed.
struct EtcdDecoder: Sendable {
  private struct Known: Sendable {
    var state: StateReport?
    var lastIndex: Int?
    /// Whether the node has restarted, and has not yet loaded its term and vote.
    var isLoading: Bool = false
    var membership: Membership<Symbol> = Membership(voters: [])
  }

  private var nodes: [Symbol: Known] = [:]

  /// Returns the etcd/raft trace event in a JSON line, or nil if there is none. etcd's logger nests it under the `event` key.
  static func record(in fields: Fields) -> Fields? {
    let record: Fields = fields.object(.event) ?? fields
    return record[.nid] != nil && record[.name] != nil ? record : nil
  }

  mutating func events(_ record: Fields, _ symbols: inout SymbolTable) throws(LineError) -> [ParsedEvent] {
    let node: Symbol = try record.require(.nid, symbols.intern(.nid, of: record))
    let name: String = record.scanner.string(try record.require(.name, record[.name]))
    let hard: Fields = try record.require(.state, record.object(.state))
    var bodies: [ParsedEvent.Body] = []
    if name == "InitState" && nodes[node] != nil {
      nodes[node] = Known(isLoading: true)
      bodies.append(.restart)
    }
    let before: Known = nodes[node] ?? Known()

    var now = Known(lastIndex: try record.number(.log))
    now.state = StateReport(
      role: try EventDecoder.role(record), term: try hard.number(.term), vote: symbols.intern(.vote, of: hard),
      commit: try hard.number(.commit))
    // etcd/raft traces `InitState`, and restores its membership, before it loads its hard state.
    now.isLoading = before.isLoading && now.state?.term == 0 && (name == "InitState" || name == "ApplyConfChange")
    if now.isLoading { now.state = nil }
    let halves: [[Symbol]] = try record.list(.conf).map { half in
      record.scanner.children(of: half).map { symbols.intern($0.value, in: record.scanner) }
    }
    now.membership = Membership(voters: halves.first ?? [], outgoing: halves.dropFirst().first ?? [])
    if let state = now.state, state != before.state { bodies.append(.state(state)) }
    // An etcd/raft trace records only the length of the log, so the log's entries remain unknown.
    if let last = now.lastIndex, last != before.lastIndex { bodies.append(.log(from: last + 1, [])) }
    if now.membership != before.membership { bodies.append(.config(now.membership)) }
    nodes[node] = now

    if let message = record.object(.msg) {
      let send: SendReport = try Self.report(message, &symbols)
      if name.hasPrefix("Send") { bodies.append(.send(send)) }
      if name.hasPrefix("Receive"), let id = send.id { bodies.append(.receive(id: id)) }
    }
    return bodies.map { ParsedEvent(body: $0, node: node) }
  }

  /// Decodes a message. etcd/raft's messages have no IDs, so this builds an ID from the contents to match each receive to its send.
  private static func report(_ message: Fields, _ symbols: inout SymbolTable) throws(LineError) -> SendReport {
    let type: Symbol = try message.require(.type, symbols.intern(.type, of: message))
    let isAccepted: Bool? = message.flag(.reject).map { !$0 }
    let index: Int? = try message.number(.index)
    let logTerm: Int? = try message.number(.logTerm)
    var details = SendReport.Details(term: try message.number(.term), isIDContent: true)
    switch symbols[type] {
    case "MsgApp":
      details.prevIndex = index
      details.prevTerm = logTerm
      details.entryCount = try message.number(.entries)
      details.commit = try message.number(.commit)
    case "MsgHeartbeat": details.commit = try message.number(.commit)
    case "MsgAppResp":
      details.success = isAccepted
      details.acknowledgesNothing = index ?? 0 == 0
    case "MsgVote", "MsgPreVote":
      details.lastIndex = index
      details.lastTerm = logTerm
    case "MsgVoteResp", "MsgPreVoteResp": details.granted = isAccepted
    default: break
    }
    let identifying: [Field] = [.type, .term, .from, .to, .entries, .logTerm, .index, .commit, .reject]
    let id: [UInt8] = identifying.flatMap { (message[$0].map(message.scanner.text) ?? []) + [0x20] }
    let to: Symbol = try message.require(.to, symbols.intern(.to, of: message))
    return SendReport(id: symbols.intern(id), to: to, type: type, details: details)
  }
}
