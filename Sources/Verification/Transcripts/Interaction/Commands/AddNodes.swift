import Raft

extension InteractionEnvironment {
  /// `add-nodes 3 voters=(1,2,3) learners=(4) index=2 …`: adds nodes that start from the described snapshot, or with empty storage if none
  /// is given.
  mutating func addNodes(_ directive: Directive) throws(DirectiveFailure) {
    guard let count = directive.arguments.first else {
      throw .malformed(directive.error("expected the number of nodes as the first argument"))
    }
    let number: Int = try parsing { () throws(TranscriptError) in try directive.number(count.key, of: "the number of nodes") }
    var options = NewNodeOptions()
    for argument in directive.arguments.dropFirst() { try options.take(argument, directive) }
    if number > Self.nodesMax - nodes.count { throw .malformed(directive.error("expected at most \(Self.nodesMax) nodes in total")) }
    for _ in 0..<max(0, number) { try addNode(options, directive) }
  }

  /// The maximum number of nodes. It is far more than any readable transcript needs, but bounds memory use.
  private static let nodesMax = 1_000

  private mutating func addNode(_ options: NewNodeOptions, _ directive: Directive) throws(DirectiveFailure) {
    let snapshot = options.snapshot
    var config = options.config
    config.id = NodeID(nodes.count + 1)
    config.seed = config.id.value
    var storage = InteractionStorage(history: [snapshot])
    if snapshot != Snapshot() {
      // A log starts at index 1. As in etcd/raft's tests, the initial snapshot must have a higher index than that.
      if snapshot.index <= 1 { throw .refused("index must be specified as > 1 due to bootstrap") }
      storage.history[0].term = 1
      try reportingErrors { () throws(StorageError) in try storage.memory.applySnapshot(storage.history[0]) }
    }
    let raft: RawNode<InteractionStorage>
    // etcd/raft panics on an invalid `Config` or membership, so treat the transcript as malformed.
    do { raft = try start(config, on: storage) } catch {
      throw .malformed(directive.error("\(error)"))
    }
    nodes.append(InteractionNode(raft: raft, config: config))
  }
}
