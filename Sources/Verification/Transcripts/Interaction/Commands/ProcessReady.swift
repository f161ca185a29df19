import Raft

extension InteractionEnvironment {
  /// `process-ready 1 2`: handles the next Ready of each node.
  mutating func processReady(_ directive: Directive) throws(DirectiveFailure) {
    let positions = try positions(directive)
    for position in positions {
      try indented(positions.count > 1, heading: "\(position + 1) handling Ready") { (environment) throws(DirectiveFailure) in
        try environment.processReady(at: position)
      }
    }
  }

  mutating func processReady(at position: Int) throws(DirectiveFailure) {
    let isAsync = nodes[position].config.asyncStorageWrites
    if nodes[position].isReadyUnfinished { throw .refused("node \(position + 1) failed to handle its last Ready") }
    nodes[position].isReadyUnfinished = true
    let ready = nodes[position].raft.ready()
    output.write(ready.describe())
    if !isAsync {
      try nodes[position].append(ready.storageWrite)
      try nodes[position].apply(ready.committedEntries)
    }
    for message in ready.messages {
      switch message.kind {
      case .storageAppend: nodes[position].appendWork.append(message)
      case .storageApply: nodes[position].applyWork.append(message)
      default: messages.append(message)
      }
    }
    if !isAsync { nodes[position].raft.advance() }
    nodes[position].isReadyUnfinished = false
  }

  /// Runs `body`. If `indents` is true, prints the heading first and indents the output of `body`.
  mutating func indented(
    _ indents: Bool, heading: String, _ body: (inout InteractionEnvironment) throws(DirectiveFailure) -> Void
  ) throws(DirectiveFailure) {
    if !indents { return try body(&self) }
    output.write("> \(heading)\n")
    try output.indented { () throws(DirectiveFailure) in try body(&self) }
  }
}
