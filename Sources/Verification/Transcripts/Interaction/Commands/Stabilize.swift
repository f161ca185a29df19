import Raft

extension InteractionEnvironment {
  /// `stabilize 1 2 log-level=none`: processes Readys, messages and storage thread work until none is left, for the given nodes or for all
  /// of them.
  mutating func stabilize(_ directive: Directive) throws(DirectiveFailure) {
    let named = try positions(directive)
    defer { output.level = logLevel }
    for argument in directive.arguments where argument.key == "log-level" {
      for name in argument.values ?? [] { output.level = try level(name) }
    }
    let positions = named.isEmpty ? nodes.indices.filter { !nodes[$0].isDown } : named
    var isDone = false
    var rounds = 0
    while !isDone {
      rounds += 1
      if rounds > Self.roundsMax { throw .malformed(directive.error("expected the nodes to stabilize within \(Self.roundsMax) rounds")) }
      let readied = try handleReadies(positions)
      let received = try receiveMessages(positions)
      let appended = try work(
        positions, "append", queue: { $0.appendWork },
        process: { (environment, position) throws(DirectiveFailure) in try environment.processAppendThread(at: position) })
      let applied = try work(
        positions, "apply", queue: { $0.applyWork },
        process: { (environment, position) throws(DirectiveFailure) in try environment.processApplyThread(at: position) })
      isDone = !readied && !received && !appended && !applied
    }
  }

  /// The maximum number of rounds of `stabilize`, far more than any test needs. A limit is needed because `send-snapshot` can make two
  /// nodes follow each other and forward a proposal back and forth forever.
  private static let roundsMax = 5_000

  private mutating func handleReadies(_ positions: [Int]) throws(DirectiveFailure) -> Bool {
    var anything = false
    for position in positions where nodes[position].raft.hasReady() {
      anything = true
      try indented(true, heading: "\(position + 1) handling Ready") { (environment) throws(DirectiveFailure) in
        try environment.processReady(at: position)
      }
    }
    return anything
  }

  private mutating func receiveMessages(_ positions: [Int]) throws(DirectiveFailure) -> Bool {
    var anything = false
    for position in positions {
      let recipient = Recipient(id: nodes[position].id)
      guard messages.contains(where: { MessageSelection().contains($0, for: recipient) }) else { continue }
      anything = true
      try indented(true, heading: "\(recipient.id) receiving messages") { (environment) throws(DirectiveFailure) in
        try environment.deliver(to: [recipient])
      }
    }
    return anything
  }

  private mutating func work(
    _ positions: [Int], _ thread: String, queue: (InteractionNode) -> [Message],
    process: (inout InteractionEnvironment, Int) throws(DirectiveFailure) -> Void
  ) throws(DirectiveFailure) -> Bool {
    var anything = false
    for position in positions where !queue(nodes[position]).isEmpty {
      anything = true
      output.write("> \(position + 1) processing \(thread) thread\n")
      while !queue(nodes[position]).isEmpty {
        try output.indented { () throws(DirectiveFailure) in try process(&self, position) }
      }
    }
    return anything
  }
}
