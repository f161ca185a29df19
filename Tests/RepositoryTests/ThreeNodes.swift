import Raft

/// A node and its state machine, which appends each committed payload to a text.
struct Member {
  var node: RawNode<MemoryStorage>
  var text: [UInt8]

  /// Starts a new node, or restarts one from its storage.
  init(id: NodeID, storage: MemoryStorage = MemoryStorage()) throws {
    node = try RawNode(config: .recommended(id: id), storage: storage)  // with the fast track; Config(id:) is classic Raft
    text = storage.snapshot().data
  }

  /// Lets one tick pass, handles the node's output, and returns the messages to send.
  mutating func tick() throws -> [Message] {
    node.tick()
    if let reason = node.haltReason { throw RaftError.halted(reason) }
    let ready = node.ready()
    try node.storage.write(ready.storageWrite)  // durable before anything is sent
    if let snapshot = ready.snapshot, snapshot.index > node.basicStatus.applied { text = snapshot.data }
    for entry in ready.committedEntries {
      if let change = try entry.confChange() {
        _ = try? node.applyConfChange(change)  // every node skips an invalid change
      } else {
        text += entry.data
      }
    }
    node.advance()
    return ready.messages
  }
}

/// Three nodes elect a leader, two of them propose at once, and all of them apply the same entries.
func threeNodesAgree() throws -> [String] {
  let peers = (1...3).map { Peer(id: $0) }
  var members = try peers.map { try Member(id: $0.id) }
  for place in members.indices { try members[place].node.bootstrap(peers: peers) }
  for tick in 1...60 {
    if tick == 50 {
      try members[0].node.propose(Array("apples ".utf8))
      try members[1].node.propose(Array("pears ".utf8))
    }
    for place in members.indices {
      // A rejected message counts as lost.
      for message in try members[place].tick() { try? members[Int(message.to) - 1].node.step(message) }
    }
  }
  return members.map { String(decoding: $0.text, as: UTF8.self) }
}
