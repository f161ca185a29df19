import Raft

extension InteractionEnvironment {
  /// `process-append-thread 1 2`: processes the oldest message queued for each node's append thread.
  mutating func processAppendThread(_ directive: Directive) throws(DirectiveFailure) {
    let positions = try positions(directive)
    for position in positions {
      try indented(positions.count > 1, heading: "\(position + 1) processing append thread") { (environment) throws(DirectiveFailure) in
        try environment.processAppendThread(at: position)
      }
    }
  }

  /// `process-apply-thread 1 2`: processes the oldest message queued for each node's apply thread.
  mutating func processApplyThread(_ directive: Directive) throws(DirectiveFailure) {
    let positions = try positions(directive)
    for position in positions {
      try indented(positions.count > 1, heading: "\(position + 1) processing apply thread") { (environment) throws(DirectiveFailure) in
        try environment.processApplyThread(at: position)
      }
    }
  }

  /// Persists the node's oldest queued write.
  mutating func processAppendThread(at position: Int) throws(DirectiveFailure) {
    guard let message = nodes[position].appendWork.first else { return output.write("no append work to perform") }
    nodes[position].appendWork.removeFirst()
    let responses = showWork(message)
    try nodes[position].append(message.storageWrite)
    send(responses)
  }

  /// Applies the node's oldest queued batch of entries.
  mutating func processApplyThread(at position: Int) throws(DirectiveFailure) {
    guard let message = nodes[position].applyWork.first else { return output.write("no apply work to perform") }
    nodes[position].applyWork.removeFirst()
    let responses = showWork(message)
    try nodes[position].apply(message.entries)
    send(responses)
  }

  private func showWork(_ message: Message) -> [Message] {
    var work = message
    work.responses = []
    output.write("Processing:\n\(work.describe())\n")
    return message.responses
  }

  private mutating func send(_ responses: [Message]) {
    output.write("Responses:\n")
    for response in responses { output.write(response.describe() + "\n") }
    messages += responses
  }
}
