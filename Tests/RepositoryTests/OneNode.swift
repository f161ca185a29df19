import Raft

/// The README's program, with its output redirected.
func oneNodeCommits(print: (String) -> Void) throws {
  var node = try RawNode(config: .recommended(id: 1), storage: MemoryStorage())
  try node.bootstrap(peers: [Peer(id: 1)])
  for tick in 1...40 {
    node.tick()
    if tick == 30 { try node.propose(Array("hello".utf8)) }  // it is the leader by now
    let ready = node.ready()
    try node.storage.write(ready.storageWrite)  // then send ready.messages to any peers
    for entry in ready.committedEntries {
      if let change = try entry.confChange() { try node.applyConfChange(change) }
      if entry.kind == .normal && !entry.data.isEmpty { print(String(decoding: entry.data, as: UTF8.self)) }
    }
    node.advance()
  }
}
