import Raft

extension InteractionEnvironment {
  /// `propose 1 foo`: proposes the value `foo` at node 1.
  mutating func propose(_ directive: Directive) throws(DirectiveFailure) {
    let position = try firstPosition(directive)
    guard directive.arguments.count == 2, directive.arguments[1].values == nil else {
      throw .malformed(directive.error("expected a node and a word to propose"))
    }
    _ = try reportingRaftErrors { () throws(RaftError) in try nodes[position].raft.propose(Array(directive.arguments[1].key.utf8)) }
  }

  /// `report-unreachable 1 2`: reports to node 1 that node 2 is unreachable.
  mutating func reportUnreachable(_ directive: Directive) throws(DirectiveFailure) {
    let positions = try positions(directive)
    if positions.count != 2 {
      throw .refused("must specify exactly two node indexes: node on which to report, and reported node")
    }
    nodes[positions[0]].raft.reportUnreachable(nodes[positions[1]].id)
  }

  /// `compact 1 11`: compacts the node's log up to and including the index, then prints the remaining entries.
  mutating func compact(_ directive: Directive) throws(DirectiveFailure) {
    let position = try firstPosition(directive)
    guard directive.arguments.count >= 2 else { throw .malformed(directive.error("expected a node and an index")) }
    let index = try reportingErrors { () throws(GoNumber.Problem) in try GoNumber.unsigned(directive.arguments[1].key) }
    try reportingErrors { () throws(StorageError) in try nodes[position].raft.storage.memory.discardEntries(through: index) }
    try showLog(position)
  }

  /// `send-snapshot 1 3`: sends an unsolicited snapshot from node 1 to node 3. The recipient need not exist.
  mutating func sendSnapshot(_ directive: Directive) throws(DirectiveFailure) {
    let words = directive.arguments.filter { $0.values == nil }.map { $0.key }
    guard words.count == 2 else { throw .malformed(directive.error("expected the sender and the receiver")) }
    let from = nodes[try position(of: words[0], directive)]
    let to: Int = try parsing { () throws(TranscriptError) in try directive.number(words[1], of: "a node") }
    var message = Message(
      kind: .snapshot, to: NodeID(UInt64(bitPattern: Int64(to))), from: from.id, term: from.raft.basicStatus.hardState.term)
    message.snapshot = try reportingErrors { () throws(StorageError) in try from.raft.storage.snapshot() }
    messages.append(message)
    output.write(message.describe())
  }
}
